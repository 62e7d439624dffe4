import { ApiError, NewKubeObject, ObjectMeta, ResourceKind } from '../../store';
import { FieldError } from '../fieldError';
import { isJson, Json } from '../schema/types';

const SUBDOMAIN =
  /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;
const LABEL_NAME = /^[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$/;
const MAX_ANNOTATION_BYTES = 256 * 1024;

const LABEL_RULE =
  'must be at most 63 letters, digits, "-", "_" and ".", with a letter or digit at both ends';

const cannotDecode = (field: string, type: string) =>
  new ApiError(
    'BadRequest',
    `the object cannot be read: metadata.${field} must be ${type}`,
  );

const isStringMap = (value: unknown) =>
  isJson(value) && Object.values(value).every(item => typeof item === 'string');

const TEXTS = [
  'name',
  'generateName',
  'namespace',
  'uid',
  'resourceVersion',
] as const;

/** Reads the metadata of a body. 400 if a type is wrong. */
export function readMetadata(body: Json): Partial<ObjectMeta> {
  const metadata = body.metadata ?? {};
  if (!isJson(metadata)) throw cannotDecode('', 'an object');
  // kubectl sends null for missing fields.
  const present = Object.fromEntries(
    Object.entries(metadata).filter(([, value]) => value !== null),
  );
  for (const field of TEXTS) {
    const value = present[field];
    if (value !== undefined && typeof value !== 'string') {
      throw cannotDecode(field, 'a string');
    }
  }
  for (const field of ['labels', 'annotations']) {
    const value = present[field];
    if (value !== undefined && !isStringMap(value)) {
      throw cannotDecode(field, 'a map of strings');
    }
  }
  for (const field of ['finalizers', 'ownerReferences']) {
    const value = present[field];
    if (value !== undefined && !Array.isArray(value)) {
      throw cannotDecode(field, 'a list');
    }
  }
  delete present.selfLink;
  return present as Partial<ObjectMeta>;
}

const isKey = (key: string) => {
  const slash = key.indexOf('/');
  const prefix = slash < 0 ? undefined : key.slice(0, slash);
  const name = key.slice(slash + 1);
  return (
    LABEL_NAME.test(name) &&
    name.length <= 63 &&
    (prefix === undefined || (SUBDOMAIN.test(prefix) && prefix.length <= 253))
  );
};

const keyErrors = (
  field: string,
  map: Record<string, string> | undefined,
): FieldError[] =>
  Object.keys(map ?? {})
    .filter(key => !isKey(key))
    .map(key => ({ type: 'Invalid', field, value: key, detail: LABEL_RULE }));

function nameErrors(kind: ResourceKind, name: string): FieldError[] {
  const field = 'metadata.name';
  // RBAC names may contain colons. Only characters that break a URL path are refused.
  if (kind.group === 'rbac.authorization.k8s.io') {
    return name === '.' || name === '..' || /[/%]/.test(name)
      ? [
          {
            type: 'Invalid',
            field,
            value: name,
            detail: "must not contain '/' or '%'",
          },
        ]
      : [];
  }
  const isNamespace = kind.kind === 'Namespace' && kind.group === '';
  const max = isNamespace ? 63 : 253;
  const valid = SUBDOMAIN.test(name) && !(isNamespace && name.includes('.'));
  if (valid && name.length <= max) return [];
  const detail = `must be at most ${max} lower case letters, digits${
    isNamespace ? '' : ', "."'
  } and "-", with a letter or digit at both ends`;
  return [{ type: 'Invalid', field, value: name, detail }];
}

function ownerErrors(metadata: Partial<ObjectMeta>): FieldError[] {
  const owners = metadata.ownerReferences ?? [];
  const missing = owners.flatMap(owner =>
    (['apiVersion', 'kind', 'name', 'uid'] as const)
      .filter(
        field => typeof owner?.[field] !== 'string' || owner[field] === '',
      )
      .map((field): FieldError => ({
        type: 'Invalid',
        field: `metadata.ownerReferences.${field}`,
        detail: 'must be set',
      })),
  );
  const controllers = owners.filter(owner => owner?.controller);
  if (controllers.length < 2) return missing;
  return [
    ...missing,
    {
      type: 'Invalid',
      field: 'metadata.ownerReferences',
      detail: 'at most one may have controller: true',
    },
  ];
}

const bytes = (map: Record<string, string> | undefined) =>
  Object.entries(map ?? {}).reduce(
    (sum, [key, value]) => sum + key.length + Buffer.byteLength(value),
    0,
  );

/** Returns errors in the name, labels, annotations and owners. */
export function metadataErrors(
  kind: ResourceKind,
  object: NewKubeObject,
): FieldError[] {
  const { metadata } = object;
  const badValues = Object.values(metadata.labels ?? {}).filter(
    value => value !== '' && (!LABEL_NAME.test(value) || value.length > 63),
  );
  return [
    ...nameErrors(kind, metadata.name ?? ''),
    ...keyErrors('metadata.labels', metadata.labels),
    ...badValues.map((value): FieldError => ({
      type: 'Invalid',
      field: 'metadata.labels',
      value,
      detail: LABEL_RULE,
    })),
    ...keyErrors(
      'metadata.annotations',
      Object.fromEntries(
        Object.keys(metadata.annotations ?? {}).map(key => [
          key.toLowerCase(),
          '',
        ]),
      ),
    ),
    ...(bytes(metadata.annotations) > MAX_ANNOTATION_BYTES
      ? [
          {
            type: 'TooLong',
            field: 'metadata.annotations',
            detail: `must be at most ${MAX_ANNOTATION_BYTES} bytes`,
          } as const,
        ]
      : []),
    ...ownerErrors(metadata),
  ];
}
