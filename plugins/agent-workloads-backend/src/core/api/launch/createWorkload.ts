import {
  ANNOTATIONS,
  ARCHIVE_FINALIZER,
  type AgentWorkload,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Clock } from '../../runtime/Clock';
import { sealLaunch } from '../../domain/workload/seals/launch';
import type { Sealer } from '../../domain/workload/seals/Sealer';
import type { ClusterStore, NewWorkload } from '../../kube/ClusterStore';
import { type Admit, assertAdmitted } from '../../admission/admission';
import { toStopTarget } from '../../domain/workload/storedStops';

/** Creates a workload with its sealed requester. `by` is undefined if the requester is unknown. */
export async function createWorkload(
  store: ClusterStore,
  { metadata, spec }: NewWorkload,
  options: {
    by: string | undefined;
    dryRun: boolean;
    sealer: Sealer;
    clock: Clock;
    admit: Admit;
  },
): Promise<AgentWorkload> {
  const { by, dryRun, sealer, clock } = options;
  await assertAdmitted(options.admit, {
    operation: 'launch',
    target: toStopTarget(store.name, { metadata, spec }),
  });
  const create = (annotations = metadata.annotations) =>
    store.createWorkload(
      {
        // Otherwise the reconciler adds the finalizer with a write of its own.
        metadata: { ...metadata, annotations, finalizers: [ARCHIVE_FINALIZER] },
        spec,
      },
      { dryRun },
    );
  if (by === undefined) return create();
  const { clusterUid } = store;
  const at = clock.now().toISOString();
  return create({
    ...metadata.annotations,
    [ANNOTATIONS.requestedBy]: sealLaunch(sealer, {
      ...metadata,
      clusterUid,
      spec,
      by,
      at,
    }),
  });
}
