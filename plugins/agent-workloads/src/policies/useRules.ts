import { useApi } from '@backstage/core-plugin-api';
import {
  ApiError,
  type PipelinePolicy,
  type PipelineRef,
  type RuleRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { agentWorkloadsApiRef } from '../api';
import {
  useServerMutation,
  useServerQuery,
  useInvalidate,
} from '../shared/hooks/useServerQuery';
import { useDebouncedValue } from '../shared/hooks/useDebouncedValue';
import { useText } from '../shared/hooks/useText';

/** The rules that count at the gates of a pipeline. */
export function useRules(pipeline: PipelineRef) {
  const { cluster, namespace, name } = pipeline;
  return useServerQuery(['rules', cluster, namespace, name], (api, options) =>
    api.getRules(pipeline, options),
  );
}

/** Suggested rules, refetched whenever the policy's version changes. */
export const useSuggestions = (pipeline: PipelineRef, version: string) =>
  useServerQuery(['rule suggestions', pipeline, version], (api, options) =>
    api.listRuleSuggestions(pipeline, options),
  );

export type RuleChange = 'renew' | 'remove' | 'resume' | 'keep';

/** The form has already saved a rule that is added. */
type Input = { rule: string; title?: string; change: RuleChange | 'add' };

/** Changes a team rule. `onSaved` gets the new policy, if the page can load it. */
export function useChangeRule(
  pipeline: PipelineRef,
  onSaved: (policy: PipelinePolicy) => void,
) {
  const invalidate = useInvalidate('rules');
  return useServerMutation(async (api, input: Input) => {
    const { rule, change } = input;
    if (change !== 'add') await api.changeRule(pipeline, { rule, change });
    // The rule is saved even if reloading the policy fails.
    const policy = await api.getPolicy(pipeline).catch(() => undefined);
    invalidate();
    if (policy) onSaved(policy);
    return { ...input, isTextOld: !policy };
  });
}

/** Returns a debounced preview of a rule, and a function that saves it. */
export function useRuleDraft(pipeline: PipelineRef, request: RuleRequest) {
  const t = useText();
  const api = useApi(agentWorkloadsApiRef);
  const preview = useServerQuery(
    ['rule preview', request],
    (_, options) => api.previewRule(pipeline, request, options),
    { enabled: useDebouncedValue(request.choices) === request.choices },
  );
  const saveRule = ({ id }: { id: string }) =>
    api.takeOffer(pipeline, { ...request, id }).catch((cause: unknown) => {
      if (!(cause instanceof ApiError && cause.status === 409)) throw cause;
      preview.refetch();
      throw new Error(t('policy.form.conflict', { why: cause.message }));
    });
  return { ...preview, saveRule };
}
