import type {
  AttemptView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getInitialForm } from '../../launch/initialForm';
import { useText } from '../../shared/hooks/useText';
import {
  useWorkloadAtAttempt,
  useResults,
} from '../../shared/hooks/useWorkload';

/** Values by their names for people. */
type Values = ReadonlyMap<string, string>;

/** What an attempt ran with, what it did, and its last message. Empty while they load. */
export function useRunValues(
  workload: WorkloadDetail,
  { attempt, parameters: withDefaults = [] }: AttemptView,
): { message?: string; inputs: Values; actions: Values } {
  const t = useText();
  const record = useWorkloadAtAttempt(workload, attempt).data;
  const results = useResults(workload, attempt).data ?? [];
  const { objective, targetUrls, parameters } = getInitialForm(
    new URLSearchParams(),
    record,
  );
  const done = results.flatMap(step => step.done);
  return {
    message: record?.message,
    inputs: new Map([
      [
        t(
          `launch.field.${
            workload.connection ? 'runTitle' : 'objective'
          }.title`,
        ),
        objective,
      ],
      [t('launch.field.targetUrls.title'), targetUrls.join('\n')],
      ...Object.entries(parameters),
      ...withDefaults.map(({ name, value = '' }) => [name, value] as const),
    ]),
    actions: new Map(
      done.map(({ id, ok, message }) => [
        id,
        [t(`gate.outcome.${ok ? 'done' : 'failed'}`), message]
          .filter(Boolean)
          .join(': '),
      ]),
    ),
  };
}
