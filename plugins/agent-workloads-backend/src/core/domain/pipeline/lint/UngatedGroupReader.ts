import { isRecord } from '../../isRecord';
import { MAX_TASKS } from '../plannedSteps';
import {
  readInlineTemplate,
  type Pipeline,
  type PipelineTemplate,
  type TemplateCall,
} from './shape';
import {
  followUngatedDag,
  followUngatedSteps,
  type UngatedGroup,
  type TaskInspector,
} from './followUngatedGroup';

/** Finds another WorkflowTemplate. */
export type PipelineReader = (
  name: string,
  clusterScope: boolean,
) => Pipeline | undefined;

interface OwnedTemplate {
  owner: Pipeline;
  template: PipelineTemplate;
}

/** Argo's own limit. */
const MAX_DEPTH = 100;

/** Reads each template once, as Argo runs it. Whatever it can't follow doesn't count as a gate. */
export class UngatedGroupReader {
  isComplete = true;
  readonly #defaults: Partial<PipelineTemplate>;
  readonly #read: PipelineReader;
  readonly #groups = new Map<PipelineTemplate, UngatedGroup>();
  readonly #inline = new Map<unknown, PipelineTemplate | undefined>();
  #taskCount = 0;

  constructor(defaults: Partial<PipelineTemplate>, read: PipelineReader) {
    this.#defaults = defaults;
    this.#read = read;
  }

  /** An inline template wins over a name. */
  resolve(call: TemplateCall, scope: Pipeline): OwnedTemplate | undefined {
    const { inline, templateRef: ref } = call;
    if (inline) {
      if (!this.#inline.has(inline))
        this.#inline.set(inline, readInlineTemplate(inline));
      const template = this.#inline.get(inline);
      if (!template) this.isComplete = false;
      return template && { owner: scope, template };
    }
    const owner = ref ? this.#read(ref.name, ref.clusterScope === true) : scope;
    const name = ref ? ref.template : call.template;
    const template = owner?.spec.templates?.find(item => item.name === name);
    return owner && template && { owner, template };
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
    return steps || http || plugin ? defaults.steps ?? steps : undefined;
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
    return isEmpty ? base ?? own : own;
  }
  const fields = Object.entries(own).map(([key, value]) => [
    key,
    mergeDefaults<unknown>(base[key], value),
  ]);
  return { ...base, ...Object.fromEntries(fields) };
}
