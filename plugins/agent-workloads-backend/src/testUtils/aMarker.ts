import { KubeApiError } from '../core/kube/errors';
import type { KubeRequest } from '../core/kube/KubeHttp';
import { KubeRestoreMarker } from '../core/kube/KubeRestoreMarker';
import type { Lease } from '../core/kube/InstanceIdentity';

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
