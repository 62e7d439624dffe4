import type { Phases } from '../../argo/next/evaluateConditions';
import {
  followGroupInRun,
  type GroupState,
} from '../../argo/next/followGroupInRun';
import {
  resolveCondition,
  type Variables,
} from '../../argo/next/resolveCondition';
import { getEffectiveSpec } from '../../argo/effectiveSpec';
import { isLoop, listTemplateTasks } from '../../argo/templates/calls';
import {
  createRunSource,
  LOCAL_SCOPE,
  type ResolvedTemplate,
  resolveTemplate,
  type TemplateSource,
} from '../../argo/templates/resolveTemplate';
import type { ArgoTask, ArgoTemplate, Workflow } from '../../argo/types';
import { MAX_TASKS } from '../../pipeline/plannedSteps';
import { getExitHook } from './decideNextSteps';
import type { MayShow } from './groupVariables';
import { type Level, listStartedTasks } from './readGateSurroundings';
import type { ReopenedGroup } from './readReopenedGroups';
import {
  type Arguments,
  listItemVariables,
  readArguments,
  SECRET,
  toInnerVariables,
} from './stepArguments';

/** One call of a template. A loop has one for each item. */
export interface ReleasedStep {
  /** The node name of a group around the gate, then the names of the steps that lead from there to this one. */
  path: string[];
  arguments: Arguments;
  /** The other WorkflowTemplate that it calls. */
  reference?: string;
  /** Absent if it can't be found. */
  called?: ResolvedTemplate<string>;
}

export interface ReleasedSteps {
  /** A group is only listed with a step inside it. */
  steps: ReleasedStep[];
  isComplete: boolean;
}

/** Where a task is called. */
interface Place {
  path: string[];
  scope: string;
  variables: Variables;
  /** The groups around it with their arguments, to end a recursion. */
  callers: ReadonlyArray<{ template: ArgoTemplate; inputs: string }>;
}

export const SUCCESS: Phases = ['Succeeded'];
const FAILURE: Phases = ['Failed', 'Error'];
const ANY: Phases = [...SUCCESS, ...FAILURE];
export const WAITS: Phases = [];
const UNDONE_BY_RETRY: Phases = [...FAILURE, 'Omitted'];
const MAX_DEPTH = 32;
/** A loop counts its template's tasks for each item. */
const MAX_VISITS = 5 * MAX_TASKS;

const withoutFailures = (phases: Phases): Phases =>
  phases.filter(phase => !FAILURE.includes(phase));

/** True for a DAG with a gate that only a failure can omit, if that failure also fails the DAG. */
function isHeldUnlessItFails(
  group: ArgoTemplate,
  { started, ...state }: Pick<GroupState, 'started' | 'after' | 'variables'>,
  endings: ReadonlyMap<ArgoTask, Phases>,
): boolean {
  const mayTolerateFailure = ({ continueOn, when }: ArgoTask) =>
    continueOn || String(when).includes('status');
  if (!group.dag || group.dag.tasks.some(mayTolerateFailure)) return false;
  const { phases, tasks } = followGroupInRun(group, {
    ...state,
    started: new Map(
      [...started].map(([name, items]) => [
        name,
        items.map(item => (item === FAILURE ? WAITS : item)),
      ]),
    ),
    later: SUCCESS,
    getEnding: task => withoutFailures(endings.get(task) ?? ANY),
  });
  // Any other task starts only after a failure, and may handle it.
  return phases.length === 0 && tasks.length === endings.size;
}

/** Follows a run as if one gate were approved, and nobody ever decided at another. */
export class ReleaseWalk {
  readonly steps: ReleasedStep[] = [];
  isComplete = true;
  reachesSuspend = false;
  readonly #workflow: Workflow;
  readonly #source: TemplateSource<string>;
  readonly #isGate: (task: ArgoTask, template: ArgoTemplate) => boolean;
  readonly #mayShow: MayShow;
  readonly #listsSuspends: boolean;
  #visits = 0;

  constructor(
    workflow: Workflow,
    isGate: (task: ArgoTask, template: ArgoTemplate) => boolean,
    mayShow: MayShow,
    { listsSuspends = false } = {},
  ) {
    this.#listsSuspends = listsSuspends;
    this.#workflow = workflow;
    this.#source = createRunSource(workflow);
    this.#isGate = isGate;
    this.#mayShow = mayShow;
  }

  /** Adds the whole run. */
  start(variables: Variables): void {
    const spec = getEffectiveSpec(this.#workflow);
    const { name } = this.#workflow.metadata;
    const place = { path: [], scope: LOCAL_SCOPE, variables, callers: [] };
    this.#call(
      { name, template: spec.entrypoint, arguments: spec.arguments },
      place,
    );
    this.followHooks(spec, { ...place, path: [name] });
  }

