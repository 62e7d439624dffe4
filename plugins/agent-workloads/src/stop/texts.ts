export const stopMessages = {
  action: 'Emergency stop',
  hint: 'Ends all runs of this pipeline, or more, and blocks new ones.',
  what: 'What to stop',
  kind: {
    everything: 'Everything',
    environment: 'One namespace',
    pipeline: 'One pipeline',
  },
  pick: { environment: 'Namespace', pipeline: 'Pipeline' },
  confirm: {
    everything: 'Stop everything',
    environment: 'Stop namespace',
    pipeline: 'Stop pipeline',
  },
  reason: 'Reason',
  reasonHelp: 'Shown to everyone who is affected.',
  already:
    'This is already stopped. If you add a stop, it must be released too.',
  repeated:
    'Nothing changed, because you have already stopped this for the same reason. That stop is still in force.',
  releaseOne: 'This releases one stop of {{scope}}:',
  stays: 'This stays stopped until the other stops are released too.',
  effect:
    'Unfinished runs are terminated immediately, and a step that ignores the signal may lose its log. Nothing can launch, be approved or execute until the stop is released. Runs at a gate keep waiting and can still be rejected, unless the gate has a duration. Clients are told to wait, even if their request is approved.',
  calls:
    'The stop also covers the runs in this namespace that may call the pipeline, for example with templateRef.',
  argo: 'Actions and template tasks that are already running are not stopped. Cancel such tasks on their own pages: Retry then checks their approval steps again. Runs that started outside Backstage aren’t ended either: the stop holds their approvals, but they can still be resumed in Argo.',
  scope: {
    everything: 'all runs',
    environment: 'namespace {{namespace}} ({{cluster}})',
    pipeline: 'pipeline {{pipeline}} in {{namespace}} ({{cluster}})',
  },
  title: 'Emergency stop: {{scope}}',
  by: '{{person}} stopped it {{ago}}:',
  holds:
    'Nothing can launch or be approved in this scope until it is released.',
  draining: 'Draining: not everything is confirmed to have ended.',
  pods_one: 'Draining: {{count}} pod remaining.',
  pods_other: 'Draining: {{count}} pods remaining.',
  callers: 'It also covers the runs of {{names}} that may call this pipeline.',
  manyCallers:
    'It also covers runs of {{number}} other pipelines that may call this one',
  notStopped: 'Couldn’t stop:',
  more: '{{number}} more',
  task: 'Open the task',
  unreadable:
    'Nothing can start where the emergency stop’s state can’t be read',
  release: 'Release',
  releaseTitle: 'Release the emergency stop?',
  releaseEffect:
    'Launches and approvals work again for {{scope}}, unless another stop applies. Ended runs don’t restart, and missed schedules are skipped.',
  revokeAndRelease: 'Revoke and release',
  held: {
    notReceived: {
      title: 'Held approvals',
      help: 'No client has received these yet. They become usable at the release, unless the policy denies them, or now requires a person for an auto-approval.',
      effect:
        'Clients are told that the request failed, and must ask again. This can’t be undone.',
    },
    received: {
      title: 'Already received by a client',
      help: 'Clients got these approvals before the stop, and may have acted on them. A template task that is still running continues until you cancel it.',
      effect:
        'A client notices this only if it reads its request again, as a template task does at Retry. Whatever it has done stays done. This can’t be undone.',
    },
    empty: 'No approval is waiting to reach its client.',
    hidden: 'You can’t view {{number}} of them.',
    failed: 'Couldn’t load the held approvals',
    request: 'Request',
    requester: 'Requester',
    approved: 'Approved',
    approvedBy: '{{ago}} by {{people}}',
    select: 'Select {{title}}',
    selectPage: 'Select all on this page',
    total_one: '{{count}} approval',
    total_other: '{{count}} approvals',
    revoke: 'Revoke',
    revokeAll: 'Revoke all ({{number}})',
    revokeSelected: 'Revoke selected ({{number}})',
    revokeTitle_one: 'Revoke {{count}} approval?',
    revokeTitle_other: 'Revoke {{count}} approvals?',
    frees_one:
      '{{count}} held approval will reach its client, unless the policy now denies it, or requires a person for an auto-approval.',
    frees_other:
      '{{count}} held approvals will reach their clients, unless the policy now denies them, or requires a person for an auto-approval.',
    revokeFirst_one: 'Revoke the held approval first',
    revokeFirst_other: 'Revoke all {{count}} held approvals first',
    keeps_one:
      '{{count}} approval that a client has already received won’t be revoked.',
    keeps_other:
      '{{count}} approvals that clients have already received won’t be revoked.',
    none: 'This stop holds no approvals.',
    review: 'Review held approvals',
  },
  released: '{{person}} released it {{ago}}. Nothing was restarted.',
  gate: 'You can’t approve or send back during an emergency stop. You can still reject.',
  connectedGate:
    'You can’t approve or submit answers during an emergency stop.',
  reject: {
    unknown: 'You can still reject.',
    stops: 'Reject still stops the run.',
    failsStep: 'Reject still fails the gate.',
    waits:
      'If you reject, your decision is recorded now, and the steps after Reject wait until the stop is released.',
    stopsInstead:
      'If you reject now, the run is stopped and the steps after Reject don’t run, because Argo would otherwise continue by itself.',
  },
  recent: 'Recent emergency stops',
  unavailable: 'Emergency stop status unavailable',
  failed: 'Couldn’t load the emergency stops',
  gone: 'No emergency stop to show',
  goneText: 'A stop is listed here until 7 days after its release.',
  ended: 'Ended runs',
  endedFailed: 'Couldn’t load the ended runs',
  noRuns:
    'Nothing to run again. Runs that have since been run again or have left the cluster aren’t listed.',
  runAll: 'Run again ({{number}})',
} as const;
