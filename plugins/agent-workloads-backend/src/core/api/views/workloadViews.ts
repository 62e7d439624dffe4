import {
  isFinalPhase,
  type AttemptSummary,
  type GateView,
  type WorkloadDetail,
  type WorkloadGate,
  type WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getCurrentDeadline } from '../../domain/gate/deadlines';
import { isDoneBefore } from '../../domain/gate/doneBefore';
import { listPendingApprovers } from '../../domain/gate/evaluateGate';
import { findGateOutcome } from '../../domain/gate/shownState';
import { listSecretValues } from '../../domain/run/masking/listSecretValues';
import { hasLoopItem } from '../../domain/run/masking/loopItems';
import { plain } from '../../domain/run/masking/RunMessage';
import { isStartGate } from '../../domain/run/start/startGateId';
import { toKubeTimestamp } from '../../domain/time';
import { findBlockedMessage } from '../../domain/workload/blockedStep';
import { readStatusMessage } from '../../domain/workload/messageKinds';
import { computeStanding } from '../../domain/workload/standing';
import type { SearchValues } from '../../domain/workload/toSearchValues';
import { findWriteRefusal } from '../../kube/namespaces/requireNamespace';
import { toGateViewer, type Caller } from '../callers/CallerResolver';
import {
  getDisclosure,
  redactMessage,
  type ContentAccess,
} from '../masking/disclosure';
import { createRunMask } from '../masking/createRunMask';
import { maskGateName } from '../masking/maskGate';
import { redactGate, redactGateName } from '../masking/redactViews';
import type { Disclosure } from '../../domain/run/masking/redactText';
import { toResourceView } from '../permissions/resource';
import { getViewerPermissions } from '../callers/viewer';
import type { PipelineTitleLookup } from '../read/collectFilterValues';
import { showRunWait, type WorkflowLookup } from '../read/showRunWait';
import { toGateView } from './toGateView';
import type { GateSnapshot, WorkloadSnapshot } from '../read/WorkloadSnapshot';
import { withoutUndefined } from '../../domain/withoutUndefined';
import { truncate } from '../../domain/text';
import { describeGateStep } from './describeGateStep';
import { buildArgoUrl } from '../../domain/run/buildArgoUrl';
import type { Connection } from '../../domain/pipeline/connected/Connection';

const MAX_OBJECTIVE_LENGTH = 200;

/** The inputs of a view, besides the workload. */
export interface ViewContext {
  caller: Caller & ContentAccess;
  now: Date;
  getTitle: PipelineTitleLookup;
  getConnection?(ref: {
    cluster: string;
    namespace: string;
  }): Connection | undefined;
  findByWorkflow?: WorkflowLookup;
  getSearchValues?(snapshot: WorkloadSnapshot): SearchValues;
  /** The UIDs of the live workloads that the search finds by an earlier attempt. */
  earlierMatches?: Pick<ReadonlySet<string>, 'has'>;
  /** The UIDs of those that it finds by a waiting gate. */
  gateMatches?: ReadonlySet<string>;
}

/** A workload as a row of a list. */
export function toWorkloadSummary(
  snapshot: WorkloadSnapshot,
  context: ViewContext,
): WorkloadSummary {
  const { resource, spec, status } = snapshot;
  const { name, kind = 'WorkflowTemplate' } =
    spec.orchestration.workflowTemplateRef;
  const { workflowRef } = spec.orchestration;
  const connection = context.getConnection?.(resource);
  const disclosure = disclose(snapshot, context);
  const redact = (text: string | undefined) =>
    text && redactMessage(readStatusMessage(status, text), disclosure);
  const writeProblem = findWriteProblem(snapshot);
  return withoutUndefined({
    ...toResourceView(resource),
    uid: snapshot.uid,
    target: snapshot.target?.(),
    batch: snapshot.batch,
    schedule: snapshot.schedule,
    isRunNow: snapshot.isRunNow,
    scheduledTime: snapshot.scheduledTime,
    timeZone: snapshot.timeZone,
    connection: snapshot.kind.usesConnection
      ? {
          argoUrl: buildArgoUrl(
            connection,
            workflowRef?.name ?? status.argoWorkflow?.name,
          ),
          ...(connection?.logUrl && { logUrl: connection.logUrl }),
          ...(connection?.readOnly && { readOnly: true }),
        }
      : undefined,
    external: workflowRef && {
      workflowName: workflowRef.name,
      creator: workflowRef.creator,
      ...snapshot.trigger,
    },
    objective: truncateObjective(spec.objective),
    pipeline: withoutUndefined({
      name,
      kind,
      title: context.getTitle({
        ...resource,
        pipeline: name,
        ...(snapshot.archived && { createdAt: snapshot.createdAt }),
      }),
    }),
    ...computeStanding(status),
    gateOutcome: findVerifiedOutcome(snapshot),
    wait: showRunWait(snapshot, { ...context, disclosure }),
    argoPhase: status.argoPhase,
    message: writeProblem
      ? redactMessage(plain(writeProblem), disclosure)
      : redact(status.message),
    // The status of a running outside run has none until it reaches a gate.
    progress: parseProgress(
      status.progress ?? (workflowRef && snapshot.workflow?.status?.progress),
    ),
    blocked: redact(findBlockedMessage(status)),
    attempt: snapshot.attempt,
    createdAt: snapshot.createdAt,
    beganAt: snapshot.beganAt,
    startedAt: status.startedAt,
    finishedAt: status.finishedAt,
    gates: summarizeWaitingGates(snapshot, context).map(gate =>
      redactGateName(maskWaitingGate(gate, snapshot), disclosure),
    ),
    archived: snapshot.archived,
  });
}

