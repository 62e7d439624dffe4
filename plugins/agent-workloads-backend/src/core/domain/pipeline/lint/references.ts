import { isLoop, listTemplateTasks } from '../../argo/templates/calls';
import { error, warning, type LintFinding } from './finding';
import {
  mapUpstreamTasks,
  listIndexedTemplates,
  type IndexedTemplate,
} from './parts';
import type {
  TemplateCall,
  Pipeline,
  PipelineTask,
  PipelineTemplate,
} from './shape';
import {
  listExpressionVariables,
  parseTemplateTags,
  collectStrings,
} from './tags';

/** Finds the template that a task runs. `unknown` if the linter can't look it up. */
export type TemplateResolver = (
  call: TemplateCall,
) => PipelineTemplate | 'unknown' | undefined;

/** The variables that a text may use. */
interface Scope {
  pipeline: Pipeline;
  template?: PipelineTemplate;
  /** `tasks` in a DAG, `steps` in steps. */
  group?: 'tasks' | 'steps';
  siblings: ReadonlyMap<string, PipelineTask>;
  /** Siblings whose results are known. Undefined: all of them. */
  ended?: ReadonlySet<string>;
  loop: boolean;
  globals: ReadonlySet<string>;
  resolveTarget: TemplateResolver;
}

const WORKFLOW_VARIABLES =
  /^(name|namespace|uid|mainEntrypoint|serviceAccountName|parameters(\.json)?|labels\..+|annotations\..+|creationTimestamp(\..+)?|priority|duration|scheduledTime|status|failures)$/;
const POD_VARIABLES =
  /^(pod\.name|node\.name|retries|lastRetry\.\w+|duration|status|exitCode|cronworkflow\..+|(tasks|steps)\.name)$/;
const SIBLING_VARIABLES =
  /^(id|name|ip|status|exitCode|startedAt|finishedAt|hostNodeName|outputs|outputs\.(result|exitCode|parameters|artifacts))$/;

/** Finds every `{{…}}` whose value does not exist, or does not exist yet. */
export function checkReferences(
  pipeline: Pipeline,
  resolveTarget: TemplateResolver,
): LintFinding[] {
  const workflowScope: Scope = {
    pipeline,
    siblings: new Map(),
    loop: false,
    globals: listGlobalOutputs(pipeline),
    resolveTarget,
  };
  const { templates: _, templateDefaults: __, ...rest } = pipeline.spec;
  return [
    ...checkTemplateTags(rest, 'spec', workflowScope),
    ...listIndexedTemplates(pipeline).flatMap(indexed =>
      checkTemplateReferences(indexed, workflowScope),
    ),
  ];
}

function checkTemplateReferences(
  { template, path }: IndexedTemplate,
  workflowScope: Scope,
): LintFinding[] {
  const tasks = listTemplateTasks(template);
  const scope: Scope = {
    ...workflowScope,
    template,
    siblings: new Map(tasks.map(({ task }) => [task.name, task])),
  };
  const { dag, steps, ...rest } = template;
  if (dag) scope.group = 'tasks';
  else if (steps) scope.group = 'steps';
  const ended = dag
    ? mapUpstreamTasks(dag.tasks)
    : mapUpstreamSteps(steps ?? []);
  return [
    ...checkTemplateTags(rest, path, scope),
    ...tasks.flatMap(({ task, field }) => {
      const { hooks, onExit, ...own } = task;
      const loop = isLoop(task);
      const after = { ...scope, loop };
      return [
        ...checkTemplateTags(own, `${path}.${field}`, {
          ...after,
          ended: ended.get(task.name) ?? new Set(),
        }),
        ...checkTemplateTags(hooks, `${path}.${field}.hooks`, after),
      ];
    }),
  ];
}

function mapUpstreamSteps(
  rows: readonly PipelineTask[][],
): Map<string, ReadonlySet<string>> {
  const ended = new Map<string, ReadonlySet<string>>();
  let before: ReadonlySet<string> = new Set();
  for (const row of rows) {
    for (const { name } of row) ended.set(name, before);
    before = new Set([...before, ...row.map(({ name }) => name)]);
  }
  return ended;
}

/** Outputs of templates that have a name for the whole run. */
function listGlobalOutputs(pipeline: Pipeline): Set<string> {
  return new Set(
    listIndexedTemplates(pipeline).flatMap(({ template: { outputs } }) => [
      ...(outputs?.parameters ?? []).map(
        ({ globalName }) => `parameters.${globalName}`,
      ),
      ...(outputs?.artifacts ?? []).map(
        ({ globalName }) => `artifacts.${String(globalName)}`,
      ),
    ]),
  );
}

function checkTemplateTags(
  value: unknown,
  path: string,
  scope: Scope,
): LintFinding[] {
  return collectStrings(value, path).flatMap(text =>
    parseTemplateTags(text.text).flatMap(tag => {
      const names =
        tag.kind === 'variable'
          ? [tag.name]
          : listExpressionVariables(tag.text);
      return names.flatMap(name => checkVariable(name, text.path, scope) ?? []);
    }),
  );
}

