import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getPipelineRef } from '../shared/getPipelineRef';
import { getAttemptParam, useLinks } from '../shared/hooks/useLinks';
import { useMayLaunch } from '../shared/hooks/useMayLaunch';
import { toPipelineQuery, usePipelines } from '../shared/hooks/usePipelines';
import { useText } from '../shared/hooks/useText';
import { useAttempt } from '../shared/hooks/useWorkload';
import { isJob } from '../shared/isJob';
import { isRefusal } from '../shared/format/errors';

/** The launch form with a run's values, or why the user can't launch a job's template. Neither while that loads. */
export function useCopyLink(
  workload: WorkloadDetail,
  attempt: number,
): { link?: string; refusal?: string } {
  const t = useText();
  const links = useLinks();
  const mayLaunch = useMayLaunch(workload);
  const enabled = isJob(workload);
  const view = useAttempt(workload, attempt, { enabled }).data;
  const { data, error } = usePipelines(
    toPipelineQuery(getPipelineRef(workload)),
    { enabled },
  );
  if (!enabled)
    return mayLaunch
      ? {
          link: links.launchAgain(workload, getAttemptParam(workload, attempt)),
        }
      : {};
  if (workload.connection?.readOnly && !workload.external) return {};
  if (!view || !(data ?? error)) return {};
  const pipeline = data?.items.find(
    ({ kind }) => kind === workload.pipeline.kind,
  );
  // After any other error, the form tries again and explains it.
  const problem =
    view.copyProblem ??
    (isRefusal(error) ? error.message : pipeline?.problems[0]);
  if (problem) return { refusal: `${problem}.` };
  if (!pipeline && data?.incomplete.length === 0)
    return {
      refusal: t('launch.refused.here', { namespace: workload.namespace }),
    };
  // A retry in Argo can change the values, so the link names the attempt.
  return { link: links.launchAgain(workload, attempt) };
}
