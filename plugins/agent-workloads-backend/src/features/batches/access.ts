import { NotFoundError } from '@backstage/errors';
import {
  agentWorkloadArtifactReadPermission,
  agentWorkloadCreatePermission,
  agentWorkloadRerunPermission,
  agentWorkloadStopPermission,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { WorkloadResource } from '../../core/api/permissions/resource';
import {
  describeLaunch,
  findLaunchRefusal,
} from '../../core/api/callers/assertLauncher';
import {
  type CallContext,
  VIEW_PERMISSIONS,
  type CallerWith,
} from '../../core/api/callers/CallerResolver';
import type { BatchServices } from './services';
import type { BatchReader, TargetProgress } from './BatchReader';
import type { BatchRecord } from './BatchStore';

const PERMISSIONS = {
  ...VIEW_PERMISSIONS,
  results: agentWorkloadArtifactReadPermission,
  rerun: agentWorkloadRerunPermission,
  stop: agentWorkloadStopPermission,
};

export interface VisibleTarget extends TargetProgress {
  /** What the caller's permissions allow, whatever the target's state. */
  may: Record<'run' | 'stop' | 'remind' | 'copy', boolean>;
  findRefusal(action: 'run' | 'stop'): string | undefined;
}

export interface VisibleBatch {
  batch: BatchRecord;
  caller: CallerWith<keyof typeof PERMISSIONS>;
  isCreator: boolean;
  targets: VisibleTarget[];
}

/** A batch with the targets that the caller may read. Its creator sees all of them. */
export async function readVisibleBatch(
  context: CallContext<
    Pick<BatchServices, 'callers' | 'namespacePermissions'>
  > & { reader: BatchReader },
  id: string,
): Promise<VisibleBatch> {
  const { credentials, callers, namespacePermissions, reader } = context;
  const notFound = () =>
    new NotFoundError(
      `There is no batch ${id}, or you don't have permission to view it`,
    );
  const caller = await callers.resolve(credentials, PERMISSIONS);
  const stored = await reader.store.get(id);
  if (!stored) throw notFound();
  const batch = await reader.withReplacements(stored);
  const { create } = await namespacePermissions.authorize(credentials, {
    create: agentWorkloadCreatePermission,
  });
  const user = caller.person?.userEntityRef;
  const isCreator = batch.createdBy === user;
  const scope = { ...batch.launch, template: batch.launch.pipeline };
  const launchRefusal = create.findRefusal(scope, describeLaunch(scope));
  const mayCreate = user !== undefined && !launchRefusal;
  const mayRepeat = !findLaunchRefusal(caller.roles, scope);
  const targets = (await reader.readProgress(batch)).flatMap(status => {
    const resource = status.run?.resource ?? getPlannedResource(batch, status);
    const isReadable = caller.readable.includes(resource);
    const has = (permission: 'rerun' | 'stop') =>
      user !== undefined && isReadable && caller[permission].includes(resource);
    const mayContinue = isCreator || has('rerun');
    // A new workload in place of a deleted one also runs the target again.
    const mayLaunch = mayCreate && (mayContinue || !status.target.uid);
    const may = {
      run:
        status.run && !status.run.archived
          ? has('rerun') && mayRepeat
          : mayLaunch,
      stop: has('stop'),
      remind:
        isReadable &&
        (mayContinue || (user !== undefined && resource.requester === user)),
      copy: mayContinue,
    };
    const findRefusal = (action: 'run' | 'stop') =>
      action === 'stop'
        ? caller.stop.findRefusal(resource, 'stop these runs')
        : (caller.rerun.findRefusal(resource, 'repeat these runs') ??
          launchRefusal);
    return isCreator || isReadable ? { ...status, may, findRefusal } : [];
  });
  if (targets.length === 0) throw notFound();
  return { batch, caller, isCreator, targets };
}

/** A target without a workload has the permissions of the one that the creator would launch. */
function getPlannedResource(
  { launch, createdBy, createdAt }: BatchRecord,
  { target: { name } }: TargetProgress,
): WorkloadResource {
  const { cluster, namespace, pipeline, owner = createdBy } = launch;
  return {
    cluster,
    namespace,
    name,
    owner,
    requester: createdBy,
    pipeline: pipeline.name,
    privateKind: 'environment',
    createdAt,
  };
}
