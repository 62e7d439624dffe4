import {
  type AgentWorkload,
  ANNOTATIONS,
  BUILT_IN_USER_PARAMETERS,
  ENVIRONMENT_CONFIGMAP,
  PLATFORM_PARAMETERS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listMountedFiles } from '../contract/runFiles';
import type { ArgoParameter, WorkflowTemplate } from '../argo/types';
import { hasTemplateSyntax, usesParameter } from '../argo/templateSyntax';
import { splitCommaList } from '../text';
import { findRangeProblem } from './parameterRanges';
import type { Problem } from './problem';

interface ParameterOptions {
  workload: Pick<AgentWorkload, 'spec' | 'metadata'>;
  template: WorkflowTemplate;
  /** Data of the environment's ConfigMap. Undefined if the namespace is no environment. */
  environment?: Readonly<Record<string, string>>;
}

const MAX_PARAMETERS_KIB = 48;

/** Where people set the value of a built-in parameter. */
export const BUILT_IN_FIELDS: Record<
  (typeof BUILT_IN_USER_PARAMETERS)[number],
  string
> = {
  job_id: 'spec.jobId',
  target_urls: 'spec.targetUrls',
  objective: 'spec.objective',
  revision_feedback: 'a run request',
  prefix: 'spec.targetPrefix',
  continues: 'the attempts that failed before',
};

/** True if the environment's ConfigMap supplies the parameter. */
export const isPlatformParameter = (name: string) =>
  PLATFORM_PARAMETERS.some(known => known === name);
/** True if the backend fills the parameter from the workload's own fields. */
export const isBuiltInParameter = (
  name: string,
): name is keyof typeof BUILT_IN_FIELDS => Object.hasOwn(BUILT_IN_FIELDS, name);

/** Parameters that people may set, besides the built-in ones. */
export function listUserParameters(template: WorkflowTemplate): string[] {
  const annotation =
    template.metadata.annotations?.[ANNOTATIONS.userParameters];
  return splitCommaList(annotation).filter(
    name => !isPlatformParameter(name) && !isBuiltInParameter(name),
  );
}

/** Checks the names and values of the given parameters, and that every required parameter has a value. */
export function checkParameters(options: ParameterOptions): Problem[] {
  const { workload, template } = options;
  const declared = template.spec.arguments?.parameters ?? [];
  const given = workload.spec.orchestration.parameters ?? {};
  return [
    ...Object.entries(given).flatMap(([name, value]) =>
      checkSuppliedParameter({ name, value }, template),
    ),
    ...checkTotalSize(given),
    ...checkBuiltIns(workload, declared),
    ...checkResources(workload, declared),
    ...checkRequired(declared, given, listUserParameters(template)),
    ...checkEnvironment(options, declared),
  ];
}

/** The CRD has the same rule, but there a new attempt would get an error about its status. */
export function checkTotalSize(
  given: Readonly<Record<string, string>>,
): Problem[] {
  const kib = Math.ceil(
    Buffer.byteLength(Object.values(given).join('')) / 1024,
  );
  if (kib <= MAX_PARAMETERS_KIB) return [];
  const message = `The parameters have ${kib} KiB together, and the limit is ${MAX_PARAMETERS_KIB} KiB. Shorten them`;
  return [
    {
      code: 'ParameterIllegal',
      field: 'spec.orchestration.parameters',
      message,
    },
  ];
}

function checkSuppliedParameter(
  { name, value }: { name: string; value: string },
  template: WorkflowTemplate,
): Problem[] {
  const userParameters = listUserParameters(template);
  const problem = (code: string, message: string): Problem[] => [
    { code, field: `spec.orchestration.parameters.${name}`, message },
  ];
  if (isPlatformParameter(name))
    return problem(
      'PlatformParameter',
      `${name} comes from the environment's ConfigMap ${ENVIRONMENT_CONFIGMAP}. Remove it from the workload`,
    );
  if (isBuiltInParameter(name))
    return problem(
      'BuiltInParameter',
      `${name} comes from ${BUILT_IN_FIELDS[name]}. Set it there`,
    );
  const parameter = template.spec.arguments?.parameters?.find(
    other => other.name === name,
  );
  if (!parameter || !userParameters.includes(name))
    return problem(
      'ParameterUnknown',
      `${name} is not a parameter of this pipeline that you can set. You can set: ${
        userParameters.join(', ') || 'none'
      }${
        parameter
          ? `. The owner of the pipeline can list it in the annotation ${ANNOTATIONS.userParameters}`
          : ''
      }`,
    );
  const outOfRange = findRangeProblem(template, name, value);
  if (outOfRange) return problem('ParameterIllegal', outOfRange);
  return checkParameterValue(parameter, value, template);
}

/** `pipeline` is given in an environment, where steps can read a value in `request.json` instead. */
export function checkParameterValue(
  parameter: Pick<ArgoParameter, 'name' | 'enum'>,
  value: string,
  pipeline?: WorkflowTemplate,
): Problem[] {
  const { name } = parameter;
  const problem = (code: string, message: string): Problem[] => [
    { code, field: `spec.orchestration.parameters.${name}`, message },
  ];
  const [control] = /(?![\t\n\r\u0080-\u009f])\p{Cc}/u.exec(value) ?? [];
  if (control !== undefined)
    return problem(
      'ParameterIllegal',
      `${name} contains the control character U+${control
        .charCodeAt(0)
        .toString(16)
        .toUpperCase()
        .padStart(4, '0')}. Remove it`,
    );
  if (
    hasTemplateSyntax(value) &&
    !(pipeline && isReadFromRequestFile(pipeline, name))
  )
    return problem(
      'ParameterIllegal',
      `${name} contains "{{", or "{" at its end. Remove it, because Argo would read the value as a template${
        pipeline
          ? `. Or the owner of the pipeline lets the steps read ${name} in request.json, and removes {{workflow.parameters.${name}}}`
          : ''
      }`,
    );
  if (parameter.enum && !parameter.enum.includes(value))
    return problem(
      'ParameterNotInEnum',
      `${name} must be one of ${parameter.enum.join(', ')}`,
    );
  return [];
}

