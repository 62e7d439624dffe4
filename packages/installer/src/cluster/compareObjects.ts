/** Compares an object in the cluster with a manifest. */
import { toUser } from './identity';
import type { KubeObject } from './Kubectl';

/** The fields that say what our objects do. Kubernetes fills the others, such as a token's `data`. */
const CONTENT = ['spec', 'rules', 'roleRef', 'subjects'] as const;
/** What the API server adds to them. */
const DEFAULTS = new Map([
  ['conversion', '{"strategy":"None"}'],
  ['finalizers', '["kubernetes"]'],
  ['matchPolicy', '"Equivalent"'],
  ['scope', '"*"'],
]);
const GITOPS_KEYS =
  /^(argocd\.argoproj\.io|kustomize\.toolkit\.fluxcd\.io|meta\.helm\.sh)\/|^app\.kubernetes\.io\/instance$/;
export const VERSION_LABEL = 'app.kubernetes.io/version';
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null;

const isEmpty = (value: unknown): boolean =>
  isObject(value) ? Object.values(value).every(isEmpty) : !value;

function isSameValue(
  live: unknown,
  shipped: unknown,
  key: string = '',
): boolean {
  if (live === undefined) return isEmpty(shipped);
  if (shipped === undefined)
    return (
      isEmpty(live) ||
      DEFAULTS.get(key) === JSON.stringify(live) ||
      (isObject(live) && !Array.isArray(live) && isSameValue(live, {}))
    );
  if (!isObject(live) || !isObject(shipped))
    return String(live) === String(shipped);
  if (Array.isArray(live) && live.length !== shipped.length) return false;
  return Object.keys({ ...live, ...shipped }).every(name =>
    isSameValue(live[name], shipped[name], name),
  );
}

const listMarks = ({ metadata }: KubeObject): Record<string, string> => ({
  ...metadata.labels,
  ...metadata.annotations,
});

export const hasContent = (live: KubeObject, shipped: KubeObject): boolean =>
  CONTENT.every(key =>
    key === 'subjects'
      ? isSameValue(live.subjects?.map(toUser), shipped.subjects?.map(toUser))
      : isSameValue(live[key], shipped[key]),
  );

export const hasSameMark = (
  live: KubeObject,
  version: KubeObject,
  key: string,
): boolean => listMarks(live)[key] === listMarks(version)[key];

export const hasMarks = (live: KubeObject, shipped: KubeObject): boolean =>
  Object.entries(listMarks(shipped)).every(
    ([key, value]) => listMarks(live)[key] === value,
  );

/** The shipped labels and annotations that somebody has changed or removed, such as an environment's owner. */
export const listEditedMarks = (
  live: KubeObject,
  shipped: KubeObject,
  versions: KubeObject[],
): string[] =>
  Object.keys(listMarks(shipped)).filter(key => {
    // Without a history, a missing one counts as new.
    if (!(key in listMarks(live)) && versions.length === 0) return false;
    return ![shipped, ...versions].some(one => hasSameMark(live, one, key));
  });

export function withLiveMarks(
  shipped: KubeObject,
  live: KubeObject,
  keys: string[],
): KubeObject {
  const metadata = structuredClone(shipped.metadata);
  for (const marks of [metadata.labels ?? {}, metadata.annotations ?? {}])
    for (const key of keys.filter(one => one in marks)) {
      const value = listMarks(live)[key];
      if (value === undefined) delete marks[key];
      else marks[key] = value;
    }
  return { ...shipped, metadata };
}

/** The labels and annotations that came with `kubectl apply`, which the next one would remove. */
export const listDroppedMarks = (
  live: KubeObject,
  shipped: KubeObject,
): string[] =>
  (live.metadata.managedFields ?? [])
    .filter(({ manager }) => /^kubectl(-client-side-apply)?$/.test(manager))
    .flatMap(({ fieldsV1 }) =>
      Object.keys({
        ...fieldsV1?.['f:metadata']?.['f:labels'],
        ...fieldsV1?.['f:metadata']?.['f:annotations'],
      }),
    )
    .map(field => field.slice('f:'.length))
    .filter(
      key =>
        ![
          '',
          VERSION_LABEL,
          LAST_APPLIED,
          'kubernetes.io/metadata.name',
        ].includes(key) && !(key in listMarks(shipped)),
    );

/** The tool other than kubectl and the backend that manages the object, or the label that it left. */
export const findManager = (live: KubeObject): string | undefined =>
  live.metadata.managedFields?.find(
    ({ manager, fieldsV1 = {} }) =>
      !/^kubectl|^agent-workloads-|^before-first-apply$/.test(manager) &&
      CONTENT.some(key => `f:${key}` in fieldsV1),
  )?.manager ?? Object.keys(listMarks(live)).find(key => GITOPS_KEYS.test(key));
