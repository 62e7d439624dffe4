import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  listTaskDependencies,
  parseDepends,
} from '../../argo/templates/depends';
import { type PipelineWalkResult } from '../walkPipeline';
import { listTemplateTasks } from '../../argo/templates/calls';
import { error, warning, type LintFinding } from './finding';
import {
  listAllHooks,
  endsAtGate,
  listIndexedTemplates,
  type IndexedTemplate,
} from './parts';
import type { TemplateResolver } from './references';
import type { Pipeline, PipelineTask, PipelineTemplate } from './shape';

/** A `when` that is never true. */
const ALWAYS_FALSE_PATTERN = /^\s*(['"]?)(false|0)\1\s*$/i;
/** Results that a gate can have without an approval. */
const UNAPPROVED_RESULTS = [
  'Failed',
  'Errored',
  'AllFailed',
  'Omitted',
  'Skipped',
];
const MAX_DEPTH = 32;

/** Finds gates that no run reaches, and gates that don't guard what comes after them. */
export function checkGates(
  pipeline: Pipeline,
  walk: PipelineWalkResult,
  resolveTemplate: TemplateResolver,
): LintFinding[] {
  const templates = listIndexedTemplates(pipeline);
  const containsGate = createGatePredicate(resolveTemplate);
  return [
    ...checkGatesReachable(templates, walk),
    ...checkHooks(pipeline, containsGate),
    ...templates.flatMap(indexed => [
      ...listTemplateTasks(indexed.template).flatMap(({ task, field }) =>
        containsGate(task)
          ? checkGateTask(task, `${indexed.path}.${field}`)
          : [],
      ),
      ...checkDownstreamTasks(indexed, containsGate, resolveTemplate),
    ]),
    ...checkTrailingGates(pipeline, templates, resolveTemplate),
  ];
}

type GatePredicate = (
  call: Pick<PipelineTask, 'template' | 'templateRef'>,
) => boolean;

/** Tells if a task is a gate, or a group with a gate among the tasks that `listTasks` returns. */
function createGatePredicate(
  resolveTemplate: TemplateResolver,
  listTasks: (group: PipelineTemplate) => PipelineTask[] = group =>
    listTemplateTasks(group).map(({ task }) => task),
): GatePredicate {
  const cache = new Map<PipelineTemplate, boolean>();
  const inside = (template: PipelineTemplate, depth: number): boolean => {
    const cached = cache.get(template);
    if (cached !== undefined) return cached;
    if (template.suspend) return true;
    if (depth >= MAX_DEPTH) return false;
    cache.set(template, false); // stops at cycles
    const found = listTasks(template).some(task => {
      const target = resolveTemplate(task);
      return typeof target === 'object' && inside(target, depth + 1);
    });
    cache.set(template, found);
    return found;
  };
  return call => {
    const target = resolveTemplate(call);
    return typeof target === 'object' && inside(target, 0);
  };
}

function checkGatesReachable(
  templates: IndexedTemplate[],
  walk: PipelineWalkResult,
): LintFinding[] {
  const unreachable = templates.filter(
    ({ template, path }) => template.suspend && !walk.reached.has(path),
  );
  if (unreachable.length > 0)
    return unreachable.map(({ template, path }) =>
      error(
        'gate-unreachable',
        path,
        `No task of the entrypoint runs the gate ${template.name}. Add a task for it, and let the steps that need a decision depend on it`,
      ),
    );
  return walk.gates.length > 0
    ? []
    : [
        warning(
          'no-gate',
          'spec.templates',
          'The pipeline has no gate, so its actions run without approval. To add a gate, add a template with suspend: {}',
        ),
      ];
}

/** Hooks run in parallel to the tasks. A workload does not know the gates in them. */
function checkHooks(
  pipeline: Pipeline,
  containsGate: GatePredicate,
): LintFinding[] {
  return listAllHooks(pipeline)
    .filter(({ call }) => containsGate(call))
    .map(({ path }) =>
      error(
        'gate-in-hook',
        path,
        'The run does not wait for a gate in a hook. Make the gate a task',
      ),
    );
}

function checkGateTask(task: PipelineTask, path: string): LintFinding[] {
  const problems: LintFinding[] = [];
  if (task.when !== undefined)
    problems.push(
      ALWAYS_FALSE_PATTERN.test(task.when)
        ? error(
            'gate-unreachable',
            `${path}.when`,
            `No run reaches the gate ${task.name}, because its condition is never true. Remove the condition`,
          )
        : warning(
            'gate-conditional',
            `${path}.when`,
            `If the condition is false, the run skips the gate ${task.name} and nobody decides. Check that nothing needs a decision in that case`,
          ),
    );
  if (task.continueOn?.failed || task.continueOn?.error)
    problems.push(
      error(
        'gate-ignored',
        `${path}.continueOn`,
        `The run continues after a rejection at the gate ${task.name}. Remove continueOn`,
      ),
    );
  return problems;
}

/** Finds tasks that wait for a gate to end without an approval. */
function checkDownstreamTasks(
  { template, path }: IndexedTemplate,
  containsGate: GatePredicate,
  resolveTemplate: TemplateResolver,
): LintFinding[] {
  const tasks = template.dag?.tasks ?? [];
  const gates = new Set(tasks.filter(containsGate).map(({ name }) => name));
  // A group can also fail before its gate opens.
  const isSuspend = createGatePredicate(resolveTemplate, () => []);
  const suspends = new Set(tasks.filter(isSuspend).map(({ name }) => name));
  return tasks.flatMap((task, index) =>
    parseDepends(task.depends ?? '')
      .waits.filter(
        ({ name, result }) =>
          gates.has(name) &&
          result !== undefined &&
          UNAPPROVED_RESULTS.includes(result),
      )
      .map(({ name, result }) =>
        warning(
          'gate-ignored',
          `${path}.dag.tasks[${index}].depends`,
          result === 'Failed' && suspends.has(name)
            ? `Task ${task.name} depends on ${name}.Failed, but never runs after a rejection, because that stops the run. Move a rollback to the exit handler (spec.onExit)`
            : `Task ${task.name} runs after ${name}.${result}, so it runs without an approval, but never after a rejection. Check that it does not need one`,
        ),
      ),
  );
}

/** Finds gates at the end of the pipeline, because they guard nothing. */
function checkTrailingGates(
  pipeline: Pipeline,
  templates: IndexedTemplate[],
  resolveTemplate: TemplateResolver,
): LintFinding[] {
  const { spec } = pipeline;
  if (endsAtGate(pipeline)) return [];
  const entry = templates.find(
    ({ template }) => template.name === spec.entrypoint,
  );
  if (!entry) return [];
  return listLastTasks(entry.template)
    .filter(createGatePredicate(resolveTemplate, listLastTasks))
    .map(({ name }) =>
      warning(
        'gate-guards-nothing',
        entry.path,
        `No step waits for the gate ${name}. Let the steps that need a decision depend on it. If Backstage runs the actions, add the annotation ${ANNOTATIONS.endsAtGate}: 'true'`,
      ),
    );
}

/** The tasks of a group that no other task waits for. */
function listLastTasks({ dag, steps }: PipelineTemplate): PipelineTask[] {
  const names = new Set(dag?.tasks.map(({ name }) => name));
  const awaited = new Set(
    dag?.tasks.flatMap(task => listTaskDependencies(task, names)),
  );
  return (
    dag?.tasks.filter(({ name }) => !awaited.has(name)) ?? steps?.at(-1) ?? []
  );
}
