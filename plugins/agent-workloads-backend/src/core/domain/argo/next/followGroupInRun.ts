import { findReachable } from '../../findReachable';
import type { ArgoTask, ArgoTemplate } from '../types';
import {
  endsIn,
  evaluateDepends,
  type Phases,
  type Truth,
} from './evaluateConditions';
import { fillIn, resolveCondition, type Variables } from './resolveCondition';
import { hasResult, listPassingPhases } from './followGroupInTemplate';
import { indexDag } from '../templates/indexDag';

export interface GroupState {
  /** How each item of the tasks that have started can end. */
  started: ReadonlyMap<string, Phases[]>;
  /** How the other tasks can end if they run. */
  later: Phases;
  variables: Variables;
  /** Lists only the tasks that wait for this one. */
  after?: string;
  /** How a listed task can end once it starts, instead of `later`. No phase means that it waits. */
  getEnding?(task: ArgoTask, variables: Variables): Phases;
}

export interface RunOutcome {
  /** The tasks that may still start, with the conditions that are open. */
  tasks: Array<{ task: ArgoTask; when?: string; isReached: Truth }>;
  /** How the whole group can end. Empty if it waits. */
  phases: Phases;
  /** Also has the status of each task. */
  variables: Variables;
}

const FAILURES: Phases = ['Failed', 'Error'];
const STATUS = /^(?:steps|tasks)\.([-\w]+)\.status$/;

const isFailure = (phases?: Phases) => endsIn(phases, FAILURES) === true;
const isLoop = (task: ArgoTask) =>
  Boolean(task.withItems ?? task.withParam ?? task.withSequence);

class RunWalk {
  readonly tasks: RunOutcome['tasks'] = [];
  readonly phases = new Map<string, Phases>();
  readonly #state: GroupState;

  constructor(state: GroupState) {
    this.#state = state;
  }

  readonly variables: Variables = name =>
    this.phases.get(STATUS.exec(name)?.[1] ?? '') ??
    this.#state.variables(name);

  reach(task: ArgoTask, isReached: Truth, isListed: boolean): void {
    const phases = this.#resume(task) ?? this.#start(task, isReached, isListed);
    this.phases.set(task.name, [...new Set(phases)]);
  }

  /** True if the task certainly fails, and has no `continueOn` for that. */
  blocks(task: ArgoTask): boolean {
    return (
      endsIn(this.phases.get(task.name), listPassingPhases(task)) === false
    );
  }

  /** True if the task certainly doesn't end, so that nothing after it starts. */
  waits(name: string): boolean {
    return this.phases.get(name)?.length === 0;
  }

  #resume(task: ArgoTask): Phases | undefined {
    const { started, later } = this.#state;
    const items = started.get(task.name);
    if (!items || !isLoop(task)) return items?.flat();
    // More items can be queued.
    if (items.some(phases => phases.length === 0)) return [];
    return items.some(isFailure)
      ? items.flat().filter(phase => FAILURES.includes(phase))
      : [...items.flat(), ...later];
  }

  #start(task: ArgoTask, isReached: Truth, isListed: boolean): Phases {
    if (isReached === false) return ['Omitted'];
    const when = String(task.when ?? '') || 'true';
    // A daemon is still running when the steps after it start.
    const { text, holds } = resolveCondition(
      when,
      when.includes('Running') ? this.#state.variables : this.variables,
    );
    const mayStart = holds !== false;
    if (isListed && mayStart)
      this.tasks.push({ task, isReached, when: holds ? undefined : text });
    const { later, getEnding } = this.#state;
    const ending = isListed && mayStart && getEnding?.(task, this.variables);
    return [
      ...(isReached ? [] : ['Omitted']),
      ...(holds ? [] : ['Skipped']),
      ...(ending || [
        ...(mayStart ? later : []),
        // An empty loop is skipped, and one whose items are all skipped succeeds.
        ...(isLoop(task) ? ['Skipped', 'Succeeded'] : []),
      ]),
    ];
  }
}

/** What may still start in a `steps` or `dag` template, given one run's values and the steps that have ended. */
export function followGroupInRun(
  group: ArgoTemplate,
  state: GroupState,
): RunOutcome {
  const walk = new RunWalk(state);
  const ending = group.dag
    ? followDag(group.dag, walk, state.after)
    : followSteps(group.steps ?? [], walk, state.after);
  const { tasks, variables } = walk;
  return { tasks, variables, phases: ending ?? state.later };
}

/** Returns how the group ends, if it certainly fails or waits. */
function followSteps(
  rows: readonly ArgoTask[][],
  walk: RunWalk,
  after: string | undefined,
): Phases | undefined {
  const current = rows.findIndex(row => row.some(({ name }) => name === after));
  for (const [index, row] of rows.entries()) {
    row.forEach(step => walk.reach(step, true, index > current));
    if (index >= current && row.some(({ name }) => walk.waits(name))) return [];
    if (index >= current && row.some(step => walk.blocks(step)))
      return ['Failed'];
  }
  return undefined;
}

/** Returns how the group ends, if it certainly fails or waits. A DAG's `failFast` never keeps a task from starting. */
function followDag(
  { tasks, target }: { tasks: readonly ArgoTask[]; target?: string },
  walk: RunWalk,
  after: string | undefined,
): Phases | undefined {
  const { byName, listBefore } = indexDag(tasks);
  const names = new Set(byName.keys());
  const inner = new Set([...names].flatMap(listBefore));
  const named = fillIn(target ?? '', walk.variables);
  const isOpen = named.includes('{{');
  const targets =
    named && !isOpen
      ? named.split(' ')
      : [...names].filter(name => !inner.has(name));

  const pending = findReachable(targets, listBefore);
  const following = new Set([after]);
  const failing = new Set<string>();
  const visit = (name: string): void => {
    const task = byName.get(name);
    if (!task || !pending.delete(name)) return;
    const before = listBefore(name);
    before.forEach(visit);
    if (!after || before.some(each => following.has(each))) following.add(name);
    if (before.some(each => walk.waits(each))) {
      walk.phases.set(name, []);
      return;
    }
    const isReached =
      before.length === 0 ||
      evaluateDepends(task.depends || before.join('&&'), (other, result) =>
        hasResult(byName.get(other), walk.phases.get(other), result),
      );
    walk.reach(task, isReached, following.has(name));
    // Argo judges a DAG by its targets, and a task that doesn't run takes the phase of those before it.
    const phases = walk.phases.get(name);
    const inherits =
      !phases?.includes('Succeeded') && before.some(each => failing.has(each));
    if (inherits || isFailure(phases)) failing.add(name);
  };
  names.forEach(visit);

  if ([...names].some(name => walk.waits(name))) return [];
  const mustFail =
    !isOpen &&
    targets.some(name => failing.has(name) && !byName.get(name)?.continueOn);
  const possible = new Set([...walk.phases.values()].flat());
  return mustFail ? FAILURES.filter(phase => possible.has(phase)) : undefined;
}
