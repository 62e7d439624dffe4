import type {
  ArgoHook,
  ArgoNode,
  ArgoTask,
  ArgoTemplate,
  Workflow,
} from '../../argo/types';
import { getEffectiveSpec } from '../../argo/effectiveSpec';
import { withoutUndefined } from '../../withoutUndefined';
import type { Phases } from '../../argo/next/evaluateConditions';
import {
  followGroupInRun,
  type RunOutcome,
  type GroupState,
} from '../../argo/next/followGroupInRun';
import { isInExitHandler } from '../../argo/nodes/locateNode';
import {
  getExitHook,
  isTooLarge,
  MAX_LISTED_STEPS,
  type NextSteps,
} from './decideNextSteps';
import {
  type GateSurroundings,
  type Level,
  readGateSurroundings,
  listStartedTasks,
} from './readGateSurroundings';
import {
  resolveCondition,
  type Variables,
} from '../../argo/next/resolveCondition';
import type { NextStep, Scenario } from '../../argo/next/followGroupInTemplate';
import { startsWithSuspend } from '../../argo/next/startsWithSuspend';
import {
  createRunSource,
  LOCAL_SCOPE,
  resolveTemplate,
} from '../../argo/templates/resolveTemplate';
import { type Connection } from '../../pipeline/connected/Connection';
import type { MayShow } from './groupVariables';
import { listReleasedSteps } from './listReleasedSteps';
import { showReleasedSteps } from './showReleasedSteps';
import { isStartGate } from '../start/startGateId';
import { previewStartSteps } from '../start/showStartGate';

const SUCCESS: Phases = ['Succeeded'];
const FAILURE: Phases = ['Failed'];
const ANY: Phases = ['Succeeded', 'Failed', 'Error'];

export interface PreviewRequest {
  nodeId: string;
  /** What the templates alone say. */
  next: NextSteps;
  mayShow: MayShow;
  connection?: Connection;
}

interface Context extends GateSurroundings {
  workflow: Workflow;
  nodesByName: ReadonlyMap<string, ArgoNode>;
}

/** What may start in one scenario, from the gate's group outwards. */
class Preview {
  /** By a path that is the same in each scenario. */
  readonly steps = new Map<string, NextStep>();
  isIncomplete = false;
  readonly #context: Context;
  readonly #later: Phases;
  readonly #isStopped: boolean;

  constructor(context: Context, scenario: Scenario, isStopped: boolean) {
    this.#context = context;
    this.#later = scenario.later;
    this.#isStopped = isStopped;
    const { workflow, levels, globals } = context;
    const status =
      levels?.reduce(
        (phases, level, index) => this.#leave(level, index, phases),
        scenario.phases,
      ) ?? ANY;
    const variables: Variables = name =>
      globals(name) ?? (name === 'workflow.status' ? status : undefined);
    const spec = getEffectiveSpec(workflow);
    const { name } = workflow.metadata;
    this.#addHooks(name, { name: 'workflow', hooks: spec.hooks }, variables);
    // Argo ignores the expression of a run's exit hook.
    const exit = getExitHook(spec);
    if (exit)
      this.#addHandler(name, { ...exit, expression: undefined }, variables);
  }

