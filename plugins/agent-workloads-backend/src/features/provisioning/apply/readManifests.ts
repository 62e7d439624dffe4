import { isRecord } from '../../../core/domain/isRecord';
import { NAMESPACE_NAME, OBJECT_NAME } from './objectNames';
import {
  getObjectIdentity,
  toObjectKey,
  type Manifest,
  type ManifestProblem,
} from './manifests';

/** Fields that the API server sets, or that tie an object to others outside the template. */
const FORBIDDEN_METADATA_FIELDS = [
  'generateName',
  'ownerReferences',
  'finalizers',
  'managedFields',
  'uid',
  'resourceVersion',
  'generation',
  'creationTimestamp',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
  'selfLink',
];

/** The readable manifests with their paths, and all problems. */
export interface ParsedManifests {
  manifests: Array<{ manifest: Manifest; path: string }>;
  problems: ManifestProblem[];
}

/** Checks the form of manifests, without the cluster. Puts objects that name no namespace into the given one. */
export function readManifests(
  rawManifests: readonly unknown[],
  namespace: string | undefined,
): ParsedManifests {
  const manifests: ParsedManifests['manifests'] = [];
  const problems: ManifestProblem[] = [];
  const pathByIdentity = new Map<string, string>();
  rawManifests.forEach((value, index) => {
    const path = `manifests[${index}]`;
    const ownProblems = validateStructure(value, path);
    problems.push(...ownProblems);
    if (ownProblems.length > 0) return;
    const manifest = withDefaultNamespace(value as Manifest, namespace);
    const identity = getObjectIdentity(toObjectKey(manifest));
    const first = pathByIdentity.get(identity);
    if (first)
      problems.push({ path, message: `is the same object as ${first}` });
    else pathByIdentity.set(identity, path);
    manifests.push({ manifest, path });
  });
  return { manifests, problems };
}

function withDefaultNamespace(
  manifest: Manifest,
  namespace: string | undefined,
): Manifest {
  const own = manifest.metadata.namespace;
  if (manifest.kind === 'Namespace' || own || !namespace) return manifest;
  return { ...manifest, metadata: { ...manifest.metadata, namespace } };
}

function validateStructure(value: unknown, path: string): ManifestProblem[] {
  if (!isRecord(value)) return [{ path, message: 'must be an object' }];
  const { apiVersion, kind, metadata, status } = value;
  const problems: ManifestProblem[] = [];
  const add = (field: string, message: string) =>
    problems.push({ path: `${path}.${field}`, message });
  if (typeof apiVersion !== 'string' || !/^[a-z0-9./-]+$/.test(apiVersion))
    add('apiVersion', 'must be like v1 or apps/v1');
  if (typeof kind !== 'string' || !/^[A-Z][A-Za-z0-9]*$/.test(kind))
    add('kind', 'must be the name of a kind, e.g. ConfigMap');
  else if (kind.endsWith('List') && Array.isArray(value.items))
    add('kind', 'is a list. Send its objects one by one');
  if (status !== undefined)
    add('status', 'is written by the cluster. Remove this field');
  if (!isRecord(metadata)) {
    add('metadata', 'must be an object with a name');
    return problems;
  }
  return [...problems, ...validateMetadata(metadata, `${path}.metadata`)];
}

function validateMetadata(
  metadata: Record<string, unknown>,
  path: string,
): ManifestProblem[] {
  const problems: ManifestProblem[] = [];
  const add = (field: string, message: string) =>
    problems.push({ path: `${path}.${field}`, message });
  const { name, namespace } = metadata;
  if (typeof name !== 'string' || !OBJECT_NAME.test(name))
    add('name', 'must be a name of lower-case letters, digits, "-" and "."');
  if (
    namespace !== undefined &&
    (typeof namespace !== 'string' || !NAMESPACE_NAME.test(namespace))
  )
    add('namespace', 'must be the name of a namespace');
  for (const field of ['labels', 'annotations'] as const)
    if (metadata[field] !== undefined && !isStringMap(metadata[field]))
      add(
        field,
        'must be a map of strings. Put numbers and booleans in quotes',
      );
  for (const field of FORBIDDEN_METADATA_FIELDS)
    if (metadata[field] !== undefined && metadata[field] !== null)
      add(field, 'is not allowed in templates. Remove this field');
  return problems;
}

function isStringMap(value: unknown): boolean {
  return (
    isRecord(value) &&
    Object.values(value).every(text => typeof text === 'string')
  );
}
