import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  ENVIRONMENT_CONFIGMAP,
  type SetupLine,
  type SetupReport,
  type SetupSection,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listVisibleNamespaces } from '../../core/api/inventory/cacheGaps';
import { checkOwnersAndApprovers } from '../../core/api/inventory/checkOwnersAndApprovers';
import type { AllowedNamespaces } from '../../core/api/permissions/NamespacePermissions';
import type { Person } from '../../core/api/callers/CallerResolver';
import { getErrorMessage } from '../../core/domain/text';
import type { ClusterObjects } from '../../core/kube/ClusterObjects';
import { findCreationTime } from '../../core/kube/findJobOrigin';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { KINDS } from '../../core/kube/kinds';
import { RegoPolicyEvaluator } from '../../core/policy/RegoPolicyEvaluator';
import type { SetupServices } from './services';
import type { Cluster } from '../../core/wiring/edges';
import {
  checkEnvironment,
  checkInheritedBucket,
  checkOutdated,
  checkRecordedLitellm,
  checkUntestedSecrets,
  isPrepareJobRunning,
  isStaleSecretLine,
  kubeCallOrThrow,
  listEnvironmentResponsibilities,
  listNamespacesWithKeptSecrets,
  listUntestedSecrets,
  skippedCheck,
  toCheckResults,
} from '../provisioning';
import { checkCleanup } from '../cleanup';
import { checkNetworkSetup, checkSharedValues } from '../network';
import {
  checkTracking,
  checkTrackingCredentials,
  GitServers,
  PullRequestStore,
} from '../pullRequests';
import { checkAdministrators } from './checkAdministrators';
import { checkRestore } from './checkRestore';
import { checkChangePipeline } from './checkChangePipeline';
import { checkRecoveryFlags } from './checkRecoveryFlags';
import { checkRetiredKeys } from './checkRetiredKeys';
import { checkCluster } from './checkCluster';
import { checkPipelinePolicies } from './checkPipelinePolicies';
import {
  checkApprovalFloor,
  checkOAuthClaim,
  checkSignInClaim,
  checkSigning,
} from './checkConfig';
import { checkConnectedNamespaces } from './checkConnectedNamespaces';
import { checkDeletedNamespaces } from './checkPatternNamespaces';
import { checkPatterns } from './checkPatterns';
import { checkActionSources, checkNotifications } from './checkPlugins';
import { checkSchedules } from './checkSchedules';
import { checkSkippedRuns } from './checkSkippedRuns';
import { checkWatches } from './checkWatches';
import { isApprovalsOnly, readUsage, type Usage } from './readUsage';
import { formatUpgradeCommand } from '../../core/runtime/installerCommands';

/** Many permission policies deny what they don't know. */
const NO_PERMISSION: SetupLine = {
  what: 'You can view environments and pipelines',
  healthy: false,
  reason:
    'The permission policy of this Backstage denies you agentworkload.environment.read. Add the permissions agentworkload.* to it. The README of the backend plugin lists them',
};

/** Each takes several requests to its cluster. */
const MAX_ENVIRONMENTS = 20;
const S3_TIMEOUT_MS = 5_000;

