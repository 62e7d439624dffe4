export const policyMessages = {
  title: 'Policy',
  text: 'Policy of this pipeline',
  tests: 'Tests',
  failed: 'The page could not load the policy',
  platform:
    'The platform’s policy counts too. This policy can always be stricter. Its team rules overrule the platform only inside the platform’s frame, and only at gates that open later.',
  readOnly:
    'You can only read this policy. To change it, you need the permission agentworkload.pipeline.govern.',
  problem: 'Nothing passes the gates of this pipeline',
  warnings: 'Parts of this policy have no effect',
  empty: {
    unread: 'The portal can’t show this policy',
    unreadText:
      'Nothing passes until somebody corrects the file or replaces it.',
    title: 'This pipeline has no policy of its own',
    text: 'The platform’s policy decides alone. With your own policy, you decide which actions people must see. Start with an example:',
    readOnly: 'The platform’s policy decides alone.',
  },
  leftOver: {
    asked:
      'The pipeline of the policy {{name}}.rego is gone. Is this policy for the new pipeline? Until somebody says so, people decide at each gate.',
    unread: 'The portal can’t read its text.',
    readOnly:
      'To answer, you need the permission agentworkload.pipeline.govern.',
    use: 'Use it here',
    refuse: 'Not for this pipeline',
    named: 'These policies have no pipeline, so they limit nothing: {{names}}.',
    failed: 'The portal did not save your answer',
    saved:
      'The portal saved your answer. The gate asks the policy again in at most five minutes.',
  },
  example: {
    'amount-limit': 'Amount limit',
    'change-window': 'Time for changes',
    confidence: 'Confidence',
    destructive: 'Destructive actions',
    domains: 'Known domains',
    'first-run': 'First run',
  },
  kept: {
    restored: 'The editor has the text that you did not save last time.',
    outdated:
      'The editor has the text that you did not save last time. Somebody has changed the policy since. Compare it with the last change before you save.',
    discard: 'Show the saved policy',
  },
  rules: {
    title: 'Rules that count here',
    failed: 'The page could not load the rules',
    server:
      'The platform’s rules are in {{server}}. The portal does not have their text.',
    parts: {
      stopped: 'What stopped something at this gate',
      platform: 'Rules of the platform',
      pipeline: 'Rules of this pipeline',
    },
    source: {
      platform: 'A rule of the platform.',
      pipeline: 'A rule of this pipeline.',
      portal: 'A rule of the portal.',
    },
    mayOverrule: 'Team rules may overrule it',
    withReason: '{{title}}. Its last reason: {{message}}',
    noWords:
      'The rule “{{codes}}” has no title, and gave no reason at the last gates',
    actions_one: '{{count}} action',
    actions_other: '{{count}} actions',
    and: ' and ',
  },
  frame: {
    limited:
      'Team rules may overrule the marked rules for at most {{limits}} a day, and today they passed {{passed}}.',
    open: 'Team rules may overrule the marked rules, and today they passed {{passed}}.',
    none: 'The platform lets teams overrule none of its rules.',
    unknown:
      'The portal found nothing that teams may overrule, but it could not read everything.',
  },
  team: {
    title: 'Team rules',
    state: {
      counts: 'Counts',
      ended: 'Ended',
      unknownAuthor: 'Does not count yet',
      noFrame: 'Does not count',
    },
    advice: {
      ended: 'It passes nothing until somebody renews it.',
      unknownAuthor:
        'The portal does not know who wrote it. It counts when somebody saves the policy in the portal.',
      noFrame:
        'The platform’s policy has no frame for it. Ask the platform’s team for one.',
    },
    limits: 'At most {{limits}} a day.',
    until: 'Last day: {{day}}.',
    people: 'Made or changed by',
    notTheirs: 'It does not pass their runs.',
    week: 'In the last seven days, it passed {{passed}}.',
    quietWeek: 'In the last seven days, it passed nothing.',
    examples: 'Examples:',
    gates: 'Gates that it was made from',
    renew: 'Renew for 90 days',
    remove: 'Remove',
    hasDraft: 'To renew or remove a rule, first save or discard your changes.',
    discard: 'Discard my changes',
    failed: 'The portal did not change the rule',
    done: {
      renew: 'You renewed the rule “{{name}}” for 90 days.',
      remove: 'You removed the rule “{{name}}”.',
    },
    textIsOld:
      'The page could not load the new text of the policy. Load the page again.',
  },
  waiting: {
    trying: 'Trying your text on past gates…',
    failed: 'The page could not try your text on past gates: {{why}}',
    unreadable: 'Your text does not run yet. Select Try to see why.',
    none: 'No past gate would still wait for people.',
    some_one: 'The last gate would still wait for people, because of:',
    some_other:
      '{{number}} of the last {{count}} gates would still wait for people, because of:',
    gates_one: 'It stops {{count}} gate.',
    gates_other: 'It stops {{count}} gates.',
  },
  effect: 'Effect',
  proposal: 'A proposal to try (optional)',
  proposalHelp: 'Paste the text of a proposal.json.',
  try: 'Try',
  save: 'Save',
  effects: {
    same: 'You have not changed anything yet.',
    adopt:
      'Save, and the team rules without a known author count for gates that open later. They will not pass your runs.',
    save: 'When you save, the next gate uses your text.',
    remove: 'When you save, the platform’s policy decides alone.',
    saved: 'Saved. The next gate uses this policy.',
    removed: 'Saved. The platform’s policy decides alone.',
  },
  conflict: {
    text: 'This policy has changed since you began, so yours is not saved. If you save again, your text replaces theirs.',
    load: 'Show their text',
  },
  trial: {
    show: 'Go to line {{line}}',
    old: 'You changed the text after this trial.',
    noTests: 'There are no tests.',
    passed_one: 'The test passed.',
    passed_other: 'All {{count}} tests passed.',
    failed_one: 'The test failed:',
    failed_other: '{{failed}} of {{count}} tests failed:',
    past: 'Past gates',
    noGates:
      'No gate of this pipeline has ended yet, so there is nothing to compare.',
    allowed_one:
      '{{allowed}} of {{count}} gate would have passed automatically.',
    allowed_other:
      '{{allowed}} of the last {{count}} gates would have passed automatically.',
    hadRejected: 'People had rejected {{number}} of them.',
    denied: 'The policy would have rejected {{number}}.',
    hadApproved: 'People had approved {{number}} of them.',
    untilNow: 'In fact, {{number}} passed automatically.',
    changed: 'These gates would end differently:',
    unchanged: 'No gate would end differently.',
    now: {
      allow: 'would pass automatically',
      review: 'people would decide',
      deny: 'the policy would reject it',
    },
    proposal: 'This proposal',
    actions:
      'Actions: {{allowed}} allowed, {{reviewed}} for people, {{denied}} denied.',
  },
  changes: {
    title: 'Changes',
    none: 'Nobody has changed this policy in the portal yet.',
    changed: 'changed it',
    removed: 'removed it',
    elsewhere:
      'The current text comes from outside the portal. Its revision is {{revision}}.',
    revision: 'Revision {{revision}}',
    load: 'Load this text',
  },
} as const;
