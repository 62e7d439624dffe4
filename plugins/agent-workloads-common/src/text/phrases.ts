/** The words by which one package recognizes another's message. Releases have stored them, so don't reword them. @internal */
export const PHRASES = {
  needsApproval: 'Needs approval',
  warning: 'Warning: ',
  kept: 'Kept: ',
  notTested: 'Updated, not tested: ',
  proposed: 'Already proposed in ',
  trialStopped: 'An emergency stop ended it',
  budgetRequested: 'asked for more',
  taskHeld: 'Cancelling this task, so that steps with always()',
  taskWaits: 'This task waits',
  taskPassed: 'The task has passed its approval gate',
  retryLink: 'select Retry',
} as const;
