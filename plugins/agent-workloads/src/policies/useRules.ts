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

export type RuleChange = 'renew' | 'remove' | 'resume' | 'keep';

/** The form has already saved a rule that is added. */
type Input = { rule: string; change: RuleChange | 'add' };

/** Changes a team rule. `onChanged` gets the new policy, or nothing if the page could not load it. */
export function useChangeRule(
  pipeline: PipelineRef,
  onChanged: (policy?: PipelinePolicy) => void,
) {
  return useServerMutation(async (api, { rule, change }: Input) => {
    if (change !== 'add') await api.changeRule(pipeline, { rule, change });
    // The change counts, also if this fails.
    const policy = await api.getPolicy(pipeline).catch(() => undefined);
    onChanged(policy);
    return { rule, change, isTextOld: !policy };
  });
}
