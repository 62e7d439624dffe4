import {
  hasDefault,
  isBuiltInParameter,
  isPlatformParameter,
  isResourceParameter,
  listUserParameters,
} from '../preflightParameters';
import { listTemplateTasks } from '../../argo/templates/calls';
import { error, warning, type LintFinding } from './finding';
import { listHooks, listIndexedTemplates } from './parts';
import type { TemplateResolver } from './references';
import {
  asWorkflowTemplate,
  type TemplateCall,
  type Pipeline,
  type PipelineValues,
} from './shape';

/** Fields that say where an artifact comes from. */
const ARTIFACT_SOURCE_FIELDS = [
  'from',
  'fromExpression',
  's3',
  'raw',
  'http',
  'git',
  'gcs',
  'oss',
  'azure',
  'hdfs',
  'artifactory',
  'plugin',
];
type Artifact = NonNullable<PipelineValues['artifacts']>[number];
const hasSource = (artifact: Artifact) =>
  artifact.optional === true ||
  ARTIFACT_SOURCE_FIELDS.some(key => artifact[key] !== undefined);

/** Limit for the inputs of one template that messages name. */
const MAX_REPORTED_NAMES = 50;

/** Finds inputs without a value, and arguments that no template takes. */
export function checkInputs(
  pipeline: Pipeline,
  resolveTemplate: TemplateResolver,
): LintFinding[] {
  const { entrypoint, onExit, arguments: given } = pipeline.spec;
  const roots = [
    { template: entrypoint, path: 'spec.entrypoint' },
    { template: onExit, path: 'spec.onExit' },
  ].filter(({ template }) => template !== undefined);
  return [
    ...checkArguments(pipeline),
    ...roots.flatMap(({ template, path }) =>
      checkRequiredInputs(
        { template, arguments: given },
        path,
        resolveTemplate,
      ),
    ),
    ...listHooks({ hooks: pipeline.spec.hooks }, 'spec').flatMap(
      ({ call, path }) => checkCall(call, path, resolveTemplate),
    ),
    ...listIndexedTemplates(pipeline).flatMap(({ template, path }) =>
      listTemplateTasks(template).flatMap(({ task, field }) => [
        ...checkCall(task, `${path}.${field}`, resolveTemplate),
        ...listHooks(task, `${path}.${field}`).flatMap(hook =>
          checkCall(hook.call, hook.path, resolveTemplate),
        ),
      ]),
    ),
  ];
}

/** Checks the pipeline's own parameters: each needs a value, or somebody who sets it. */
function checkArguments(pipeline: Pipeline): LintFinding[] {
  const userParameters = listUserParameters(asWorkflowTemplate(pipeline));
  const declared = pipeline.spec.arguments?.parameters ?? [];
  return declared.flatMap((parameter, index) => {
    const { name, value, default: preset } = parameter;
    const path = `spec.arguments.parameters[${index}]`;
    if (isPlatformParameter(name) && (value ?? preset) !== undefined)
      return [
        warning(
          'platform-parameter',
          path,
          `${name} is a platform parameter, but this pipeline sets the same value for every environment. Use valueFrom.configMapKeyRef`,
        ),
      ];
    if (
      hasDefault(parameter) ||
      isBuiltInParameter(name) ||
      isResourceParameter(name) ||
      userParameters.includes(name)
    )
      return [];
    return [
      error(
        'unsupplied-parameter',
        path,
        isPlatformParameter(name)
          ? `The platform parameter ${name} has no value. Use valueFrom.configMapKeyRef`
          : `The parameter ${name} has no value, and nobody can set it. Add a value, or list it in the annotation agent-workloads.io/user-parameters`,
      ),
    ];
  });
}

function checkCall(
  call: TemplateCall,
  path: string,
  resolveTemplate: TemplateResolver,
): LintFinding[] {
  const given = call.arguments;
  const empty = (name: string, field: string) =>
    error(
      'argument-without-value',
      `${path}.arguments.${field}`,
      `The argument ${name} has no value. Add a value, or remove the argument`,
    );
  return [
    ...(given?.parameters ?? []).flatMap((parameter, index) =>
      hasDefault(parameter)
        ? []
        : [empty(parameter.name, `parameters[${index}]`)],
    ),
    ...(given?.artifacts ?? []).flatMap((artifact, index) =>
      hasSource(artifact) ? [] : [empty(artifact.name, `artifacts[${index}]`)],
    ),
    ...checkRequiredInputs(call, path, resolveTemplate),
    ...checkUnknownArguments(call, path, resolveTemplate),
  ];
}

function checkRequiredInputs(
  call: TemplateCall,
  path: string,
  resolveTemplate: TemplateResolver,
): LintFinding[] {
  const target = resolveTemplate(call);
  if (typeof target !== 'object') return [];
  const { parameters = [], artifacts = [] } = target.inputs ?? {};
  const given = call.arguments ?? {};
  const unsupplied = (kind: string) => (name: string) =>
    error(
      'unsupplied-input',
      path,
      `Template ${target.name} needs the ${kind} ${name}. Pass it in arguments.${kind}s`,
    );
  return [
    ...listMissingInputs(parameters, given.parameters, hasDefault).map(
      unsupplied('parameter'),
    ),
    ...listMissingInputs(artifacts, given.artifacts, hasSource).map(
      unsupplied('artifact'),
    ),
  ];
}

/** Names of the first inputs without a value. Limited, because hundreds of calls may lead to the same template. */
function listMissingInputs<T extends { name: string }>(
  inputs: readonly T[],
  given: ReadonlyArray<{ name: string }> = [],
  hasValue: (input: T) => boolean,
): string[] {
  const known = new Set(given.map(({ name }) => name));
  const names: string[] = [];
  for (const input of inputs) {
    if (names.length >= MAX_REPORTED_NAMES) break;
    if (!hasValue(input) && !known.has(input.name)) names.push(input.name);
  }
  return names;
}

function checkUnknownArguments(
  call: TemplateCall,
  path: string,
  resolveTemplate: TemplateResolver,
): LintFinding[] {
  const target = resolveTemplate(call);
  if (typeof target !== 'object') return [];
  return (['parameters', 'artifacts'] as const).flatMap(kind => {
    const taken = target.inputs?.[kind] ?? [];
    const names = taken.slice(0, MAX_REPORTED_NAMES).map(({ name }) => name);
    return (call.arguments?.[kind] ?? []).flatMap(({ name }, index) =>
      taken.some(input => input.name === name)
        ? []
        : [
            warning(
              'unknown-argument',
              `${path}.arguments.${kind}[${index}]`,
              `Template ${
                target.name
              } has no input ${name}. Its inputs.${kind} are ${
                names.join(', ') || 'none'
              }`,
            ),
          ],
    );
  });
}