/** Callers who do not see all namespaces of a cluster learn only whether it works. */
export function createSetupCheck(
  services: SetupServices,
): (
  visible: AllowedNamespaces,
  person?: Person,
  credentials?: BackstageCredentials,
) => Promise<SetupReport> {
  /** A check sends dozens of requests to a cluster, so concurrent callers share one. */
  const running = new Map<string, Promise<SetupLine[]>>();
  function deduplicate(key: string, check: () => Promise<SetupLine[]>) {
    const lines =
      running.get(key) ?? check().finally(() => running.delete(key));
    running.set(key, lines);
    return lines;
  }
  return async (visible, person, credentials) => {
    const sections = services.clusterClients.map(
      async (cluster): Promise<SetupSection> => {
        const { store } = cluster;
        const lines = await deduplicate(store.name, () =>
          checkConnection(services, cluster),
        );
        // A backend that watches all namespaces has no list of them.
        const seesAll =
          listVisibleNamespaces(store, visible).length ===
            store.namespaces.length &&
          [...store.connections.values()].every(connection =>
            visible.includes(connection),
          ) &&
          // Its lines also name namespaces that match a pattern, but aren't connected.
          store.getPatternStatus().namespaces.every(({ metadata }) =>
            visible.includes({
              cluster: store.name,
              namespace: metadata.name,
            }),
          ) &&
          store.environments.list().every(({ metadata }) =>
            visible.includes({
              cluster: store.name,
              namespace: metadata.namespace ?? '',
            }),
          );
        return {
          name: store.name,
          lines: [
            ...(seesAll ? lines : [summarizeChecks(lines)]),
            ...(await checkSkippedRuns(services, store.name, visible)),
          ],
        };
      },
    );
    const usage = readUsage(services);
    const backendChecks = deduplicate('', () => checkBackend(services, usage));
    return {
      sections: [
        {
          name: '',
          lines: [
            ...(visible.isDenied ? [NO_PERMISSION] : []),
            ...(usage.hasGates ? checkSignInClaim(person) : []),
            ...(visible.isDenied ? [] : await checkAdministrators(services)),
            ...(await backendChecks),
            ...(credentials
              ? await checkRecoveryFlags(services.catalog, credentials)
              : []),
            // Hosts and their problems can come from any namespace.
            ...(visible.isUnconditional
              ? await checkTracking(new PullRequestStore(services))
              : []),
          ],
        },
        ...(await Promise.all(sections)),
      ],
    };
  };
}

function hasConnections({ connections, patterns }: ClusterStore): boolean {
  return connections.size > 0 || patterns.length > 0;
}

async function checkBackend(
  services: SetupServices,
  usage: Usage,
): Promise<SetupLine[]> {
  const { config, discovery } = services;
  const lines = await Promise.all([
    usage.hasGates ? checkGates(services, usage) : [],
    checkNotifications(discovery),
    checkActionSources(discovery, config.pluginSources, usage),
  ]);
  return [
    ...lines.flat(),
    ...config.unknownKeys.map(key => ({
      what: `The config has agentWorkloads.${key}`,
      healthy: false,
      reason: 'This key is unknown. Correct or remove it',
    })),
  ];
}

async function checkGates(
  services: SetupServices,
  { onlyConnected }: Usage,
): Promise<SetupLine[]> {
  const { policyHealth, members, settings } = services;
  const policy = await policyHealth.read();
  // The line about the engine reports a file that can't be read.
  const reason =
    services.policy instanceof RegoPolicyEvaluator &&
    (await services.policy.describeHold().catch(() => undefined));
  const approvers = [...settings.defaultApprovers];
  const what = `The default approvers can approve: ${approvers.join(', ')}`;
  const advice = 'Correct agentWorkloads.defaults.approvers or the catalog';
  const [finding] = await checkOwnersAndApprovers(members, [
    { what: 'Default approvers', terms: { approvers }, advice },
  ]);
  const noApprovers: SetupLine = onlyConnected
    ? { what: 'Each connected namespace has its own approvers', healthy: true }
    : {
        what: 'Default approvers are set',
        healthy: false,
        reason:
          'Each launch must name its approvers. Set agentWorkloads.defaults.approvers',
      };
  return [
    {
      what: `The policy engine (${policy.engine}) answers`,
      healthy: policy.healthy,
      ...(policy.message && { reason: policy.message }),
    },
    ...(reason
      ? [
          {
            what: 'The platform policy can auto-approve',
            healthy: false,
            reason,
          },
        ]
      : []),
    approvers.length === 0 ? noApprovers : (finding ?? { what, healthy: true }),
    ...checkApprovalFloor(settings.approvalFloor),
    ...checkOAuthClaim(services.approvalsConfig),
    checkSigning(services.config.signing !== undefined),
  ];
}

