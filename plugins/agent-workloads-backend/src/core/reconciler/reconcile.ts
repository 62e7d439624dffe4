import {
  ARCHIVE_FINALIZER,
  LABELS,
  type AgentWorkload,
  type AgentWorkloadStatus,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ServiceUnavailableError } from '@backstage/errors';
import { planReconcile, type Effect } from '../domain/workload/planReconcile';
import { canonicalJson } from '../domain/digest';
import type {
  EffectProblem,
  ObservedWorkload,
} from '../domain/workload/observed';
import { buildWorkloadStatus } from '../domain/workload/buildWorkloadStatus';
import { isExternalRun } from '../domain/workload/externalRun';
import { listStatusTransitions } from '../domain/workload/transitions';
import type { ObjectRef } from '../kube/ClusterStore';
import { listByLabel } from '../kube/listByLabel';
import { getConnection } from '../kube/namespaces/getConnection';
import { ignoreNotFound } from '../runtime/ignoreNotFound';
import { failOrphanedAttempts } from './failOrphanedAttempts';
import {
  applyEffect,
  type EffectContext,
  withoutFinalizer,
} from './applyEffect';
import { archiveUnstartedAttempt } from './archiveEndedAttempt';
import { observe } from './observe';
import { createArchiveReader } from './readArchive';
import {
  recordGateEvaluations,
  recordPolicyInputs,
} from './recordGateEvaluations';
import type { ReconcilerPorts } from './ports';
import { assertFreshEvidence } from './EvidenceCache';
import { findEarliestTime } from '../domain/workload/gates/planGateActions';
import { admitWrite, assertStopsCurrent } from './admitWrite';
import { POLICY_ACTOR } from '../domain/actions/actionRecords';
import { recordObservations } from './recordObservations';
import { recordUnevaluatedGates } from './recordUnevaluatedGates';
import { evaluateGates } from './evaluateGates';
import { reserveLimits } from './reserveLimits';
import { withFirstVerdict } from './withFirstVerdict';
import { assessGate } from '../domain/workload/gates/assessGate';
import { withoutUndefined } from '../domain/withoutUndefined';
import { trimEndedGates } from '../domain/gate/gateWindow';

export interface ReconcileResult {
  /** When to reconcile again if no object changes before then. */
  requeueAt?: Date;
  /** What the reconcile observed, if it had nothing to do. */
  unchanged?: ObservedWorkload;
  /** The workload's resourceVersion, if the reconcile wrote a newer one. */
  replacedVersion?: string;
}

/** Retry interval for problems that a person must fix. */
const RETRY_INTERVAL_MS = 30_000;
/** Features wake the workloads that they hold. This only makes up for a missed wake. */
const HOLD_RECHECK_MS = 5 * 60_000;

/**
 * Reconciles one workload, and defines the order of its effects. Rejects on a write conflict, so that the queue
 * retries.
 */
