import { InputError } from '@backstage/errors';
import { toJsonObject } from '../support/jsonObject';
import { parseObject, type Manifest } from './parseManifests';

/** File names that kustomize accepts for a kustomization. */
export const KUSTOMIZATION_FILES = [
  'kustomization.yaml',
  'kustomization.yml',
  'Kustomization',
];

/** The supported fields of a kustomization. */
export interface Kustomization {
  namespace?: string;
  /** Files and folders, relative to the kustomization. */
  resources: string[];
  labels: Record<string, string>;
}

const SUPPORTED_FIELDS = [
  'apiVersion',
  'kind',
  'metadata',
  'resources',
  'namespace',
];

/** Reads a kustomization. Refuses unsupported fields: without them the objects would differ from those of kustomize. */
export function readKustomization(text: string, source: string): Kustomization {
  const value = parseObject(text, source);
  const unsupported = Object.keys(value).filter(
    key => !SUPPORTED_FIELDS.includes(key) && key !== 'labels',
  );
  if (unsupported.length > 0)
    throw new InputError(
      `${source}: this action reads only resources, namespace and labels of a kustomization, not ${unsupported.join(
        ', ',
      )}; render the folder in the template instead, or run kustomize and apply what it makes`,
    );
  const { namespace, resources = [], labels = [] } = value;
  if (namespace !== undefined && typeof namespace !== 'string')
    throw new InputError(`${source}: namespace must be a string`);
  return {
    ...(namespace !== undefined && { namespace }),
    resources: readResources(resources, source),
    labels: readLabels(labels, source),
  };
}

function readResources(value: unknown, source: string): string[] {
  if (!Array.isArray(value) || !value.every(item => typeof item === 'string'))
    throw new InputError(`${source}: resources must be a list of paths`);
  const [remote] = value.filter(path => /^[a-z]+:|^git@|[?]/i.test(path));
  if (remote !== undefined)
    throw new InputError(
      `${source}: the resource ${remote} is not in the workspace; fetch it in a step of its own`,
    );
  return value;
}

function readLabels(value: unknown, source: string): Record<string, string> {
  const refuse = () => {
    throw new InputError(
      `${source}: labels must be a list of {pairs: {name: value}} without includeSelectors and includeTemplates`,
    );
  };
  if (!Array.isArray(value)) return refuse();
  return Object.assign(
    {},
    ...value.map((entry: unknown) => {
      if (typeof entry !== 'object' || entry === null) return refuse();
      const { pairs, ...others } = entry as Record<string, unknown>;
      const pairsAreStrings =
        typeof pairs === 'object' &&
        pairs !== null &&
        Object.values(pairs).every(text => typeof text === 'string');
      const othersAreOff = Object.entries(others).every(
        ([key, on]) => key.startsWith('include') && on === false,
      );
      return pairsAreStrings && othersAreOff ? pairs : refuse();
    }),
  );
}

/** Adds labels to an object. They replace existing labels, as in kustomize. */
export function withLabels(
  { object, source }: Manifest,
  labels: Readonly<Record<string, string>>,
): Manifest {
  if (Object.keys(labels).length === 0) return { object, source };
  const metadata = toJsonObject(object.metadata);
  return {
    source,
    object: {
      ...object,
      metadata: {
        ...metadata,
        labels: { ...toJsonObject(metadata.labels), ...labels },
      },
    },
  };
}
