import { hostOf } from './noProxy';

const DEFAULT_PORTS = new Map([
  ['http:', 80],
  ['ws:', 80],
  ['https:', 443],
  ['wss:', 443],
  ['postgresql:', 5432],
  ['postgres:', 5432],
]);

export function portOf(address: string): number {
  if (!address) return 0;
  const { port, protocol } = new URL(address);
  return Number(port) || (DEFAULT_PORTS.get(protocol) ?? 0);
}

/** Where a URL points, as far as its text tells. A name outside the cluster has neither field. */
export interface EndpointLocation {
  cidr?: string;
  namespace?: string;
}

/** Never resolves a name: its addresses can change, and pods may get other answers than the backend. */
export function locateEndpoint(
  url: string,
  values: { namespace: string; serviceNamespaces: readonly string[] },
): EndpointLocation {
  const host = hostOf(url).toLowerCase().replace(/\.$/, '');
  if (host.includes(':')) return { cidr: `${host}/128` };
  if (/^\d+(\.\d+){3}$/.test(host)) return { cidr: `${host}/32` };
  if (!host.includes('.')) return { namespace: values.namespace };
  const [, qualified] = /\.([^.]+)\.svc(\.cluster\.local)?$/.exec(host) ?? [];
  if (qualified) return { namespace: qualified };
  // `minio.storage` and `minio.storage.svc.corp` could be public names too, unless that namespace is known.
  const [, short = ''] = /^[^.]+\.([^.]+)(\.svc\..+)?$/.exec(host) ?? [];
  return [values.namespace, ...values.serviceNamespaces].includes(short)
    ? { namespace: short }
    : {};
}
