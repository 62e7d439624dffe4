import { LABELS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { computeDigest } from '../../digest';
import {
  listEgressPolicies,
  opensInternet,
  type NetworkPolicy,
  type PodLabels,
} from './networkPolicies';

/** What an environment's Namespace says about its network. The namespace's editors can't change it. */
export interface NetworkSettings {
  hasStrictRules: boolean;
  requiresTrial: boolean;
  /** A rule for a service also lets steps reach the corporate proxy. */
  exposesProxy: boolean;
}

/** A trial run has shown that the cluster enforces these rules. */
export interface IsolationProof {
  rulesDigest: string;
  /** When the first such trial started, by the cluster's clock. */
  since: string;
}

export interface IsolationFacts {
  settings: NetworkSettings;
  policies: readonly NetworkPolicy[];
  proof: IsolationProof | undefined;
}

/** The labels that the template's rules give a meaning, except for internet access. */
const STEP_LABELS: readonly PodLabels[] = [
  {},
  { [LABELS.reachesModel]: 'true' },
  ...['scraper', 'screenshot', 'checkout'].map(step => ({
    'agent-workloads.io/step': step,
  })),
];

const VALUE_BY_POLICY = new Map([
  ['runs-to-api-server', 'apiServerCidrs'],
  ['runs-to-s3', 's3Cidrs'],
  ['s3-credentials', 's3Identity.cidrs'],
  ['scraper-to-postgres', 'postgresCidrs'],
  ['screenshot-and-browser', 'browserlessCidrs'],
  ['steps-to-model', 'litellmCidrs'],
]);

export function readNetworkSettings(
  labels: Readonly<Record<string, string>> = {},
): NetworkSettings {
  return {
    hasStrictRules: labels['agent-workloads.io/network-rules'] === 'strict',
    requiresTrial: labels['agent-workloads.io/require-trial'] === 'true',
    exposesProxy: labels['agent-workloads.io/exposes-proxy'] === 'true',
  };
}

/** Also changes if a policy is edited and then restored, or if the namespace is created again. */
export function computeRulesDigest(policies: readonly NetworkPolicy[]): string {
  return computeDigest(
    Object.fromEntries(
      policies.map(({ metadata, spec }) => [
        `${metadata.uid}/${metadata.generation}`,
        spec,
      ]),
    ),
  );
}

/** How steps without internet access can reach it anyway, and what closes each way. */
export function listInternetGaps(
  { settings, policies }: Omit<IsolationFacts, 'proof'>,
  steps: readonly PodLabels[] = [],
): string[] {
  const limits = [...STEP_LABELS, ...steps].map(labels =>
    listEgressPolicies(policies, labels),
  );
  if (limits.some(({ length }) => length === 0))
    return ['No NetworkPolicy limits the steps. Apply the environment again'];
  const gaps = [...new Set(limits.flat())]
    .filter(opensInternet)
    .map(({ metadata: { name } }) => {
      const value = VALUE_BY_POLICY.get(name);
      const fix = value
        ? `Set ${value} to the service's IP ranges, and change the environment`
        : 'Narrow or remove it';
      return `The NetworkPolicy ${name} is open to public addresses. ${fix}`;
    });
  if (settings.exposesProxy)
    gaps.push(
      "A service's rule also opens the proxy. Add the model to noProxy, and keep the proxy off the services' namespaces and ports",
    );
  return gaps;
}

/** Why the steps of an environment, or those of one run, don't count as isolated. Undefined if they do. */
export function findIsolationProblem(
  facts: IsolationFacts,
  run?: IsolatedSteps,
): string | undefined {
  const { proof, policies } = facts;
  const [gap] = listInternetGaps(facts, run?.steps);
  if (gap) return gap;
  const test = 'Select "Test this environment" on its catalog page';
  if (!proof)
    return `No trial run has shown that the environment is isolated. ${test}`;
  if (proof.rulesDigest !== computeRulesDigest(policies))
    return `The environment's network rules changed after its trial run. ${test}`;
  if (run && Date.parse(run.createdAt) < Date.parse(proof.since))
    return "This run started before the environment's trial run. New runs count as isolated";
  return undefined;
}

/** The steps before a gate, if their labels say that their model can't have read the internet. */
export interface IsolatedSteps {
  /** When their run was created. */
  createdAt: string;
  steps: readonly PodLabels[];
}