export async function reconcile(
  ports: ReconcilerPorts,
  key: ObjectRef,
  signal: AbortSignal,
): Promise<ReconcileResult> {
  const archive = createArchiveReader(ports.history);
  const seen = await observe(ports, key, signal, archive);
  signal.throwIfAborted();
  await releaseOrphans(ports, key);
  // Deleted, or recreated under the same name.
  if (!seen?.workload.status?.phase) await failOrphanedAttempts(ports, key);
  if (!seen) return {};
  if (ports.store.manifestProblem && !isEnding(seen))
    return waitForManifests(ports, { observed: seen, archive, signal });
  await archiveUnstartedAttempt(ports, seen, signal);
  const recorded = await recordObservations(ports, seen, signal);
  const evaluated = await evaluateGates(ports, recorded, signal);
  const reserved = await reserveLimits(ports, evaluated);
  const gates = reserved.gates.map(gate => assessGate(reserved, gate));
  const observed = await withFirstVerdict(
    ports,
    { ...reserved, gates },
    signal,
  );
  // After an abort, evidence can look unreadable. Don't write that to the status.
  signal.throwIfAborted();
  const next = buildWorkloadStatus(observed);
  const { actions: effects, requeueAt } = planReconcile(observed, next);
  const trim = (status: AgentWorkloadStatus) =>
    observed.kind.enforcesLimits ? status : trimEndedGates(status);
  const isUnchanged =
    effects.length === 0 && hasStatus(observed.workload, trim(next));
  const { progressWaitsUntil } = ports;
  if (
    progressWaitsUntil &&
    effects.length === 0 &&
    hasOnlyProgressed(observed.workload, trim(next))
  )
    return {
      requeueAt: findEarliestTime([
        progressWaitsUntil,
        requeueAt ?? progressWaitsUntil,
      ]),
    };
  if (!isUnchanged) assertFreshEvidence(ports);
  await recordPolicyInputs(ports, observed, next);
  await recordUnevaluatedGates(ports, observed, next);
  const denial = await admitOutcomes(ports, observed);
  if (denial) throw new ServiceUnavailableError(denial.message);
  let problem: EffectProblem | undefined;
  for (const effect of effects) {
    const found = await applyEffect(ports, effect, {
      observed,
      next,
      archive,
      signal,
    });
    problem = found ?? problem;
    // A hold at one gate must not keep another one from being rejected.
    if (found && !found.isHold) break;
  }
  // The changed object triggers the next reconcile immediately, with newer state.
  if (!problem && effects.some(triggersNextReconcile)) return {};
  // Storing the name has changed the workload, so that reconcile also reports the problem.
  if (effects.some(({ type }) => type === 'storeWorkflowName')) return {};
  const status = problem
    ? buildWorkloadStatus({ ...observed, effectProblem: problem })
    : next;
  const isWritten =
    !isUnchanged && (await writeStatus(ports, observed, trim(status)));
  const replaced = (isWritten || effects.some(releasesWorkload)) && {
    replacedVersion: observed.workload.metadata.resourceVersion,
  };
  // Only a recorded outcome counts as an approval. After a crash here, policy trials and rule offers never see this
  // gate.
  await recordGateEvaluations(ports, observed, status);
  ports.logger.debug('Reconciled workload', {
    phase: status.phase ?? '',
    actions: effects.map(effect => effect.type).join(' '),
  });
  if (!problem)
    return {
      requeueAt,
      ...replaced,
      ...(isUnchanged && { unchanged: observed }),
    };
  const delay =
    problem.isHold && !problem.needsRetry ? HOLD_RECHECK_MS : RETRY_INTERVAL_MS;
  const retryAt = new Date(observed.now.getTime() + delay);
  const times = problem.isHold && requeueAt ? [requeueAt, retryAt] : [retryAt];
  return { requeueAt: findEarliestTime(times), ...replaced };
}

/** True if the attempt was stopped, deleted or has its final phase, so that a reconcile only finishes it. */
function isEnding({ stop, run, stage, workload }: ObservedWorkload): boolean {
  const cause = stop ?? run?.shutdown ?? workload.metadata.deletionTimestamp;
  return cause !== undefined || stage === 'ended';
}

/** Stops a run that must not go on, and leaves all else. The store wakes the workload when the manifests are current. */
async function waitForManifests(
  ports: ReconcilerPorts,
  context: Omit<EffectContext, 'next'>,
): Promise<ReconcileResult> {
  const { observed } = context;
  const next = observed.workload.status ?? {};
  for (const effect of planReconcile(observed, next).actions) {
    if (effect.type !== 'stopWorkflow') continue;
    assertFreshEvidence(ports);
    await applyEffect(ports, effect, { ...context, next });
  }
  return { requeueAt: new Date(observed.now.getTime() + HOLD_RECHECK_MS) };
}

