import {
  isFinalPhase,
  type AttemptSummary,
  type GateView,
  type WorkloadDetail,
  type WorkloadGate,
  type WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { deadlineNow } from '../../domain/gate/deadlines';
import { isDoneBefore } from '../../domain/gate/doneBefore';
import { toSeconds } from '../../domain/time';
import { blockedIn } from '../../domain/run/blockedStep';
import { standingOf } from '../../domain/workload/standing';
import { viewerAt, type Caller } from './Callers';
import { viewerRights } from '../gates/viewer';
import type { TitleOf } from './filterValues';
import { gateView } from './gateView';
import type { SeenGate, SeenWorkload } from './SeenWorkload';

const SHOWN_OBJECTIVE = 200;

/** The inputs of a view, besides the workload. */
export interface ViewContext {
  caller: Caller;
  now: Date;
  titleOf: TitleOf;
}

/** A workload as a row of a list. */
export function summaryOf(
  seen: SeenWorkload,
  context: ViewContext,
): WorkloadSummary {
  const { resource, spec, status } = seen;
  const { name, kind = 'WorkflowTemplate' } =
    spec.orchestration.workflowTemplateRef;
  return withoutUndefined({
    ...resource,
    uid: seen.uid,
    objective: shortened(spec.objective),
    pipeline: withoutUndefined({
      name,
      kind,
      title: context.titleOf({
        ...resource,
        pipeline: name,
        ...(seen.archived && { createdAt: seen.createdAt }),
      }),
    }),
    ...standingOf(status),
    argoPhase: status.argoPhase,
    message: messageOf(seen),
    progress: progressOf(status.progress),
    blocked: blockedIn(status),
    attempt: seen.attempt,
    createdAt: seen.createdAt,
    startedAt: status.startedAt,
    finishedAt: status.finishedAt,
    gates: waitingGates(seen, context),
    archived: seen.archived,
  });
}

/** If the portal runs nothing in the cluster, the status is old, so this says why. */
function messageOf({ status, store }: SeenWorkload): string | undefined {
  return isFinalPhase(status.phase)
    ? status.message
    : store?.writeProblem ?? status.message;
}

/** Ends with "…" if it is shortened. */
export function shortened(objective: string): string {
  const letters = [...objective];
  return letters.length > SHOWN_OBJECTIVE
    ? `${letters.slice(0, SHOWN_OBJECTIVE - 1).join('')}…`
    : objective;
}

/** Everything about one workload except the graph of its run. */
export function detailOf(
  seen: SeenWorkload,
  attempts: AttemptSummary[],
  context: ViewContext,
): WorkloadDetail {
  const { spec, status, feedback, nextAttempt } = seen;
  return {
    ...summaryOf(seen, context),
    objective: spec.objective,
    ...(feedback && { feedback }),
    ...(nextAttempt && { nextAttempt }),
    spec: { ...spec },
    conditions: status.conditions ?? [],
    attempts,
    gateHistory: gateViews(seen, context),
    workflowArtifacts: status.workflowArtifacts ?? {},
  };
}

/** How many gates of the workload the caller can decide. */
export function gatesForCaller(
  seen: SeenWorkload,
  context: ViewContext,
): number {
  return seen.openGates.filter(waitsFor(seen, context)).length;
}

function waitsFor(
  { resource, store }: SeenWorkload,
  { caller, now }: ViewContext,
) {
  return ({ trusted }: SeenGate): boolean =>
    trusted !== undefined &&
    !store?.writeProblem &&
    viewerRights(trusted, viewerAt(caller, resource), now).mayDecide;
}

function waitingGates(
  seen: SeenWorkload,
  context: ViewContext,
): WorkloadSummary['gates'] {
  const forCaller = waitsFor(seen, context);
  return seen.openGates.map(open => ({
    nodeId: open.gate.nodeId,
    name: open.gate.name,
    deadline: toSeconds(deadlineNow(open.trusted ?? open.gate)),
    waitingForMe: forCaller(open),
    ...actionsOf(open.gate),
  }));
}

function actionsOf({ policy, doneBefore }: WorkloadGate): { actions?: number } {
  const verdicts = policy?.actionVerdicts;
  if (verdicts === undefined) return {};
  const asked = [...verdicts].filter((_, at) => !isDoneBefore(doneBefore, at));
  return { actions: asked.length };
}

function gateViews(seen: SeenWorkload, context: ViewContext): GateView[] {
  const forGates = {
    viewer: viewerAt(context.caller, seen.resource),
    now: context.now,
    writeProblem: seen.store?.writeProblem,
    stopping: seen.stopping,
  };
  return seen
    .gates()
    .sort((a, b) => b.gate.openedAt.localeCompare(a.gate.openedAt))
    .map(gate => gateView(gate, forGates));
}

function progressOf(
  progress: string | undefined,
): WorkloadSummary['progress'] | undefined {
  const [done, total] = (progress ?? '').split('/').map(Number);
  return Number.isInteger(done) &&
    Number.isInteger(total) &&
    done !== undefined &&
    total !== undefined
    ? { done, total }
    : undefined;
}

/** Removes undefined fields, so that an answer matches its schema before and after JSON. */
function withoutUndefined<T extends object>(object: T): T {
  return Object.fromEntries(
    Object.entries(object).filter(([, value]) => value !== undefined),
  ) as T;
}
