import {
  CHANGE_PIPELINE,
  type SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  findIsolationProblem,
  listInternetGaps,
  type IsolationProof,
} from '../../core/domain/pipeline/network/isolation';
import { skippedCheck } from '../provisioning';
import { allowsAddress } from './allowsAddress';
import type { EnvironmentNetwork } from './readEnvironmentNetwork';

const API_SERVER = 'The network rules allow the API server';
const ISOLATED = 'Steps without internet access are isolated';
const NOT_ISOLATED = 'Steps without internet access may still reach it';
const UPDATE_RULES =
  'Select "Change this environment", and then "Use the new network rules"';

type Rules = Pick<EnvironmentNetwork, 'settings' | 'policies' | 'apiServer'>;

export const warning = (what: string, reason: string): SetupLine => ({
  what,
  healthy: true,
  warning: true,
  reason,
});

/** Says which of the API server's current endpoints the rules block. */
export function findBlockedApiServer({
  settings,
  policies,
  apiServer,
}: Rules): string | undefined {
  if ('problem' in policies || 'problem' in apiServer) return undefined;
  const { addresses, ports } = apiServer.value;
  const blocked = addresses
    .flatMap(address => ports.map(port => ({ address, port })))
    .filter(target => !allowsAddress(policies.value, {}, target))
    .map(({ address, port }) => `${address} port ${port}`);
  if (blocked.length === 0) return undefined;
  const fix = settings.hasStrictRules
    ? 'Correct apiServerCidrs and apiServerPorts in the cluster\'s values, and select "Change this environment"'
    : UPDATE_RULES;
  return `The API server is at ${blocked.join(
    ', ',
  )}, which the environment's network rules don't allow. Runs hang if the cluster enforces them. ${fix}`;
}

function checkApiServer(rules: Rules): SetupLine[] {
  const { settings, policies, apiServer } = rules;
  if ('problem' in apiServer && settings.hasStrictRules)
    return [skippedCheck(apiServer.problem, API_SERVER)];
  const reason = findBlockedApiServer(rules);
  if (reason) return [{ what: API_SERVER, healthy: false, reason }];
  const isDiscovered =
    'value' in policies &&
    policies.value.some(
      ({ metadata }) => metadata.annotations?.['agent-workloads.io/discovered'],
    );
  return isDiscovered
    ? [
        warning(
          "The API server's addresses were discovered",
          "They change on managed clusters, and runs then hang. Set apiServerCidrs in the cluster's values to the control plane's ranges, and change the environment",
        ),
      ]
    : [];
}

function checkIsolation(
  { settings, policies }: Rules,
  proof: IsolationProof | undefined,
): SetupLine[] {
  if (!settings.hasStrictRules)
    return [
      warning(
        'The environment has the network rules of an earlier version',
        `They can leave HTTPS and the ports of services open to the internet for every step, although the policy trusts "Allow internet access: No". The new rules close these ports, and support other DNS resolvers and API server ports. ${UPDATE_RULES}`,
      ),
    ];
  if ('problem' in policies) return [skippedCheck(policies.problem, ISOLATED)];
  const facts = { settings, policies: policies.value, proof };
  const problem =
    listInternetGaps(facts).join('. ') || findIsolationProblem(facts);
  if (!problem) return [{ what: ISOLATED, healthy: true }];
  const effect = settings.requiresTrial
    ? 'Until then, the policy is told that every step can reach the internet'
    : 'The policy still trusts "Allow internet access: No" in this environment';
  return [warning(NOT_ISOLATED, `${problem}. ${effect}`)];
}

/** Checks an environment's network rules as they are now. */
export function checkNetwork(
  rules: Rules,
  proof: IsolationProof | undefined,
): SetupLine[] {
  return [...checkApiServer(rules), ...checkIsolation(rules, proof)];
}

const ISOLATION_UNTESTED =
  'Isolation isn\'t tested on this cluster, and the policy trusts "Allow internet access: No"';

/** For a cluster with `testIsolation: false`. That is expected of the embedded one, but matters where agents run commands. */
export async function describeUntestedIsolation({
  store,
  namespace,
}: EnvironmentNetwork): Promise<SetupLine> {
  const isExpected =
    !store.templates.get({ namespace, name: CHANGE_PIPELINE }) &&
    (await store.network.isEmbedded().catch(() => false));
  return isExpected
    ? {
        what: "The embedded cluster doesn't isolate steps",
        healthy: true,
        note: true,
        reason:
          'They run as processes on this machine. On a real cluster, the trial run tests their isolation',
      }
    : warning(NOT_ISOLATED, ISOLATION_UNTESTED);
}
