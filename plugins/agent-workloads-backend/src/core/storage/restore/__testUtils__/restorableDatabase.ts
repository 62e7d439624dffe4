import type { Knex } from 'knex';
import { KubeApiError } from '../../../kube/errors';
import type { KubeRequest } from '../../../kube/KubeHttp';
import { KubeRestoreMarker } from '../../../kube/KubeRestoreMarker';
import type { Lease } from '../../../kube/InstanceIdentity';

const TABLES = [
  ...['attempts', 'requests', 'portal_gates', 'portal_actions'],
  ...['rule_passes', 'rule_pipelines', 'restore_markers'],
  ...['usage_steps', 'usage_days', 'usage_losses', 'budget_months'],
];

/** Copies the database. Returns a function that puts the copy back. */
export async function backUp(db: Knex): Promise<() => Promise<void>> {
  const copy = await Promise.all(TABLES.map(table => db(table).select()));
  return async () => {
    await lose(db);
    for (const [index, table] of TABLES.entries())
      for (const row of copy[index] ?? []) await db(table).insert(row);
  };
}

/** Leaves empty tables, as the migrations make them in a new database. */
export async function lose(db: Knex): Promise<void> {
  for (const table of TABLES) await db(table).delete();
}

/** An API server that stores one Lease. `before` runs before each request, and can make it fail. */
export function aMarker() {
  const api: { lease?: Lease; before?(method: string): unknown } = {};
  let version = 0;
  const request = async <T>({ method = 'GET', body }: KubeRequest) => {
    await api.before?.(method);
    if (method === 'GET') return { items: api.lease ? [api.lease] : [] } as T;
    const { metadata } = body as Lease;
    if (metadata.resourceVersion !== api.lease?.metadata.resourceVersion)
      throw new KubeApiError({ statusCode: 409, status: {} });
    version += 1;
    api.lease = { metadata: { ...metadata, resourceVersion: `${version}` } };
    return api.lease as T;
  };
  const at = { namespace: 'system', name: 'agent-workloads-default' };
  const assertOwner = async () => {};
  return {
    api,
    marker: new KubeRestoreMarker({ http: { request }, at, assertOwner }),
  };
}
