import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getEffectiveSpec } from '../../argo/effectiveSpec';
import type { ArgoNode, Workflow } from '../../argo/types';
import {
  getExitHook,
  MAX_LISTED_STEPS,
  type NextSteps,
} from '../suspend/decideNextSteps';
import type { SuspendDetails } from '../suspend/describeSuspendNodes';
import { listRunSteps } from '../suspend/listReleasedSteps';
import type { MayShow } from '../suspend/readGateSurroundings';
import { showReleasedSteps } from '../suspend/showReleasedSteps';
import { readSuspension, type Suspension } from './suspension';

/** What follows a start gate. `planned` has the names of all steps of the run. */
export function describeStartGate(
  { retry }: Suspension,
  planned: readonly string[],
): SuspendDetails {
  const names = retry?.steps ?? [...new Set(planned)];
  return {
    isGate: true,
    beforeStart: true,
    ...(retry && { isRetry: true }),
    next: {
      afterApprove: names.slice(0, MAX_LISTED_STEPS).map(name => ({ name })),
      afterReject: [],
      handlers: [],
      rejectStopsRun: true,
      ...(names.length > MAX_LISTED_STEPS && { isIncomplete: true }),
    },
  };
}

/** Adds the exit handler and, unless the run is retried, the arguments of its steps. */
export function previewStartSteps(
  workflow: Workflow,
  nodes: Readonly<Record<string, ArgoNode>>,
  {
    gate,
    next,
    mayShow,
  }: { gate: ArgoNode; next: NextSteps; mayShow: MayShow },
): NextSteps {
  const spec = getEffectiveSpec(workflow);
  const exit = getExitHook(spec);
  const handler = exit?.template ?? exit?.templateRef?.template;
  const withHandler = {
    ...next,
    ...(handler && {
      exitAfterApprove: [{ name: handler, handler }],
      exitAfterReject: [],
    }),
  };
  if (readSuspension(workflow)?.retry) return withHandler;
  const { steps, isComplete } = listRunSteps(workflow, nodes, gate, mayShow);
  const show = showReleasedSteps(steps);
  const inner = steps.flatMap(({ path: [, name] }) =>
    name && name !== 'onExit' ? name : [],
  );
  const names = inner.length > 0 ? [...new Set(inner)] : [''];
  return {
    ...withHandler,
    afterApprove: names.slice(0, MAX_LISTED_STEPS).map(name =>
      show(`${workflow.metadata.name}/${name}`, {
        name: name || String(spec.entrypoint),
      }),
    ),
    ...((!isComplete || names.length > MAX_LISTED_STEPS) && {
      isIncomplete: true,
    }),
  };
}

/** Puts the start gate before the first steps of a graph. */
export function prependStartGate(
  graph: readonly NodeView[],
  gate: ArgoNode,
  suspend: SuspendDetails,
): NodeView[] {
  const { id, name, displayName, type, phase, message, startedAt, finishedAt } =
    gate;
  const followers = new Set(graph.flatMap(({ children }) => children));
  const view: NodeView = {
    id,
    name,
    displayName,
    type,
    phase: phase === 'Running' ? 'Waiting' : phase,
    ...(message && { message }),
    startedAt,
    ...(finishedAt && { finishedAt }),
    children: graph.flatMap(step => (followers.has(step.id) ? [] : step.id)),
    suspend,
  };
  return [view, ...graph];
}
