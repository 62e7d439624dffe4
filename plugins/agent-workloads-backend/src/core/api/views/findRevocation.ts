import {
  isRequestId,
  type WorkloadDetail,
  type WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listActionsToRun } from '../../domain/gate/dossier';
import { getRunFiles } from '../artifacts/readArtifacts';
import type { AttemptSnapshot } from '../read/AttemptReader';
import { readAttempt } from '../read/loadAttempt';
import type { WorkloadSnapshot } from '../read/WorkloadSnapshot';
import type { RevocationServices } from './services';

export type Revocation = NonNullable<WorkloadDetail['revocation']>;

type Context = RevocationServices & { signal?: AbortSignal };

/** Who took a request back, unless the backend had already carried it out. Rejects if that can't be checked. */
export async function findRevocation(
  context: Context,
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
 * The revocation of an approved request. Pages poll this, so it doesn't ask the cluster. A restored database gets a lost
 * revocation back when the request's answer is next read.
 */
export async function findStoredRevocation(
  context: Context,
  snapshot: WorkloadSnapshot,
): Promise<Revocation | undefined> {
  const { resource, status } = snapshot;
  const isApproved = status.gates?.some(({ state }) => state === 'Approved');
  if (!isApproved || !isRequestId(resource.name)) return undefined;
  const request = await context.execution.requests.get(resource.name);
  const attempt = request?.deletedBy && (await readAttempt(context, snapshot));
  return attempt ? findRevocation(context, attempt) : undefined;
}

/** For each row of a list, what to add to its summary. */
export function listRevokedOutcomes(
  context: Context,
  rows: readonly WorkloadSnapshot[],
): Promise<Array<Pick<WorkloadSummary, 'gateOutcome'>>> {
  return Promise.all(
    rows.map(async row =>
      (await findStoredRevocation(context, row))
        ? { gateOutcome: 'Revoked' as const }
        : {},
    ),
  );
}

/** A revocation takes back every approval of the request. */
export function withRevocation(
  workload: WorkloadDetail,
  revocation: Revocation | undefined,
): WorkloadDetail {
  if (!revocation) return workload;
  const gateHistory = workload.gateHistory.map(gate =>
    gate.state === 'Approved'
      ? { ...gate, standing: 'Revoked' as const }
      : gate,
  );
  return { ...workload, revocation, gateOutcome: 'Revoked', gateHistory };
}

/** A deletion keeps a gate from releasing its run, so the actions of a released gate ended before any deletion. */
export async function wasCarriedOut(
  { signal = new AbortController().signal, ...services }: Context,
  attempt: AttemptSnapshot,
): Promise<boolean> {
  const gate = attempt.gates().at(0)?.trusted;
  const node = attempt.view.nodes.find(({ id }) => id === gate?.nodeId);
  if (!gate || node?.phase !== 'Succeeded') return false;
  const files = getRunFiles({ ...services, signal }, attempt);
  const dossier = await files.loadDossier(gate);
  const done = new Set(
    dossier.actionRecords
      ?.filter(({ state }) => state === 'done')
      .map(({ action }) => action.id),
  );
  const actions = listActionsToRun(dossier);
  return actions.length > 0 && actions.every(({ id }) => done.has(id));
}
