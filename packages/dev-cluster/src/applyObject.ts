import { BUILT_IN_KINDS, type KubeObject } from './store';

const FIELD_MANAGER = 'agent-workloads-dev-cluster';

function pathOf({ apiVersion, kind, metadata }: KubeObject): string {
  const known = BUILT_IN_KINDS.find(
    one =>
      one.kind === kind &&
      [one.group, one.version].filter(Boolean).join('/') === apiVersion,
  );
  if (!known) {
    throw new Error(
      `The environment holds a ${kind} (${apiVersion}), which the embedded cluster does not serve.`,
    );
  }
  const { namespace, name } = metadata;
  const root = known.group ? `/apis/${known.group}` : '/api';
  const scope = known.namespaced && namespace ? `namespaces/${namespace}/` : '';
  return `${root}/${known.version}/${scope}${known.plural}/${name}`;
}

/** Creates or changes an object with server-side apply, through the API server, which checks it. */
export async function applyObject(
  server: string,
  object: KubeObject,
): Promise<void> {
  const query = `fieldManager=${FIELD_MANAGER}&force=true`;
  const response = await fetch(`${server}${pathOf(object)}?${query}`, {
    method: 'PATCH',
    headers: { 'content-type': 'application/apply-patch+yaml' },
    body: JSON.stringify(object),
  });
  if (response.ok) return;
  throw new Error(
    `The embedded API server refused ${object.kind} ${object.metadata.name}: ${
      response.status
    } ${await response.text()}`,
  );
}

/** A ConfigMap or Secret with the values that people gave its keys with kubectl. Other objects stay as they are. */
export async function withEdits(
  server: string,
  object: KubeObject,
): Promise<KubeObject> {
  if (!['ConfigMap', 'Secret'].includes(object.kind)) return object;
  const response = await fetch(`${server}${pathOf(object)}`);
  if (response.status === 404) return object;
  if (!response.ok)
    throw new Error(
      `The embedded API server did not give the ${object.kind} ${object.metadata.name}: ${response.status}`,
    );
  const live = (await response.json()) as {
    metadata: {
      managedFields?: Array<{
        manager: string;
        fieldsV1: { 'f:data'?: object; 'f:stringData'?: object };
      }>;
    };
    data?: Record<string, string>;
  };
  const isEdited = (key: string) =>
    live.metadata.managedFields?.some(
      ({ manager, fieldsV1 }) =>
        manager.startsWith('kubectl') &&
        `f:${key}` in { ...fieldsV1['f:data'], ...fieldsV1['f:stringData'] },
    );
  const edits = Object.entries(live.data ?? {}).filter(([key]) =>
    isEdited(key),
  );
  return {
    ...object,
    data: { ...(object.data as object), ...Object.fromEntries(edits) },
  };
}
