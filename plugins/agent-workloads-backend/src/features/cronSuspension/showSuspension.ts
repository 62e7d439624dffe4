import type { CronWorkflowView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { CallContext } from '../../core/api/callers/CallerResolver';
import type { WorkloadRef } from '../../core/api/permissions/resource';
import type { CronWorkflow } from '../../core/domain/argo/cronWorkflow';
import {
  findManifestSource,
  isGitOpsManager,
} from '../../core/domain/fieldManagers';
import { getClusterOrThrow } from '../../core/kube/Clusters';
import { resolveOperatorRequest } from '../retry';
import { findSuspensionRefusal } from './findSuspensionRefusal';
import type { SuspensionViewServices } from './services';
import { findSuspender } from './suspender';

/** Who suspended a CronWorkflow, and what an operator must know before they suspend or resume it. */
export function showSuspension(
  { clusters, sealer }: SuspensionViewServices,
  ref: WorkloadRef,
  cron: CronWorkflow,
): Pick<
  CronWorkflowView,
  'suspendedBy' | 'managedBy' | 'startingDeadlineSeconds'
> {
  const { clusterUid } = getClusterOrThrow(clusters, ref.cluster);
  const deadline = cron.spec?.startingDeadlineSeconds;
  return {
    suspendedBy: findSuspender({ sealer, clusterUid }, cron)?.user,
    managedBy: findGitOpsTool(cron),
    startingDeadlineSeconds: Number.isInteger(deadline) ? deadline : undefined,
  };
}

/** Why the caller can't suspend a CronWorkflow, or resume a suspended one, in a namespace with operators. */
export async function findSuspendRefusal(
  context: CallContext<SuspensionViewServices>,
  ref: WorkloadRef,
  cron: CronWorkflow,
): Promise<string | undefined> {
  const request = await resolveOperatorRequest(context, ref, { fresh: false });
  const change = { cron, suspend: cron.spec?.suspend !== true };
  return request && findSuspensionRefusal(context, request, change)?.message;
}

function findGitOpsTool(cron: CronWorkflow): string | undefined {
  return (
    findManifestSource(cron) ??
    cron.metadata.managedFields?.find(({ manager = '' }) =>
      isGitOpsManager(manager, cron),
    )?.manager
  );
}
