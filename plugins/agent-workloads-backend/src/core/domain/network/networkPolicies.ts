import { BlockList, isIPv6 } from 'node:net';
import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';

export type PodLabels = Readonly<Record<string, unknown>>;

interface LabelSelector {
  matchLabels?: Record<string, string>;
  matchExpressions?: Array<{
    key: string;
    operator: string;
    values?: string[];
  }>;
}

interface EgressRule {
  to?: Array<{ ipBlock?: { cidr: string; except?: string[] } }>;
  ports?: Array<{
    port?: number | string;
    endPort?: number;
    protocol?: string;
  }>;
}

/** The fields of a NetworkPolicy that decide where pods can connect. */
export interface NetworkPolicy {
  metadata: ObjectMeta;
  spec: {
    podSelector?: LabelSelector;
    policyTypes?: string[];
    egress?: EgressRule[] | null;
  };
}

/** Argo gives every pod of a run this label. */
export const WORKFLOW_LABEL = 'workflows.argoproj.io/workflow';

function selects(
  { matchLabels = {}, matchExpressions = [] }: LabelSelector,
  labels: PodLabels,
): boolean {
  return (
    Object.entries(matchLabels).every(
      ([key, value]) => labels[key] === value,
    ) &&
    matchExpressions.every(({ key, operator, values = [] }) => {
      if (operator === 'Exists') return key in labels;
      if (operator === 'DoesNotExist') return !(key in labels);
      const isListed = values.some(value => value === labels[key]);
      return operator === 'In' ? isListed : !isListed;
    })
  );
}

/** The policies that limit a step's connections. Without any, Kubernetes allows all of them. */
export function listEgressPolicies(
  policies: readonly NetworkPolicy[],
  labels: PodLabels,
): NetworkPolicy[] {
  return policies.filter(
    ({ spec: { policyTypes = [], podSelector = {} } }) =>
      policyTypes.includes('Egress') &&
      selects(podSelector, { [WORKFLOW_LABEL]: '', ...labels }),
  );
}

const getFamily = (address: string) => (isIPv6(address) ? 'ipv6' : 'ipv4');

function contains(cidr: string, address: string): boolean {
  const [network = '', prefix] = cidr.split('/');
  // BlockList would map an IPv4 address into ::/0.
  if (getFamily(network) !== getFamily(address)) return false;
  const range = new BlockList();
  range.addSubnet(network, Number(prefix), getFamily(network));
  return range.check(address, getFamily(address));
}

/** Whether a step may open a TCP connection to an address that is not a pod's. */
export function allowsAddress(
  policies: readonly NetworkPolicy[],
  labels: PodLabels,
  target: { address: string; port: number },
): boolean {
  const hasAddress = ({ to = [] }: EgressRule) =>
    to.length === 0 ||
    to.some(
      ({ ipBlock }) =>
        ipBlock &&
        contains(ipBlock.cidr, target.address) &&
        !ipBlock.except?.some(cidr => contains(cidr, target.address)),
    );
  const hasPort = ({ ports = [] }: EgressRule) =>
    ports.length === 0 ||
    ports.some(
      ({ port, endPort = port, protocol = 'TCP' }) =>
        protocol === 'TCP' &&
        (port === undefined ||
          (Number(port) <= target.port && target.port <= Number(endPort))),
    );
  const limiting = listEgressPolicies(policies, labels);
  return (
    limiting.length === 0 ||
    limiting.some(({ spec }) =>
      spec.egress?.some(rule => hasAddress(rule) && hasPort(rule)),
    )
  );
}

/** True for a public range that is larger than any one service's. */
function isInternet(cidr: string): boolean {
  const [network = '', length] = cidr.split('/');
  const prefix = Number(length);
  const isInside = (range: string) =>
    contains(range, network) && prefix >= Number(range.split('/')[1]);
  return (
    prefix <= (isIPv6(network) ? 16 : 8) &&
    !['10.0.0.0/8', '127.0.0.0/8', '240.0.0.0/4', 'fc00::/6'].some(isInside)
  );
}

export function opensInternet({ spec }: NetworkPolicy): boolean {
  return (spec.egress ?? []).some(
    ({ to = [] }) =>
      to.length === 0 ||
      to.some(({ ipBlock }) => ipBlock && isInternet(ipBlock.cidr)),
  );
}
