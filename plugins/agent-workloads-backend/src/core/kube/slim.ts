import { sha256Hex } from '../domain/digest';

/** Parts of a Workflow's status that are equal in all runs of a pipeline. */
const SHARED = ['storedWorkflowTemplateSpec', 'storedTemplates'] as const;
const MAX_KNOWN = 10_000;
const shared = new Map<string, WeakRef<object>>();

interface Stored {
  metadata: { managedFields?: object };
  status?: Partial<Record<(typeof SHARED)[number], object>>;
}

/**
 * Takes from a new object what no cache needs: who wrote which field, and copies of what many runs have. An API server
 * keeps `managedFields` if an update does not have them.
 */
export function slim<T extends { metadata: object }>(object: T): T {
  const { metadata, status = {} }: Stored = object;
  metadata.managedFields = undefined;
  for (const part of SHARED) {
    const value = status[part];
    if (value) status[part] = onceOf(value);
  }
  return object;
}

function onceOf(value: object): object {
  const key = sha256Hex(JSON.stringify(value));
  const same = shared.get(key)?.deref();
  if (same) return same;
  if (shared.size > MAX_KNOWN) shared.clear();
  shared.set(key, new WeakRef(value));
  return value;
}
