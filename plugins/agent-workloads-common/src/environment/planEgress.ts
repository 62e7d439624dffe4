import { locateEndpoint, portOf } from './endpoints';
import type { DNS_PRESETS, NetworkValues } from './networkValues';
import { hostOf, isInNoProxy, noProxyOf } from './noProxy';
import type { PlatformValues } from './platformValues';

export interface EgressInput
  extends NetworkValues, Pick<PlatformValues, 's3Identity'> {
  namespace: string;
  serviceNamespaces: string[];
  serviceCidrs: string[];
  apiServerCidrs: string[];
  s3Endpoint: string;
  postgresDsn: string;
  browserlessUrl: string;
  litellmUrl: string;
  proxyUrl: string;
  noProxy: string;
  allowedHosts: string;
}

/** What the network policies must allow so that a pod reaches one service. */
export interface Destination {
  /** The service's addresses are unknown, so its port is open to all public ones. */
  isPublic: boolean;
  cidrs: string[];
  port: number;
  /** Open on all ports, because the port of a pod differs from that of its Service. */
  namespaces: string[];
}

interface Resolver {
  namespace?: string;
  podLabels?: Record<string, string>;
  cidrs?: string[];
  port: number;
}

export interface Egress {
  dns: Resolver[];
  apiServer: { cidrs: string[]; ports: number[]; isDiscovered: boolean };
  s3: Destination;
  s3Credentials?: Destination;
  postgres: Destination;
  browserless: Destination;
  litellm: Destination;
  proxy: Destination;
  /** A step without internet access can reach the proxy. */
  exposesProxy: boolean;
}

const NODE_LOCAL_DNS = '169.254.20.10/32';
const KUBE_DNS: Resolver = {
  namespace: 'kube-system',
  podLabels: { 'k8s-app': 'kube-dns' },
  cidrs: [NODE_LOCAL_DNS],
  port: 53,
};

const RESOLVERS: Record<string, Resolver[]> = {
  // On GKE's Dataplane V2, the cache on each node is an ordinary pod.
  'kube-dns': [
    KUBE_DNS,
    {
      namespace: 'kube-system',
      podLabels: { 'k8s-app': 'node-local-dns' },
      port: 53,
    },
  ],
  openshift: [{ namespace: 'openshift-dns', port: 5353 }],
  'gke-cloud-dns': [
    { cidrs: ['169.254.169.254/32', NODE_LOCAL_DNS], port: 53 },
  ],
  // The tenth address of the two service ranges that EKS chooses from.
  'eks-auto-mode': [
    { ...KUBE_DNS, cidrs: ['10.100.0.10/32', '172.20.0.10/32'] },
  ],
  'aks-local-dns': [
    {
      ...KUBE_DNS,
      cidrs: ['169.254.10.10/32', '169.254.10.11/32'],
    },
  ],
} satisfies Record<(typeof DNS_PRESETS)[number], Resolver[]>;

const USUAL_API_PORTS = [443, 6443];

function toResolvers(peer: NetworkValues['dnsPeers'][number]): Resolver[] {
  if (typeof peer === 'string') return RESOLVERS[peer] ?? [];
  return ['cidr' in peer ? { cidrs: [peer.cidr], port: peer.port } : peer];
}

function planApiServer(values: EgressInput): Egress['apiServer'] {
  const { apiServerCidrs, apiServerPorts, discoveredApiServer } = values;
  const isDiscovered =
    apiServerCidrs.length === 0 && discoveredApiServer.cidrs.length > 0;
  return {
    cidrs: isDiscovered ? discoveredApiServer.cidrs : apiServerCidrs,
    ports:
      [apiServerPorts, discoveredApiServer.ports].find(
        ports => ports.length > 0,
      ) ?? USUAL_API_PORTS,
    isDiscovered,
  };
}

function planDestination(
  url: string,
  knownCidrs: string[],
  values: EgressInput,
): Destination {
  const { cidr, namespace } = locateEndpoint(url, values);
  const cidrs = cidr ? [cidr, ...knownCidrs] : knownCidrs;
  // A step that reaches the proxy reaches the internet.
  const proxyNamespace =
    values.proxyUrl && locateEndpoint(values.proxyUrl, values).namespace;
  return {
    isPublic: namespace === undefined && cidrs.length === 0,
    cidrs: [...new Set([...cidrs, ...values.serviceCidrs])],
    port: portOf(url),
    namespaces: values.serviceNamespaces.filter(
      name => name === namespace || name !== proxyNamespace,
    ),
  };
}

function exposesProxy(values: EgressInput): boolean {
  const { proxyUrl, litellmUrl, s3Identity } = values;
  if (!proxyUrl) return false;
  if (litellmUrl && !isInNoProxy(hostOf(litellmUrl), noProxyOf(values)))
    return true;
  const { namespace } = locateEndpoint(proxyUrl, values);
  return [
    values.s3Endpoint,
    s3Identity?.credentialsUrl,
    values.postgresDsn,
    values.browserlessUrl,
    litellmUrl,
  ].some(url => {
    if (!url) return false;
    return namespace
      ? namespace === locateEndpoint(url, values).namespace
      : portOf(url) === portOf(proxyUrl);
  });
}

/** Decides where the pods of an environment may connect. The skeleton's `network.yaml` renders the result. */
export function planEgress(values: EgressInput): Egress {
  const { s3Identity } = values;
  const isStrict = values.networkRules === 'strict';
  const plan = (url: string, cidrs: string[]): Destination =>
    isStrict
      ? planDestination(url, cidrs, values)
      : {
          isPublic: true,
          cidrs: values.serviceCidrs,
          port: portOf(url),
          namespaces: values.serviceNamespaces,
        };
  return {
    dns: isStrict ? values.dnsPeers.flatMap(toResolvers) : [KUBE_DNS],
    apiServer: isStrict
      ? planApiServer(values)
      : {
          cidrs: values.apiServerCidrs,
          ports: USUAL_API_PORTS,
          isDiscovered: false,
        },
    s3: plan(values.s3Endpoint, values.s3Cidrs),
    s3Credentials:
      s3Identity &&
      planDestination(s3Identity.credentialsUrl, s3Identity.cidrs, values),
    postgres: plan(values.postgresDsn, values.postgresCidrs),
    browserless: plan(values.browserlessUrl, values.browserlessCidrs),
    litellm: plan(values.litellmUrl, values.litellmCidrs),
    proxy: plan(values.proxyUrl, []),
    exposesProxy: isStrict && exposesProxy(values),
  };
}
