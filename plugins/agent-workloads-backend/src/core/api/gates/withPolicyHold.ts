import {
  isRequestId,
  type AgentWorkloadSpec,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getErrorMessage } from '../../domain/text';
import { toStopTarget } from '../../domain/workload/storedStops';
import { getRunFiles, type ReadContext } from '../artifacts/readArtifacts';
import { loadAttempt } from '../read/loadAttempt';
import type { GateServices } from './services';

/** Adds why the policy holds a completed request's approval after a release. Nothing stores that, so this asks again. */
export async function withPolicyHold(
  context: ReadContext<GateServices>,
  workload: WorkloadDetail,
): Promise<WorkloadDetail> {
  const { name, attempt, phase, revocation } = workload;
  // A client only gets the answer of the first attempt.
  if (
    !isRequestId(name) ||
    attempt !== 1 ||
    phase !== 'Completed' ||
    revocation
  )
    return workload;
  const hold = await findHold(context, workload).catch(
    error =>
      `Can't check whether the approval is on hold: ${getErrorMessage(error)}`,
  );
  if (!hold) return workload;
  const condition = {
    type: 'ApprovalHeld',
    status: 'True',
    reason: 'PolicyRecheck',
    message: hold,
    lastTransitionTime: context.clock.now().toISOString(),
  };
  return { ...workload, conditions: [...workload.conditions, condition] };
}

async function findHold(
  context: ReadContext<GateServices>,
  workload: WorkloadDetail,
): Promise<string | undefined> {
  const { cluster, namespace, name, uid, attempt, gateHistory } = workload;
  const ref = { cluster, namespace, name, uid, attempt };
  const spec = workload.spec as Pick<AgentWorkloadSpec, 'orchestration'>;
  const target = toStopTarget(cluster, { metadata: ref, spec });
  // Pages poll this, so it reads no files unless the approval may have waited.
  const hasWaited = gateHistory.some(
    ({ outcome, openedAt }) =>
      outcome?.state === 'Approved' &&
      context.stops.mayHaveHeld(target, openedAt),
  );
  if (!hasWaited) return undefined;
  const snapshot = await loadAttempt(context, ref);
  const files = getRunFiles(context, snapshot);
  const approvals = await Promise.all(
    snapshot
      .gates()
      .flatMap(({ trusted }) => (trusted ? [files.loadDossier(trusted)] : [])),
  );
  const admission = await context.admit({
    operation: 'resume',
    target,
    approvals,
    cached: true,
  });
  // A stop that is in force has its own banner.
  return admission.result === 'allow' || admission.stop
    ? undefined
    : admission.message;
}
