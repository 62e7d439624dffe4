import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyAction } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { stringifyError } from '@backstage/errors';
import type { ObjectionScope } from '../storage/ObjectionStore';
import { buildDossier, listActionsToRun } from '../domain/gate/dossier';
import { getEffectiveVotes } from '../domain/gate/evaluateGate';
import {
  computeObjectionKey,
  findObjections,
  hasObjection,
  listObjectableActions,
  OBJECTED_REASON,
  OBJECTIONS_UNREADABLE_REASON,
  type ObjectedActions,
} from '../domain/gate/objections';
import type { ObservedWorkload } from '../domain/workload/observed';
import type { ReconcilerPorts } from './ports';
import { type RunContext, openRunFiles } from './runContext';
import type {
  ObservedGate,
  OpeningGate,
  ForgedGate,
} from '../domain/gate/gateStates';

/**
 * Records objections at a waiting gate. This happens before the gate ends, so the agent can't propose an action again
 * in between. Rejects if the database is unavailable.
 */
export async function recordObjections(
  ports: ReconcilerPorts,
  context: RunContext,
  gate: Exclude<ObservedGate, OpeningGate | ForgedGate>,
): Promise<void> {
  const { objections, logger } = ports;
  const { observed } = context;
  const { record, decisions } = gate;
  if (record.state !== 'Waiting') return;
  if (!record.proposalDigest || !decisions.some(hasObjection)) return;
  // People must be able to reject while the bucket is unavailable.
  const dossier = await openRunFiles(ports, context)
    .loadDossier(record)
    .catch(() => undefined);
  if (!dossier?.proposal) {
    logger.warn('Failed to record objections: the proposal is not readable', {
      gate: gate.nodeId,
    });
    return;
  }
  const { name: workload, uid } = observed.workload.metadata;
  const { attempt, nodeId } = record;
  const found = findObjections(decisions, listObjectableActions(dossier));
  for (const objection of found.values())
    objection.gate = { workload, uid, attempt, nodeId, at: objection.at };
  await objections.add(toObjectionScope(observed, record), found);
}

/** Returns undefined if no objection prevents auto-approval of these actions. */
export async function findObjectedActions(
  { objections, logger }: Pick<ReconcilerPorts, 'objections' | 'logger'>,
  scope: ObjectionScope,
  gate: Pick<WorkloadGate, 'terms'>,
  actions: readonly PolicyAction[],
): Promise<ObjectedActions | undefined> {
  // In Policy mode nobody can vote, so the gate must not wait for approvers.
  if (gate.terms.mode === 'Policy' || actions.length === 0) return undefined;
  const keys = actions.map(computeObjectionKey);
  try {
    const found = await objections.find(scope, keys);
    const ids = actions.flatMap(({ id }, index) =>
      found.has(keys[index] ?? '') ? id : [],
    );
    return ids.length > 0 ? { ids, reason: OBJECTED_REASON } : undefined;
  } catch (error) {
    logger.warn('Failed to read objections', { error: stringifyError(error) });
    return {
      ids: actions.map(({ id }) => id),
      reason: OBJECTIONS_UNREADABLE_REASON,
    };
  }
}

/** Clears the objections to the actions that people have just approved, in the form in which they run. */
export async function clearObjections(
  { objections }: ReconcilerPorts,
  observed: ObservedWorkload,
  gate: Required<Pick<WorkloadGate, 'decisions'>> & WorkloadGate,
  actions: PolicyAction[],
): Promise<void> {
  const last = getEffectiveVotes(gate).approvals.at(-1);
  if (gate.resolution?.state !== 'Approved' || !last) return;
  const keys = listActionsToRun(buildDossier(gate, { actions })).map(
    computeObjectionKey,
  );
  await objections.clear(toObjectionScope(observed, gate), keys, last.at);
}

export function toObjectionScope(
  { seals, spec }: ObservedWorkload,
  { workflowUid, nodeId, openedAt }: WorkloadGate,
): ObjectionScope {
  const { clusterUid, namespace } = seals.scope;
  const pipeline = spec.orchestration.workflowTemplateRef.name;
  return { clusterUid, namespace, pipeline, workflowUid, nodeId, openedAt };
}