/** Whether the steps get the parameter only in the file `request.json`. */
function isReadFromRequestFile(
  { spec }: WorkflowTemplate,
  name: string,
): boolean {
  return listMountedFiles(spec).has('request') && !usesParameter(spec, name);
}

/** Without this check, the backend would silently ignore fields that the pipeline does not take. */
function checkBuiltIns(
  { spec }: ParameterOptions['workload'],
  declared: readonly ArgoParameter[],
): Problem[] {
  const takes = (name: string) => declared.some(other => other.name === name);
  const problems: Problem[] = [];
  if (spec.targetUrls?.length && !takes('target_urls'))
    problems.push({
      code: 'ParameterUnknown',
      field: 'spec.targetUrls',
      message:
        'This pipeline has no parameter target_urls. Remove spec.targetUrls',
    });
  if (spec.targetPrefix !== undefined && !takes('prefix'))
    problems.push({
      code: 'ParameterUnknown',
      field: 'spec.targetPrefix',
      message:
        'This pipeline has no parameter prefix. Remove spec.targetPrefix',
    });
  const urls = declared.find(other => other.name === 'target_urls');
  if (urls && !spec.targetUrls?.length && !hasDefault(urls))
    problems.push({
      code: 'ParameterMissing',
      field: 'spec.targetUrls',
      message:
        'This pipeline needs the parameter target_urls. Set spec.targetUrls',
    });
  return problems;
}

function checkResources(
  { spec }: ParameterOptions['workload'],
  declared: readonly ArgoParameter[],
): Problem[] {
  const missing = Object.keys(toResourceParameters(spec.resources)).filter(
    name => !declared.some(other => other.name === name),
  );
  if (missing.length === 0) return [];
  return [
    {
      code: 'ResourcesNotTaken',
      field: 'spec.resources',
      message: `You can't set resources for this pipeline, because it has no parameter ${missing.join(
        ', ',
      )}. Remove spec.resources`,
    },
  ];
}

/** True if nobody has to supply the parameter. */
export function hasDefault({
  value,
  default: fallback,
  valueFrom,
}: ArgoParameter) {
  return (
    value !== undefined || fallback !== undefined || valueFrom !== undefined
  );
}

/** True if the parameter takes a part of `spec.resources`. */
export function isResourceParameter(name: string): boolean {
  return /^(cpu|memory)_(request|limit)$/.test(name);
}

function checkRequired(
  declared: readonly ArgoParameter[],
  given: Readonly<Record<string, string>>,
  userParameters: readonly string[],
): Problem[] {
  return declared
    .filter(
      parameter =>
        !hasDefault(parameter) &&
        !isBuiltInParameter(parameter.name) &&
        !Object.hasOwn(given, parameter.name) &&
        !isResourceParameter(parameter.name),
    )
    .map(({ name }) =>
      isPlatformParameter(name)
        ? {
            code: 'PlatformParameterUnset',
            field: 'spec.orchestration.workflowTemplateRef',
            message: `The platform parameter ${name} has no value. The owner of the pipeline must add valueFrom.configMapKeyRef`,
          }
        : {
            code: 'ParameterMissing',
            field: `spec.orchestration.parameters.${name}`,
            message: userParameters.includes(name)
              ? `This pipeline needs the parameter ${name}. Set a value`
              : `This pipeline needs the parameter ${name}, but nobody can set it. Its owner must add a value, or list it in the annotation ${ANNOTATIONS.userParameters}`,
          },
    );
}

function checkEnvironment(
  { environment, workload }: ParameterOptions,
  declared: readonly ArgoParameter[],
): Problem[] {
  const keys = declared.flatMap(({ valueFrom }) => {
    const ref = valueFrom?.configMapKeyRef;
    return ref?.name === ENVIRONMENT_CONFIGMAP && !ref.optional
      ? [ref.key]
      : [];
  });
  if (keys.length === 0) return [];
  const namespace = workload.metadata.namespace;
  if (!environment)
    return [
      {
        code: 'EnvironmentMissing',
        field: 'metadata.namespace',
        message: `Namespace ${namespace} is not an environment, because it has no ConfigMap ${ENVIRONMENT_CONFIGMAP}. Use another namespace, or prepare this one`,
      },
    ];
  const missing = keys.filter(key => !Object.hasOwn(environment, key));
  if (missing.length === 0) return [];
  return [
    {
      code: 'EnvironmentIncomplete',
      field: 'metadata.namespace',
      message: `ConfigMap ${namespace}/${ENVIRONMENT_CONFIGMAP} lacks ${missing.join(
        ', ',
      )}. Add the missing keys`,
    },
  ];
}

/** Names of the template's parameters for requests and limits. */
export const RESOURCE_PARAMETERS = {
  requests: { cpu: 'cpu_request', memory: 'memory_request' },
  limits: { cpu: 'cpu_limit', memory: 'memory_limit' },
} as const;

/** Maps `spec.resources` to the template's parameters. */
export function toResourceParameters(
  resources: AgentWorkload['spec']['resources'],
): Record<string, string> {
  const entries = (['requests', 'limits'] as const).flatMap(kind =>
    (['cpu', 'memory'] as const).flatMap(resource => {
      const value = resources?.[kind]?.[resource];
      return value === undefined
        ? []
        : [[RESOURCE_PARAMETERS[kind][resource], value] as const];
    }),
  );
  return Object.fromEntries(entries);
}
