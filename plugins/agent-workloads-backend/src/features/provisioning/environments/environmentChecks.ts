import {
  createCommand,
  readQuantity,
  type SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { StepRequirements } from '../../../core/domain/pipeline/lint/listStepRequirements';
import { MODEL_SECRET } from '../../../core/domain/pipeline/usesModel';
import type { KubeObject } from '../../../core/kube/ClusterObjects';
import { OBJECT_STORE_SECRET } from '../../../core/kube/parseObjectStoreSecret';
import { ARGO_CONFIGMAP } from './argoSecrets';
import { checkGitReadToken } from './checkGitReadToken';
import { findMissingPullSecrets } from '../apply/findMissingPullSecrets';
import {
  findMissingSecrets,
  listRequiredSecrets,
  type SecretKeys,
} from '../apply/findMissingSecrets';

/** What the cluster knows about an environment. */
export interface EnvironmentFacts {
  namespace: string;
  /** By pipeline. Undefined if the backend can't read the whole pipeline. */
  needs: ReadonlyMap<string, readonly StepRequirements[] | undefined>;
  /** The pipelines that use the environment's model, although it has none. */
  withoutModel: readonly string[];
  secrets: SecretKeys;
  /** The keys that Argo reads from the S3 Secret. Undefined if Argo's ConfigMap can't be parsed. */
  argoKeys: readonly string[] | undefined;
  /** True if pods get their S3 credentials from their service account. */
  hasS3Identity: boolean;
  /** True if the team provides the service account and the artifact repository, so ours aren't needed. */
  hasOwnSetup?: boolean;
  /** All other objects, by kind. */
  objects: Readonly<Record<string, readonly KubeObject[] | undefined>>;
  /** True if no run is using any of the quotas. */
  isIdle: boolean;
}

type Problem = Pick<SetupLine, 'reason' | 'cure'>;

/** Checks what a run needs in order to start, and to continue after its gates. */
export function checkRunPrerequisites(facts: EnvironmentFacts): SetupLine[] {
  return [
    ...facts.withoutModel.map(pipeline => ({
      what: 'Model',
      healthy: false,
      reason: `The pipeline ${pipeline} uses the environment's model, but the environment has none. Change the environment and choose a model under Services, or take the model out of the pipeline`,
    })),
    ...toCheckResults('Required Secrets', [
      ...findSecretProblems(facts),
      ...findUnusedSecretKeys(facts),
    ]),
    ...checkGitReadToken(
      facts,
      [...facts.needs.values()].flatMap(steps => steps ?? []),
    ),
    ...toCheckResults(
      'Service account of the steps',
      facts.hasOwnSetup ? [] : findMissingRbac(facts),
    ),
    ...toCheckResults('Quota for a run', findInsufficientQuotas(facts)),
    ...[...facts.needs].flatMap(([pipeline, steps]) =>
      steps ? [] : [skippedCheck(`can't read all of the pipeline ${pipeline}`)],
    ),
  ];
}

export function skippedCheck(
  cause: string,
  what = 'What runs need',
): SetupLine {
  const reason = `Not checked: ${cause}`;
  return { what, healthy: false, unchecked: true, reason };
}

/** One line per problem, or a single healthy line. */
export function toCheckResults(what: string, problems: Problem[]): SetupLine[] {
  return problems.length === 0
    ? [{ what, healthy: true }]
    : problems.map(problem => ({ what, healthy: false, ...problem }));
}

function findSecretProblems(facts: EnvironmentFacts): Problem[] {
  const { Deployment = [], StatefulSet = [], Job = [] } = facts.objects;
  const owners = [...Deployment, ...StatefulSet, ...Job];
  const staticKeys =
    facts.hasS3Identity || facts.hasOwnSetup ? [] : ['accesskey', 'secretkey'];
  const keys = [...staticKeys, ...(facts.argoKeys ?? [])];
  const missing = findMissingSecrets(facts, [
    {
      name: OBJECT_STORE_SECRET,
      keys,
      who: 'Argo',
      optional: keys.length === 0,
    },
    ...[...facts.needs].flatMap(([pipeline, steps = []]) =>
      steps.flatMap(({ step, secrets }) =>
        secrets.map(use => ({
          ...use,
          // Creating this Secret wouldn't give the pipeline a model.
          ...(use.name === MODEL_SECRET &&
            facts.withoutModel.includes(pipeline) && { optional: true }),
          who: `The step ${step} of ${pipeline}`,
        })),
      ),
    ),
    ...owners.flatMap(listRequiredSecrets),
  ]);
  return [...missing, ...findMissingPullSecrets(facts, owners)];
}

/** The form option that passes each key to Argo. */
const FORM_OPTION_BY_KEY = {
  sessiontoken: 'The keys are temporary',
  cacert: "The store has a certificate of your company's authority",
};

/** The prepare Job succeeds with these keys, but if Argo does not get them, it fails after the first step. */
function findUnusedSecretKeys({
  secrets,
  argoKeys,
}: EnvironmentFacts): Problem[] {
  if (!argoKeys)
    return [
      {
        reason: `The ConfigMap ${ARGO_CONFIGMAP} has no valid YAML. Change the environment without another answer to write it again`,
      },
    ];
  const present = argoKeys.length > 0 ? secrets.get(OBJECT_STORE_SECRET) : [];
  return Object.entries(FORM_OPTION_BY_KEY)
    .filter(([key]) => present?.includes(key) && !argoKeys.includes(key))
    .map(([key, answer]) => ({
      reason: `The Secret ${OBJECT_STORE_SECRET} has the key ${key}, but Argo does not get it. Change the environment and select “${answer}”, or remove the key`,
    }));
}

export const WORKFLOW_SERVICE_ACCOUNT = 'agent-workloads-workflow';
const TOKEN_SECRET_NAME = `${WORKFLOW_SERVICE_ACCOUNT}.service-account-token`;
const TOKEN_SECRET_MANIFEST = JSON.stringify({
  apiVersion: 'v1',
  kind: 'Secret',
  type: 'kubernetes.io/service-account-token',
  metadata: {
    name: TOKEN_SECRET_NAME,
    annotations: {
      'kubernetes.io/service-account.name': WORKFLOW_SERVICE_ACCOUNT,
    },
  },
});

/** Argo's executor in each pod reports with this service account. The backend checks its own permissions separately. */
function findMissingRbac({
  namespace,
  secrets,
  objects: { ServiceAccount = [], RoleBinding = [] },
}: EnvironmentFacts): Problem[] {
  const accounts = ServiceAccount.map(({ metadata }) => metadata.name);
  const bound = RoleBinding.flatMap(({ subjects }) =>
    (subjects as Array<{ name: string }> | undefined)?.map(({ name }) => name),
  );
  const reportIfMissing = (exists: boolean, what: string, cure: string) =>
    exists ? [] : [{ reason: `The ${what} does not exist`, cure: [cure] }];
  return [
    ...reportIfMissing(
      accounts.includes(WORKFLOW_SERVICE_ACCOUNT),
      `ServiceAccount ${WORKFLOW_SERVICE_ACCOUNT}`,
      createCommand(namespace, `serviceaccount ${WORKFLOW_SERVICE_ACCOUNT}`),
    ),
    ...reportIfMissing(
      secrets.has(TOKEN_SECRET_NAME),
      `Secret ${TOKEN_SECRET_NAME}`,
      `echo '${TOKEN_SECRET_MANIFEST}' | kubectl -n ${namespace} apply -f -`,
    ),
    ...reportIfMissing(
      bound.includes(WORKFLOW_SERVICE_ACCOUNT),
      `RoleBinding ${WORKFLOW_SERVICE_ACCOUNT}`,
      createCommand(
        namespace,
        `rolebinding ${WORKFLOW_SERVICE_ACCOUNT} --clusterrole=${WORKFLOW_SERVICE_ACCOUNT} --serviceaccount=${namespace}:${WORKFLOW_SERVICE_ACCOUNT}`,
      ),
    ),
  ];
}

/** What the template for environments allows. */
const DEFAULT_QUOTA = new Map([
  ['pods', 40],
  ['limits.cpu', 16],
  ['requests.cpu', 16],
  ['limits.memory', 24 * 1024 ** 3],
  ['requests.memory', 24 * 1024 ** 3],
]);

const formatQuantity = (resource: string, amount: number) =>
  resource.endsWith('memory')
    ? `${Math.ceil(amount / 1024 ** 2)}Mi`
    : String(amount);

/** Quotas that a step does not fit into. Argo would retry without success. */
function findInsufficientQuotas(facts: EnvironmentFacts): Problem[] {
  const { namespace, needs, isIdle, objects } = facts;
  const steps = [...needs].flatMap(([pipeline, all = []]) =>
    all.map(({ step, size }) => ({ who: `${step} of ${pipeline}`, size })),
  );
  return (objects.ResourceQuota ?? []).flatMap(({ metadata, spec, status }) => {
    const shortfalls = [...DEFAULT_QUOTA].flatMap(([resource, usual]) => {
      const amountIn = (amounts?: Record<string, string>) =>
        readQuantity(amounts?.[resource] ?? '');
      // Quota that runs are using will soon be free again.
      const used = (isIdle && amountIn(status?.used)) || 0;
      const left = (amountIn(spec?.hard) ?? Infinity) - used;
      const need = Math.max(0, ...steps.map(({ size }) => size[resource] ?? 0));
      const who = steps.find(({ size }) => size[resource] === need)?.who;
      const enough = Math.max(usual, 2 * (need + used));
      // Argo's own container needs CPU and memory too.
      const fits = resource === 'pods' ? need <= left : need < left;
      return need === 0 || fits
        ? []
        : [{ resource, need, left: Math.max(0, left), who, enough }];
    });
    if (shortfalls.length === 0) return [];
    const { name } = metadata;
    const who = [...new Set(shortfalls.map(shortfall => shortfall.who))].join(
      ' and ',
    );
    const amounts = shortfalls.map(
      ({ resource, need, left }) =>
        `${resource}: ${formatQuantity(
          resource,
          need,
        )} needed${need === left ? " besides Argo's container" : ''}, ${formatQuantity(resource, left)} left`,
    );
    const hard = shortfalls.map(({ resource, enough }) => [
      resource,
      formatQuantity(resource, enough),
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