async function checkConnection(
  services: SetupServices,
  cluster: Cluster,
): Promise<SetupLine[]> {
  const { store, apiFetch } = cluster;
  const what = 'The cluster answers';
  if (!apiFetch || store.problem)
    return [{ what, healthy: false, reason: store.problem }];
  try {
    const { watchesAll, connections } = store;
    const writeProblem = store.writeProblem ?? store.manifestProblem;
    const staying = store.namespaces.filter(name => !store.isTerminating(name));
    const namespaces = staying.filter(name => !connections.has(name));
    const { problems, user = 'The backend' } = await checkCluster({
      apiFetch,
      kubectl: 'kubectl',
      upgradeCommand: formatUpgradeCommand(),
      skipEnvironments: true,
      namespaces: watchesAll ? [] : namespaces.slice(0, MAX_ENVIRONMENTS),
      connected: [...connections.keys()].filter(name => {
        const { isListed, pattern, isTerminating } = store.resolve(name);
        return !isTerminating && (isListed || !pattern);
      }),
      onlyConnected:
        !watchesAll && namespaces.length === 0 && hasConnections(store),
    });
    return [
      { what, healthy: true },
      ...toCheckResults(
        'Argo, the CRDs and the RBAC permissions are in place',
        problems.map(({ what: reason, cure }) => ({ reason, cure })),
      ),
      {
        what: 'This backend can manage runs in the cluster',
        healthy: !writeProblem,
        ...(writeProblem && { reason: writeProblem }),
      },
      ...checkWatches(store),
      ...(await checkRetiredKeys(services, store)),
      ...(await checkRestore(services, store)),
      ...checkCleanup(services, store),
      ...checkSharedValues(services, store.name),
      ...checkDeletedNamespaces(store),
      ...(await checkConnectedNamespaces(services, { store, apiFetch, user })),
      ...(await checkPatterns({ services, store, apiFetch, user })),
      ...(await checkSchedules(services, store)),
      ...(await checkOutdated(services, store)),
      ...(await checkEnvironments(services, cluster)),
      ...(await checkPipelinePolicies(
        store,
        MAX_ENVIRONMENTS,
        services.policyHolds,
      )),
    ];
  } catch (error) {
    return [{ what, healthy: false, reason: getErrorMessage(error) }];
  }
}

/** One line for each environment, or what is wrong there. */
async function checkEnvironments(
  services: SetupServices,
  cluster: Cluster,
): Promise<SetupLine[]> {
  const { store, provisioner: account } = cluster;
  const { environments, namespaces, watchesAll } = store;
  const watched = watchesAll
    ? environments.list().map(({ metadata }) => metadata.namespace)
    : namespaces.filter(
        namespace =>
          !store.connections.has(namespace) &&
          environments.hasSynced(namespace),
      );
  // Only the Secrets themselves show whether somebody has renewed them since.
  const suspects = new Set(listNamespacesWithKeptSecrets(services, store));
  const findTrial = await services.trials.loadLatest();
  for (const namespace of watched) {
    const trial = findTrial(
      { cluster: store.name, namespace },
      findCreationTime(store, { namespace }),
    );
    if (listUntestedSecrets(services, { store, namespace }, trial).length > 0)
      suspects.add(namespace);
  }
  const targetNamespaces = watched.toSorted(
    (a, b) => Number(suspects.has(b)) - Number(suspects.has(a)),
  );
  if (targetNamespaces.length === 0 && hasConnections(store)) return [];
  const name = ENVIRONMENT_CONFIGMAP;
  const lines = targetNamespaces
    .slice(0, MAX_ENVIRONMENTS)
    .map(async namespace => {
      const label = (line: SetupLine) => ({
        ...line,
        what: `${namespace}: ${line.what}`,
      });
      const people = await checkOwnersAndApprovers(
        services.members,
        listEnvironmentResponsibilities(services.settings, store, namespace),
      );
      if (isApprovalsOnly(store, namespace)) {
        const what = `The environment ${namespace} is ready for approval requests`;
        return [
          ...(people.every(({ healthy }) => healthy)
            ? [{ what, healthy: true }]
            : []),
          ...people.map(label),
        ];
      }
      if (
        account &&
        !environments.get({ namespace, name }) &&
        (await isNamespaceTerminating(account, namespace))
      )
        return [
          {
            what: `The environment ${namespace} is being removed`,
            healthy: false,
            reason:
              'If this lasts, the status of its namespace says what blocks it',
            cure: [`kubectl get namespace ${namespace} -o yaml`],
          },
        ];
      const checks = await Promise.all([
        checkArtifactStore(services, cluster, namespace),
        account && environments.get({ namespace, name })
          ? checkEnvironment(account, namespace, store, {
              config: services.config.provisioning,
            })
          : [],
        people,
        checkUntestedSecrets(services, { store, namespace }),
        checkInheritedBucket(services.history, store, namespace),
        checkNetworkSetup(services, store, namespace),
      ]);
      const findings = checks
        .flat()
        .filter(({ healthy, warning }) => !healthy || warning)
        .map(label);
      if (findings.some(line => !line.healthy || isStaleSecretLine(line)))
        return findings;
      const has = account ? 'has what runs need' : 'has files';
      return [
        { what: `The environment ${namespace} ${has}`, healthy: true },
        ...findings,
      ];
    });
  // Without a provisioner account, the reason is the same for all environments.
  const unchecked =
    account || targetNamespaces.every(each => isApprovalsOnly(store, each))
      ? []
      : checkEnvironment(undefined, '', store);
  const more = targetNamespaces.length - MAX_ENVIRONMENTS;
  const rest = skippedCheck(
    `this page checks the first ${MAX_ENVIRONMENTS}. The page of each environment in the catalog says what it lacks`,
    `${more} more ${more === 1 ? 'environment' : 'environments'}`,
  );
  // A vulnerable LiteLLM must also show in environments whose objects this page does not read.
  const vulnerable = targetNamespaces
    .slice(account ? MAX_ENVIRONMENTS : 0)
    .flatMap(namespace => {
      const environment = environments.get({ namespace, name });
      return (environment ? checkRecordedLitellm(environment) : [])
        .filter(({ healthy }) => !healthy)
        .map(line => ({ ...line, what: `${namespace}: ${line.what}` }));
    });
  const servers = new GitServers(services.config.readIntegrations);
  const changeFindings = targetNamespaces.flatMap(namespace => {
    const data = environments.get({ namespace, name })?.data;
    return [
      ...checkChangePipeline(data),
      ...checkTrackingCredentials(servers, data),
    ].map(line => ({ ...line, what: `${namespace}: ${line.what}` }));
  });
  return (
    await Promise.all([
      ...lines,
      vulnerable,
      changeFindings,
      unchecked,
      more > 0 ? rest : [],
    ])
  ).flat();
}

