import type { PreviousAttempt } from '@agent-workloads/backstage-plugin-agent-workloads-common';

const ENDINGS: Partial<Record<NonNullable<PreviousAttempt['state']>, string>> =
  {
    Failed: 'failed',
    Rejected: 'was rejected',
    Expired: 'expired at its gate',
    Stopped: 'was stopped',
    Differs: 'completed, but its outputs differ from the decision',
  };

/** Has no comment or value, because notifications leave Backstage. */
export function describePreviousAttempt({
  attempt,
  state,
  wasSentBack,
}: PreviousAttempt): string {
  if (!state) return `The outcome of attempt ${attempt} is unknown`;
  const ending = wasSentBack
    ? 'was sent back'
    : (ENDINGS[state] ?? 'completed');
  return `Attempt ${attempt} ${ending}`;
}
