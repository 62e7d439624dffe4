import { isRecord } from '../../isRecord';
import { listTemplateTasks } from '../../argo/templates/calls';
import {
  isInPatch,
  listContainers,
  listHooks,
  type IndexedTemplate,
} from './parts';
import {
  readCheckedPatch,
  TEMPLATE_TYPES,
  type TemplateCall,
  type Pipeline,
  type PipelineTemplate,
} from './shape';
import { runsPod } from './UngatedGroupReader';
import {
  type PipelineReader,
  createPipelineSource,
} from './createPipelineSource';
import { resolveTemplate } from '../../argo/templates/resolveTemplate';

/** Keys whose value names a Secret, e.g. `secretKeyRef`, `secretRef`, `secret` and `passwordSecret`. */
const SECRET_FIELD_PATTERN = /(secret(key)?(ref)?|^azureFile)$/iu;

/** The templates that a run may reach. */
export function listReachableSteps(
  pipeline: Pipeline,
  { read }: { read: PipelineReader },
): IndexedTemplate[] {
  const { entrypoint, onExit, hooks } = pipeline.spec;
  const pending: Array<IndexedTemplate & { owner: Pipeline }> = [];
  const source = createPipelineSource(read);
  const follow = (call: TemplateCall, owner: Pipeline, fieldPath: string) => {
    const found = resolveTemplate(call, owner, source);
    if (!found) return;
    const index = pipeline.spec.templates?.indexOf(found.template) ?? -1;
    pending.push({
      ...found,
      path: index < 0 ? fieldPath : `spec.templates[${index}]`,
    });
  };
  follow({ template: entrypoint }, pipeline, 'spec');
  for (const { call, path } of listHooks({ onExit, hooks }, 'spec'))
    follow(call, pipeline, path);
  const reached = new Map<PipelineTemplate, IndexedTemplate>();
  for (let step = pending.pop(); step; step = pending.pop()) {
    const { owner, template, path } = step;
    if (reached.has(template)) continue;
    reached.set(template, step);
    for (const { task, field } of listTemplateTasks(template)) {
      const fieldPath = owner === pipeline ? `${path}.${field}` : path;
      follow(task, owner, fieldPath);
      for (const hook of listHooks(task, fieldPath))
        follow(hook.call, owner, hook.path);
    }
  }
  return [...reached.values()];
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
  if ((template.dag || template.steps) && !runsPod(template)) return [];
  const initContainers = readCheckedPatch(
    template.podSpecPatch,
  )?.initContainers;
  const own = findSecretReferences(
    { ...template, podSpecPatch: { initContainers } },
    path,
  );
  const containers = listContainers({ template, path });
  const defaults = selectDefaults(template, spec.templateDefaults);
  const mounts = [
    ...containers,
    ...listContainers({ template: defaults, path: '' }),
    ...[template, defaults].map(({ containerSet }) => ({
      container: containerSet,
      path,
    })),
  ].flatMap(({ container, path: at }) =>
    (container?.volumeMounts ?? []).map(({ name }) => ({ name, at })),
  );
  return [
    ...own,
    ...findSecretReferences(defaults, 'spec.templateDefaults'),
    ...(spec.volumes ?? []).flatMap((volume, index) => {
      const places = mounts.flatMap(({ name, at }) =>
        mayBeEqual(name, volume.name) ? at : [],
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

/** Argo ignores the defaults of other template types. */
function selectDefaults(
  template: PipelineTemplate,
  defaults: Partial<PipelineTemplate> = {},
): PipelineTemplate {
  const fields = Object.entries(defaults).filter(([field]) =>
    TEMPLATE_TYPES.some(type => type === field)
      ? template[field] !== undefined
      : runsPod(template),
  );
  return { ...Object.fromEntries(fields), name: '' };
}

/** A variable can complete a name in any way. */
function mayBeEqual(a: string, b: string): boolean {
  const mayBecome = (pattern: string, name: string) =>
    pattern.includes('{{') &&
    name.startsWith(pattern.slice(0, pattern.indexOf('{{')));
  return a === b || mayBecome(a, b) || mayBecome(b, a);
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
    const references = SECRET_FIELD_PATTERN.test(key)
      ? parseSecretReferences(inner, fieldPath)
      : [];
    return references.length > 0
      ? references
      : findSecretReferences(inner, fieldPath);
  });
}

/** Argo reads the fields of a patch in any case, so one reference can have several names. */
function parseSecretReferences(
  secret: unknown,
  path: string,
): SecretReference[] {
  if (!isRecord(secret)) return [];
  const { key, items, optional } = secret;
  const keys = [
    key,
    ...(Array.isArray(items) ? items.map(item => item?.key) : []),
  ].filter(item => typeof item === 'string');
  return Object.entries(secret).flatMap(([field, name]) =>
    /^(secret)?name$/iu.test(field) && typeof name === 'string'
      ? [{ name, keys, optional: optional === true, path }]
      : [],
  );
}
