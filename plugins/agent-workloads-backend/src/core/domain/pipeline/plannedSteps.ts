import type { ArgoTask, ArgoTemplate, ArgoWorkflowSpec } from '../argo/types';
import { listTaskDependencies } from '../argo/templates/depends';
import { readStepTitle } from './stepTitle';
import { isLoop } from '../argo/templates/calls';
import {
  createRunSource,
  LOCAL_SCOPE,
} from '../argo/templates/resolveTemplate';

/** A step or gate that a pipeline will run. It may have no node yet. */
export interface PlannedStep {
  /** What Argo appends to the Workflow's name to name the node, e.g. `.parallel-processing.dom` or `[0].build`. */
  path: string;
  task: string;
  template: string;
  title?: string;
  kind: 'step' | 'gate';
  /** True for a loop. It gets a node for each item. */
  loop: boolean;
  /** Paths of the steps and gates directly before this one. */
  after: string[];
  /** Paths of the groups around it, outermost first. */
  groups: string[];
  /** Path of the innermost group around it that is a recursive call. */
  recursion?: string;
}

/** Finds the template of a task. Undefined if there is none. */
export type TaskTemplateResolver = (task: ArgoTask) => ArgoTemplate | undefined;

/** The plan of a recursive pipeline would have no end. */
const MAX_DEPTH = 16;
/** A small pipeline can have endless tasks, as groups can repeat groups. Larger pipelines can't be launched. */
export const MAX_TASKS = 2000;
/** Argo refuses tasks with a longer name. */
export const MAX_TASK_NAME_LENGTH = 128;

/** True if Argo refuses the task's name. Objects in a cluster may have tasks without a name. */
export const hasLongName = ({ name }: ArgoTask): boolean =>
  String(name).length > MAX_TASK_NAME_LENGTH;

interface Expansion {
  steps: PlannedStep[];
  /** Paths of the first and the last steps of the group. */
  entries: string[];
  exits: string[];
}

interface StepLocation {
  /** The templates of `groups`. */
  callers: Array<ArgoTemplate | undefined>;
  recursion?: string;
  path: string;
  groups: string[];
}

const EMPTY_EXPANSION: Expansion = { steps: [], entries: [], exits: [] };

/** Finds templates in the pipeline itself. */
function createLocalResolver(
  spec: ArgoWorkflowSpec = {},
): TaskTemplateResolver {
  const source = createRunSource({ spec });
  return ({ template }) => source.findTemplate(LOCAL_SCOPE, template);
}

class Planner {
  #count = 0;
  readonly #resolveTemplate: TaskTemplateResolver;
  /** What the tasks of each DAG wait for. Computed only once, even if a DAG is repeated. */
  readonly #waits = new Map<readonly ArgoTask[], Map<ArgoTask, string[]>>();

  constructor(resolveTemplate: TaskTemplateResolver) {
    this.#resolveTemplate = resolveTemplate;
  }

  expand(task: ArgoTask, location: StepLocation): Expansion {
    if (!this.#consumeTaskBudget() || hasLongName(task)) return EMPTY_EXPANSION;
    const template = this.#resolveTemplate(task);
    const group = template?.dag ?? template?.steps;
    const loop = isLoop(task);
    if (!group || loop) return this.#expandLeaf(task, template, location, loop);
    if (location.groups.length >= MAX_DEPTH)
      // One step stands for all further rounds, so that the steps after a recursion still follow it.
      return location.recursion === undefined
        ? EMPTY_EXPANSION
        : this.#expandLeaf(task, template, location, loop);
    const inside = {
      ...location,
      groups: [...location.groups, location.path],
      callers: [...location.callers, template],
      ...(location.callers.includes(template) && { recursion: location.path }),
    };
    return template?.dag
      ? this.#expandDag(template.dag.tasks, inside)
      : this.#expandSteps(template?.steps ?? [], inside);
  }

  #consumeTaskBudget(): boolean {
    this.#count += 1;
    return this.#count <= MAX_TASKS;
  }

  #expandLeaf(
    task: ArgoTask,
    template: ArgoTemplate | undefined,
    { path, groups, recursion }: StepLocation,
    loop: boolean,
  ): Expansion {
    const title = readStepTitle(template);
    const step: PlannedStep = {
      path,
      task: task.name,
      template: template?.name ?? task.template ?? '',
      ...(title && { title }),
      kind: template?.suspend ? 'gate' : 'step',
      loop,
      after: [],
      groups,
      ...(recursion !== undefined && { recursion }),
    };
    return { steps: [step], entries: [path], exits: [path] };
  }

  #getDependencies(tasks: readonly ArgoTask[]): Map<ArgoTask, string[]> {
    const read = this.#waits.get(tasks);
    if (read) return read;
    const byName = new Map(tasks.map(task => [task.name, task]));
    const names = new Set(byName.keys());
    const waits = new Map(
      [...byName.values()].map(task => [
        task,
        listTaskDependencies(task, names),
      ]),
    );
    this.#waits.set(tasks, waits);
    return waits;
  }

  #expandDag(tasks: readonly ArgoTask[], inside: StepLocation): Expansion {
    const waits = this.#getDependencies(tasks);
    const parts = new Map(
      [...waits.keys()].map(task => [
        task.name,
        this.expand(task, { ...inside, path: `${inside.path}.${task.name}` }),
      ]),
    );
    const getExits = (name: string) => parts.get(name)?.exits ?? [];
    const waitedFor = new Set<string>();
    const entries: string[] = [];
    for (const [{ name }, before] of waits) {
      const part = parts.get(name) ?? EMPTY_EXPANSION;
      before.forEach(other => waitedFor.add(other));
      connect(before.flatMap(getExits), part);
      if (before.length === 0) entries.push(...part.entries);
    }
    return {
      steps: [...parts.values()].flatMap(part => part.steps),
      entries,
      exits: [...parts.keys()]
        .filter(name => !waitedFor.has(name))
        .flatMap(getExits),
    };
  }

  #expandSteps(rows: readonly ArgoTask[][], inside: StepLocation): Expansion {
    const whole: Expansion = { steps: [], entries: [], exits: [] };
    for (const [index, row] of rows.entries()) {
      if (row.length === 0 && !this.#consumeTaskBudget()) break;
      const parts = row.map(task =>
        this.expand(task, {
          ...inside,
          path: `${inside.path}[${index}].${task.name}`,
        }),
      );
      for (const part of parts) connect(whole.exits, part);
      whole.steps.push(...parts.flatMap(part => part.steps));
      if (index === 0) whole.entries = parts.flatMap(part => part.entries);
      whole.exits = parts.flatMap(part => part.exits);
    }
    return whole;
  }
}

/** Lists every step and gate of a pipeline with what comes before it. Leaves out groups. */
export function planSteps(
  spec: ArgoWorkflowSpec | undefined,
  resolveTemplate: TaskTemplateResolver = createLocalResolver(spec),
): PlannedStep[] {
  const entry = resolveTemplate({ name: '', template: spec?.entrypoint });
  if (!entry) return [];
  const task = { name: '', template: entry.name };
  const planner = new Planner(resolveTemplate);
  return planner.expand(task, { path: '', groups: [], callers: [] }).steps;
}

function connect(before: string[], part: Expansion): void {
  const entries = new Set(part.entries);
  // The steps of a wide row share one list, instead of copying the row before them.
  for (const step of part.steps)
    if (entries.has(step.path))
      step.after = step.after.length > 0 ? [...step.after, ...before] : before;
}
