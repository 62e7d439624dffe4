import {
  ARCHIVE_FINALIZER,
  type AgentWorkload,
  type AgentWorkloadStatus,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mountedFiles, requestFile, type RunFile } from '../contract/runFiles';
import { workflowName } from '../run/attempts';
import type { Workflow } from '../run/argo';
import { buildWorkflow } from '../run/buildWorkflow';
import {
  attendGate,
  earliest,
  type BeginWork,
  type CloseWork,
  type ResolveGate,
} from '../gate/attendGate';
import {
  isAtWork,
  isWaiting,
  replacedAfterApproval,
} from '../gate/observedGates';
import { RUN_RETRIED, type Observed } from './observed';
import { MAX_GATES, walkPipeline } from '../pipeline/walkPipeline';
import type { Run } from '../run/readWorkflow';
import {
  ignoredAt,
  isOvertime,
  willRepeatGates,
  workedMs,
} from '../run/runTime';

/** One idempotent effect. After a crash, the next pass does the rest. */
export type Action =
  | {
      type: 'createWorkflow';
      manifest: object;
      files: RunFile[];
      /** See `mountedFiles`. */
      mounted: ReadonlySet<string>;
    }
  | ResolveGate
  | BeginWork
  | CloseWork
  | { type: 'stopWorkflow'; workflow: Run; strategy: 'Stop' | 'Terminate' }
  /** Archives the status of this pass before the workload gets it. */
  | { type: 'archive' }
  | { type: 'hold'; workload: AgentWorkload }
  | {
      type: 'release';
      kind: 'AgentWorkload' | 'Workflow';
      object: AgentWorkload | Workflow;
    };

export interface Decision {
  actions: Action[];
  /** When to start the next pass if no object changes before. */
  recheckAt?: Date;
}

/** Derives the next actions from the facts and the new status. Pure: no clock, no I/O. */
export function decide(o: Observed, next: AgentWorkloadStatus): Decision {
  if (o.workload.metadata.deletionTimestamp) return cleanUp(o);
  if (o.stage === 'ended')
    return {
      actions: [
        // The status says it first. Otherwise nobody would learn it if the portal died in between.
        ...(o.run && isKnownRetried(o) ? stop(o.run, 'Terminate').actions : []),
        ...releases(o),
      ],
      ...(o.retried && { recheckAt: new Date(o.now.getTime() + 1000) }),
    };
  const archive: Action[] =
    isNews(o, next) || o.archiveIsBehind ? [{ type: 'archive' }] : [];
  if (o.run && o.stage === 'running') {
    const { actions, recheckAt } = steer(o, o.run);
    return { actions: [...archive, ...actions], recheckAt };
  }
  return { actions: o.stage === 'new' ? start(o) : archive };
}

function isKnownRetried({ retried, workload: { status } }: Observed): boolean {
  const known = (status?.conditions ?? []).some(
    ({ reason }) => reason === RUN_RETRIED,
  );
  return retried === true && known;
}

/** True if something changed that the archive shows. */
function isNews(o: Observed, next: AgentWorkloadStatus): boolean {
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
function cleanUp(o: Observed): Decision {
  const archive: Action[] =
    o.stage === 'ended' || o.stage === 'new' ? [] : [{ type: 'archive' }];
  return { actions: [...archive, ...releases(o)] };
}

function releases(o: Observed): Action[] {
  const workflows = o.held.map(
    (object): Action => ({ type: 'release', kind: 'Workflow', object }),
  );
  const { workload } = o;
  return workload.metadata.finalizers?.includes(ARCHIVE_FINALIZER)
    ? [
        ...workflows,
        { type: 'release', kind: 'AgentWorkload', object: workload },
      ]
    : workflows;
}

function start(o: Observed): Action[] {
  const { workload, template } = o;
  if (o.nameTaken || !template || o.problems.length > 0) return [];
  // Add the finalizer before the run exists. The end of an earlier attempt removes it.
  if (!workload.metadata.finalizers?.includes(ARCHIVE_FINALIZER))
    return [{ type: 'hold', workload }];
  const asked = { ...workload, spec: o.spec };
  const { templates } = walkPipeline(template, o.lookup);
  const mounted = mountedFiles(template.spec, templates);
  return [
    {
      type: 'createWorkflow',
      mounted,
      manifest: buildWorkflow({ ...o, workload: asked, template }),
      files: requestFile({
        ...o,
        workflowName: workflowName(workload, o.attempt),
        workload: asked,
        series: o.seals.seriesIdOf(workload),
        pipeline: template.spec,
        mounted,
      }),
    },
  ];
}

function steer(o: Observed, run: Run): Decision {
  const wanted = o.stop?.strategy;
  const seconds = o.spec.timeouts.execution;
  const stopped = run.shutdown !== undefined;
  if (wanted && run.shutdown !== wanted && run.shutdown !== 'Terminate')
    return stop(run, wanted);
  // Argo ends no run that is suspended. Its own server leaves it so.
  if (run.shutdown && run.suspended) return stop(run, run.shutdown);
  // Without nodes, the time at gates is unknown. Argo's own deadline still applies.
  if (run.nodesProblem) return { actions: [] };
  // Terminate skips exit handlers. They can have been replaced too.
  if (run.shutdown !== 'Terminate' && replacedAfterApproval(o).length > 0)
    return stop(run, 'Terminate');
  if (!stopped && o.gates.some(isChangedAtWork)) return stop(run, 'Terminate');
  if (!stopped && o.isRequestLost && o.gates.some(isWaiting))
    return stop(run, 'Terminate');
  if (!stopped && wasRejected(o)) return stop(run, 'Stop');
  if (!stopped && run.gates.length > MAX_GATES) return stop(run, 'Stop');
  if (!stopped && willRepeatGates(run)) return stop(run, 'Stop');
  if (!stopped && isOvertime(run, seconds, o.now)) return stop(run, 'Stop');
  if (stopped) return { actions: [] };
  const gates = o.gates.filter(isWaiting);
  const decisions = gates.map(gate => attendGate(o, run, gate));
  const remaining = seconds * 1000 - workedMs(run, o.now);
  const times = [
    ...decisions.flatMap(({ recheckAt }) => (recheckAt ? [recheckAt] : [])),
    ...(gates.length === 0 && run.startedAt
      ? [new Date(o.now.getTime() + remaining)]
      : []),
    ...(o.lookAgainAt ? [o.lookAgainAt] : []),
    ...(run.startedAt || o.now >= ignoredAt(run) ? [] : [ignoredAt(run)]),
  ];
  return {
    actions: decisions.flatMap(({ actions }) => actions),
    recheckAt: earliest(times),
  };
}

/** The status says it first, because no pass reads the evidence of a stopped run. */
function isChangedAtWork(gate: Observed['gates'][number]): boolean {
  return isAtWork(gate) && gate.record?.evidenceChanged === true;
}

/** A failed gate alone does not end a run, and an earlier write to stop the run may have failed. */
function wasRejected({ gates }: Observed): boolean {
  return gates.some(({ node, ended }) => ended && node?.phase === 'Failed');
}

function stop(workflow: Run, strategy: 'Stop' | 'Terminate'): Decision {
  return {
    actions: [{ type: 'stopWorkflow', workflow, strategy }],
  };
}
