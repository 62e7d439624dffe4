import {
  isInternetRange,
  type ObjectMeta,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

export type PodLabels = Readonly<Record<string, unknown>>;

interface LabelSelector {
  matchLabels?: Record<string, string>;
  matchExpressions?: Array<{
    key: string;
    operator: string;
    values?: string[];
  }>;
}

export interface EgressRule {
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

export function opensInternet({ spec }: NetworkPolicy): boolean {
  return (spec.egress ?? []).some(
    ({ to = [] }) =>
      to.length === 0 ||
      to.some(({ ipBlock }) => ipBlock && isInternetRange(ipBlock.cidr)),
  );
}
