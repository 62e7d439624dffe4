import {
  ApiError,
  type PipelinePolicy,
  type PipelineRef,
  type PolicyDraft,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useDebouncedValue } from '../shared/hooks/useDebouncedValue';
import {
  useServerMutation,
  useServerQuery,
} from '../shared/hooks/useServerQuery';

/** A trial evaluates many gates, so it waits for a pause in typing. */
const DEBOUNCE_MS = 1_000;

/** The own policy of a pipeline, as it was when the page opened. */
export function usePolicy(pipeline: PipelineRef) {
  const { cluster, namespace, name } = pipeline;
  return useServerQuery(['policy', cluster, namespace, name], (api, options) =>
    api.getPolicy(pipeline, options),
  );
}

/** Dry-runs a draft against past gates and an optional proposal. */
export function useTrial(pipeline: PipelineRef) {
  return useServerMutation(
    async (
      api,
      { draft, proposal }: { draft: PolicyDraft; proposal: string },
    ) => {
      const body = { ...draft, ...(proposal.trim() && { proposal }) };
      return { of: draft, result: await api.tryPolicy(pipeline, body) };
    },
  );
}

/** Evaluates a draft against past gates as the user types. Further edits abort the request. */
export function useForecast(pipeline: PipelineRef, text: string) {
  const { cluster, namespace, name } = pipeline;
  const debounced = useDebouncedValue(text, DEBOUNCE_MS);
  return useServerQuery(
    ['policy forecast', cluster, namespace, name, text],
    // Tests change no verdict, and an error in them would hide the answer.
    (api, options) => api.tryPolicy(pipeline, { text, tests: '' }, options),
    { enabled: debounced === text },
  );
}

/**
 * Saves a draft. If somebody else has changed the policy meanwhile, it returns their policy. The next click replaces
 * that one.
 */
export function useSavePolicy(
  pipeline: PipelineRef,
  version: string,
  onLatest: (policy: PipelinePolicy) => void,
) {
  return useServerMutation(async (api, draft: PolicyDraft) => {
    try {
      onLatest(await api.putPolicy(pipeline, { ...draft, version }));
      return {};
    } catch (error) {
      if (!(error instanceof ApiError && error.status === 409)) throw error;
      const theirs = await api.getPolicy(pipeline);
      onLatest(theirs);
      // The other save can be the user's own, whose response was lost.
      return theirs.text === draft.text && theirs.tests === draft.tests
        ? {}
        : { theirs };
    }
  });
}

/** Adopts the policy of a removed pipeline, or declines it by saving an empty one. */
export function useLeftOverAnswer(
  pipeline: PipelineRef,
  version: string,
  onSaved: (policy: PipelinePolicy) => void,
) {
  return useServerMutation(
    async (api, draft: PolicyDraft & { replaces?: string }) =>
      onSaved(await api.putPolicy(pipeline, { ...draft, version })),
  );
}

/** Confirms a version of a policy that has an upgrade review. */
export function useConfirmPolicy(
  pipeline: PipelineRef,
  onConfirmed: (policy: PipelinePolicy) => void,
) {
  return useServerMutation(async (api, version: string) =>
    onConfirmed(await api.confirmPolicy(pipeline, { version })),
  );
}
