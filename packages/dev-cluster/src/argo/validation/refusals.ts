import type { Template, WorkflowSpec } from '../model';
import { isSupportedPatch } from '../pods/initContainers';

/** The supported fields, with the fields below them. `true` supports everything below a field. */
interface Shape {
  [field: string]: Shape | true;
}

function fields<Name extends string>(...names: Name[]): Record<Name, true> {
  return Object.fromEntries(names.map(name => [name, true])) as Record<
    Name,
    true
  >;
}

/** These concern real nodes only. They are accepted and have no effect. */
const NO_EFFECT = fields(
  'affinity',
  'archiveLocation',
  'archiveLogs',
  'artifactGC',
  'automountServiceAccountToken',
  'dnsConfig',
  'dnsPolicy',
  'executor',
  'hostAliases',
  'hostNetwork',
  'imagePullSecrets',
  'nodeSelector',
  'podDisruptionBudget',
  'podGC',
  'podMetadata',
  'podPriority',
  'podPriorityClassName',
  'priority',
  'priorityClassName',
  'schedulerName',
  'securityContext',
  'serviceAccountName',
  'tolerations',
);

const METADATA = fields('labels', 'annotations');
const VOLUMES: Shape = {
  ...fields('name', 'emptyDir', 'configMap', 'secret'),
  projected: { sources: fields('configMap', 'secret'), defaultMode: true },
};
const RETRY = fields('limit', 'retryPolicy', 'backoff');

const VALUES: Shape = {
  parameters: {
    ...fields('name', 'value', 'default', 'description', 'enum', 'globalName'),
    valueFrom: fields(
      'supplied',
      'default',
      'path',
      'parameter',
      'configMapKeyRef',
    ),
  },
  artifacts: {
    ...fields('name', 'path', 'from', 'optional', 'mode', 's3', 'raw'),
    ...fields('archiveLogs', 'artifactGC'),
    archive: fields('none', 'tar'),
  },
};

const CALL: Shape = {
  ...fields('name', 'template', 'templateRef', 'depends', 'dependencies'),
  ...fields('when', 'withItems', 'withParam', 'withSequence', 'continueOn'),
  arguments: VALUES,
};

const TEMPLATE: Shape = {
  ...NO_EFFECT,
  ...fields('name', 'annotations', 'activeDeadlineSeconds'),
  ...fields('container', 'script', 'suspend'),
  dag: { tasks: CALL, ...fields('target', 'failFast') },
  steps: CALL,
  inputs: VALUES,
  outputs: VALUES,
  metadata: METADATA,
  retryStrategy: RETRY,
  volumes: VOLUMES,
};

const SPEC: Shape = {
  ...NO_EFFECT,
  ...fields('activeDeadlineSeconds', 'entrypoint', 'onExit', 'parallelism'),
  ...fields('artifactRepositoryRef', 'shutdown', 'suspend', 'ttlStrategy'),
  workflowTemplateRef: true,
  arguments: VALUES,
  retryStrategy: RETRY,
  templateDefaults: TEMPLATE,
  volumes: VOLUMES,
  workflowMetadata: METADATA,
};

/** The first field of a spec that the embedded cluster does not support. */
export function findRefusal(spec: WorkflowSpec): string | undefined {
  const { templates, ...rest } = spec;
  const templateDefaults = omitSupportedPatch(spec.templateDefaults ?? {});
  return (
    refusal({ ...rest, templateDefaults }, SPEC, 'spec') ??
    templateRefusal(templates)
  );
}

/** {@link findRefusal} for templates. */
export function templateRefusal(
  templates: readonly Template[] = [],
): string | undefined {
  return refusal(templates.map(omitSupportedPatch), TEMPLATE, 'templates');
}

const CRON_SPEC: Shape = {
  ...fields(
    'concurrencyPolicy',
    'failedJobsHistoryLimit',
    'schedules',
    'successfulJobsHistoryLimit',
    'suspend',
    'timezone',
    'workflowSpec',
  ),
  workflowMetadata: METADATA,
};

/** {@link findRefusal} for a CronWorkflow. Its `workflowSpec` is checked in each run. */
export function findCronRefusal(spec: unknown): string | undefined {
  return refusal(spec, CRON_SPEC, 'spec');
}

function omitSupportedPatch(template: Partial<Template>): Partial<Template> {
  return isSupportedPatch(template.podSpecPatch)
    ? { ...template, podSpecPatch: undefined }
    : template;
}

function refusal(
  value: unknown,
  shape: Shape,
  where: string,
): string | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  for (const [key, item] of Object.entries(value)) {
    const below = Array.isArray(value) ? shape : shape[key];
    if (!hasMeaning(item) || below === true) continue;
    const label = Array.isArray(value) ? item.name : key;
    const at = label === undefined ? where : `${where}.${label}`;
    if (!below) return `${at} is not supported by the embedded cluster`;
    const found = refusal(item, below, at);
    if (found) return found;
  }
  return undefined;
}

function hasMeaning(value: unknown): boolean {
  if (value === undefined || value === null || value === false) return false;
  return !(Array.isArray(value) && value.length === 0) && value !== '';
}
