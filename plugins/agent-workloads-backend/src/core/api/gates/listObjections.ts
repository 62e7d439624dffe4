import {
  type GateLink,
  type Objection,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { stringifyError } from '@backstage/errors';
import type { Dossier } from '../../domain/gate/dossier';
import {
  chooseObjection,
  computeObjectionKey,
  type StoredObjection,
} from '../../domain/gate/objections';
import { ignoreNotFound } from '../../runtime/ignoreNotFound';
import { loadAttempt } from '../read/loadAttempt';
import type { CallContext } from '../callers/CallerResolver';
import type { GateServices } from './services';

interface PipelineRef {
  cluster: string;
  namespace: string;
  pipeline: string;
}

/** Each earlier run costs a lookup. Objections from further runs are shown without their details. */
const MAX_RUNS = 20;

/** Earlier objections to the gate's actions, in their order. Who objected, to what and why, is only for callers who may read that run. */
export async function listObjections(
  context: CallContext<GateServices>,
  ref: PipelineRef,
  dossier: Dossier,
): Promise<Array<Objection | undefined>> {
  const keys = dossier.actions.map(({ proposed }) =>
    computeObjectionKey(proposed),
  );
  const found = await findObjections(context, ref, dossier, keys);
  const chosen = dossier.actions.map(({ proposed }, index) =>
    chooseObjection(found.get(keys[index] ?? '') ?? [], proposed),
  );
  const links = new Map(
    chosen.flatMap(each => (each?.gate ? [[each.gate.uid, each.gate]] : [])),
  );
  const readable = new Set<string | undefined>();
  for (const link of [...links.values()].slice(-MAX_RUNS))
    if (await mayRead(context, ref, link)) readable.add(link.uid);
  return chosen.map(objection => {
    if (!objection || readable.has(objection.gate?.uid)) return objection;
    const { kind, at, otherAction: other } = objection;
    return {
      kind,
      at,
      ...(other && { otherAction: { isSameKind: other.isSameKind } }),
    };
  });
}

async function findObjections(
  services: GateServices,
  ref: PipelineRef,
  { gate }: Dossier,
  keys: readonly string[],
): Promise<Map<string, StoredObjection[]>> {
  const { objections, clusters, logger } = services;
  const clusterUid = clusters.get(ref.cluster)?.clusterUid;
  if (!clusterUid || keys.length === 0 || gate.terms.mode === 'Policy')
    return new Map();
  try {
    const scope = { ...gate, ...ref, clusterUid };
    return await objections.find(scope, keys, gate.resolution?.at);
  } catch (error) {
    // The gate's verdict reports this too, and approvers must still be able to decide.
    logger.warn('Failed to read objections', {
      error: stringifyError(error),
    });
    return new Map();
  }
}

async function mayRead(
  context: CallContext<GateServices>,
  { cluster, namespace }: PipelineRef,
  { workload: name, uid, attempt }: GateLink,
): Promise<boolean> {
  const run = { cluster, namespace, name, uid, attempt };
  const loading = loadAttempt(context, run);
  return (await loading.catch(ignoreNotFound)) !== undefined;
}
