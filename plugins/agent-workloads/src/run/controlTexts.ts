export const controlMessages = {
  more: 'More actions',
  close: 'Close',
  cancel: 'Cancel',
  chosen: '{{number}} selected',
  chooseAll: 'Select all',
  choose: 'Select {{name}}',
  retry: 'Retry',
  runAgain: 'Run again',
  copy: 'Edit and run again',
  stop: 'Stop',
  terminate: 'Terminate',
  delete: 'Delete',
  title: '{{action}}: {{name}}',
  titleMany: '{{action}}: {{number}} runs',
  many: {
    runAgain:
      'Starts a new attempt of each run, with you as the requester. Earlier approvals don’t count.',
    stop: 'Ends the runs and closes their gates. Those that have started still run their exit handlers.',
    mayUndo: 'These may undo the changes of newer runs',
    noApprover: 'These may never get their approvals',
  },
  effect: {
    retry:
      'Continues from the failed steps as a new attempt, with you as the requester. Steps that succeeded don’t run again.',
    retryOutside:
      'Continues from the failed steps as a new attempt. Steps that succeeded don’t run again. If it reaches a gate, you can’t approve it.',
    resubmit:
      'Creates a new run with the same values. It starts from the beginning. If it reaches a gate, you can’t approve it.',
    runAgain:
      'Starts a new attempt with you as the requester. It reuses what failed attempts stored, and needs approval again.',
    changeAgain:
      'Makes the change again on the latest code, with the owner’s earlier comments and edits. You become the requester. The owner must approve again, and sees what differs from the last approved diff.',
    runAnew:
      'Starts a new attempt from the beginning, with you as the requester. Earlier approvals don’t count for it.',
    runInArgo:
      'A run that started outside Backstage is skipped. Open it to launch its template with the same values.',
    deleteRecord:
      'For a run that started outside Backstage, this removes only Backstage’s record. The Workflow isn’t stopped or deleted. If it is still waiting at a gate, it reappears without the approvals given so far.',
    copy: 'Opens the launch form with this run’s values, which you can change.',
    stop: 'Ends the run and closes its gates. Exit handlers still run.',
    stopBeforeStart: 'Ends the run without running any step or exit handler.',
    terminate: 'Ends the run immediately, without exit handlers.',
    delete:
      'Removes the run from its cluster, and terminates it if it is still going. History keeps its attempts, and what Argo has stored in your bucket.',
  },
  loss: {
    loading: 'Checking which logs and files would be lost…',
    failed: 'Couldn’t check whether logs or files would be lost.',
    limit:
      'Only the first {{number}} runs are checked. The others may lose logs or files too.',
    wait: 'The deletion waits up to {{minutes}} minutes for the logs of running steps. A log that isn’t stored by then is lost.',
    removal:
      'Waits up to {{minutes}} minutes for their exit handlers and logs. A log that isn’t stored by then is lost.',
    revokes:
      'Deleting an approved request revokes its approval, unless its actions have already run. Its client must then ask again.',
    killed:
      'A step that ignores the signal to stop is killed, and its log may then be lost.',
  },
  steps: {
    CurrentTemplate:
      'The new run uses today’s template, with today’s defaults for values that this run didn’t set.',
    OwnWithReferences:
      'The new run repeats this run’s own steps unchanged, but the templates that they call are today’s.',
    Own: 'The new run repeats this run’s own steps unchanged, so it includes no fix made since.',
    runNow:
      'To use the CronWorkflow’s current steps, select Run now on the page of {{name}}.',
  },
  outside: {
    active: 'Open the active run',
    noRetry: 'You can’t retry this run here. {{reason}}.',
    noRunAgain: 'You can’t run it again here. {{reason}}.',
    neither: 'You can’t retry this run or run it again here. {{reason}}.',
    resubmit:
      'To create a new run with the same values, run this against the cluster {{cluster}}:',
    backfill: 'Run this time again from the job’s page',
    title: 'Run it again',
    refused: 'You can’t launch this run from Backstage. {{reason}}',
    retry:
      'To repeat only the failed steps, run this against the cluster {{cluster}}:',
    deleted:
      'The Workflow has been deleted from the cluster, so Argo can’t retry it there.',
  },
  job: {
    changes: 'The template has changed since the last attempt',
    otherValues:
      'This repeats the last attempt’s values. Other values make a new run.',
    refused:
      'This run can’t run again, because its values no longer fit the template. Select Edit and run again, and correct them in the form.',
  },
  gateless: {
    runAgain:
      'Starts a new attempt with you as the requester. It reuses what failed attempts stored.',
    runAnew:
      'Starts a new attempt from the beginning, with you as the requester.',
    stop: 'Ends the run. Exit handlers still run.',
  },
  runAgainPreview: {
    loading: 'Checking for newer runs and approvers…',
    limit:
      'Only the first {{number}} runs are checked for newer runs and approvers.',
    failed: 'Couldn’t check for newer runs and approvers',
    noApprover: 'This attempt may never get its approvals',
    authors:
      'You can’t approve it, and nor can anybody who chose its values. If you select Edit and run again instead, only you are excluded.',
  },
  retryPreview: {
    failed: 'Couldn’t check what a retry would run',
    failedSteps: 'Runs again',
    laterSteps: 'May follow',
    partial_one:
      'The failed step may have done part of its work. Check that it is safe to repeat.',
    partial_other:
      'The failed steps may have done part of their work. Check that they are safe to repeat.',
    exitHandlers:
      'The exit handler has already run ({{names}}), and will run again. Check that it removed nothing that the retry needs.',
    logs_one:
      'After the retry, at most the last 200 lines of the failed step’s log are kept.',
    logs_other:
      'After the retry, at most the last 200 lines of each failed step’s log are kept.',
    download: 'Download the log of {{step}}',
    approval: 'The retry waits for approval before any step runs.',
    noApprover: 'This retry may never get its approvals',
  },
  overtaken:
    'Attempt {{attempt}} has started since you opened this dialog. Close it, and look at that attempt first.',
  endsFirst:
    'Attempt {{attempt}} will be stopped first, because its gate can’t be approved.',
  unclear:
    'Attempt {{attempt}} may have done more than it reported. The next gate excludes actions that may already have run.',
  done_one:
    'Attempt {{attempt}} did {{count}} action: {{actions}}. It won’t run again unless an approver includes it.',
  done_other:
    'Attempt {{attempt}} did {{count}} actions: {{actions}}. They won’t run again unless an approver includes them.',
  edited: '{{title}} (edited to {{changes}})',
  specChanged:
    'The resource has changed since the last attempt started. The new attempt runs with these values:',
  specChangedElsewhere:
    'Its resource has changed since the last attempt. Open the run and review the changes before you run it again.',
  inputs: 'Change the values',
  inputsHelp:
    'The new attempt uses them, and later ones that you start here keep them. The resource isn’t changed.',
} as const;
