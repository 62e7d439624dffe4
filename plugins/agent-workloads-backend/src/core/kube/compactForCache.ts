import { sha256Hex } from '../domain/digest';

/** Parts of a Workflow's status that are equal in all runs of a pipeline. */
const INTERNED_STATUS_FIELDS = [
  'storedWorkflowTemplateSpec',
  'storedTemplates',
] as const;
const MAX_INTERNED_VALUES = 10_000;
const internedValues = new Map<string, WeakRef<object>>();

interface CompactableObject {
  metadata: { managedFields?: object };
  status?: Partial<Record<(typeof INTERNED_STATUS_FIELDS)[number], object>>;
}

/**
 * Strips what no cache needs from a new object: `managedFields`, and duplicates of values that many
 * runs share. The API server keeps `managedFields` if an update omits them.
 */
export function compactForCache<T extends { metadata: object }>(object: T): T {
  const { metadata, status = {} }: CompactableObject = object;
  metadata.managedFields = undefined;
  for (const part of INTERNED_STATUS_FIELDS) {
    const value = status[part];
    if (value) status[part] = intern(value);
  }
  return object;
}

function intern(value: object): object {
  const key = sha256Hex(JSON.stringify(value));
  const same = internedValues.get(key)?.deref();
  if (same) return same;
  if (internedValues.size > MAX_INTERNED_VALUES) internedValues.clear();
  internedValues.set(key, new WeakRef(value));
  return value;
}
