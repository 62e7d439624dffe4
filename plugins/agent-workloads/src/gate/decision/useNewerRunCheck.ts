import { useState } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import type {
  GateDossier,
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { agentWorkloadsApiRef } from '../../api';
import type { ServerQuery } from '../../shared/hooks/useServerQuery';
import { useText } from '../../shared/hooks/useText';
import {
  hasPassed,
  listPassedRunKeys,
  type NewerRun,
} from '../context/newerRuns';

/** The user's confirmation that they approve although newer runs have passed the gate. */
export interface NewerRunCheck {
  passedRuns: readonly NewerRun[];
  /** Also true if there is nothing to confirm. */
  isConfirmed: boolean;
  onConfirm(checked: boolean): void;
  /** Rejects if a run has passed that the user hasn't confirmed. */
  assertConfirmed(): Promise<void>;
}

export function useNewerRunCheck(
  workload: WorkloadDetail,
  { attempt, nodeId }: GateView,
  dossier: ServerQuery<GateDossier>,
): NewerRunCheck {
  const api = useApi(agentWorkloadsApiRef);
  const t = useText();
  const [confirmed, setConfirmed] = useState<readonly string[]>([]);
  const passed = listPassedRunKeys(dossier.data);
  const areConfirmed = (keys: readonly string[]) =>
    keys.every(key => confirmed.includes(key));
  return {
    passedRuns: dossier.data?.context?.newerRuns?.filter(hasPassed) ?? [],
    isConfirmed: areConfirmed(passed),
    onConfirm: checked => setConfirmed(checked ? passed : []),
    async assertConfirmed() {
      if (!workload.connection) return;
      // The page only polls for other runs, and the API accepts the approval either way.
      const current = await api.getGate(workload, { attempt, nodeId });
      if (areConfirmed(listPassedRunKeys(current))) return;
      dossier.refetch();
      throw new Error(t('gate.newer.justPassed'));
    },
  };
}
