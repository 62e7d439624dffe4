import { setTimeout as sleep } from 'node:timers/promises';
import {
  type GateDossier,
  type GatePreview,
  getActionTotals,
  MAX_LISTED_ACTIONS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getErrorMessage } from '../../domain/text';
import {
  listAttemptArtifacts,
  type ReadContext,
  readRunFiles,
} from '../artifacts/readArtifacts';
import { getWaitingGates } from '../views/getWaitingGates';
import { buildGateDossier } from './readGateDossier';
import type { GateServices } from './services';

/** One bucket that hangs must not hold up the inbox. */
const TIMEOUT_MS = 5_000;
/** Bounds the response, because a run can wait at many gates with large proposals. */
const MAX_LENGTH_PER_WORKLOAD = 1024 * 1024;

/** The waiting gates of workloads that are named as `cluster/namespace/name`, in the same order. Each can fail alone. */
export async function listGatePreviews(
  context: ReadContext<GateServices>,
  workloads: readonly string[],
  isSummary: boolean,
): Promise<{ items: GatePreview[] }> {
  const end = new AbortController();
  const signal = AbortSignal.any([context.signal, end.signal]);
  const timeout = sleep(TIMEOUT_MS, undefined, { signal }).then(() => {
    throw new Error(`Reading took more than ${TIMEOUT_MS / 1000} seconds`);
  });
  const items = await Promise.all(
    workloads.map(workload =>
      Promise.race([
        readPreview({ ...context, signal }, workload, isSummary),
        timeout,
      ]).catch(error => ({ dossiers: [], problem: getErrorMessage(error) })),
    ),
  );
  end.abort();
  return { items };
}

async function readPreview(
  context: ReadContext<GateServices>,
  workload: string,
  isSummary: boolean,
): Promise<GatePreview> {
  const [cluster = '', namespace = '', name = ''] = workload.split('/');
  const detail = await getWaitingGates(context, { cluster, namespace, name });
  const { uid, attempt, gates, connection } = detail;
  const ref = { cluster, namespace, name, uid, attempt };
  const preview: GatePreview = { uid, dossiers: [] };
  if (gates.length === 0) return preview;
  const run = { ...(await readRunFiles(context, ref)), workload: detail };
  let length = 0;
  for (const { nodeId } of gates) {
    context.signal.throwIfAborted();
    if (length > MAX_LENGTH_PER_WORKLOAD) break;
    const whole = await buildGateDossier(
      context,
      run,
      { ...ref, nodeId },
      { skipFiles: true, isSummary },
    );
    const dossier = isSummary ? summarizeActions(whole) : whole;
    preview.dossiers.push(dossier);
    length += JSON.stringify(dossier).length;
  }
  if (connection) return preview;
  try {
    const artifacts = await listAttemptArtifacts(context, run.snapshot, {
      unpack: false,
    });
    return { ...preview, artifacts };
  } catch (error) {
    return { ...preview, problem: getErrorMessage(error) };
  }
}

function summarizeActions(dossier: GateDossier): GateDossier {
  const totals = getActionTotals(dossier);
  return totals.actions > MAX_LISTED_ACTIONS
    ? { ...dossier, actions: [], totals }
    : dossier;
}
