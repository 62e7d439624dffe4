import type { EnvironmentValues } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { z } from 'zod';
import type { Manifest } from '../apply/manifests';

/** Every environment can connect to these. */
const DEFAULT_EGRESS_CIDRS = ['0.0.0.0/0', '::/0', '169.254.20.10/32'];
const VALUES_ANNOTATION = 'agent-workloads.io/network-values';

interface Peer {
  ipBlock?: { cidr: string };
  namespaceSelector?: { matchLabels?: Record<string, string> };
}

const texts = z.array(z.string()).default([]);
const recordedValues = z.object({
  serviceNamespaces: texts,
  serviceCidrs: texts,
  apiServerCidrs: texts,
  apiServerPorts: z.array(z.number()).default([]),
  dnsPeers: z.array(
    z.union([
      z.string(),
      z.object({ cidr: z.string(), port: z.number() }),
      z.object({ namespace: z.string(), port: z.number() }),
    ]),
  ),
  s3Cidrs: texts,
  postgresCidrs: texts,
  browserlessCidrs: texts,
  litellmCidrs: texts,
});

type NetworkValues = Partial<
  Pick<
    EnvironmentValues,
    keyof z.output<typeof recordedValues> | 'networkRules'
  >
>;

function readRecordedValues({ metadata }: Manifest): NetworkValues[] {
  try {
    return [
      recordedValues.parse(
        JSON.parse(metadata.annotations?.[VALUES_ANNOTATION] ?? ''),
      ),
    ];
  } catch {
    // The peers themselves are read instead, and the form reports a manual edit.
    return [];
  }
}

function readPeers(policies: readonly Manifest[]) {
  const peers = policies
    .flatMap(
      ({ spec }) => (spec as { egress?: Array<{ to?: Peer[] }> }).egress ?? [],
    )
    .flatMap(({ to = [] }) => to);
  const cidrs = peers
    .flatMap(({ ipBlock }) => ipBlock?.cidr ?? [])
    .filter(cidr => !DEFAULT_EGRESS_CIDRS.includes(cidr));
  const namespaces = peers
    .flatMap(
      ({ namespaceSelector }) =>
        namespaceSelector?.matchLabels?.['kubernetes.io/metadata.name'] ?? [],
    )
    .filter(name => name !== 'kube-system');
  return { cidrs: [...new Set(cidrs)], namespaces: [...new Set(namespaces)] };
}

/** Strict rules record their values, because a peer doesn't show which value it came from. Legacy rules have only three. */
export function extractNetworkValues(
  policies: readonly Manifest[],
): NetworkValues {
  const [recorded] = policies.flatMap(readRecordedValues);
  if (recorded) return { ...recorded, networkRules: 'strict' };
  const isForApi = ({ metadata }: Manifest) =>
    metadata.name === 'runs-to-api-server';
  const services = readPeers(
    policies.filter(
      policy => !isForApi(policy) && policy.metadata.name !== 's3-credentials',
    ),
  );
  return {
    networkRules: 'legacy',
    apiServerCidrs: readPeers(policies.filter(isForApi)).cidrs,
    serviceCidrs: services.cidrs,
    serviceNamespaces: services.namespaces,
  };
}
