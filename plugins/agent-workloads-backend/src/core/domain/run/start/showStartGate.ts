import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getEffectiveSpec } from '../../argo/effectiveSpec';
import { isGroupTemplate } from '../../argo/templates/calls';
import type { ArgoNode, Workflow } from '../../argo/types';
import {
  getExitHook,
  MAX_LISTED_STEPS,
  type NextSteps,
} from '../suspend/decideNextSteps';
import type { SuspendDetails } from '../suspend/describeSuspendNodes';
import type { MayShow } from '../suspend/groupVariables';
import { listRemainingSteps } from '../suspend/listReleasedSteps';
import { showReleasedSteps } from '../suspend/showReleasedSteps';
import type { Suspension } from './suspension';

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
      ...((retry?.isIncomplete || names.length > MAX_LISTED_STEPS) && {
        isIncomplete: true,
      }),
    },
  };
}

/** Lists the steps and gates that the run may still start, with their arguments. A retry doesn't repeat those that it has kept. */
export function previewStartSteps(
  workflow: Workflow,
  nodes: Readonly<Record<string, ArgoNode>>,
  { next, mayShow }: { next: NextSteps; mayShow: MayShow },
): NextSteps {
  const { name: run } = workflow.metadata;
  const spec = getEffectiveSpec(workflow);
  const { steps, isComplete } = listRemainingSteps(workflow, nodes, {
    mayShow,
    listsSuspends: true,
  });
  const show = showReleasedSteps(steps);
  // The name is empty if the entrypoint or the exit handler is a single step.
  const listNames = (isExit: boolean) => [
    ...new Set(
      steps
        .filter(({ called }) => !isGroupTemplate(called?.template))
        .filter(({ path }) => (path[1] === 'onExit') === isExit)
        .map(({ path }) => path[isExit ? 2 : 1] ?? ''),
    ),
  ];
  const suspends = new Set(
    steps.flatMap(({ path, called }) =>
      called?.template.suspend && path.length === 2 ? path[1] : [],
    ),
  );
  const [names, exitNames] = [listNames(false), listNames(true)];
  const exit = getExitHook(spec);
  const handler = exit?.template ?? exit?.templateRef?.template;
  const isCut = Math.max(names.length, exitNames.length) > MAX_LISTED_STEPS;
  return {
    ...next,
    afterApprove: names.slice(0, MAX_LISTED_STEPS).map(name =>
      show(`${run}${name.startsWith('hooks.') ? '.' : '/'}${name}`, {
        name: name || String(spec.entrypoint),
        ...(suspends.has(name) && { isSuspend: true }),
      }),
    ),
    ...(handler && {
      exitAfterApprove: exitNames.slice(0, MAX_LISTED_STEPS).map(name =>
        show(`${run}.onExit${name && `/${name}`}`, {
          name: name || handler,
          handler,
        }),
      ),
      exitAfterReject: [],
    }),
    ...((!isComplete || isCut) && { isIncomplete: true }),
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
    title: 'Start gate',
    type,
    phase: phase === 'Running' ? 'Waiting' : phase,
    ...(message && { message }),
    ...(startedAt && { startedAt }),
    ...(finishedAt && { finishedAt }),
    children: graph.flatMap(step => (followers.has(step.id) ? [] : step.id)),
    suspend,
  };
  return [view, ...graph];
}
