import { useEffect, useMemo, useState } from 'react';
import type {
  GateView,
  RuleRequest,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useUserEntityRef } from '../../shared/hooks/usePeople';
import { useServerQuery } from '../../shared/hooks/useServerQuery';
import { getPipelineRef } from '../../shared/getPipelineRef';

/** The backend records the end of a gate a moment after the last decision. */
const POLL_MS = 1_000;
const MAX_TRIES = 15;

export type GateOffer = ReturnType<typeof useRuleOffer>;

/** The rules that the user can make from a gate that people decided. Both cards share it. */
export function useRuleOffer(workload: WorkloadDetail, gate: GateView) {
  const { workflowUid, nodeId, state, decisions } = gate;
  const me = useUserEntityRef();
  const [tries, setTries] = useState(1);
  const [chosen, open] = useState<Pick<RuleRequest, 'actionId' | 'choices'>>();
  const { data, error } = useServerQuery(
    ['offer', workflowUid, nodeId, tries],
    (api, options) =>
      api.getOffer(getPipelineRef(workload), { workflowUid, nodeId }, options),
    {
      enabled: ['Approved', 'Rejected'].includes(state) && decisions.length > 0,
    },
  );
  const isOwn = decisions.some(
    ({ by }) => by.toLowerCase() === me?.toLowerCase(),
  );
  const isUnknown = isOwn && data?.isKnown === false;
  useEffect(() => {
    if (!isUnknown || tries >= MAX_TRIES) return undefined;
    const timer = setTimeout(() => setTries(tries + 1), POLL_MS);
    return () => clearTimeout(timer);
  }, [isUnknown, tries]);
  return {
    offer: data?.offer,
    error,
    isLate: isUnknown && tries >= MAX_TRIES,
    /** The action that the form is open for. */
    action: chosen && { workflowUid, nodeId, ...chosen },
    form: useMemo(
      () => ({ actionIds: new Set(data?.actionIds), open }),
      [data],
    ),
  };
}
