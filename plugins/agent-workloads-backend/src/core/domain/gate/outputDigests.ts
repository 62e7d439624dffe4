import { createHash } from 'node:crypto';
import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { hasFailed } from '../argo/nodes/hasFailed';
import { listTries } from '../argo/nodes/tries';
import { walkUpstream } from '../argo/nodes/upstreamNodes';
import type { ArgoNode } from '../argo/types';
import type { Run } from '../run/Run';
import { getSuppliedAnswers, type RecordedResolution } from './resolution';

/*
 * A step with the executor's token can write a WorkflowTaskResult for any node, and Argo then replaces that node's
 * outputs. So an approval records a short digest for each node whose values it covers, and all of them must stay.
 *
 * One digest of all values wouldn't do, because a daemon, or a step whose outputs Argo records late, adds values after
 * the approval. Artifacts are left out, because a step can overwrite the file itself.
 */

const DIGEST_LENGTH = 8;
/** Limit of the CRD's schema, and as many steps as a gate shows. One with a `retryStrategy` needs two. */
const MAX_DIGESTS = 100;

type RunNodes = Pick<Run, 'nodes' | 'trace'>;
type Approval = Pick<RecordedResolution, 'selection' | 'mac'>;
type Values = ReadonlyArray<readonly [name: string, value: string]>;

/** The digests of a gate's answers, and of the outputs of the finished nodes before it, nearest first. */
export function computeOutputDigests(
  { nodes, trace }: RunNodes,
  gate: Pick<WorkloadGate, 'nodeId' | 'proposalDigest'>,
  approval: Approval,
): string {
  const answers = Object.entries(getSuppliedAnswers(gate, approval) ?? {});
  const digests = new Set(digestValues(approval, gate.nodeId, answers));
  for (const id of walkUpstream(trace.nodes, [gate.nodeId])) {
    const node = nodes[id];
    if (!node || !(node.phase === 'Succeeded' || hasFailed(node))) continue;
    // The gate shows the copy in a Retry node, but Argo passes on the outputs of the last try.
    const tries = node.type === 'Retry' ? listTries(node, nodes) : [];
    for (const owner of [node, ...tries.slice(-1)])
      for (const digest of digestValues(approval, owner.id, listValues(node)))
        digests.add(digest);
  }
  return [...digests].slice(0, MAX_DIGESTS).join('');
}

/** True if the run no longer has all the values that `computeOutputDigests` covered. */
export function haveOutputsChanged(
  { nodes, trace }: RunNodes,
  { nodeId }: Pick<WorkloadGate, 'nodeId'>,
  approval: Approval,
  digests: string,
): boolean {
  const missing = new Set(
    digests.match(new RegExp(`.{${DIGEST_LENGTH}}`, 'g')),
  );
  // The order only ends the search early, so a change of Argo's edges is no change of a value.
  const nearest = walkUpstream(trace.nodes, [nodeId]);
  for (const id of [nodeId, ...nearest, ...Object.keys(nodes)]) {
    if (missing.size === 0) break;
    for (const digest of digestValues(approval, id, listValues(nodes[id])))
      missing.delete(digest);
  }
  return missing.size > 0;
}

/** The output parameters that have a value, and what a script printed. */
function listValues(node: ArgoNode | undefined): Values {
  const { parameters, result } = node?.outputs ?? {};
  return [...(parameters ?? []), { name: '', value: result }].flatMap(
    ({ name, value }) => (value === undefined ? [] : [[name, String(value)]]),
  );
}

/** Empty without values. The approval's seal is the salt, so that a step can't search for a value with the same digest. */
function digestValues(
  { mac }: Approval,
  nodeId: string,
  values: Values,
): string[] {
  if (values.length === 0) return [];
  const hash = createHash('sha256').update(`${mac} ${nodeId}`);
  // As UTF-8 and not as JSON, because Kubernetes replaces half a surrogate pair in an answer just as UTF-8 does.
  for (const [name, value] of values.toSorted(compareNames))
    hash.update(` ${name.length} ${value.length} ${name} ${value}`);
  return [hash.digest('base64url').slice(0, DIGEST_LENGTH)];
}

function compareNames([a]: Values[number], [b]: Values[number]): number {
  return Number(a > b) - Number(a < b);
}
