import { isRecord } from '../../isRecord';
import { MAX_TASKS } from '../plannedSteps';
import type { Pipeline, PipelineTemplate, TemplateCall } from './shape';
import {
  followUngatedDag,
  followUngatedSteps,
  type UngatedGroup,
  type TaskInspector,
} from './followUngatedGroup';
import {
  resolveTemplate,
  type ResolvedTemplate,
} from '../../argo/templates/resolveTemplate';
import {
  createPipelineSource,
  type PipelineReader,
  type PipelineSource,
} from './createPipelineSource';

type OwnedTemplate = ResolvedTemplate<Pipeline, PipelineTemplate>;

/** Argo's own limit. */
const MAX_DEPTH = 100;

/** Reads each template once, as Argo runs it. Whatever it can't follow doesn't count as a gate. */
export class UngatedGroupReader {
  isComplete = true;
  readonly #defaults: Partial<PipelineTemplate>;
  readonly #source: PipelineSource;
  readonly #groups = new Map<PipelineTemplate, UngatedGroup>();
  #taskCount = 0;

  constructor(defaults: Partial<PipelineTemplate>, read: PipelineReader) {
    this.#defaults = defaults;
    this.#source = createPipelineSource(read);
  }

  resolve(call: TemplateCall, owner: Pipeline): OwnedTemplate | undefined {
    const found = resolveTemplate(call, owner, this.#source);
    if (call.inline && !found) this.isComplete = false;
    return found;
  }

  /** Undefined if the template is no group. */
  readGroup(
    { owner, template }: OwnedTemplate,
    depth = 0,
  ): UngatedGroup | undefined {
    const known = this.#groups.get(template);
    if (known) return known;
    const group = getTasks(template, this.#defaults);
    if (!group) return undefined;
    // A recursive call gets this result too.
    const unknown = { started: [], canSucceed: true };
    this.#groups.set(template, unknown);
    const tasks = Array.isArray(group) ? group.flat() : group.tasks;
    this.#taskCount += tasks.length;
    if (this.#taskCount > MAX_TASKS || depth > MAX_DEPTH) {
      this.isComplete = false;
      return unknown;
    }
    const inspector: TaskInspector = {
      getTemplate: task => {
        const found = this.resolve(task, owner);
        return found && { ...this.#defaults, ...found.template };
      },
      canSucceed: task => {
        const found = this.resolve(task, owner);
        return !found || this.#canSucceed(found, depth + 1);
      },
    };
    const ungated = Array.isArray(group)
      ? followUngatedSteps(group, inspector)
      : followUngatedDag(group, inspector);
    this.#groups.set(template, ungated);
    return ungated;
  }

  #canSucceed(found: OwnedTemplate, depth: number): boolean {
    const { template } = found;
    if (template.memoize ?? this.#defaults.memoize) return true;
    const isGate =
      template.suspend &&
      !template.suspend.duration &&
      !this.#defaults.suspend?.duration &&
      !runsPod(template);
    return this.readGroup(found, depth)?.canSucceed ?? !isGate;
  }
}

/** Whether Argo creates a pod for the template. */
export function runsPod(template: PipelineTemplate): boolean {
  const { container, containerSet, script, resource, data } = template;
  return [container, containerSet, script, resource, data].some(Boolean);
}

/** The tasks of a template. `templateDefaults` can add tasks to every DAG, and fields to the task of the same name. */
function getTasks(
  { container, containerSet, steps, dag, http, plugin }: PipelineTemplate,
  defaults: Partial<PipelineTemplate>,
): PipelineTemplate['dag' | 'steps'] {
  if (container || containerSet) return undefined;
  if (steps?.length) return steps;
  if (!dag)
    return steps || http || plugin ? (defaults.steps ?? steps) : undefined;
  const added = new Map(defaults.dag?.tasks.map(task => [task.name, task]));
  const tasks = dag.tasks.map(task => {
    const base = added.get(task.name);
    added.delete(task.name);
    return mergeDefaults(base, task);
  });
  return {
    target: dag.target || defaults.dag?.target,
    tasks: [...tasks, ...added.values()],
  };
}

/** In Go an empty value is unset, so it overrides nothing. */
function mergeDefaults<T>(base: T | undefined, own: T): T {
  if (!isRecord(base) || !isRecord(own)) {
    const isEmpty = !own || (Array.isArray(own) && own.length === 0);
    return isEmpty ? (base ?? own) : own;
  }
  const fields = Object.entries(own).map(([key, value]) => [
    key,
    mergeDefaults<unknown>(base[key], value),
  ]);
  return { ...base, ...Object.fromEntries(fields) };
}
