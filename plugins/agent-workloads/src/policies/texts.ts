export const policyMessages = {
  title: 'Policy',
  text: 'Policy of this pipeline',
  tests: 'Tests',
  failed: 'Couldn’t load the policy',
  platform: 'The platform’s policy also applies. This one can be stricter.',
  overrides:
    'Its auto-approval rules can override the platform only within the platform’s limits, and only at gates that open later.',
  problem: 'No run of this pipeline can be approved',
  warnings: 'Parts of this policy fail or have no effect',
  savedWithWarnings:
    'This policy has warnings. They’re at the top of this tab.',
  empty: {
    unread: 'This policy can’t be read',
    unreadText: 'Nothing can be approved until the file is fixed or replaced.',
    title: 'No policy of its own',
    text: 'To choose which actions need approval, start from an example:',
    manual: 'To reject or flag actions, start from an example:',
    readOnly: 'Only the platform’s policy applies.',
  },
  upgrade: {
    title: 'This policy auto-approves nothing until an administrator checks it',
    why: 'It was written before OPA became the policy engine, and OPA may allow what it used to deny. For example, a rule with “not” may no longer apply if a value is missing.',
    correct:
      'Correct the policy below, and save it. If it comes from Git, correct it there, and then confirm it here.',
    correctOrConfirm:
      'Check it with Try. Then confirm it, or correct it below and save it. After a correction in Git, confirm it here.',
    confirm: 'Confirm this policy',
    confirmed: 'Confirmed. Open gates are evaluated again in a moment.',
    failed: 'Couldn’t confirm the policy',
  },
  leftOver: {
    asked:
      'The policy {{name}}.rego belongs to a pipeline that no longer exists. Should it apply to this one? Until someone answers, every gate needs approval.',
    unread: 'Its source can’t be read.',
    use: 'Use it here',
    refuse: 'Not for this pipeline',
    named:
      'These policies have no pipeline, so they have no effect: {{names}}.',
    failed: 'Couldn’t save your answer',
    saved: 'Saved. The gate is evaluated again in a moment.',
  },
  example: {
    'amount-limit': 'Amount limit',
    'change-window': 'Change window',
    confidence: 'Confidence',
    destructive: 'Irreversible actions',
    domains: 'Known domains',
    'first-run': 'First run',
  },
  kept: {
    restored: 'Your unsaved changes were restored.',
    outdated:
      'Your unsaved changes were restored, but someone has changed the policy since. Compare them with the latest change before you save.',
    discard: 'Show the saved policy',
  },
  rules: {
    title: 'Rules',
    failed: 'Couldn’t load the rules',
    server:
      'The platform’s rules are evaluated by {{server}}, and can’t be listed here.',
    parts: {
      stopped: 'Triggered at this gate',
      allow: 'Auto-approved',
      review: 'Needs approval',
      deny: 'Rejected',
      other: 'Other rules',
    },
    platform_one: '{{count}} platform rule',
    platform_other: '{{count}} platform rules',
    unlikely_one: '{{count}} rule that rarely applies',
    unlikely_other: '{{count}} rules that rarely apply',
    mode: {
      Manual: 'Every run needs approval. The policy can only reject.',
      PolicyThenManual:
        'The {{strictness}} policy applies, with a confidence threshold of {{threshold}}.',
      Policy:
        'The {{strictness}} policy applies, with a confidence threshold of {{threshold}}. Nobody is asked, so a run that needs approval can’t continue.',
    },
    wouldPass: 'Allowed with: {{text}}',
    source: {
      platform: 'Platform rule',
      pipeline: 'Pipeline rule',
      portal: 'Built-in rule',
    },
    mayOverrule: 'Can be overridden',
    withReason: '{{title}}. Latest reason: {{message}}',
    noWords: 'Untitled rule “{{codes}}”, not triggered recently',
    actions_one: '{{count}} action',
    actions_other: '{{count}} actions',
    and: ' and ',
  },
  frame: {
    limited:
      'They can override marked platform rules for up to {{limits}} a day.',
    open: 'They can override marked platform rules.',
    today: 'They approved today: {{passed}}.',
    none: 'The platform doesn’t let teams override its rules.',
    unknown:
      'Couldn’t determine whether teams can override the platform’s rules.',
  },
  today: {
    title: 'Auto-approved today',
    total: '{{passed}}.',
    limited: 'All auto-approvals together are limited to {{limits}} a day.',
    unlimited: 'There is no daily limit.',
    withoutAmount_one: '{{count}} auto-approved action had no amount.',
    withoutAmount_other: '{{count}} auto-approved actions had no amount.',
    stateCosts:
      'The amount limit doesn’t count such actions. If they cost money, add costs to the policy’s autoApprovalLimits.',
    onlyRules: 'To limit other auto-approvals, set autoApprovalLimits.',
  },
  team: {
    title: 'Auto-approval rules',
    none: 'None yet.',
    state: {
      counts: 'Active',
      ended: 'Expired',
      unknownAuthor: 'Not active yet',
      noFrame: 'Inactive',
      paused: 'Paused',
    },
    advice: {
      paused:
        'People rejected too many of its spot checks, so it approves nothing.',
      ended: 'It approves nothing until it’s renewed.',
      unknownAuthor:
        'Its author is unknown. It takes effect when someone saves the policy in Backstage.',
      noFrame:
        'The platform’s policy doesn’t allow auto-approval rules here. Ask your platform team.',
    },
    limits: 'Up to {{limits}} a day.',
    until: 'Valid through {{day}}.',
    people: 'Created or edited by',
    notTheirs: 'It never approves their own runs.',
    week: 'Auto-approved in the last 7 days: {{passed}}.',
    quietWeek: 'Not used in the last 7 days.',
    examples: 'Examples:',
    gates: 'Based on these approvals',
    renew: 'Renew for 90 days',
    remove: 'Remove',
    resume: 'Resume',
    keep: 'Keep',
    needsReview:
      'This rule may approve more than people did, such as a command that they mostly rejected. Check its Rego, then keep or remove it.',
    spotChecks_one:
      'Last spot check: people rejected {{rejected, number}} of {{actions}}. Accepted rate: {{rate}}.',
    spotChecks_other:
      'Last {{count}} spot checks: people rejected {{rejected, number}} of {{actions}}. Accepted rate: {{rate}}.',
    notChecked: 'No spot checks yet.',
    neverChecked:
      'It has no spot checks. To get them, add "spotChecks": true to its Rego.',
    overlap: 'Where rules overlap, their daily limits add up.',
    hasDraft: 'To change rules here, first save or discard your changes.',
    discard: 'Discard my changes',
    failed: 'Couldn’t change the rule',
    done: {
      renew: 'You renewed the rule “{{name}}” for 90 days.',
      remove: 'You removed the rule “{{name}}”.',
      resume: 'You resumed the rule “{{name}}”.',
      keep: 'You kept the rule “{{name}}”.',
      add: 'You added a rule for “{{name}}”.',
    },
    textIsOld: 'Couldn’t load the updated policy. Reload the page.',
  },
  suggested: {
    title: 'Suggested rules',
    failed: 'Couldn’t load the suggestions',
    decided: '({{number, number}} decided).',
    atGate: 'Approvers are offered a rule when they approve one.',
    create: 'Create a rule',
  },
  form: {
    title: 'Auto-approve actions like this',
    failed: 'Couldn’t preview the rule',
    kind: {
      use: 'Actions that Backstage runs with',
      kind: 'Actions that the agent reports as',
      title: 'Actions with this title, where # is any number:',
    },
    parameters: 'Parameters that must match',
    combinations: 'Values to auto-approve ({{selected}} of {{all}})',
    counts: '{{approved, number}} approved, {{rejected, number}} rejected',
    limit: 'Amount limit ({{unit}})',
    dailyLimit: 'Daily limit ({{unit}})',
    actions: 'actions',
    approved_one: 'Would have approved {{count}} action{{sum}}.',
    approved_other: 'Would have approved {{count}} actions{{sum}}.',
    rejected: 'People rejected {{rejected, number}} of them:',
    noneRejected: 'People rejected none.',
    rejectedElsewhere:
      'People rejected some of the selected values in actions that the rule doesn’t cover, for example with another description.',
    hidden: '{{hidden, number}} not shown.',
    expected:
      'Judging by all actions of this kind, expect about {{rate}} of its approvals to be wrong.',
    spared:
      'That would have saved {{spared, number}} of {{gates, number}} reviews in the last {{days}}, not counting spot checks.',
    days_one: 'day',
    days_other: '{{count}} days',
    free: 'The rule allows {{free}}.',
    unlimited: 'The rule allows {{free}}, and has no amount limit.',
    held: 'The daily limit would have held back {{held, number}} of them.',
    paused: 'It stays paused until somebody resumes it on the Policy tab.',
    overlaps:
      'The rule “{{overlaps}}” already approves this action. It stays, and the daily limits add up.',
    replaces: 'It replaces the rule “{{replaces}}”.',
    onePerson: 'All of these approvals came from one person.',
    fromList:
      'People approved {{fromList, number}} of these without opening the gate.',
    spotChecks:
      'Where a gate has approvers, they still decide one in ten as a spot check.',
    terms:
      'Up to {{limits}} a day, through {{day}}. It never applies to your own runs.',
    readable:
      'The values become part of the policy, which the pipeline’s owner, its approvers and administrators can read.',
    rego: 'Show the Rego',
    add: 'Add auto-approval rule',
    request: 'Request this rule',
    conflict: 'Nothing was saved. {{why}}',
  },
  waiting: {
    trying: 'Trying your draft on past gates…',
    failed: 'Couldn’t try your draft on past gates: {{why}}',
    unreadable: 'Your draft has an error. Select Try to see it.',
    none: 'No past gate would need approval.',
    some_one: 'The last gate would need approval, because of:',
    some_other:
      '{{number, number}} of the last {{count}} gates would need approval, because of:',
    gates_one: 'Triggered at {{count}} gate.',
    gates_other: 'Triggered at {{count}} gates.',
  },
  effect: 'Try and save',
  proposal: 'A proposal to try (optional)',
  proposalHelp: 'Paste the contents of a proposal.json.',
  try: 'Try',
  save: 'Save',
  effects: {
    same: 'No unsaved changes.',
    adopt:
      'Save to activate the auto-approval rules that have no known author. They apply to gates that open later, and never to your own runs.',
    save: 'Your changes apply to new gates, and to those that are already waiting.',
    remove: 'After saving, only the platform’s policy applies.',
    saved: 'Saved. Waiting and new gates use this policy.',
    removed: 'Saved. Only the platform’s policy applies.',
  },
  conflict: {
    text: 'Someone else changed this policy, so your version wasn’t saved. Save again to overwrite theirs.',
    load: 'Show their version',
  },
  trial: {
    show: 'Go to line {{line}}',
    old: 'These results are from before your latest edit.',
    noTests: 'There are no tests.',
    passed_one: 'The test passed.',
    passed_other: 'All {{count}} tests passed.',
    failed_one: 'The test failed:',
    failed_other: '{{failed}} of {{count}} tests failed:',
    past: 'Past gates',
    noGates: 'This pipeline has no past gates to compare with yet.',
    allowed_one: '{{allowed}} of {{count}} gate would have been auto-approved.',
    allowed_other:
      '{{allowed}} of the last {{count}} gates would have been auto-approved.',
    hadRejected: 'Approvers rejected {{number}} of them.',
    denied: 'The policy would have rejected {{number}}.',
    hadApproved: 'Approvers approved {{number}} of them.',
    untilNow: 'Actually auto-approved: {{number}}.',
    changed: 'These gates would end differently:',
    unchanged: 'No gate would end differently.',
    now: {
      allow: 'would be auto-approved',
      review: 'would need approval',
      deny: 'would be rejected by policy',
    },
    proposal: 'This proposal',
    actions:
      'Actions: {{allowed}} allowed, {{reviewed}} for approval, {{denied}} rejected.',
  },
  changes: {
    title: 'Changes',
    none: 'This policy hasn’t been edited in Backstage yet.',
    changed: 'changed it',
    removed: 'removed it',
    elsewhere:
      'The current version ({{revision}}) was saved outside Backstage.',
    revision: 'Revision {{revision}}',
    load: 'Load this version',
  },
} as const;