  /** Adds what follows the call that has the gate, and returns how its group can end. */
  leave(level: Level, phases: Phases): Phases {
    const { task, group, nodeName, scope, variables } = level;
    const place = { path: [nodeName], scope, variables, callers: [] };
    // A queued step or item starts when the gate makes room for it.
    const hasQueue = Boolean(group.parallelism);
    // A retry in Argo keeps the approval, and gives a failed step beside the gate another chance.
    const siblings = level.siblings.map(sibling =>
      UNDONE_BY_RETRY.includes(sibling.node.phase)
        ? { ...sibling, node: { ...sibling.node, phase: 'Running' as const } }
        : sibling,
    );
    const started = listStartedTasks({ ...level, siblings }, phases, [
      ...ANY,
      'Omitted',
    ]);
    const { withItems } = task;
    const queued = Array.isArray(withItems)
      ? withItems.slice(started.get(task.name)?.length)
      : undefined;
    if (hasQueue && isLoop(task) && queued?.length !== 0)
      this.#enter({ ...task, withItems: queued }, place);
    this.followHooks(task, place);
    return this.#followGroup(group, place, {
      started,
      after: hasQueue ? undefined : task.name,
    });
  }

  /** Adds what is left to do in a group that a retry has reopened, apart from the reopened groups inside it. */
  resume(group: ReopenedGroup): void {
    const { template, path, scope, variables, inputs, tasks } = group;
    const place = { path, scope, variables, callers: [] };
    this.steps.push({
      path,
      called: { template, owner: scope },
      arguments: this.#hideSecrets(inputs),
    });
    const started = new Map<string, Phases[]>();
    for (const { task, phases, remaining, hooks } of tasks) {
      started.set(
        task.name,
        phases.map(phase => (phase ? [phase] : ANY)),
      );
      if (remaining) this.#enter(remaining, place);
      this.followHooks(hooks, { ...place, path: [...path, task.name] });
    }
    this.#followGroup(template, place, { started });
  }

  followHooks(owner: Pick<ArgoTask, 'onExit' | 'hooks'>, place: Place): void {
    const hooks = { ...owner.hooks, exit: getExitHook(owner) };
    const { arguments: ofRun } = getEffectiveSpec(this.#workflow);
    for (const [event, hook] of Object.entries(hooks)) {
      if (!hook) continue;
      const isExit = event === 'exit';
      // An exit hook without arguments gets those of the run.
      const passed = hook.arguments ?? (isExit ? ofRun : undefined);
      const name = isExit ? 'onExit' : `hooks.${event}`;
      this.#call({ ...hook, name, arguments: passed }, place);
    }
  }

  #followGroup(
    group: ArgoTemplate,
    place: Place,
    { started, after }: Pick<GroupState, 'started' | 'after'>,
  ): Phases {
    const { variables } = place;
    const endings = new Map<ArgoTask, Phases>();
    const possible = followGroupInRun(group, {
      started,
      after,
      variables,
      later: ANY,
      getEnding: (task, own) => {
        const ending = this.#enter(task, { ...place, variables: own });
        endings.set(task, ending);
        return ending;
      },
    });
    const isHeld =
      !possible.phases.includes('Succeeded') ||
      isHeldUnlessItFails(group, { started, after, variables }, endings);
    if (!isHeld) return ANY;
    const mayFail = [...endings.values(), ...[...started.values()].flat()].some(
      phases => phases.includes('Failed'),
    );
    return mayFail ? FAILURE : WAITS;
  }

  /** Adds a task with its items and hooks, and returns how it can end. */
  #enter(task: ArgoTask, place: Place): Phases {
    const items = listItemVariables(task, place.variables);
    const endings = (items ?? [place.variables]).flatMap(variables =>
      task.when &&
      resolveCondition(String(task.when), variables).holds === false
        ? []
        : [this.#call(task, { ...place, variables })],
    );
    const isHeld = endings.length > 0 && !endings.includes(ANY);
    if (!isHeld || endings.includes(FAILURE))
      this.followHooks(task, { ...place, path: [...place.path, task.name] });
    if (items && isHeld) return endings.includes(FAILURE) ? FAILURE : WAITS;
    return isLoop(task) ? [...ANY, 'Skipped'] : ANY;
  }

  #call(task: ArgoTask, place: Place): Phases {
    const found = resolveTemplate(task, place.scope, this.#source);
    const template = found?.template;
    this.reachesSuspend ||= Boolean(template?.suspend);
    if (template?.suspend && this.#listsSuspends)
      this.steps.push({
        path: [...place.path, task.name],
        called: found,
        arguments: new Map(),
      });
    if (template?.suspend)
      return this.#isCertainGate(task, template) ? WAITS : ANY;
    this.#visits += 1 + (template ? listTemplateTasks(template).length : 0);
    if (this.#visits > MAX_VISITS || place.callers.length > MAX_DEPTH) {
      this.isComplete = false;
      return ANY;
    }
    const step = {
      path: [...place.path, task.name],
      reference: task.templateRef?.name,
      called: found,
      arguments: this.#hideSecrets(
        readArguments(task, template, place.variables),
      ),
    };
    const position = this.steps.push(step);
    this.isComplete &&= found !== undefined;
    if (!found || !(found.template.dag ?? found.template.steps)) return ANY;

    const caller = {
      template: found.template,
      inputs: JSON.stringify([...step.arguments]),
    };
    const isRepeated = place.callers.some(
      each =>
        each.template === caller.template && each.inputs === caller.inputs,
    );
    // Which inputs Argo fills into an inline group differs between its versions.
    const inputs = task.inline ? new Map() : step.arguments;
    const inside = {
      path: step.path,
      scope: found.owner,
      variables: toInnerVariables(inputs, place.variables),
      callers: [...place.callers, caller],
    };
    const ending = isRepeated
      ? ANY
      : this.#followGroup(found.template, inside, { started: new Map() });
    if (this.steps.length === position) this.steps.pop();
    return found.template.memoize ? ANY : ending;
  }

  #isCertainGate(task: ArgoTask, template: ArgoTemplate): boolean {
    const { templateDefaults } = getEffectiveSpec(this.#workflow);
    const mayPass =
      template.suspend?.duration ||
      templateDefaults?.suspend?.duration ||
      template.memoize;
    return !mayPass && this.#isGate(task, template);
  }

  #hideSecrets(values: Arguments): Arguments {
    return new Map(
      [...values].map(([name, value]) => [
        name,
        value && !value.includes(SECRET) && !this.#mayShow(name, value)
          ? SECRET
          : value,
      ]),
    );
  }
}
