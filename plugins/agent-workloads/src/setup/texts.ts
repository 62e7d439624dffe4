export const setupMessages = {
  title: 'Setup',
  failed: 'Couldn’t check the setup',
  portal: 'Backstage',
  version: 'Version {{version}}',
  again: 'Check again',
  checking: 'Checking…',
  fine: 'All checks passed',
  unchecked_one: '{{count}} check skipped',
  unchecked_other: '{{count}} checks skipped',
  problems_one: '{{count}} check failed',
  problems_other: '{{count}} checks failed',
} as const;
