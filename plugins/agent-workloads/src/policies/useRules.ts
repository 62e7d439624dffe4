import type {
  PipelinePolicy,
  PipelineRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  useServerMutation,
  useServerQuery,
} from '../shared/hooks/useServerQuery';

/** The rules that count at the gates of a pipeline. */
export function useRules(pipeline: PipelineRef) {
  const { cluster, namespace, name } = pipeline;
  return useServerQuery(['rules', cluster, namespace, name], (api, options) =>
    api.getRules(pipeline, options),
  );
}

export type RuleChange = { rule: string; change: 'renew' | 'remove' };

/** Renews or removes a team rule. `onChanged` gets the new policy, or nothing if the page could not load it. */
export function useChangeRule(
  pipeline: PipelineRef,
  onChanged: (policy?: PipelinePolicy) => void,
) {
  return useServerMutation(async (api, input: RuleChange) => {
    await api.changeRule(pipeline, input);
    // The change counts, also if this fails.
    const policy = await api.getPolicy(pipeline).catch(() => undefined);
    onChanged(policy);
    return { ...input, isTextOld: !policy };
  });
}
