import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { parseDepends } from '../depends';
import { listTemplateTasks } from '../walkPipeline';
import { error, warning, type LintFinding } from './finding';
import {
  createGatePredicate,
  UNAPPROVED_RESULTS,
  type GatePredicate,
} from './gateRules';
import {
  isInPatch,
  listContainers,
  listHooks,
  listStepsAfterGate,
  type IndexedTemplate,
} from './parts';
import type { TemplateResolver } from './references';
import {
  readCheckedPatch,
  type TemplateCall,
  type Pipeline,
  type PipelineTask,
  type PipelineTemplate,
} from './shape';

/** Keys whose value names a Secret, e.g. `secretKeyRef`, `secretRef`, `secret` and `passwordSecret`. */
const SECRET_FIELD_PATTERN = /secret(key)?(ref)?$/i;

/** Address and user of the company's proxy. Every step may have it: the network policies decide who reaches the proxy. */
const PROXY_SECRET = 'agent-workloads-proxy';

type Fields = Record<string, unknown>;

interface SecretOptions {
  safeSecrets: readonly string[] | undefined;
  read(name: string, clusterScope: boolean): Pipeline | undefined;
  getResolver(owner: Pipeline): TemplateResolver;
}

/** Finds steps that have a Secret before a gate: there, a manipulated agent could use it. */
export function checkSecrets(
  pipeline: Pipeline,
  { safeSecrets, ...options }: SecretOptions,
): LintFinding[] {
  return listReachableSteps(pipeline, options).flatMap(step =>
    listStepSecrets(step, pipeline)
      .filter(
        ({ name }) => name !== PROXY_SECRET && !safeSecrets?.includes(name),
      )
      .map(secret =>
        buildSecretFinding(secret, step.template, safeSecrets !== undefined),
      ),
  );
}

/** The templates that a run may reach. With `getResolver`, only those that run although nobody has approved anything. */
export function listReachableSteps(
  pipeline: Pipeline,
  {
    read,
    getResolver,
  }: Pick<SecretOptions, 'read'> & Partial<Pick<SecretOptions, 'getResolver'>>,
): IndexedTemplate[] {
  const { entrypoint, onExit, hooks } = pipeline.spec;
  const pending: Array<IndexedTemplate & { owner: Pipeline }> = [];
  const follow = (call: TemplateCall, owner: Pipeline, fieldPath: string) => {
    const { templateRef: ref } = call;
    const next = ref ? read(ref.name, ref.clusterScope === true) : owner;
    const name = ref ? ref.template : call.template;
    const templates = next?.spec.templates ?? [];
    const index = templates.findIndex(item => item.name === name);
    const template = templates[index];
    if (next && template)
      pending.push({
        owner: next,
        template,
        path: next === pipeline ? `spec.templates[${index}]` : fieldPath,
      });
  };
  follow({ template: entrypoint }, pipeline, 'spec');
  for (const { call, path } of listHooks({ onExit, hooks }, 'spec'))
    follow(call, pipeline, path);
  const gatePredicates = new Map<Pipeline, GatePredicate>();
  const reached = new Map<PipelineTemplate, IndexedTemplate>();
  for (let step = pending.pop(); step; step = pending.pop()) {
    const { owner, template, path } = step;
    if (reached.has(template)) continue;
    reached.set(template, step);
    const containsGate =
      gatePredicates.get(owner) ??
      (getResolver ? createGatePredicate(getResolver(owner)) : () => false);
    gatePredicates.set(owner, containsGate);
    const approved = listGatedTasks(template, containsGate);
    for (const { task, field } of listTemplateTasks(template)) {
      if (approved.has(task)) continue;
      const fieldPath = owner === pipeline ? `${path}.${field}` : path;
      follow(task, owner, fieldPath);
      for (const hook of listHooks(task, fieldPath))
        follow(hook.call, owner, hook.path);
    }
  }
  return [...reached.values()];
}