/** Few runs have such an outcome, so lists verify only the seals of those. */
export function findVerifiedOutcome(
  snapshot: WorkloadSnapshot,
): WorkloadSummary['gateOutcome'] {
  if (!findGateOutcome(snapshot, snapshot.status.gates ?? [])) return undefined;
  const gates = snapshot.gates().flatMap(({ trusted }) => trusted ?? []);
  return findGateOutcome(snapshot, gates);
}

/** Lists can't afford a run's graph, so this takes the secrets from the cached Workflow. */
function maskWaitingGate<T extends { name: string; title?: string }>(
  gate: T,
  { kind, workflow }: WorkloadSnapshot,
): T {
  if (!kind.usesConnection || !hasLoopItem(gate.title ?? gate.name))
    return gate;
  const values = workflow ? listSecretValues(workflow) : [];
  return maskGateName(gate, createRunMask([], values));
}

function disclose(
  { resource, kind }: WorkloadSnapshot,
  { caller }: ViewContext,
): Disclosure {
  return getDisclosure(caller, resource, kind.usesConnection);
}

/** Why the status of an unfinished run may be out of date, and nobody can decide at its gates. */
function findWriteProblem({
  store,
  resource,
  status,
  unfollowedReason,
}: WorkloadSnapshot): string | undefined {
  if (isFinalPhase(status.phase)) return undefined;
  return store
    ? findWriteRefusal(store, resource.namespace)?.message
    : unfollowedReason;
}

/** Also outdated manifests. Their gates stay in the approvers' inbox, because the deadlines don't pause. */
function findDecisionProblem(snapshot: WorkloadSnapshot): string | undefined {
  if (isFinalPhase(snapshot.status.phase)) return undefined;
  return findWriteProblem(snapshot) ?? snapshot.store?.manifestProblem;
}

/** Ends with "…" if it is shortened. */
export function truncateObjective(objective: string): string {
  return truncate(objective, MAX_OBJECTIVE_LENGTH);
}

/** Everything about one workload except the graph of its run. Its spec needs `withMaskedSpec`. */
export function toWorkloadDetail(
  snapshot: WorkloadSnapshot,
  attempts: AttemptSummary[],
  context: ViewContext,
): WorkloadDetail {
  const { spec, status, feedback, nextAttempt } = snapshot;
  const disclosure = disclose(snapshot, context);
  return {
    ...toWorkloadSummary(snapshot, context),
    objective: spec.objective,
    ...(feedback && disclosure.values && { feedback }),
    ...(nextAttempt && { nextAttempt }),
    spec: { ...spec },
    conditions: (status.conditions ?? []).map(condition => ({
      ...condition,
      message: redactMessage(
        readStatusMessage(status, condition.message),
        disclosure,
      ),
    })),
    attempts,
    writeProblem: findDecisionProblem(snapshot),
    gateHistory: buildGateHistory(snapshot, context).map(gate =>
      redactGate(gate, disclosure),
    ),
    workflowArtifacts: (disclosure.values && status.workflowArtifacts) || {},
  };
}

/** How many gates of the workload the caller can decide. */
export function countDecidableGates(
  snapshot: WorkloadSnapshot,
  context: ViewContext,
): number {
  return snapshot.openGates.filter(createDecidableFilter(snapshot, context))
    .length;
}

function createDecidableFilter(
  snapshot: WorkloadSnapshot,
  { caller, now }: ViewContext,
) {
  const { resource, authors } = snapshot;
  return ({ trusted }: GateSnapshot): boolean =>
    trusted !== undefined &&
    getViewerPermissions(trusted, toGateViewer(caller, resource, authors), now)
      .mayDecide &&
    !findWriteProblem(snapshot);
}

function summarizeWaitingGates(
  snapshot: WorkloadSnapshot,
  context: ViewContext,
): WorkloadSummary['gates'] {
  const isDecidable = createDecidableFilter(snapshot, context);
  return snapshot.openGates.map(open => ({
    nodeId: open.gate.nodeId,
    name: open.gate.name,
    ...(isStartGate(open.gate.nodeId) && { beforeStart: true }),
    ...describeGateStep(snapshot, open.gate),
    openedAt: open.gate.openedAt,
    deadline: toKubeTimestamp(getCurrentDeadline(open.trusted ?? open.gate)),
    waitingForMe: isDecidable(open),
    ...(open.trusted &&
      open.trusted.terms.mode !== 'Policy' && {
        approvers: listPendingApprovers(open.trusted),
      }),
    ...countProposedActions(open.gate),
  }));
}

function countProposedActions({ policy, doneBefore }: WorkloadGate): {
  actions?: number;
} {
  const verdicts = policy?.actionVerdicts;
  if (verdicts === undefined) return {};
  const remaining = [...verdicts].filter(
    (_, index) => !isDoneBefore(doneBefore, index),
  );
  return { actions: remaining.length };
}

function buildGateHistory(
  snapshot: WorkloadSnapshot,
  context: ViewContext,
): GateView[] {
  const gateContext = {
    viewer: toGateViewer(context.caller, snapshot.resource, snapshot.authors),
    now: context.now,
    writeProblem: findDecisionProblem(snapshot),
    stopping: snapshot.stopping,
  };
  return snapshot
    .gates()
    .sort((a, b) => b.gate.openedAt.localeCompare(a.gate.openedAt))
    .map(found => {
      const { title } = describeGateStep(snapshot, found.gate);
      return { ...toGateView(found, gateContext), ...(title && { title }) };
    });
}

function parseProgress(
  progress: string | undefined,
): WorkloadSummary['progress'] | undefined {
  const [done, total] = String(progress).split('/').map(Number);
  return Number.isInteger(done) &&
    Number.isInteger(total) &&
    done !== undefined &&
    total !== undefined
    ? { done, total }
    : undefined;
}