  /** Adds what follows the call in its group, and returns how the group can end. */
  #leave(level: Level, index: number, phases: Phases): Phases {
    const { task, group, nodeName, variables } = level;
    // A template's `failFast` counts failed groups and pods, but no suspend step.
    if (group.failFast && index > 0 && !phases.includes('Succeeded')) {
      this.isIncomplete = true;
      return FAILURE;
    }
    const outcome = this.#addGroup(nodeName, group, {
      started: listStartedTasks(level, phases, this.#later),
      variables,
      after: task.name,
    });
    this.#addHooks(nodeName, task, outcome.variables);
    const exit = getExitHook(task);
    // A stop fails a DAG at once, and Argo then starts nothing more in it.
    const outer = this.#context.levels?.slice(index) ?? [];
    const isInDag = outer.some(each => each.group.dag);
    if (exit)
      this.#addHandler(nodeName, exit, outcome.variables, {
        mayBeStopped: (this.#isStopped && isInDag) || undefined,
      });
    // Queued steps start when the gate has ended, and a step that a stop fails still gets its exit hook.
    const tasks = group.dag?.tasks ?? group.steps?.flat() ?? [];
    this.isIncomplete ||=
      Boolean(
        group.parallelism || (group.synchronization && outer.length > 1),
      ) ||
      (this.#isStopped &&
        tasks.some(each => each !== task && getExitHook(each)));
    return this.#isStopped && group.dag ? FAILURE : outcome.phases;
  }

  #addGroup(
    path: string,
    group: ArgoTemplate,
    state: Omit<GroupState, 'later'>,
    shared: Partial<NextStep> = {},
  ): RunOutcome {
    const outcome = followGroupInRun(group, { ...state, later: this.#later });
    const { workflow, nodesByName } = this.#context;
    const caller = nodesByName.get(path);
    for (const { task, when, isReached } of outcome.tasks) {
      const { name } = task;
      this.steps.set(`${path}/${name}`, {
        ...shared,
        name,
        startsWithSuspend:
          (caller && startsWithSuspend(workflow, task, caller.templateScope)) ||
          undefined,
        when:
          when && shared.when
            ? `${shared.when} && (${when})`
            : (when ?? shared.when),
        depends: isReached
          ? undefined
          : task.depends || task.dependencies?.join(' && '),
      });
      // Which of its hooks run is known only once the step does.
      this.isIncomplete ||= Boolean(task.hooks ?? task.onExit);
    }
    return outcome;
  }

  #addHooks(
    nodeName: string,
    { name, hooks }: ArgoTask,
    variables: Variables,
  ): void {
    for (const [event, hook] of Object.entries(hooks ?? {})) {
      const path = `${nodeName}.hooks.${event}`;
      const condition =
        event !== 'exit' && this.#checkHook(path, hook, variables);
      if (condition)
        this.steps.set(path, { name: `${name}.hooks.${event}`, ...condition });
    }
  }

  /** Undefined if the hook has already started, or can't. */
  #checkHook(
    path: string,
    { expression }: ArgoHook,
    variables: Variables,
  ): Pick<NextStep, 'when'> | undefined {
    if (this.#context.nodesByName.has(path)) return undefined;
    if (!expression) return {};
    const { text, holds } = resolveCondition(`{{=${expression}}}`, variables);
    if (holds === undefined) return { when: text };
    return holds ? {} : undefined;
  }

  #addHandler(
    nodeName: string,
    hook: ArgoHook,
    outer: Variables,
    { mayBeStopped }: Partial<NextStep> = {},
  ): void {
    const { workflow, nodesByName, readHookInputs } = this.#context;
    const path = `${nodeName}.onExit`;
    const condition = this.#checkHook(path, hook, outer);
    if (!condition) return;
    const handler = hook.template ?? hook.templateRef?.template ?? '';
    const shared = { ...condition, handler, mayBeStopped };
    const template = resolveTemplate(
      hook,
      nodesByName.get(nodeName)?.templateScope ?? LOCAL_SCOPE,
      createRunSource(workflow),
    )?.template;
    const isKnown = template && !isTooLarge(template);
    this.isIncomplete ||= !isKnown;
    if (!isKnown || !(template.dag ?? template.steps)) {
      this.steps.set(path, { ...shared, name: handler });
      return;
    }
    const getInput = readHookInputs(hook, outer);
    const variables: Variables = name =>
      name.startsWith('workflow.') ? outer(name) : getInput(name);
    this.#addGroup(path, template, { started: new Map(), variables }, shared);
  }
}

/**
 * Refines the next steps of a waiting gate with the run's values and ended steps, and adds the steps of exit handlers.
 * It leaves out only what certainly can't run. It is for display: what a rejection does never depends on a value.
 */
export function previewNextSteps(
  workflow: Workflow,
  nodes: Readonly<Record<string, ArgoNode>>,
  { nodeId, next, mayShow, connection }: PreviewRequest,
): NextSteps {
  const gate = nodes[nodeId];
  if (gate?.phase !== 'Running') return next;
  if (isStartGate(nodeId))
    return previewStartSteps(workflow, nodes, { next, mayShow });
  const context: Context = {
    ...readGateSurroundings(workflow, nodes, gate, mayShow),
    workflow,
    nodesByName: new Map(Object.values(nodes).map(node => [node.name, node])),
  };
  if (context.levels?.some(({ group }) => isTooLarge(group))) return next;
  const preview = (phases: Phases, isStopped = false) => ({
    possible: new Preview(context, { phases, later: ANY }, isStopped),
    expected: new Preview(context, { phases, later: SUCCESS }, isStopped),
  });
  const { rejectStopsRun } = next;
  const approved = preview(SUCCESS);
  const failed = preview(FAILURE);
  const rejected = rejectStopsRun ? preview(FAILURE, true) : failed;
  const isTerminated = rejectStopsRun && isInExitHandler(gate);

  const released = listReleasedSteps(workflow, nodes, gate, {
    connection,
    mayShow,
  });
  const withArguments = showReleasedSteps(released.steps);

  let isIncomplete =
    next.isIncomplete ||
    !released.isComplete ||
    approved.possible.isIncomplete ||
    rejected.possible.isIncomplete;
  const list = (decision: typeof approved, isExit: boolean) => {
    const { possible, expected } = decision;
    const steps = [...possible.steps].filter(
      ([, { handler }]) => Boolean(handler) === isExit,
    );
    isIncomplete ||= steps.length > MAX_LISTED_STEPS;
    // It goes without saying that the steps before a step must succeed.
    return steps.slice(0, MAX_LISTED_STEPS).map(([key, step]) =>
      withoutUndefined({
        ...(decision === approved ? withArguments(key, step) : step),
        depends: (expected.steps.get(key) ?? step).depends,
      }),
    );
  };
  const rollback = [...failed.possible.steps].flatMap(
    ([key, { name, handler }]) =>
      !handler &&
      (!approved.expected.steps.has(key) ||
        next.skippedRollback?.includes(name))
        ? name
        : [],
  );
  const exitAfterApprove = list(approved, true);
  return withoutUndefined({
    ...next,
    afterApprove: list(approved, false),
    afterReject: rejectStopsRun ? [] : list(rejected, false),
    ...(next.handlers.length + exitAfterApprove.length > 0 && {
      exitAfterApprove,
      exitAfterReject: isTerminated ? [] : list(rejected, true),
    }),
    skippedRollback:
      rejectStopsRun && rollback.length > 0
        ? rollback.slice(0, MAX_LISTED_STEPS)
        : undefined,
    isIncomplete: isIncomplete || undefined,
  });
}
