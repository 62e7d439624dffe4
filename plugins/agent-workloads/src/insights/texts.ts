export const insightMessages = {
  title: 'Insights',
  failed: 'Couldn’t load the insights',
  earlier: 'Previous week',
  later: 'Next week',
  timeZone:
    'Days in {{timeZone}}. Counts the runs that you can view, except those that you see only as an approver.',
  empty: 'No activity in these 7 days',
  emptyText: 'Runs, their cost and decisions appear here.',
  pruned:
    'Data before {{day}} is no longer kept, because of the history retention setting.',
  catchingUp:
    'Runs are still being counted, so these figures may be too low. Reload in a few minutes.',
  partial:
    'Some runs that you can view may be missing: your permissions use a custom rule that totals can’t apply.',
  incomplete: 'Gates that are still waiting may be missing',
  figure: {
    runs: 'Runs',
    failed: 'Failed',
    costUsd: 'Cost',
    autoApproved: 'Auto-approved',
    approved: 'Approved',
    answered: 'Answered',
    changed: 'Approved with changes',
    nothingApproved: 'No action approved',
    sentBack: 'Sent back',
    revoked: 'Revoked',
    rejected: 'Rejected',
    rejectedByPolicy: 'Rejected by policy',
    expired: 'Expired',
    bypassed: 'Bypassed',
    merged: 'Merged',
    medianSeconds: 'Median time to decide',
  },
  legend:
    'Approved and Rejected count people’s decisions. A revoked approval also counts as the approval that it was. A run with nothing to do isn’t an auto-approval.',
  merged: 'Pull requests merged: {{number}}',
  mergedAtLeast:
    'Pull requests merged: {{number}}. The state of {{unknown}} more is unknown.',
  longestWait: 'Longest wait',
  stillWaiting: '{{time}}, still waiting',
  perDay: '{{figure}} per day',
  by: { pipeline: 'By pipeline', team: 'By team' },
  column: { pipeline: 'Pipeline', team: 'Team' },
  noOwner: 'No owner',
  shown: 'Showing the {{shown}} with the most runs, of {{total}}',
  more: 'Show more',
} as const;
