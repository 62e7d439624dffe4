import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { computeStanding } from '../../domain/workload/standing';
import type { LaunchedWorkload } from '../launch/launchWorkload';
import { CONTROL_PERMISSIONS } from '../control/buildRunControls';
import { toWorkloadDetail } from './workloadViews';
import type { CallContext } from '../callers/CallerResolver';
import type { ViewServices } from './services';
import { withMaskedSpec } from './showParameters';
import { VALUE_PERMISSIONS, buildViewContext } from './buildViewContext';

/** Describes a workload right after its launch, when the caches may not have it yet. */
export async function describeLaunched(
  context: CallContext<
    Pick<
      ViewServices,
      | 'callers'
      | 'clock'
      | 'clusters'
      | 'history'
      | 'liveSearchValues'
      | 'liveWorkloads'
    >
  >,
  { store, workload, warnings = [], isRemoved }: LaunchedWorkload,
): Promise<WorkloadDetail> {
  const { callers, liveWorkloads } = context;
  const caller = await callers.resolve(context.credentials, {
    ...VALUE_PERMISSIONS,
    runAgain: CONTROL_PERMISSIONS.runAgain,
  });
  const record =
    isRemoved &&
    (await context.history.findByName({
      ...workload.metadata,
      cluster: store.name,
    }));
  const snapshot = record
    ? liveWorkloads.getArchivedSnapshot(record)
    : liveWorkloads.getSnapshot(store, workload);
  const { attempt, status } = snapshot;
  const attempts = [{ attempt, ...computeStanding(status) }];
  const detail = toWorkloadDetail(
    snapshot,
    attempts,
    buildViewContext(context, caller),
  );
  return {
    ...withMaskedSpec(context, detail, { snapshot, caller }),
    ...(warnings.length > 0 && { warnings }),
  };
}
