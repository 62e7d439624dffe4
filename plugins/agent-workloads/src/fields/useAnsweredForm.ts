import type { TemplateForm } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  type ServerMutation,
  useServerMutation,
} from '../shared/hooks/useServerQuery';
import { useText } from '../shared/hooks/useText';
import { splitAnswers, type ValueAnswers } from './valueAnswers';

/** Reads an environment's form again, with the answers to its questions. */
export function useAnsweredForm({
  questions = [],
  answers: { cluster, namespace },
}: TemplateForm): ServerMutation<TemplateForm, ValueAnswers> {
  const t = useText();
  return useServerMutation(async (api, answers) => {
    const ids = splitAnswers(questions, answers);
    const { form } = await api.getEnvironment({
      cluster: String(cluster),
      namespace: String(namespace),
      platformValues: ids.platformValues,
    });
    if (!form) throw new Error(t('fields.changes.refused'));
    return { ...form, answers: { ...form.answers, ...ids } };
  });
}