/** The tasks that run only after somebody approved. A gate with a condition may be skipped. */
function listGatedTasks(
  { dag, steps = [] }: PipelineTemplate,
  containsGate: GatePredicate,
): ReadonlySet<PipelineTask> {
  const isGate = (task: PipelineTask) =>
    task.when === undefined && containsGate(task);
  if (!dag) return listStepsAfterGate(steps, isGate);
  const gates = new Set(dag.tasks.filter(isGate).map(({ name }) => name));
  const pending = dag.tasks.map(task => ({
    task,
    waits: task.dependencies?.length
      ? task.dependencies.map(name => ({ name, result: undefined }))
      : parseDepends(task.depends ?? '').waits.filter(wait => wait.required),
  }));
  const approved = new Map<string, PipelineTask>();
  let before: number;
  do {
    before = approved.size;
    for (const { task, waits } of pending)
      if (
        !approved.has(task.name) &&
        waits.some(({ name, result = '' }) =>
          gates.has(name)
            ? !UNAPPROVED_RESULTS.includes(result)
            : approved.has(name) && result !== 'Omitted',
        )
      )
        approved.set(task.name, task);
  } while (approved.size > before);
  return new Set(approved.values());
}

/** A field that names a Secret. */
export interface SecretReference {
  name: string;
  path: string;
  /** Empty if it uses the whole Secret. */
  keys: string[];
  /** True if it works without the Secret. */
  optional: boolean;
}

/** The Secrets of a step, including those that it gets from the defaults and the shared volumes of the pipeline. */
export function listStepSecrets(
  { template, path }: IndexedTemplate,
  { spec }: Pipeline,
): SecretReference[] {
  if (template.dag || template.steps) return [];
  const initContainers = readCheckedPatch(
    template.podSpecPatch,
  )?.initContainers;
  const own = findSecretReferences(
    { ...template, podSpecPatch: { initContainers } },
    path,
  );
  const containers = listContainers({ template, path });
  if (containers.length === 0) return own;
  const defaults = { name: '', ...spec.templateDefaults };
  const mounts = [
    ...containers,
    ...listContainers({ template: defaults, path: '' }),
  ].flatMap(({ container, path: at }) =>
    (container.volumeMounts ?? []).map(({ name }) => ({ name, at })),
  );
  return [
    ...own,
    ...findSecretReferences(defaults, 'spec.templateDefaults'),
    ...(spec.volumes ?? []).flatMap((volume, index) => {
      const places = mounts.flatMap(({ name, at }) =>
        name === volume.name ? at : [],
      );
      const references =
        places.length > 0
          ? findSecretReferences(volume, `spec.volumes[${index}]`)
          : [];
      return places.every(isInPatch)
        ? references.map(secret => ({
            ...secret,
            path: `${places[0]}.volumeMounts`,
          }))
        : references;
    }),
  ];
}

/** The Secrets that any part of a manifest names. */
export function findSecretReferences(
  value: unknown,
  path: string,
): SecretReference[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => {
    const fieldPath = Array.isArray(value)
      ? `${path}[${key}]`
      : `${path}.${key}`;
    const reference = SECRET_FIELD_PATTERN.test(key)
      ? parseSecretReference(inner)
      : undefined;
    return reference
      ? [{ ...reference, path: fieldPath }]
      : findSecretReferences(inner, fieldPath);
  });
}

function parseSecretReference(
  secret: unknown,
): Omit<SecretReference, 'path'> | undefined {
  if (typeof secret !== 'object' || secret === null) return undefined;
  const { name, secretName = name, key, items, optional } = secret as Fields;
  if (typeof secretName !== 'string') return undefined;
  const keys = [
    key,
    ...(Array.isArray(items) ? items.map(item => item?.key) : []),
  ].filter(item => typeof item === 'string');
  return { name: secretName, keys, optional: optional === true };
}

function buildSecretFinding(
  { name, path }: SecretReference,
  template: PipelineTemplate,
  isKnown: boolean,
): LintFinding {
  const what = `The step ${template.name} has the Secret ${name} before anybody approves.`;
  return isKnown
    ? error(
        'secret-before-gate',
        path,
        `${what} Give it only to steps after a gate. If it can do no harm, ask the owner of the environment to add it to the annotation ${ANNOTATIONS.secretsBeforeGate} of the environment's ConfigMap`,
      )
    : warning(
        'secret-before-gate',
        path,
        `${what} It's unknown whether the environment allows this. Check that the Secret can do no harm`,
      );
}
