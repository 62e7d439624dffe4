import {
  evaluateDepends,
  type Truth,
} from '../../argo/next/evaluateConditions';
import { listTaskDependencies } from '../../argo/templates/depends';
import { isLoop } from '../../argo/templates/calls';
import { listHooks } from './parts';
import type { PipelineTask, PipelineTemplate, TemplateCall } from './shape';

/** What Argo can do with a DAG or a list of steps while nobody approves anything. */
export interface UngatedGroup {
  /** The tasks and hooks that can start, with their fields. */
  started: Array<{ name: string; call: TemplateCall; field: string }>;
  canSucceed: boolean;
}

/** Looks at the template that a task runs. */
export interface TaskInspector {
  getTemplate(task: PipelineTask): PipelineTemplate | undefined;
  /** Whether it can succeed without an approval. */
  canSucceed(task: PipelineTask): boolean;
}

/** The results that a task can have, by their names in `depends`. */
interface TaskResults {
  task: PipelineTask;
  possible: string[];
  /** Those that don't fail the DAG. A skipped or omitted task passes on the failure of a task before it. */
  passing: string[];
}

/** Limits the characters that are evaluated for one expression. */
const MAX_EVALUATED_LENGTH = 10_000;
/** A comparison that is false for an omitted task. */
const HAS_STARTED_PATTERN =
  /^[\s(]*tasks(?:\.(\w+)|\[["']([-\w]+)["']\])\.status\s*==\s*["'](?:Pending|Running|Succeeded|Failed|Error)["'][\s)]*$/;
/** Argo can't evaluate a `depends` that has a task of such a name. */
const KEYWORD_PATTERN =
  /^(\d.*|true|false|nil|not|and|or|in|let|if|else|matches|contains|startsWith|endsWith)$/;

/** Follows `executeSteps` of Argo's controller. */
export function followUngatedSteps(
  rows: readonly PipelineTask[][],
  inspector: TaskInspector,
): UngatedGroup {
  const started: UngatedGroup['started'] = [];
  const canSucceed = rows.every((row, outer) => {
    row.forEach((step, inner) =>
      started.push(...listCalls(step, `steps[${outer}][${inner}]`)),
    );
    return row.every(
      step =>
        canBeSkipped(step) ||
        ignoresFailure(step) ||
        inspector.canSucceed(step),
    );
  });
  return { started, canSucceed };
}

/** Follows `executeDAGTask` and `assessDAGPhase` of Argo's controller. */
export function followUngatedDag(
  { tasks, target }: NonNullable<PipelineTemplate['dag']>,
  inspector: TaskInspector,
): UngatedGroup {
  const names = new Set(tasks.map(({ name }) => name));
  const nodes = tasks.map((task, index) => ({
    task,
    field: `dag.tasks[${index}]`,
    waits: listTaskDependencies(task, names),
  }));
  const started: UngatedGroup['started'] = [];
  const results = new Map<string, TaskResults>();
  const pending = [...nodes];
  // In a cycle no task is ready, and the last one is taken with its dependencies unknown.
  const takeNext = () =>
    pending.splice(
      pending.findIndex(({ waits }) => waits.every(name => results.has(name))),
      1,
    )[0];
  for (let node = takeNext(); node; node = takeNext()) {
    const { task, field, waits } = node;
    const before = waits.flatMap(name => results.get(name) ?? []);
    const template = inspector.getTemplate(task);
    const starts = evaluateStart(task, before, 'possible');
    const possible = starts === true ? [] : ['Omitted'];
    const passing: string[] = [];
    if (starts !== false) {
      started.push(...listCalls(task, field));
      if (isLoop(task) || inspector.canSucceed(task)) passing.push('Succeeded');
      if (template?.daemon && passing.length > 0) passing.push('Daemoned');
      possible.push(...passing, 'Failed', 'Errored');
      if (canBeSkipped(task)) possible.push('Skipped');
    } else if (isActiveWhenOmitted(task, template, waits)) {
      started.push(...listCalls(task, field).slice(1));
      possible.push('Errored');
    }
    if (before.every(other => other.passing.length > 0)) {
      const follows = evaluateStart(task, before, 'passing');
      if (follows !== true) passing.push('Omitted');
      if (follows !== false && canBeSkipped(task)) passing.push('Skipped');
    }
    results.set(task.name, { task, possible, passing });
  }
  const awaited = new Set(nodes.flatMap(({ waits }) => waits));
  const targets = target
    ? String(target).split(' ')
    : [...names].filter(name => !awaited.has(name));
  const canSucceed =
    String(target).includes('{{') ||
    targets
      .flatMap(name => results.get(name) ?? [])
      .every(({ task, passing }) => passing.length > 0 || ignoresFailure(task));
  return { started, canSucceed };
}

/** The task, and then its hooks. */
function listCalls(task: PipelineTask, field: string): UngatedGroup['started'] {
  return [{ call: task, path: '' }, ...listHooks(task, '')].map(
    ({ call, path }) => ({ name: task.name + path, call, field: field + path }),
  );
}

function canBeSkipped(task: PipelineTask): boolean {
  return Boolean(task.when) || isLoop(task);
}

function ignoresFailure({ continueOn = {} }: PipelineTask): boolean {
  return Object.values(continueOn).some(Boolean);
}

/**
 * Argo evaluates the lifecycle hooks and the inputs even of an omitted task. If that fails, the task ends with an error,
 * which starts its exit hook too.
 */
function isActiveWhenOmitted(
  task: PipelineTask,
  template: PipelineTemplate | undefined,
  waits: readonly string[],
): boolean {
  const needsStart = (expression = '') =>
    expression.split(/&&|\|\|/).every(comparison => {
      const [, plain, quoted] = HAS_STARTED_PATTERN.exec(comparison) ?? [];
      return (plain ?? quoted) === task.name;
    });
  return (
    Object.entries(task.hooks ?? {}).some(
      ([name, { expression }]) => name !== 'exit' && !needsStart(expression),
    ) ||
    [task.arguments, template?.inputs].some(values =>
      values?.parameters?.some(
        ({ valueFrom }) =>
          valueFrom?.configMapKeyRef && valueFrom.default === undefined,
      ),
    ) ||
    waits.some(name => KEYWORD_PATTERN.test(name))
  );
}

/** Whether a task starts after these results. It tries their combinations, so that `a.Succeeded || a.Skipped` is exact. */
function evaluateStart(
  { depends, dependencies = [] }: PipelineTask,
  before: readonly TaskResults[],
  kind: 'possible' | 'passing',
): Truth {
  const expression = depends || dependencies.join(' && ');
  if (!expression) return true;
  const byName = new Map(before.map(other => [other.task.name, other]));
  let combinations = [new Map<string, string[]>()];
  for (const { task, [kind]: results } of before) {
    const length = combinations.length * results.length * expression.length;
    if (results.length > 1 && length <= MAX_EVALUATED_LENGTH)
      combinations = combinations.flatMap(chosen =>
        results.map(result => new Map(chosen).set(task.name, [result])),
      );
  }
  return toCommonTruth(
    combinations.map(chosen =>
      evaluateDepends(expression, (name, wanted) => {
        const other = byName.get(name);
        return (
          other &&
          toCommonTruth(
            (chosen.get(name) ?? other[kind]).map(result =>
              matchesResult(other.task, result, wanted),
            ),
          )
        );
      }),
    ),
  );
}

function toCommonTruth(truths: readonly Truth[]): Truth {
  return truths.every(truth => truth === truths[0]) ? truths[0] : undefined;
}

function matchesResult(
  task: PipelineTask,
  result: string,
  wanted: string | undefined,
): Truth {
  if (wanted === 'AnySucceeded' || wanted === 'AllFailed')
    return isLoop(task) && result !== 'Omitted' ? undefined : false;
  if (wanted !== undefined) return result === wanted;
  if (result === 'Failed' || result === 'Errored')
    return ignoresFailure(task) ? undefined : false;
  return result !== 'Omitted';
}
