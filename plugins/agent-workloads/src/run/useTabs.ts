import {
  isFinalPhase,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listArtifacts } from '../files/artifacts';
import { useServerQuery } from '../shared/hooks/useServerQuery';
import { useAttempt } from '../shared/hooks/useWorkload';
import { listTabs, type RunTab } from './tabs';

/** The tabs that have content, and the open one. */
export function useTabs(workload: WorkloadDetail, open: RunTab): RunTab[] {
  const { uid, attempt, phase } = workload;
  const nodes = useAttempt(workload, attempt).data?.nodes;
  const hasArtifacts = useServerQuery(
    ['has artifacts', uid, attempt],
    async (api, options) =>
      (
        await listArtifacts(api, workload, attempt, {
          ...options,
          unpack: false,
        })
      ).length > 0,
    // A listing costs requests to the S3 bucket, so it waits until it can't change.
    { enabled: isFinalPhase(phase) },
  ).data;
  return listTabs(open, workload, { nodes, hasArtifacts });
}
