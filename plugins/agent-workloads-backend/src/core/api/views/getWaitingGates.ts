import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { CallContext } from '../callers/CallerResolver';
import type { WorkloadRef } from '../permissions/resource';
import { findWorkload } from '../read/loadAttempt';
import { buildViewContext, VALUE_PERMISSIONS } from './buildViewContext';
import type { ViewServices } from './services';
import { withApproverProblems } from './withApproverProblems';
import { withShownGates } from './withShownGates';
import { toWorkloadDetail } from './workloadViews';

/** What a gate's dossier needs of its run. */
export type GateRun = Pick<
  WorkloadDetail,
  | 'uid'
  | 'attempt'
  | 'phase'
  | 'pipeline'
  | 'connection'
  | 'gates'
  | 'gateHistory'
>;

/** The part of `getWorkload` that shows the waiting gates. It doesn't read other attempts, usage or controls. */
export async function getWaitingGates(
  context: CallContext<ViewServices>,
  ref: WorkloadRef,
): Promise<GateRun> {
  const { audience, callers, liveWorkloads } = context;
  const caller = await callers.resolve(context.credentials, VALUE_PERMISSIONS);
  audience.add(caller);
  const found = await findWorkload(context, ref, caller);
  const snapshot =
    found.kind === 'live'
      ? found.live
      : liveWorkloads.getArchivedSnapshot(found.record);
  const detail = await withApproverProblems(
    context,
    snapshot,
    toWorkloadDetail(snapshot, [], buildViewContext(context, caller)),
  );
  return withShownGates(context, snapshot, detail, caller);
}
