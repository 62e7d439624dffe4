import { ARGO_API_VERSION } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { LRUCache } from 'lru-cache';
import { parse } from 'yaml';
import { z } from 'zod';
import { canonicalJson } from '../../digest';
import { EXECUTOR_PATCH } from '../../argo/pods/executorPatch';
import type { WorkflowTemplate } from '../../argo/types';
import { MAX_TASK_NAME_LENGTH } from '../plannedSteps';
import { error, type LintFinding } from './finding';

const NAME_PATTERN = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/;

/** Like Argo, turns numbers and booleans into strings. */
const text = z
  .union([z.string(), z.number(), z.boolean()], { error: 'must be a string' })
  .transform(String);
const record = z.record(z.string(), z.unknown());
/** Limits the length of names, because thousands of messages may contain them. */
const label = z
  .string()
  .max(
    MAX_TASK_NAME_LENGTH,
    `must have at most ${MAX_TASK_NAME_LENGTH} characters`,
  );
const texts = z.record(z.string(), z.string());

const parameter = z.looseObject({
  name: label,
  value: text.optional(),
  default: text.optional(),
  description: text.optional(),
  globalName: z.string().optional(),
  enum: z.array(text).optional(),
  valueFrom: z
    .looseObject({
      supplied: z.record(z.string(), z.never()).optional(),
      default: text.optional(),
      path: z.string().optional(),
      parameter: z.string().optional(),
      configMapKeyRef: z
        .looseObject({
          name: z.string(),
          key: z.string(),
          optional: z.boolean().optional(),
        })
        .optional(),
    })
    .optional(),
});
const artifact = z.looseObject({
  name: label,
  path: z.string().optional(),
  from: z.string().optional(),
  optional: z.boolean().optional(),
});
const values = z.looseObject({
  parameters: z.array(parameter).optional(),
  artifacts: z.array(artifact).optional(),
});

const templateRef = z.looseObject({
  name: z.string(),
  template: z.string(),
  clusterScope: z.boolean().optional(),
});
const hook = z.looseObject({
  template: z.string().optional(),
  templateRef: templateRef.optional(),
  expression: z.string().optional(),
  arguments: values.optional(),
});
const task = z.looseObject({
  name: label,
  template: z.string().optional(),
  templateRef: templateRef.optional(),
  depends: z.string().optional(),
  dependencies: z.array(z.string()).optional(),
  arguments: values.optional(),
  when: z.string().optional(),
  onExit: z.string().optional(),
  hooks: z.record(z.string(), hook).optional(),
  continueOn: z
    .looseObject({
      failed: z.boolean().optional(),
      error: z.boolean().optional(),
    })
    .optional(),
});

const container = z.looseObject({
  name: label.optional(),
  image: z.string().optional(),
  resources: z
    .looseObject({
      limits: z.record(z.string(), text).optional(),
      requests: z.record(z.string(), text).optional(),
    })
    .optional(),
  securityContext: record.optional(),
  volumeMounts: z.array(z.looseObject({ name: z.string() })).optional(),
});
const volumes = z.array(z.looseObject({ name: z.string() }));

/** The fields that say what a template does. */
export const TEMPLATE_TYPES = [
  'dag',
  'steps',
  'suspend',
  'container',
  'script',
  'containerSet',
  'resource',
  'http',
  'data',
  'plugin',
] as const;

const template = z.looseObject({
  name: label,
  inputs: values.optional(),
  outputs: values.optional(),
  dag: z.looseObject({ tasks: z.array(task) }).optional(),
  steps: z.array(z.array(task)).optional(),
  suspend: z.looseObject({ duration: text.optional() }).optional(),
  container: container.optional(),
  script: container.optional(),
  containerSet: z
    .looseObject({
      containers: z.array(container),
      volumeMounts: container.shape.volumeMounts,
    })
    .optional(),
  initContainers: z.array(container).optional(),
  sidecars: z.array(container).optional(),
  resource: record.optional(),
  http: record.optional(),
  data: record.optional(),
  plugin: record.optional(),
  retryStrategy: record.optional(),
  securityContext: record.optional(),
  volumes: volumes.optional(),
  activeDeadlineSeconds: text.optional(),
  podSpecPatch: z.string().optional(),
});

/** Reads the `inline` of a task, which needs no name. */
export function readInlineTemplate(
  value: unknown,
): PipelineTemplate | undefined {
  return template.extend({ name: label.default('(inline)') }).safeParse(value)
    .data;
}

const exactly = (expected: unknown) =>
  container.refine(given => canonicalJson(given) === canonicalJson(expected));

