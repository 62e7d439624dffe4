import {
  ARCHIVE_FINALIZER,
  type AgentWorkload,
  type AgentWorkloadStatus,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  listMountedFiles,
  buildRequestFile,
  type RunFile,
} from '../contract/runFiles';
import { getWorkflowName } from '../run/attempts';
import type { Workflow } from '../run/argo';
import { buildWorkflow } from '../run/buildWorkflow';
import {
  planGateActions,
  findEarliestTime,
  type StartActionsEffect,
  type CancelActionsEffect,
  type ResolveGateEffect,
} from '../gate/planGateActions';
import {
  isExecutingActions,
  isWaiting,
  listGatesWithChangedSteps,
} from '../gate/observedGates';
import { RUN_RETRIED, type ObservedWorkload } from './observed';
import { MAX_GATES, walkPipeline } from '../pipeline/walkPipeline';
import type { Run } from '../run/readWorkflow';
import {
  getStartDeadline,
  hasExceededTimeout,
  willRepeatGates,
  computeExecutionMs,
} from '../run/runTime';

/** One idempotent effect. After a crash, the next pass does the rest. */
export type Effect =
  | {
      type: 'createWorkflow';
      manifest: object;
      files: RunFile[];
      /** See `listMountedFiles`. */
      mounted: ReadonlySet<string>;
    }
  | ResolveGateEffect
  | StartActionsEffect
  | CancelActionsEffect
  | { type: 'stopWorkflow'; workflow: Run; strategy: 'Stop' | 'Terminate' }
  /** Archives the status of this pass before the workload gets it. */
  | { type: 'archive' }
  | { type: 'hold'; workload: AgentWorkload }
  | {
      type: 'release';
      kind: 'AgentWorkload' | 'Workflow';
      object: AgentWorkload | Workflow;
    };

export interface ReconcilePlan {
  actions: Effect[];
  /** When to start the next pass if no object changes before. */
  recheckAt?: Date;
}

/** Derives the next actions from the facts and the new status. Pure: no clock, no I/O. */
export function planReconcile(
  o: ObservedWorkload,
  next: AgentWorkloadStatus,
): ReconcilePlan {
  if (o.workload.metadata.deletionTimestamp) return planDeletion(o);
  if (o.stage === 'ended')
    return {
      actions: [
        // The status says it first. Otherwise nobody would learn it if the portal died in between.
        ...(o.run && isRetryRecorded(o)
          ? planStop(o.run, 'Terminate').actions
          : []),
        ...planFinalizerRemoval(o),
      ],
      ...(o.retried && { recheckAt: new Date(o.now.getTime() + 1000) }),
    };
  const archive: Effect[] =
    needsArchiving(o, next) || o.archiveIsBehind ? [{ type: 'archive' }] : [];
  if (o.run && o.stage === 'running') {
    const { actions, recheckAt } = planActiveRun(o, o.run);
    return { actions: [...archive, ...actions], recheckAt };
  }
  return { actions: o.stage === 'new' ? planStart(o) : archive };
}

function isRetryRecorded({
  retried,
  workload: { status },
}: ObservedWorkload): boolean {
  const known = (status?.conditions ?? []).some(
    ({ reason }) => reason === RUN_RETRIED,
  );
  return retried === true && known;
}

/** True if something changed that the archive shows. */
function needsArchiving(
  o: ObservedWorkload,
  next: AgentWorkloadStatus,
): boolean {
  const shown = (status: AgentWorkloadStatus | undefined) =>
    JSON.stringify([
      status?.attempt,
      status?.phase,
      status?.argoWorkflow?.uid,
      (status?.gates ?? []).map(gate => [
        gate.nodeId,
        gate.state,
        gate.policy?.verdict,
        gate.decisions?.length ?? 0,
        gate.escalation?.at,
      ]),
    ]);
  return (
    next.argoWorkflow !== undefined && shown(next) !== shown(o.workload.status)
  );
}

/** Archives the end before the status has it, and removes finalizers only after that. */
function planDeletion(o: ObservedWorkload): ReconcilePlan {
  const archive: Effect[] =
    o.stage === 'ended' || o.stage === 'new' ? [] : [{ type: 'archive' }];
  return { actions: [...archive, ...planFinalizerRemoval(o)] };
}

