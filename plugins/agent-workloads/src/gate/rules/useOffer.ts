import { useEffect, useState } from 'react';
import {
  ApiError,
  type GateView,
  type PipelineRef,
  type RuleOffer,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  useServerMutation,
  useServerQuery,
} from '../../shared/hooks/useServerQuery';

/** The backend records the end of a gate a moment after the last approval. */
const POLL_MS = 1_000;
const MAX_TRIES = 15;

/** The rule that the backend offers after an approval, and the way to take it. */
export function useOffer(
  pipeline: PipelineRef,
  { workflowUid, nodeId }: Pick<GateView, 'workflowUid' | 'nodeId'>,
) {
  const [{ conflicts, tries }, setRound] = useState({ conflicts: 0, tries: 1 });
  const { data, error } = useServerQuery(
    ['offer', workflowUid, nodeId, conflicts, tries],
    (api, options) => api.getOffer(pipeline, { workflowUid, nodeId }, options),
  );
  const isUnknown = data?.isKnown === false;
  useEffect(() => {
    if (!isUnknown || tries >= MAX_TRIES) return undefined;
    const timer = setTimeout(
      () => setRound({ conflicts, tries: tries + 1 }),
      POLL_MS,
    );
    return () => clearTimeout(timer);
  }, [isUnknown, conflicts, tries]);
  const take = useServerMutation(async (api, offer: RuleOffer) => {
    try {
      const body = { workflowUid, nodeId, id: offer.id };
      return { offer, ...(await api.takeOffer(pipeline, body)) };
    } catch (cause) {
      if (!(cause instanceof ApiError && cause.status === 409)) throw cause;
      setRound({ conflicts: conflicts + 1, tries: 1 });
      return null;
    }
  });
  return {
    offer: data?.offer,
    error,
    /** True if the page has stopped asking, and has no answer. */
    isLate: isUnknown && tries >= MAX_TRIES,
    /** True if the user took an offer that was old, and the page knows the new answer. */
    wasOld: conflicts > 0 && data?.isKnown === true,
    take,
  };
}
