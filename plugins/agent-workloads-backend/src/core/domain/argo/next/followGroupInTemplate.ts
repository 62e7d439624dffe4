import { findReachable } from '../../findReachable';
import type { ArgoTask } from '../types';
import { isRecord } from '../../isRecord';
import {
  endsIn,
  evaluateDepends,
  evaluateWhen,
  type Phases,
  type Truth,
} from './evaluateConditions';
import type { Call } from '../nodes/locateNode';
import { indexDag } from '../templates/indexDag';

export interface NextStep {
  name: string;
  when?: string;
  depends?: string;
  handler?: string;
  isSuspend?: boolean;
  startsWithSuspend?: boolean;
  mayBeStopped?: boolean;
}

export interface TemplateOutcome {
  /** The steps that may start because the task has ended. */
  started: NextStep[];
  /** How the whole group can end. */
  phases: Phases;
}

export interface Scenario {
  /** How the task can end. */
  phases: Phases;
  /** How the steps after it can end. */
  later: Phases;
}

class TemplateWalk {
  readonly started: NextStep[] = [];
  readonly phases = new Map<string, Phases>();
  readonly #later: Phases;

  constructor(task: ArgoTask, { phases, later }: Scenario) {
    this.#later = later;
    this.phases.set(task.name, phases);
    for (const [name, hook] of Object.entries(task.hooks ?? {}))
      if (name !== 'exit' && 'expression' in hook)
        this.reach(
          { name: `${task.name}.hooks.${name}`, when: String(hook.expression) },
          true,
        );
  }

  reach({ name, when }: ArgoTask, isReached: Truth): void {
    if (isReached === false) {
      this.phases.set(name, ['Omitted']);
      return;
    }
    const runs = evaluateWhen(when, step => this.phases.get(step));
    if (runs !== false) this.started.push(runs ? { name } : { name, when });
    this.phases.set(name, [
      ...(isReached ? [] : ['Omitted']),
      ...(runs ? [] : ['Skipped']),
      ...(runs === false ? [] : this.#later),
    ]);
  }

  mustEndIn(name: string, phase: string): boolean {
    return endsIn(this.phases.get(name), [phase]) === true;
  }
}

/** What Argo starts in a `steps` or `dag` template once one of its tasks has ended, in any run of that template. */
export function followGroupInTemplate(
  call: Call,
  scenario: Scenario,
): TemplateOutcome {
  const walk = new TemplateWalk(call.task, scenario);
  const mustFail = call.group.dag
    ? followDag(call.task, call.group.dag, walk)
    : followSteps(call.task, call.group.steps ?? [], walk);
  return {
    started: walk.started,
    phases: mustFail ? ['Failed'] : scenario.later,
  };
}

/** Returns true if the group is certain to fail. */
function followSteps(
  task: ArgoTask,
  rows: readonly ArgoTask[][],
  walk: TemplateWalk,
): boolean {
  const phases = walk.phases.get(task.name);
  if (endsIn(phases, listPassingPhases(task)) === false) return true;
  const later = rows.slice(rows.findIndex(row => row.includes(task)) + 1);
  later.flat().forEach(step => walk.reach(step, true));
  return false;
}

/** Returns true if the group is certain to fail. */
function followDag(
  task: ArgoTask,
  { tasks, target }: { tasks: readonly ArgoTask[]; target?: string },
  walk: TemplateWalk,
): boolean {
  const { byName, positions, listBefore, listDependents } = indexDag(tasks);
  const pending = findReachable(listDependents(task.name), listDependents);
  const visit = (name: string): void => {
    const next = byName.get(name);
    if (!next || !pending.delete(name)) return;
    const before = listBefore(name);
    before.forEach(visit);
    const isReached = evaluateDepends(
      next.depends || before.join('&&'),
      (other, result) =>
        hasResult(byName.get(other), walk.phases.get(other), result),
    );
    walk.reach(next, isReached);
  };
  [...pending]
    .sort((a, b) => (positions.get(a) ?? 0) - (positions.get(b) ?? 0))
    .forEach(visit);

  // Argo judges a DAG by its last tasks, and an omitted task takes the phase of the one before it.
  const failing = findReachable([task.name], name =>
    listDependents(name).filter(next => walk.mustEndIn(next, 'Omitted')),
  );
  return (
    !target &&
    walk.mustEndIn(task.name, 'Failed') &&
    [...failing].some(
      name =>
        listDependents(name).length === 0 && !byName.get(name)?.continueOn,
    )
  );
}

export function hasResult(
  task: ArgoTask | undefined,
  phases: Phases | undefined,
  result: string | undefined,
): Truth {
  switch (result) {
    case undefined:
      return endsIn(phases, listPassingPhases(task));
    case 'Errored':
      return endsIn(phases, ['Error']);
    case 'Daemoned':
      return endsIn(phases, ['Succeeded']) && undefined;
    // The other items of a loop can end in any way.
    case 'AnySucceeded':
      return endsIn(phases, ['Succeeded', 'Failed', 'Error']) && undefined;
    case 'AllFailed':
      return endsIn(phases, ['Failed']) && undefined;
    default:
      return endsIn(phases, [result]);
  }
}

/** The phases of a task after which Argo goes on by default. */
export function listPassingPhases(task: ArgoTask | undefined): Phases {
  const { failed, error } = isRecord(task?.continueOn) ? task.continueOn : {};
  return [
    'Succeeded',
    'Skipped',
    ...(failed ? ['Failed'] : []),
    ...(error ? ['Error'] : []),
  ];
}