/** If the backend can't read an environment's files, nobody can approve its gates. */
async function checkArtifactStore(
  services: SetupServices,
  { store, provisioner }: Cluster,
  namespace: string,
): Promise<SetupLine> {
  const what = 'Files';
  const name = ENVIRONMENT_CONFIGMAP;
  const environment = store.environments.get({ namespace, name });
  const files = services.artifactStores.forNamespace(store, namespace);
  const bucket = environment?.data?.bucket;
  const unhealthy = (reason: string) => ({ what, healthy: false, reason });
  if (!environment)
    return unhealthy(
      `The namespace has no ConfigMap ${name}, so gates show no proposals there. Set up an environment in it, or stop watching it`,
    );
  if (!files)
    return unhealthy(
      'No S3 storage is configured. Set agentWorkloads.artifacts.s3',
    );
  if (!bucket)
    return unhealthy(
      `The ConfigMap ${name} names no bucket. Apply the environment again`,
    );
  try {
    const signal = AbortSignal.timeout(S3_TIMEOUT_MS);
    const key = 'agent-workloads-setup';
    await files.list({ bucket, key }, { signal, limit: 1 });
    return { what, healthy: true };
  } catch (error) {
    return provisioner && (await isPrepareJobRunning(provisioner, namespace))
      ? skippedCheck('the Job that creates the bucket is still running', what)
      : unhealthy(getErrorMessage(error));
  }
}

async function isNamespaceTerminating(
  objects: ClusterObjects,
  name: string,
): Promise<boolean> {
  const namespace = await kubeCallOrThrow(() =>
    objects.read(KINDS.namespaces, { name }),
  );
  return namespace?.metadata.deletionTimestamp !== undefined;
}

function summarizeChecks(lines: readonly SetupLine[]): SetupLine {
  const problems = lines.filter(({ healthy }) => !healthy);
  const unchecked = problems.every(line => line.unchecked);
  const healthy = problems.length === 0;
  return {
    what: 'Everything',
    healthy,
    ...(!healthy && unchecked && { unchecked }),
  };
}