function checkVariable(
  name: string,
  path: string,
  scope: Scope,
): LintFinding | undefined {
  const [head = '', ...tail] = name.split('.');
  const rest = tail.join('.');
  if (name === 'item' || head === 'item')
    return scope.loop
      ? undefined
      : error(
          'item-outside-loop',
          path,
          `{{${name}}} has a value only in a loop. Add withItems, withParam or withSequence, or pass the value as an argument`,
        );
  if (head === 'workflow') return checkWorkflowVariable(rest, path, scope);
  // Outside of templates, Argo knows more variables than these rules.
  if (!scope.template || POD_VARIABLES.test(name)) return undefined;
  if (head === 'inputs' || head === 'outputs')
    return checkInputOutputVariable(head, tail, path, scope.template);
  if (head === 'tasks' || head === 'steps')
    return checkSiblingVariable(head, tail, path, scope);
  return warning(
    'unknown-variable',
    path,
    `{{${name}}} is not a known variable of Argo. Correct the name, or the step may fail`,
  );
}

function checkWorkflowVariable(
  rest: string,
  path: string,
  { pipeline, globals }: Scope,
): LintFinding | undefined {
  if (WORKFLOW_VARIABLES.test(rest)) return undefined;
  const parameter = /^parameters\.(.+)$/.exec(rest)?.[1];
  if (parameter !== undefined) {
    const declared = (pipeline.spec.arguments?.parameters ?? []).map(
      other => other.name,
    );
    return declared.includes(parameter)
      ? undefined
      : error(
          'undeclared-parameter',
          path,
          `The pipeline does not declare the parameter ${parameter} of {{workflow.parameters.${parameter}}}. Add it to spec.arguments.parameters`,
        );
  }
  const output = /^outputs\.(.+)$/.exec(rest)?.[1];
  if (output !== undefined && globals.has(output)) return undefined;
  return output === undefined
    ? warning(
        'unknown-variable',
        path,
        `{{workflow.${rest}}} is not a known variable of Argo. Correct the name`,
      )
    : error(
        'unknown-output',
        path,
        `No output of a template has the globalName of {{workflow.${rest}}}. Correct the name, or add the globalName to an output`,
      );
}

function checkInputOutputVariable(
  head: 'inputs' | 'outputs',
  [kind, ...tail]: string[],
  path: string,
  template: PipelineTemplate,
): LintFinding | undefined {
  if (kind !== 'parameters' && kind !== 'artifacts')
    return warning(
      'unknown-variable',
      path,
      `{{${head}.${kind}}} is not a known variable of Argo. Use ${head}.parameters or ${head}.artifacts`,
    );
  const name = tail.join('.').replace(/\.path$/, '');
  const declared = (template[head]?.[kind] ?? []).map(other => other.name);
  if (
    name === '' ||
    declared.includes(name) ||
    declared.includes(tail.join('.'))
  )
    return undefined;
  return error(
    'undeclared-parameter',
    path,
    `Template ${template.name} does not declare {{${head}.${kind}.${name}}}. Add ${name} to its ${head}.${kind}`,
  );
}

function checkSiblingVariable(
  head: 'tasks' | 'steps',
  [name = '', ...tail]: string[],
  path: string,
  { group, siblings, ended, template, resolveTarget }: Scope,
): LintFinding | undefined {
  const what = head === 'tasks' ? 'task' : 'step';
  const sibling = siblings.get(name);
  if (group !== head || !sibling)
    return error(
      'unknown-task',
      path,
      `{{${head}.${name}.…}} has no value here, because ${
        template?.name ?? 'the pipeline'
      } has no ${what} ${name}. Correct the name, or pass the value as an argument`,
    );
  if (ended && !ended.has(name))
    return error(
      'not-ended-before',
      path,
      head === 'tasks'
        ? `This task uses {{tasks.${name}.…}}, but it does not wait for ${name}. Add ${name} to its depends`
        : `This step uses {{steps.${name}.…}}, but it does not run after ${name}. Move it to a later row`,
    );
  const rest = tail.join('.');
  if (rest === '' || SIBLING_VARIABLES.test(rest)) return undefined;
  const [, kind, output] =
    /^outputs\.(parameters|artifacts)\.(.+)$/.exec(rest) ?? [];
  if (kind !== 'parameters' && kind !== 'artifacts')
    return warning(
      'unknown-variable',
      path,
      `{{${head}.${name}.${rest}}} is not a known variable of Argo. Correct the name`,
    );
  const target = resolveTarget(sibling);
  if (target === 'unknown' || target === undefined) return undefined;
  const declared = (target.outputs?.[kind] ?? []).map(other => other.name);
  return declared.some(other => other === output || output === `${other}.path`)
    ? undefined
    : error(
        'unknown-output',
        path,
        `Template ${target.name} does not declare the output of {{${head}.${name}.${rest}}}. Add ${output} to its outputs.${kind}`,
      );
}