/** Checks the outcomes that the new status makes final. Returns why an approval among them must not be recorded. */
async function admitOutcomes(
  ports: ReconcilerPorts,
  observed: ObservedWorkload,
): Promise<EffectProblem | undefined> {
  const { gates, newStopRequest, run, stage, stop } = observed;
  const outcomes = gates.flatMap(gate =>
    gate.state === 'waiting' && gate.check && gate.outcome
      ? [gate.outcome]
      : [],
  );
  const approvers = outcomes.flatMap(outcome =>
    outcome.kind === 'approved' ? outcome.by : [],
  );
  if (outcomes.some(({ kind }) => kind === 'approved'))
    return admitWrite(
      ports,
      observed,
      approvers.includes(POLICY_ACTOR) ? 'autoApprove' : 'approve',
    );
  // Another replica may have terminated the run for a stop that this one hasn't seen yet.
  const isUnexplained =
    stage === 'over' && run?.shutdown === 'Terminate' && !stop;
  if (
    newStopRequest ||
    isUnexplained ||
    gates.some(gate => 'escalation' in gate && gate.escalation) ||
    outcomes.some(({ kind }) => kind === 'timedOut')
  )
    await assertStopsCurrent(ports, observed);
  return undefined;
}

function triggersNextReconcile({ type }: Effect): boolean {
  return type === 'addFinalizer' || type === 'createWorkflow';
}

function releasesWorkload(effect: Effect): boolean {
  return effect.type === 'removeFinalizer' && effect.kind === 'AgentWorkload';
}

function hasStatus(
  workload: AgentWorkload,
  status: AgentWorkloadStatus,
): boolean {
  return canonicalJson(status) === canonicalJson(workload.status ?? {});
}

function hasOnlyProgressed(
  workload: AgentWorkload,
  status: AgentWorkloadStatus,
): boolean {
  const { progress, nodes, workflowArtifacts } = workload.status ?? {};
  const unprogressed = { ...status, progress, nodes, workflowArtifacts };
  return (
    !hasStatus(workload, status) &&
    hasStatus(workload, withoutUndefined(unprogressed))
  );
}

/** Returns whether the workload has changed. */
async function writeStatus(
  { store, metrics, logger }: ReconcilerPorts,
  observed: ObservedWorkload,
  status: AgentWorkloadStatus,
): Promise<boolean> {
  const { workload } = observed;
  const options = { isStop: isEnding(observed) };
  // The workload may already be deleted, and nobody reads its status any more.
  if (workload.metadata.deletionTimestamp) return false;
  if (hasStatus(workload, status)) return false;
  // After `argo retry`, a new gate has the key of an old one, whose fields the CRD freezes. So the old ones go first.
  const replacesGates =
    workload.status?.gates?.length &&
    status.gates?.length &&
    workload.status.attempt !== status.attempt;
  const current = replacesGates
    ? await store.replaceStatus(workload, { ...status, gates: [] }, options)
    : workload;
  const written = await store.replaceStatus(current, status, options);
  metrics.recordStatusChange(store.name, workload.status, status);
  for (const transition of listStatusTransitions(workload.status, status)) {
    // An outside run asks for no terms, and may never reach a gate.
    if (transition.reason === 'TermsTightened' && isExternalRun(workload))
      continue;
    store.recordEvent(written, transition);
    logger.info('Workload status changed', {
      reason: transition.reason,
      message: transition.message,
    });
  }
  return written.metadata.resourceVersion !== workload.metadata.resourceVersion;
}

/**
 * Releases deleted Workflows whose workload was removed despite its finalizer. Otherwise they would stay forever and
 * block a new workload of the same name.
 */
async function releaseOrphans(
  { store }: ReconcilerPorts,
  key: ObjectRef,
): Promise<void> {
  if (getConnection(store, key.namespace)?.readOnly) return;
  const uid = store.workloads.get(key)?.metadata.uid;
  const orphans = listByLabel(store.workflows, {
    namespace: key.namespace,
    label: LABELS.workload,
    value: key.name,
  }).filter(
    ({ metadata }) =>
      metadata.labels?.[LABELS.workloadUid] !== uid &&
      metadata.deletionTimestamp !== undefined &&
      metadata.finalizers?.includes(ARCHIVE_FINALIZER),
  );
  if (orphans.length === 0) return;
  const live = await store.readWorkload(key);
  if (live?.metadata.uid !== uid) return;
  for (const workflow of orphans)
    await store
      .setFinalizers('Workflow', workflow, withoutFinalizer(workflow.metadata))
      .catch(ignoreNotFound);
}
