import { z } from 'zod';
import { CIDR, DNS_LABEL, list, object, port, text } from './valueSchemas';

/**
 * The settings from which a pipeline environment's NetworkPolicies are rendered, such as the DNS servers and IP
 * ranges that its pods may reach.
 * @public
 */
export interface NetworkValues {
  /** `legacy` renders the rules of 0.3.0 and earlier, which leave ports open to every address. Default: `strict`. */
  networkRules: 'strict' | 'legacy';
  /**
   * The ports of the Kubernetes API server's endpoints, for `strict` rules. If empty, the discovered ports are used,
   * or else 443 and 6443.
   */
  apiServerPorts: number[];
  /** The API server's endpoints when the template ran. `apiServerCidrs` and `apiServerPorts` take precedence. */
  discoveredApiServer: { cidrs: string[]; ports: number[] };
  /** The DNS resolvers that pods may reach, each as a preset name, a CIDR or a namespace. */
  dnsPeers: Array<
    | string
    | { cidr: string; port: number }
    | { namespace: string; port: number }
  >;
  /**
   * The IP ranges of an S3 server outside the cluster, for `strict` rules. If empty, and the server's URL has a host
   * name, its port is open to all public addresses.
   */
  s3Cidrs: string[];
  /** The IP ranges of a PostgreSQL server outside the cluster. An empty list acts as in `s3Cidrs`. */
  postgresCidrs: string[];
  /** The IP ranges of a Browserless server outside the cluster. An empty list acts as in `s3Cidrs`. */
  browserlessCidrs: string[];
  /** The IP ranges of a model gateway outside the cluster. An empty list acts as in `s3Cidrs`. */
  litellmCidrs: string[];
  /** Whether the trial run tests isolation. */
  testIsolation: boolean;
  /** Whether steps count as isolated only after a trial run has shown it. */
  requireTrial: boolean;
}

export const DNS_PRESETS = [
  'kube-dns',
  'openshift',
  'gke-cloud-dns',
  'eks-auto-mode',
  'aks-local-dns',
] as const;

const ports = z.array(port, 'must be a list of ports').max(10).default([]);
const enabled = z.boolean('must be true or false').default(true);

const dnsPeer = z.union(
  [
    z.enum(DNS_PRESETS),
    z.strictObject({ cidr: text(CIDR), port: port.default(53) }),
    z.strictObject({ namespace: text(DNS_LABEL), port: port.default(53) }),
  ],
  `must be one of ${DNS_PRESETS.join(
    ', ',
  )}, or an object with either cidr or namespace, and optionally port`,
);

export const NETWORK_FIELDS = {
  networkRules: z
    .enum(['strict', 'legacy'], 'must be strict or legacy')
    .default('strict'),
  serviceNamespaces: list(DNS_LABEL),
  serviceCidrs: list(CIDR),
  apiServerCidrs: list(CIDR),
  apiServerPorts: ports,
  discoveredApiServer: object({ cidrs: list(CIDR), ports }),
  dnsPeers: z
    .array(dnsPeer, 'must be a list, e.g. [openshift]')
    .min(1, 'must name at least one resolver')
    .default(['kube-dns']),
  s3Cidrs: list(CIDR),
  postgresCidrs: list(CIDR),
  browserlessCidrs: list(CIDR),
  litellmCidrs: list(CIDR),
  testIsolation: enabled,
  requireTrial: enabled,
};
