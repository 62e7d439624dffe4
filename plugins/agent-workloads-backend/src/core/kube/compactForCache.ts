import { sha256Hex } from '../domain/digest';
import { managesOwner, OWNER_FIELD_SET } from '../domain/pipeline/handover';

/** Parts of a Workflow's status that are equal in all runs of a pipeline. */
const INTERNED_STATUS_FIELDS = [
  'storedWorkflowTemplateSpec',
  'storedTemplates',
] as const;
const MAX_INTERNED_VALUES = 10_000;
const internedValues = new Map<string, WeakRef<object>>();

type ManagedFields = Array<{
  manager?: string;
  operation?: string;
  time?: string;
  fieldsV1?: unknown;
}>;

interface CompactableObject {
  kind?: string;
  metadata: {
    managedFields?: ManagedFields;
  };
  status?: Partial<Record<(typeof INTERNED_STATUS_FIELDS)[number], object>>;
}

/**
 * Strips what no cache needs from a new object: `managedFields`, and duplicates of values that many
 * runs share. The API server keeps `managedFields` if an update omits them.
 */
export function compactForCache<T extends { metadata: object }>(object: T): T {
  const { kind, metadata, status = {} }: CompactableObject = object;
  metadata.managedFields = compactManagedFields(kind, metadata.managedFields);
  for (const part of INTERNED_STATUS_FIELDS) {
    const value = status[part];
    if (value) status[part] = intern(value);
  }
  return object;
}

/**
 * A template's times tell whether it was edited during a run. A pipeline's managers, and which of them set its owner,
 * decide who may change it. A CronWorkflow's tell who suspended it. Nothing writes these back from the cache.
 */
function compactManagedFields(
  kind: string | undefined,
  entries: ManagedFields | undefined,
): ManagedFields | undefined {
  if (kind === 'ClusterWorkflowTemplate')
    return entries?.map(({ time }) => ({ time }));
  if (kind !== 'WorkflowTemplate' && kind !== 'CronWorkflow') return undefined;
  return entries?.map(entry => ({
    manager: entry.manager,
    operation: entry.operation,
    time: entry.time,
    ...(managesOwner(entry) && { fieldsV1: OWNER_FIELD_SET }),
  }));
}

function intern(value: object): object {
  const key = sha256Hex(JSON.stringify(value));
  const same = internedValues.get(key)?.deref();
  if (same) return same;
  if (internedValues.size > MAX_INTERNED_VALUES) internedValues.clear();
  internedValues.set(key, new WeakRef(value));
  return value;
}
