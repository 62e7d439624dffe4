import { identityApiRef, useApi } from '@backstage/core-plugin-api';
import {
  NavigationType,
  useNavigationType,
  useSearchParams,
} from 'react-router-dom';
import type {
  AgentWorkloadsApi,
  RequestOptions,
  ScheduleRef,
  WorkloadRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { asError } from '../shared/format/errors';
import { useServerQuery } from '../shared/hooks/useServerQuery';
import { useStableValue } from '../shared/hooks/useStableValue';
import type { CopiedRun } from './copyDefaults';
import { loadPipelineChoices, type PipelineHints } from './loadPipelineChoices';

async function loadRun(
  api: AgentWorkloadsApi,
  source: WorkloadRef & { attempt?: number },
  options: RequestOptions,
): Promise<CopiedRun> {
  const run = await api.getWorkload(source, {
    attempt: source.attempt,
    ...options,
  });
  // A run that never started has no attempt.
  const attempt = source.attempt ?? run.attempts[0]?.attempt;
  if (attempt === undefined) return run;
  const { parameters, parametersProblem, copy, copyProblem } =
    await api.getAttempt(source, attempt, options);
  return { ...run, parameters, parametersProblem, copy, copyProblem };
}

/**
 * Loads the launch page's data, including the run (`source`), schedule or batch
 * that prefills the form.
 */
export function useLaunchData(
  source: (WorkloadRef & { attempt?: number }) | undefined,
  scheduleRef: ScheduleRef | undefined,
  batchId: string | undefined,
) {
  const identity = useApi(identityApiRef);
  const hints = usePipelineHints();
  return useServerQuery(
    ['launch', hints, source, scheduleRef, batchId],
    async (api, options) => {
      const [pipelines, user, earlier, schedule, batch] = await Promise.all([
        loadPipelineChoices(api, hints, scheduleRef, options),
        identity.getBackstageIdentity(),
        source && loadRun(api, source, options).catch(asError),
        scheduleRef && api.getSchedule(scheduleRef, options),
        batchId ? api.getBatch(batchId, options) : undefined,
      ]);
      return { pipelines, user, earlier, schedule, batch };
    },
  );
}

function usePipelineHints(): PipelineHints {
  const [params] = useSearchParams();
  // The form replaces the URL when the user chooses a pipeline, and needn't load again for that.
  const isChoice = useNavigationType() === NavigationType.Replace;
  return {
    pipeline: useStableValue(
      params.get('pipeline') ?? undefined,
      () => isChoice,
    ),
    kubernetesId: params.get('kubernetesId') ?? undefined,
    namespace: params.get('namespace') ?? undefined,
  };
}