function planFinalizerRemoval(o: ObservedWorkload): Effect[] {
  const workflows = o.held.map(
    (object): Effect => ({ type: 'release', kind: 'Workflow', object }),
  );
  const { workload } = o;
  return workload.metadata.finalizers?.includes(ARCHIVE_FINALIZER)
    ? [
        ...workflows,
        { type: 'release', kind: 'AgentWorkload', object: workload },
      ]
    : workflows;
}

function planStart(o: ObservedWorkload): Effect[] {
  const { workload, template } = o;
  if (o.nameTaken || !template || o.problems.length > 0) return [];
  // Add the finalizer before the run exists. The end of an earlier attempt removes it.
  if (!workload.metadata.finalizers?.includes(ARCHIVE_FINALIZER))
    return [{ type: 'hold', workload }];
  const asked = { ...workload, spec: o.spec };
  const { templates } = walkPipeline(template, o.lookup);
  const mounted = listMountedFiles(template.spec, templates);
  return [
    {
      type: 'createWorkflow',
      mounted,
      manifest: buildWorkflow({ ...o, workload: asked, template }),
      files: buildRequestFile({
        ...o,
        workflowName: getWorkflowName(workload, o.attempt),
        workload: asked,
        series: o.seals.getSeriesId(workload),
        pipeline: template.spec,
        mounted,
      }),
    },
  ];
}

function planActiveRun(o: ObservedWorkload, run: Run): ReconcilePlan {
  const wanted = o.stop?.strategy;
  const seconds = o.spec.timeouts.execution;
  const stopped = run.shutdown !== undefined;
  if (wanted && run.shutdown !== wanted && run.shutdown !== 'Terminate')
    return planStop(run, wanted);
  // Argo ends no run that is suspended. Its own server leaves it so.
  if (run.shutdown && run.suspended) return planStop(run, run.shutdown);
  // Without nodes, the time at gates is unknown. Argo's own deadline still applies.
  if (run.nodesProblem) return { actions: [] };
  // Terminate skips exit handlers. They can have been replaced too.
  if (run.shutdown !== 'Terminate' && listGatesWithChangedSteps(o).length > 0)
    return planStop(run, 'Terminate');
  if (!stopped && o.gates.some(hasChangedDuringActions))
    return planStop(run, 'Terminate');
  if (!stopped && o.isRequestLost && o.gates.some(isWaiting))
    return planStop(run, 'Terminate');
  if (!stopped && wasRejected(o)) return planStop(run, 'Stop');
  if (!stopped && run.gates.length > MAX_GATES) return planStop(run, 'Stop');
  if (!stopped && willRepeatGates(run)) return planStop(run, 'Stop');
  if (!stopped && hasExceededTimeout(run, seconds, o.now))
    return planStop(run, 'Stop');
  if (stopped) return { actions: [] };
  const gates = o.gates.filter(isWaiting);
  const decisions = gates.map(gate => planGateActions(o, run, gate));
  const remaining = seconds * 1000 - computeExecutionMs(run, o.now);
  const times = [
    ...decisions.flatMap(({ recheckAt }) => (recheckAt ? [recheckAt] : [])),
    ...(gates.length === 0 && run.startedAt
      ? [new Date(o.now.getTime() + remaining)]
      : []),
    ...(o.lookAgainAt ? [o.lookAgainAt] : []),
    ...(run.startedAt || o.now >= getStartDeadline(run)
      ? []
      : [getStartDeadline(run)]),
  ];
  return {
    actions: decisions.flatMap(({ actions }) => actions),
    recheckAt: findEarliestTime(times),
  };
}

/** The status says it first, because no pass reads the evidence of a stopped run. */
function hasChangedDuringActions(
  gate: ObservedWorkload['gates'][number],
): boolean {
  return isExecutingActions(gate) && gate.record?.evidenceChanged === true;
}

/** A failed gate alone does not end a run, and an earlier write to stop the run may have failed. */
function wasRejected({ gates }: ObservedWorkload): boolean {
  return gates.some(({ node, ended }) => ended && node?.phase === 'Failed');
}

function planStop(
  workflow: Run,
  strategy: 'Stop' | 'Terminate',
): ReconcilePlan {
  return {
    actions: [{ type: 'stopWorkflow', workflow, strategy }],
  };
}
