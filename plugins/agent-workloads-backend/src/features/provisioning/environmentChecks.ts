import {
  createCommand,
  readQuantity,
  type SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { StepNeeds } from '../../core/domain/pipeline/lint';
import type { KubeObject } from '../../core/kube/ClusterObjects';
import { OBJECT_STORE_SECRET } from '../../core/kube/objectStoreCredentials';
import { ARGO_CONFIGMAP } from './argoSecrets';
import {
  missingSecrets,
  secretsOfObject,
  type SecretKeys,
} from './missingSecrets';

/** What the cluster knows about an environment. */
export interface EnvironmentFacts {
  namespace: string;
  /** By pipeline. Undefined if the portal can't read all of it. */
  needs: ReadonlyMap<string, readonly StepNeeds[] | undefined>;
  secrets: SecretKeys;
  /** The keys that Argo reads from the Secret of the object store. Undefined if nobody can read its ConfigMap. */
  argoKeys: readonly string[] | undefined;
  /** All others, by kind. */
  objects: Readonly<Record<string, readonly KubeObject[] | undefined>>;
  /** Whether no run uses a part of the quotas. */
  isIdle: boolean;
}

type Problem = Pick<SetupLine, 'reason' | 'cure'>;

/** What a run needs before it can start, and go on after its gates. */
export function checkRuns(facts: EnvironmentFacts): SetupLine[] {
  return [
    ...linesOf('Secrets that runs need', [
      ...secretProblems(facts),
      ...unusedKeys(facts),
    ]),
    ...linesOf('Account of the steps', missingRights(facts)),
    ...linesOf('Room for a run', tightQuotas(facts)),
    ...[...facts.needs].flatMap(([pipeline, steps]) =>
      steps
        ? []
        : [notChecked(`the portal can't read all of the pipeline ${pipeline}`)],
    ),
  ];
}

export function notChecked(why: string, what = 'What runs need'): SetupLine {
  const reason = `Not checked: ${why}`;
  return { what, healthy: false, unchecked: true, reason };
}

/** One line for each problem, or one that says that all is well. */
export function linesOf(what: string, problems: Problem[]): SetupLine[] {
  return problems.length === 0
    ? [{ what, healthy: true }]
    : problems.map(problem => ({ what, healthy: false, ...problem }));
}

function secretProblems(facts: EnvironmentFacts): Problem[] {
  const { Deployment = [], StatefulSet = [], Job = [] } = facts.objects;
  const keys = ['accesskey', 'secretkey', ...(facts.argoKeys ?? [])];
  return missingSecrets(facts, [
    { name: OBJECT_STORE_SECRET, keys, who: 'Argo' },
    ...[...facts.needs].flatMap(([pipeline, steps = []]) =>
      steps.flatMap(({ step, secrets }) =>
        secrets.map(use => ({
          ...use,
          who: `The step ${step} of ${pipeline}`,
        })),
      ),
    ),
    ...[...Deployment, ...StatefulSet, ...Job].flatMap(secretsOfObject),
  ]);
}

/** The answers of the form that give a key to Argo. */
const ARGO_ANSWERS = {
  sessiontoken: 'The keys are temporary',
  cacert: "The store has a certificate of your company's authority",
};

/** The Job prepare works with these keys. Without them, Argo fails after the first step. */
function unusedKeys({ secrets, argoKeys }: EnvironmentFacts): Problem[] {
  if (!argoKeys)
    return [
      {
        reason: `The ConfigMap ${ARGO_CONFIGMAP} has no valid YAML. Change the environment without another answer to write it again`,
      },
    ];
  const present = argoKeys.length > 0 ? secrets.get(OBJECT_STORE_SECRET) : [];
  return Object.entries(ARGO_ANSWERS)
    .filter(([key]) => present?.includes(key) && !argoKeys.includes(key))
    .map(([key, answer]) => ({
      reason: `The Secret ${OBJECT_STORE_SECRET} has the key ${key}, but Argo does not get it. Change the environment and select “${answer}”, or remove the key`,
    }));
}

const ACCOUNT = 'agent-workloads-workflow';
const TOKEN = `${ACCOUNT}.service-account-token`;
const TOKEN_SECRET = JSON.stringify({
  apiVersion: 'v1',
  kind: 'Secret',
  type: 'kubernetes.io/service-account-token',
  metadata: {
    name: TOKEN,
    annotations: { 'kubernetes.io/service-account.name': ACCOUNT },
  },
});

/** Argo's part of each pod reports with this account. The portal asks for its own rights itself. */
function missingRights({
  namespace,
  secrets,
  objects: { ServiceAccount = [], RoleBinding = [] },
}: EnvironmentFacts): Problem[] {
  const accounts = ServiceAccount.map(({ metadata }) => metadata.name);
  const bound = RoleBinding.flatMap(({ subjects }) =>
    (subjects as Array<{ name: string }> | undefined)?.map(({ name }) => name),
  );
  const lacks = (isThere: boolean, what: string, cure: string) =>
    isThere ? [] : [{ reason: `The ${what} does not exist`, cure: [cure] }];
  return [
    ...lacks(
      accounts.includes(ACCOUNT),
      `ServiceAccount ${ACCOUNT}`,
      createCommand(namespace, `serviceaccount ${ACCOUNT}`),
    ),
    ...lacks(
      secrets.has(TOKEN),
      `Secret ${TOKEN}`,
      `echo '${TOKEN_SECRET}' | kubectl -n ${namespace} apply -f -`,
    ),
    ...lacks(
      bound.includes(ACCOUNT),
      `RoleBinding ${ACCOUNT}`,
      createCommand(
        namespace,
        `rolebinding ${ACCOUNT} --clusterrole=${ACCOUNT} --serviceaccount=${namespace}:${ACCOUNT}`,
      ),
    ),
  ];
}

/** What the template for environments allows. */
const USUAL = new Map([
  ['pods', 40],
  ['limits.cpu', 16],
  ['requests.cpu', 16],
  ['limits.memory', 24 * 1024 ** 3],
  ['requests.memory', 24 * 1024 ** 3],
]);

const write = (resource: string, amount: number) =>
  resource.endsWith('memory')
    ? `${Math.ceil(amount / 1024 ** 2)}Mi`
    : String(amount);

/** Quotas into which a step does not fit. Argo tries again, but in vain. */
function tightQuotas(facts: EnvironmentFacts): Problem[] {
  const { namespace, needs, isIdle, objects } = facts;
  const steps = [...needs].flatMap(([pipeline, all = []]) =>
    all.map(({ step, size }) => ({ who: `${step} of ${pipeline}`, size })),
  );
  return (objects.ResourceQuota ?? []).flatMap(({ metadata, spec, status }) => {
    const lacks = [...USUAL].flatMap(([resource, usual]) => {
      const amountIn = (amounts?: Record<string, string>) =>
        readQuantity(amounts?.[resource] ?? '');
      // What runs use is free again soon.
      const used = (isIdle && amountIn(status?.used)) || 0;
      const left = (amountIn(spec?.hard) ?? Infinity) - used;
      const need = Math.max(0, ...steps.map(({ size }) => size[resource] ?? 0));
      const who = steps.find(({ size }) => size[resource] === need)?.who;
      const enough = Math.max(usual, 2 * (need + used));
      return need === 0 || need <= left
        ? []
        : [{ resource, need, left: Math.max(0, left), who, enough }];
    });
    if (lacks.length === 0) return [];
    const { name } = metadata;
    const who = [...new Set(lacks.map(each => each.who))].join(' and ');
    const amounts = lacks.map(
      ({ resource, need, left }) =>
        `${resource}: ${write(resource, need)} needed, ${write(
          resource,
          left,
        )} left`,
    );
    const hard = lacks.map(({ resource, enough }) => [
      resource,
      write(resource, enough),
    ]);
    const patch = JSON.stringify({ spec: { hard: Object.fromEntries(hard) } });
    return [
      {
        reason: `The quota ${name} has no room for the step ${who} (${amounts.join(
          '; ',
        )})`,
        cure: [`kubectl -n ${namespace} patch quota ${name} -p '${patch}'`],
      },
    ];
  });
}
