import { setTimeout as sleep } from 'node:timers/promises';
import type { Approval } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { EmbeddedApi } from '../../browser/EmbeddedApi';
import { refOf, type People, type Person } from '../../Person';
import {
  createRequestPipeline,
  patchConfigMap,
  savePolicy,
} from '../pipelines';
import { askPolicy } from '../requests';

/** Only this release is recorded with these policies. Later ones can't save all of them. */
export const LAST_BEFORE_OPA = '4aff8503';

/** Not her group: a recording has no catalog, so a notification to a group reaches nobody right after the start. */
export const OWNER = 'user:default/petra';

/** The line of `condition` in a policy of `denyIf`. */
export const CONDITION_LINE = 5;

export const denyIf = (condition: string): string =>
  `package agent_workloads.gate

deny contains {"code": "not-allowed", "message": "This deployment is not allowed."} if {
	some action in input.actions
	${condition}
}

decision := {"verdict": "deny", "reasons": deny} if count(deny) > 0

else := {"verdict": "allow"}
`;

/** Without `env`, the engine of 4aff8503 denies, and OPA doesn't. */
const NOT_ON_MISSING_FIELD = 'not action.parameters.env in {"dev", "test"}';

/** By pipeline, the conditions that the engine of 4aff8503 and OPA treat differently. */
const CONDITIONS = {
  'negation-saved': NOT_ON_MISSING_FIELD,
  'negation-from-git': NOT_ON_MISSING_FIELD,
  // OPA doesn't compile it.
  'type-error': 'sum([1, "2"]) > 0',
  // Only OPA reads "03" as a number.
  'leading-zero': 'to_number(split(action.parameters.start, ":")[0]) < 9',
};

export type PolicyPipeline = keyof typeof CONDITIONS;

/** Both engines allow `routine`, and the platform's policy asks people about `unsure`. */
const DEPLOYMENTS = {
  routine: { confidence: 0.97, parameters: { env: 'dev', start: '10:00' } },
  unsure: { confidence: 0.5, parameters: { env: 'dev', start: '11:00' } },
  'at-night': { confidence: 0.97, parameters: { env: 'dev', start: '03:30' } },
  'without-env': { confidence: 0.97, parameters: { start: '10:00' } },
};

/** The recorded requests, and how 4aff8503 answered. No recorded verdict gives the policy from Git away. */
const RECORDED: Array<
  [PolicyPipeline, keyof typeof DEPLOYMENTS, Approval['state']]
> = [
  ['negation-saved', 'routine', 'Approved'],
  ['negation-saved', 'without-env', 'Rejected'],
  ['negation-saved', 'unsure', 'Waiting'],
  ['negation-from-git', 'routine', 'Approved'],
  ['negation-from-git', 'unsure', 'Waiting'],
  ['type-error', 'routine', 'Approved'],
  ['type-error', 'unsure', 'Waiting'],
  ['leading-zero', 'at-night', 'Approved'],
  ['leading-zero', 'unsure', 'Waiting'],
];

/** With the default `key`, it finds the recorded request. */
export function requestDeployment(
  requester: Person,
  pipeline: PolicyPipeline,
  name: keyof typeof DEPLOYMENTS,
  key = 'recorded',
): Promise<Approval> {
  const { confidence, parameters } = DEPLOYMENTS[name];
  const title = `Deploy at ${parameters.start}`;
  return askPolicy(requester, `${pipeline}-${name}-${key}`, {
    title,
    pipeline,
    confidence,
    actions: [
      { id: 'deploy', kind: 'deploy', title, destructive: false, parameters },
    ],
  });
}

async function applyPolicy(
  { client }: Person,
  cluster: EmbeddedApi,
  pipeline: string,
  text: string,
): Promise<void> {
  await patchConfigMap(cluster, 'agent-workloads-policies', {
    [`${pipeline}.rego`]: text,
  });
  while ((await client.getPolicy(refOf(pipeline))).text !== text)
    await sleep(200);
}

/** Leaves each policy with ended gates and a waiting one. */
export async function usePolicies(
  { rita, petra }: People,
  cluster: EmbeddedApi,
): Promise<void> {
  for (const [pipeline, condition] of Object.entries(CONDITIONS)) {
    await createRequestPipeline(petra, cluster, pipeline, OWNER);
    if (pipeline === 'negation-from-git')
      await applyPolicy(petra, cluster, pipeline, denyIf(condition));
    else await savePolicy(petra, pipeline, denyIf(condition));
  }
  for (const [pipeline, name, expected] of RECORDED) {
    const { state, message } = await requestDeployment(rita, pipeline, name);
    if (state !== expected)
      throw new Error(`${name} in ${pipeline} is ${state}: ${message}`);
  }
}
