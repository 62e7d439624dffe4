import { splitUrls } from './changeValues';

/** Reached without the company's proxy in every environment. */
const INSIDE = ['localhost', '127.0.0.1', '::1', '.svc', '.cluster.local'];

/** Values of an environment. */
interface Places {
  namespace: string;
  serviceNamespaces: string[];
  allowedHosts: string;
  s3Endpoint: string;
  browserlessUrl: string;
  litellmUrl: string;
  noProxy: string;
  allowedRepositories?: string;
  gitApiUrl?: string;
  s3Identity?: { credentialsUrl: string };
}

export const hostOf = (url: string) =>
  url && new URL(url).hostname.replace(/^\[|\]$/g, '');

const listed = (text: string) => text.split(/[\s,]+/).filter(Boolean);

/**
 * The variable NO_PROXY of an environment's steps: what people list, and what is inside anyway. Many programs know no
 * address ranges there, so services with a private address are in it themselves.
 */
export function noProxyOf(values: Places): string {
  const { namespace, serviceNamespaces, allowedHosts, noProxy } = values;
  const namespaces = [namespace, ...serviceNamespaces];
  const { allowedRepositories = '', gitApiUrl = '' } = values;
  const gitUrls = [...splitUrls(allowedRepositories), gitApiUrl];
  const isInside = (host: string) =>
    /^[^.]+$|\d$/.test(host) ||
    namespaces.some(name => host.endsWith(`.${name}`));
  return [
    ...new Set([
      ...INSIDE,
      ...[values.s3Endpoint, values.litellmUrl, ...gitUrls]
        .map(hostOf)
        .filter(isInside),
      // The browser connects to the step, so it is inside too.
      hostOf(values.browserlessUrl),
      // Argo connects to it directly, and a step's SDK should too.
      hostOf(values.s3Identity?.credentialsUrl ?? ''),
      ...listed(allowedHosts).map(host => hostOf(`http://${host}`)),
      ...listed(noProxy).map(entry => entry.replace(/^\*/, '')),
    ]),
  ]
    .filter(Boolean)
    .join(',');
}

/** Returns whether a `NO_PROXY` value lists the host or a parent domain. CIDR ranges are not evaluated. @public */
export function isInNoProxy(host: string, noProxy: string): boolean {
  return listed(noProxy).some(entry => {
    const domain = entry.replace(/^\./, '').toLowerCase();
    return host === domain || host.endsWith(`.${domain}`);
  });
}
