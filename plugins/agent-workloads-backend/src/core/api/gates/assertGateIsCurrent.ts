import type {
  DecisionRequest,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError, NotAllowedError } from '@backstage/errors';
import type { Connection } from '../../domain/pipeline/connected/Connection';
import { getCurrentApprovers } from '../../domain/gate/deadlines';
import { computeGateTerms } from '../../domain/workload/gates/gateTerms';
import { listTermChanges } from '../../domain/gate/listTermChanges';
import { restoreRevision } from '../../domain/workload/gates/restoreRevision';
import { applySpecDefaults } from '../../domain/workload/spec';
import { readRun } from '../../reconciler/findRun';
import { limitToConnection } from '../read/limitToConnection';
import { getRunFiles, type ReadContext } from '../artifacts/readArtifacts';
import { assertMembershipKnown, type Person } from '../callers/CallerResolver';
import type { LiveWorkload } from '../read/LiveWorkloads';
import { getViewerPermissions, type Viewer } from '../callers/viewer';
import { createTemplateLookup } from '../../kube/templates';
import type { GateServices } from './services';

interface ConnectedDecision {
  workload: LiveWorkload;
  gate: WorkloadGate;
  viewer: Viewer & Person;
  connection: Connection;
  now: Date;
}

const REVIEW_AGAIN = 'Load the gate again in a moment, and review the change';

/**
 * Throws if the gate has changed in a way that its record doesn't show yet. The controller would discard such an
 * approval, but a rejection stands, so only this check keeps a removed group from rejecting.
 */
export async function assertGateIsCurrent(
  context: ReadContext<GateServices>,
  { workload, gate, viewer, connection, now }: ConnectedDecision,
  { decision }: DecisionRequest,
): Promise<void> {
  if (decision === 'withdraw') return;
  const { workflow, kind, seals, attempt } = workload;
  const terms = computeGateTerms(
    {
      terms: gate.terms,
      lineage: workload.lineage,
      spec: applySpecDefaults(workload.spec),
      settings: context.settings,
      connection,
      lookup: createTemplateLookup(workload.store, workload.resource.namespace),
      run:
        workflow &&
        readRun(workflow, workload.workload, undefined, {
          kind,
          connection,
          attempt,
        }),
    },
    { id: gate.nodeId },
    gate,
  );
  const today = getViewerPermissions({ ...gate, terms }, viewer, now);
  if (today.code === 'not-approver')
    assertMembershipKnown(viewer, getCurrentApprovers({ ...gate, terms }));
  if (!today.mayDecide) throw new NotAllowedError(today.reason);
  if (decision !== 'approve') return;

  const archived = await context.history.get({ ...seals.scope, attempt });
  if (restoreRevision(gate, archived?.status.gates ?? [], seals) !== gate)
    throw new ConflictError(`The gate has changed. ${REVIEW_AGAIN}`);
  const [change] = listTermChanges(gate.terms, terms);
  if (change) throw new ConflictError(`${change} ${REVIEW_AGAIN}`);

  const snapshot = await context.attempts.getLive(workload, attempt);
  const files =
    snapshot && getRunFiles(context, limitToConnection(snapshot, connection));
  if ((await files?.readVerifiedEvidence(gate))?.verified) return;
  await reportChangedEvidence(workload, gate);
  throw new ConflictError(
    `The gate's files or values have changed. ${REVIEW_AGAIN}`,
  );
}

/** The write wakes the controller, which may run in another replica. If it fails, the controller's next poll finds the change. */
async function reportChangedEvidence(
  { store, stored, status }: LiveWorkload,
  { nodeId }: WorkloadGate,
): Promise<void> {
  const gates = status.gates?.map(gate =>
    gate.nodeId === nodeId ? { ...gate, evidenceChanged: true } : gate,
  );
  await store.replaceStatus(stored, { ...status, gates }).catch(() => {});
}
