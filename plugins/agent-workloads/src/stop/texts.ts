export const stopMessages = {
  action: 'Emergency stop',
  hint: 'Stops this pipeline, its environment or everything.',
  what: 'What to stop',
  kind: {
    everything: 'Everything',
    environment: 'One environment',
    pipeline: 'One pipeline',
  },
  pick: { environment: 'Environment', pipeline: 'Pipeline' },
  confirm: {
    everything: 'Stop everything',
    environment: 'Stop environment',
    pipeline: 'Stop pipeline',
  },
  reason: 'Reason',
  reasonHelp: 'Shown to everyone who is affected.',
  effect:
    'Unfinished runs are terminated immediately. Nothing can launch, be approved or execute until the stop is released. Runs at a gate keep waiting and can still be rejected. Clients are told to wait, even if their request is approved.',
  argo: 'Actions and template tasks that have already started are not stopped, nor are Workflows started directly in Argo.',
  scope: {
    everything: 'all workloads',
    environment: 'environment {{namespace}} ({{cluster}})',
    pipeline: 'pipeline {{pipeline}} in {{namespace}} ({{cluster}})',
  },
  title: 'Emergency stop: {{scope}}',
  by: '{{person}} stopped it {{ago}}:',
  holds:
    'Nothing can launch or be approved in this scope until it is released.',
  draining: 'Draining: not everything is confirmed to have ended.',
  pods_one: 'Draining: {{count}} pod remaining.',
  pods_other: 'Draining: {{count}} pods remaining.',
  notStopped: 'Couldn’t stop:',
  more: '{{number}} more',
  task: 'Open the task',
  unreadable:
    'Nothing can start where the emergency stop’s state can’t be read',
  release: 'Release',
  releaseTitle: 'Release the emergency stop?',
  releaseEffect:
    'Launches and approvals work again for {{scope}}, unless another stop applies. Nothing restarts, and missed schedules are skipped. Next, you can choose which ended runs to run again.',
  released: '{{person}} released it {{ago}}. Nothing was restarted.',
  gate: 'You can’t approve or send back during an emergency stop. You can still reject.',
  recent: 'Recent emergency stops',
  unavailable: 'Emergency stop status unavailable',
  failed: 'Couldn’t load the emergency stops',
  gone: 'No emergency stop to show',
  goneText: 'A stop is listed here until 7 days after its release.',
  ended: 'Ended runs',
  endedFailed: 'Couldn’t load the ended runs',
  noRuns:
    'Nothing to run again. Runs that have since been run again or deleted aren’t listed.',
  runAll: 'Run again ({{number}})',
} as const;
