import {
  isRequestId,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listActionsToRun } from '../../domain/gate/dossier';
import { getRunFiles, type ReadContext } from '../artifacts/readArtifacts';
import type { AttemptSnapshot } from '../read/AttemptReader';
import { loadAttempt } from '../read/loadAttempt';
import type { GateServices } from './services';

export type Revocation = NonNullable<WorkloadDetail['revocation']>;

/** Who took a request back, unless the backend had already carried it out. Rejects if that can't be checked. */
export async function findRevocation(
  context: ReadContext<
    Pick<GateServices, 'execution' | 'getArtifactStore' | 'revocations'>
  >,
  attempt: AttemptSnapshot,
): Promise<Revocation | undefined> {
  const { resource, workloadUid, view } = attempt;
  // A client only gets the answer of the first attempt.
  if (!isRequestId(resource.name) || view.attempt !== 1) return undefined;
  const stored = await context.execution.requests.get(resource.name);
  const request = stored?.workloadUid === workloadUid ? stored : undefined;
  if (request?.isCarriedOut) return undefined;
  const by =
    request?.deletedBy ??
    (await context.revocations.find(resource.cluster, workloadUid));
  if (!by || (await wasCarriedOut(context, attempt))) return undefined;
  return { by, at: request?.deletedAt };
}

/**
 * Adds the revocation of an approved request. Pages poll this, so it doesn't ask the cluster. A restored database gets
 * a lost revocation back when the request's answer is next read.
 */
export async function withRevocation(
  context: ReadContext<GateServices>,
  workload: WorkloadDetail,
): Promise<WorkloadDetail> {
  const { cluster, namespace, name, uid, attempt, gateHistory } = workload;
  const isApproved = gateHistory.some(({ state }) => state === 'Approved');
  if (!isApproved || !isRequestId(name)) return workload;
  const request = await context.execution.requests.get(name);
  if (!request?.deletedBy) return workload;
  const ref = { cluster, namespace, name, uid, attempt };
  const snapshot = await loadAttempt(context, ref);
  return { ...workload, revocation: await findRevocation(context, snapshot) };
}

/** A deletion keeps a gate from releasing its run, so the actions of a released gate ended before any deletion. */
export async function wasCarriedOut(
  context: ReadContext<Pick<GateServices, 'execution' | 'getArtifactStore'>>,
  attempt: AttemptSnapshot,
): Promise<boolean> {
  const gate = attempt.gates().at(0)?.trusted;
  const node = attempt.view.nodes.find(({ id }) => id === gate?.nodeId);
  if (!gate || node?.phase !== 'Succeeded') return false;
  const dossier = await getRunFiles(context, attempt).loadDossier(gate);
  const done = new Set(
    dossier.actionRecords
      ?.filter(({ state }) => state === 'done')
      .map(({ action }) => action.id),
  );
  const actions = listActionsToRun(dossier);
  return actions.length > 0 && actions.every(({ id }) => done.has(id));
}
