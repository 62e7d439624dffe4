export const scheduleMessages = {
  title: 'Schedules',
  repeat: {
    switch: 'Repeat on a schedule',
    button: 'Create schedule',
    pending: 'Creating…',
    failed: 'Couldn’t create the schedule',
  },
  change: {
    title: 'Edit the schedule’s values',
    back: 'Back to the schedule',
    owner:
      'This schedule is owned by {{owner}}. Saving transfers it, because you can only choose yourself or one of your groups.',
    button: 'Save schedule',
    pending: 'Saving…',
    failed: 'Couldn’t save the schedule',
  },

  failed: 'Couldn’t load schedules',
  search: 'Search',
  total_one: '{{count}} job',
  total_other: '{{count}} jobs',
  problems_one: '{{count}} job has a problem.',
  problems_other: '{{count}} jobs have a problem.',
  unreadable: 'Jobs in {{places}} may be missing.',
  column: {
    job: 'Job',
    schedule: 'Schedule',
    state: 'State',
    when: 'When',
    owner: 'Owner',
  },
  kind: {
    Schedule: 'Schedule',
    CronWorkflow: 'CronWorkflow',
    Template: 'Template',
  },
  state: {
    CannotStart: 'Can’t start',
    Overdue: 'Overdue',
    Stuck: 'Stuck',
    Failing: 'Failing',
    Suspended: 'Suspended',
    Stopped: 'Stopped',
    NotChecked: 'Not checked',
    NoResult: 'No result',
    Healthy: 'Healthy',
  },
  problem: {
    CannotStart: 'This job can’t start runs',
    Overdue: 'This job is overdue',
    Stuck: 'A run of this job is stuck',
    Failing: 'This job is failing',
    open: 'Open the run',
  },
  job: {
    failed: 'Couldn’t load the state of this job',
    gone: 'Backstage can’t show this job',
  },
  runs: {
    show: 'Runs to show',
    all: 'All runs',
    failed: 'Failed runs',
    noneFailed: 'No failed runs.',
  },
  next: 'next run {{when}}',
  when: {
    day: 'Every day at {{time}}',
    weekday: 'Every weekday at {{time}}',
    week: 'Every {{weekday}} at {{time}}',
    month: 'Monthly on day {{day}} at {{time}}',
  },
  empty: {
    title: 'No schedules yet',
    text: 'A schedule launches a pipeline at regular times. To create one, turn on “Repeat on a schedule” in the launch form.',
  },
  incomplete: { title: 'No schedules to show' },
  cron: {
    running: '{{number}} running',
    nextIf: 'may run {{when}}',
    nextUnknown: 'next run unknown',
    defaultZone: 'Argo’s time zone, normally UTC',
    excluded: 'Not recorded',
    one: {
      failed: 'Couldn’t load this CronWorkflow',
      kind: 'If this CronWorkflow comes from Git, change it there. Otherwise use Argo or kubectl.',
      suspend: 'To suspend it in the cluster {{cluster}}:',
      resume: 'To resume it in the cluster {{cluster}}:',
      submit:
        'To start a run with Argo, run this against the cluster {{cluster}}:',
      launch: 'Launch its template instead, and enter this job’s values',
      copy: 'Run its last run again instead',
      goneText:
        'It may have been deleted, or be hidden from you. A CronWorkflow also needs showAllRuns in its namespace’s connection. The job’s recorded runs are below.',
      Suspended: 'It’s suspended. Argo starts no runs until it’s resumed.',
      Stopped: 'Its stopStrategy has applied, so Argo starts no more runs.',
      nextUnknown:
        'Backstage can’t tell the next times. Argo counts @every from a moment that it doesn’t store, and an invalid expression or time zone has none.',
      conditional:
        'Argo evaluates its “when” expression at each of these times, and may skip the run.',
      assumesUtc:
        'It sets no time zone, so Argo uses that of its controller. These times assume UTC.',
      excluded:
        'The namespace’s excludedRuns matches it, so only runs that reach a gate are recorded.',
      settings: 'Settings',
      namespace: 'Namespace',
      values: 'Values',
      noValues: 'It has no parameters.',
      inList: 'Show in Runs',
    },
  },
  noMatch: {
    title: 'No schedule matches this search',
    text: 'Clear the search to see all schedules.',
  },
  form: {
    every: 'How often',
    rhythm: {
      day: 'Every day',
      weekday: 'Every weekday',
      week: 'Every week',
      month: 'Every month',
      cron: 'Custom cron expression',
    },
    weekday: 'Day of the week',
    dayOfMonth: 'Day of the month',
    shortMonths: 'Shorter months are skipped.',
    noZone:
      'Unknown time zone “{{zone}}”. Search for a city, for example Europe/Berlin.',
    time: 'Time',
    next: 'Shown once all fields are valid.',
    cronHelp:
      'Minute, hour, day of the month, month and day of the week. For example 0 6 * * 1-5.',
  },
  one: {
    failed: 'Couldn’t load this schedule',
    back: 'Back to schedules',
    noRequester: 'The requester is unknown',
    noRequesterText:
      'This schedule was edited outside Backstage, so its runs have no requester. Save it here to become the requester.',
    next: 'Next runs',
    nextNone: 'No upcoming runs.',
    nextSuspended:
      'The schedule is suspended. Nothing is launched until it’s resumed.',
    runs: 'Runs',
    runsNone: 'No recorded runs.',
    runsFailed: 'Couldn’t load runs',
    total_one: '{{count}} run',
    total_other: '{{count}} runs',
    what: 'What it launches',
    created: 'Created',
    timeZone: 'Time zone',
    expression: 'Cron expression',
    deadline: 'Latest start',
    deadlineNone: 'no limit',
    deadlineText: '{{duration}} after the scheduled time',
    kept: 'Runs to keep in the cluster',
    inherited: 'Values that follow the pipeline’s defaults',
    keptText: '{{completed}} completed, {{failed}} failed',
  },
  differences: {
    title: 'This schedule differs from its pipeline',
    chosen: 'It follows the pipeline only in what it doesn’t set itself.',
    kept: 'It keeps its approval settings when the pipeline changes. Change them with Edit values, or in Git if it comes from there.',
    keptTimeout:
      'It keeps its timeout when the pipeline changes. Change it with Edit values, or in Git if it comes from there.',
    item: '{{label}}: {{own}} (pipeline: {{pipeline}})',
    none: 'none',
  },
  warned: {
    title: 'The run was launched, but may lack approvers',
    text: 'It can’t pass a gate until enough other people can approve.',
    open: 'Open the run',
  },
  whenRunning: {
    title: 'If the previous run is still active',
    Forbid: 'Skip the new run',
    Allow: 'Run both',
    Replace: 'Stop the previous run',
  },
  action: {
    run: 'Run now',
    edit: 'Edit timing',
    workload: 'Edit values',
    suspend: 'Suspend',
    resume: 'Resume',
    delete: 'Delete',
    save: 'Save',
  },
  effect: {
    run: 'Launches one run, in addition to the scheduled ones. You become the requester.',
    runCronWorkflow:
      'Starts one run with the CronWorkflow’s current steps and values, whatever its schedule says. If it reaches a gate, you can’t approve it.',
    edit: 'You become the requester of future runs.',
    suspend:
      'Nothing is launched until the schedule is resumed. Active runs continue.',
    resume:
      'Launches resume at the next scheduled time. Missed runs are skipped. You become the requester of future runs.',
    delete:
      'No more runs are launched. Past runs are kept, and active runs continue.',
  },
  refused: {
    run: 'You can’t run this schedule: {{reason}}',
    runCronWorkflow: 'You can’t run this CronWorkflow here. {{reason}}.',
    change: 'You can’t change this schedule: {{reason}}',
    delete: 'You can’t delete this schedule: {{reason}}',
  },
} as const;
