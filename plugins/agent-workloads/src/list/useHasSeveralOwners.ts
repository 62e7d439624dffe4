import { useState } from 'react';
import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** Stays true once owners have told rows apart, so that a table doesn't jump as runs come and go. */
export function useHasSeveralOwners(runs: readonly WorkloadSummary[]): boolean {
  const [hadSeveral, setHadSeveral] = useState(false);
  const hasSeveral =
    new Set(runs.map(({ owner }) => owner?.toLowerCase())).size > 1;
  if (hasSeveral && !hadSeveral) setHadSeveral(true);
  return hasSeveral || hadSeveral;
}