/** Argo gives its own files to every container of a template, except to the init containers that a patch adds. */
const checkedPatch = z.strictObject({
  initContainers: z.array(
    z.union([
      exactly(EXECUTOR_PATCH.initContainers[0]),
      container.extend({ name: label.refine(name => name !== 'init') }),
    ]),
  ),
  containers: z.tuple([exactly(EXECUTOR_PATCH.containers[0])]).optional(),
  volumes: z
    .array(z.strictObject({ name: z.string(), emptyDir: record }))
    .optional(),
});

/** Every step of every environment has one of a few patches, and parsing YAML is slow. */
const checkedPatches = new LRUCache<
  string,
  { patch?: z.output<typeof checkedPatch> }
>({
  maxSize: 1024 * 1024,
  sizeCalculation: (_, source) => source.length,
  memoMethod(source) {
    try {
      return {
        patch: checkedPatch.parse(parse(source, { logLevel: 'error' })),
      };
    } catch {
      return {};
    }
  },
});

/** Reads a `podSpecPatch` that only restricts Argo's containers, and adds init containers and `emptyDir` volumes. */
export function readCheckedPatch(
  podSpecPatch: string | undefined,
): z.output<typeof checkedPatch> | undefined {
  return typeof podSpecPatch === 'string' && podSpecPatch
    ? checkedPatches.memo(podSpecPatch).patch
    : undefined;
}

const pipeline = z.looseObject({
  apiVersion: z.literal(ARGO_API_VERSION, {
    error: `must be ${ARGO_API_VERSION}`,
  }),
  kind: z.enum(['WorkflowTemplate', 'ClusterWorkflowTemplate'], {
    error: 'must be WorkflowTemplate',
  }),
  metadata: z.looseObject({
    name: z
      .string()
      .max(63, 'must have at most 63 characters')
      .regex(NAME_PATTERN, 'must be lower-case letters, digits and hyphens'),
    namespace: z.string().optional(),
    labels: texts.optional(),
    annotations: texts.optional(),
  }),
  spec: z.looseObject({
    entrypoint: z.string().optional(),
    onExit: z.string().optional(),
    hooks: z.record(z.string(), hook).optional(),
    arguments: values.optional(),
    templates: z.array(template).optional(),
    templateDefaults: template.partial().optional(),
    securityContext: record.optional(),
    volumes: volumes.optional(),
    hostNetwork: z.boolean().optional(),
    activeDeadlineSeconds: z.number().optional(),
    automountServiceAccountToken: z.boolean().optional(),
    podSpecPatch: z.string().optional(),
  }),
});

/** A WorkflowTemplate whose fields have the types that Argo expects. */
export type Pipeline = z.output<typeof pipeline>;
export type PipelineTemplate = z.output<typeof template>;
/** A task of a DAG, or a step. */
export type PipelineTask = z.output<typeof task>;
export type PipelineContainer = z.output<typeof container>;
/** Inputs, outputs or arguments. */
export type PipelineValues = z.output<typeof values>;
/** What a task or hook runs, and its arguments. */
export type TemplateCall = Pick<
  PipelineTask,
  'template' | 'templateRef' | 'arguments'
> & { inline?: unknown; withItems?: unknown; withParam?: unknown };

/** Reads a value as a WorkflowTemplate. If it is none, returns the problems with their fields. */
export function readPipeline(
  value: unknown,
): { pipeline: Pipeline } | { problems: LintFinding[] } {
  const read = pipeline.safeParse(withoutNulls(value));
  if (read.success) return { pipeline: read.data };
  return {
    problems: read.error.issues.map(issue =>
      error(
        'shape',
        formatFieldPath(issue.path),
        `${formatIssueMessage(
          issue.message,
        )}. Correct the field to see further problems`,
      ),
    ),
  };
}

/**
 * Converts a pipeline for the rules that launches use, too. They need only the fields that
 * `readPipeline` checked.
 */
export function asWorkflowTemplate(read: Pipeline): WorkflowTemplate {
  const { metadata } = read;
  return {
    ...read,
    metadata: {
      uid: '',
      resourceVersion: '',
      creationTimestamp: '',
      ...metadata,
      namespace: metadata.namespace ?? '',
    },
    spec: read.spec as WorkflowTemplate['spec'],
  };
}

/** Removes null fields, because the API server treats them as absent. */
function withoutNulls(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutNulls);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([, inner]) => inner !== null)
      .map(([key, inner]) => [key, withoutNulls(inner)]),
  );
}

/** Joins the parts of a path, e.g. to `spec.templates[2].dag`. */
export function formatFieldPath(parts: readonly PropertyKey[]): string {
  return parts
    .map((part, index) => {
      if (typeof part === 'number') return `[${part}]`;
      return index === 0 ? String(part) : `.${String(part)}`;
    })
    .join('');
}

function formatIssueMessage(message: string): string {
  return message.startsWith('must') ? `The field ${message}` : message;
}
