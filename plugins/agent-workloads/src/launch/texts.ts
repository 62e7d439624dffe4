import {
  GATELESS_TEXTS,
  LAUNCH_CHOICES,
  LAUNCH_PROBLEMS,
  LAUNCH_TEXTS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

export const launchMessages = {
  title: 'Launch a run',
  back: 'Back to runs',
  refused: {
    short: 'You can’t launch any pipeline.',
    here: 'You can’t launch runs in {{namespace}}.',
    next: 'Each pipeline’s page says whom to ask.',
  },
  notCopied:
    'The earlier run’s CPU and memory settings aren’t copied. This run uses the pipeline’s defaults.',
  defaultsNotCopied:
    'Parameters that the earlier run didn’t set get the pipeline’s current defaults, which may have changed since. {{reason}}',
  hiddenValues:
    'You can’t see the values shown as ***. They stay as they are unless you replace them.',
  likeFailed:
    'Couldn’t load the earlier run “{{name}}”, so the form is empty. {{message}}',
  pipeline: {
    title: 'Pipeline',
    choose: 'Choose a pipeline.',
    failed: 'Couldn’t load pipelines',
    gone: 'The pipeline “{{name}}” no longer exists. Choose another one. Your values are kept.',
    unknown:
      'There is no pipeline “{{name}}” that you can see. Choose another one.',
    ambiguous:
      'Several pipelines are named “{{name}}”. Choose one. This page’s address then links to exactly that one.',
    suggested: 'Suggested',
    others: 'Other pipelines',
    changed:
      'The pipeline has changed since you opened this form. Check the parameters and approval rules, then try again. Your values are kept.',
    empty: 'No pipelines available',
    emptyText:
      'Ask a platform engineer to add a pipeline, or to connect your namespace and list its WorkflowTemplates. If pipelines exist, check your permissions on the Setup page.',
    noMatch: 'No matching pipelines',
    where: '{{namespace}} on {{cluster}}',
    fixed:
      'Fixed by the pipeline: {{names}}. Its owner can make them editable with the agent-workloads.io/user-parameters annotation.',
    problems: 'Can’t be launched. Select it to see why.',
  },
  targets: {
    title: 'Components',
    help: 'Search by name, or add many by owner, system, type or tag.',
    helpSingle: 'A schedule works on one component. Search by name.',
    by: { owner: 'Owned by', system: 'System', type: 'Type', tag: 'Tag' },
    matches_one: '{{count}} component matches.',
    matches_other: '{{count}} components match.',
    add_one: 'Add it',
    add_other: 'Add {{count}}',
    narrow:
      'You can select at most {{max}} in total. Add a filter, or remove selected components.',
    selected_one: '{{count}} component selected',
    selected_other: '{{count}} components selected',
    clear: 'Clear',
    choose: 'Choose at least one component.',
    first: 'Component to try first',
    objective:
      'Describe the change. The first line is its title, and a coding agent gets the whole text as its prompt.',
    approval: 'Each component’s owner must approve its change.',
    tryFirst: 'Try one first',
    launchAll: 'Launch all {{total}}',
  },
  field: LAUNCH_TEXTS,
  gateless: GATELESS_TEXTS,
  choice: LAUNCH_CHOICES,
  setting: {
    approvers: 'Approvers',
    allowSelfApproval: 'Self-approval',
    targetBucket: 'S3 bucket',
    gateSeconds: 'Approval timeout',
    runSeconds: 'Run timeout',
  },
  outside: {
    all: 'The form starts with the values of {{name}}.',
    failed: 'Couldn’t copy the values of {{name}}. {{reason}}.',
    title: 'Not everything can be copied from {{name}}',
    useDefaults: 'Use the template’s defaults for the missing values',
    settings:
      'The Workflow also set {{names}}. A launch uses the template’s settings instead.',
    unknownSettings:
      'It wasn’t recorded whether the Workflow had other settings, such as its own entrypoint or service account. A launch uses the template’s.',
    reason: {
      Hidden: '{{names}}: hidden. {{problem}}',
      NotRecorded:
        '{{names}}: new in the template, or not recorded for this run.',
      NotListed:
        '{{names}}: can’t be set from Backstage, so the template’s value applies instead of the run’s.',
      NotDeclared: '{{names}}: not among the template’s parameters.',
      Expression:
        '{{names}}: set by an Argo expression, which a launch can’t pass.',
      FromSource: '{{names}}: read from a ConfigMap.',
      TooLong: '{{names}}: too long to copy.',
      ControlCharacter:
        '{{names}}: set to a text with control characters, which a launch can’t pass.',
      Masked: '{{names}}: masked as a secret, in whole or in part.',
      NotAChoice: '{{names}}: set to a value that the template doesn’t offer.',
    },
  },
  dropped: {
    title: 'These values won’t be used',
    text: 'If you still need one, enter it in the field that replaces it.',
    empty: '(empty)',
  },
  form: {
    url: 'URL {{n}}',
    addUrl: 'Add URL',
    visits: 'The run visits {{address}}',
    leftOut: 'Skipped, not a URL: {{words}}',
    removeUrl: 'Remove URL {{n}}',
    parameterDefault: 'Default: {{value}}',
    parameterEmpty: 'Stays empty',
    notAChoice: '{{value}} (not available)',
    noMatch: 'No matching values',
    brokenJson: 'This isn’t valid JSON. Check its quotes, commas and brackets.',
    parameterUnset: 'Pipeline default',
    yes: 'Yes',
    no: 'No',
    advanced: 'Advanced',
    manifest: 'YAML',
    tooManyValues:
      'This form sets {{total}} values, but a launch takes at most {{max}}. Set the others back to their defaults, or ask the pipeline’s owner to make them the defaults.',
    pipelineRules: 'Use the pipeline’s rules',
    reset: 'Reset form',
    show: 'Show {{label}}',
    hide: 'Hide {{label}}',
  },
  hidden: {
    start: {
      lineEnd: 'Starts with a line break.',
      tab: 'Starts with a tab.',
      space: 'Starts with a space.',
    },
    end: {
      lineEnd: 'Ends with a line break.',
      tab: 'Ends with a tab.',
      space: 'Ends with a space.',
    },
    invisible_one: 'Contains the invisible character {{names}}.',
    invisible_other: 'Contains invisible characters, such as {{names}}.',
    remove: 'Remove',
    removeFrom: 'Remove hidden characters from {{label}}',
  },
  problem: {
    ...LAUNCH_PROBLEMS,
    required: 'Enter a value.',
    number: 'Enter a whole number from {{min}} to {{max}}.',
    range: 'Enter a number from {{min}} to {{max}}.',
    decimal: 'Enter a number, for example 0.5.',
    tooLong: 'Enter at most {{max}} characters.',
    tooManyUrls: 'Enter at most {{max}} URLs.',
    tooMany: 'Choose at most {{max}}.',
    duplicateUrl: 'This URL is already in the list.',
    choose: 'Choose one of the values.',
    tooManyDigits: 'This number has too many digits. Enter at most 15.',
    twoNumbers: 'This can mean {{first}} or {{second}}. Enter one of them.',
  },
  dryRun: {
    problems: 'This run can’t be launched yet',
    warnings: 'Check before you launch',
    overruled:
      '{{label}}: “{{applied}}” is enforced instead of your “{{given}}”.',
  },
  approval: {
    none: 'Runs without approval.',
    policy: 'Only the policy can approve this run. Nobody is asked.',
    startAlways: 'Every run needs {{approvals}} before it starts.',
    startIf: 'If {{reason}}, a run needs {{approvals}} before it starts.',
    startHeld: 'This run waits for approval before it starts.',
    startFree: 'With these values, it runs without approval.',
    anyGate: 'Any gate that the run reaches needs {{approvals}}.',
    ruledGate: 'If {{reason}}, a gate needs {{approvals}}.',
    otherGate: 'Other gates need {{approvals}}.',
    always: 'Needs {{approvals}}.',
    unlessAuto: 'Needs {{approvals}}, unless the policy auto-approves it.',
    from_one: '{{count}} approval from {{from}}',
    from_other: '{{count}} approvals from {{from}}',
    including: '(including someone from {{groups}})',
    gates: 'at each of its {{gates}} gates',
  },
  submit: {
    button: 'Launch',
    pending: 'Launching…',
    failed: 'Couldn’t launch the run',
  },
  terms: {
    auto: 'The policy can auto-approve if the confidence is at least {{threshold}} and no rule objects.',
    policyOnly: 'Only the policy can approve. Nobody is asked.',
    manual: 'Every run needs approval.',
    needs_one: 'This gate needs {{count}} approval from {{from}}.',
    needs_other: 'This gate needs {{count}} approvals from {{from}}.',
    nobody: 'nobody: no approvers are set',
    self: 'Requesters can approve their own runs.',
    noSelf: 'Requesters can’t approve their own runs.',
    time: 'Approvers have {{duration}} to decide.',
    timeoutReject: 'On timeout, the run is rejected.',
    timeoutHold: 'On timeout, the gate keeps waiting.',
    timeoutEscalate:
      'On timeout, {{others}} can approve too, for the same time again. After that, the run is rejected.',
    rule: 'The rule “{{name}}” requires {{approvals}}, because {{reason}}.',
    mustInclude_one: 'A member of {{groups}} must approve.',
    mustInclude_other:
      'A member of each of these groups must approve: {{groups}}.',
    policyStrict: 'The platform’s policy checks the confidence of each action.',
    policyPermissive: 'The permissive policy applies.',
    approverProblems: 'Approvers are missing',
    or: ' or ',
    and: ' and ',
  },
} as const;
