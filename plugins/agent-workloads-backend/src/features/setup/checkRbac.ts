import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import type {
  ApiServerFetch,
  SetupProblem,
} from '../../core/kube/ApiServerFetch';
import {
  findMissingPermissions,
  formatPermission,
  listNeededPermissions,
  type Permission,
  reviewPermission,
} from '../../core/kube/manifests/permissions';
import { PORTAL_RIGHTS } from '../../core/kube/manifests/rights.generated';
import { omitGranted } from './omitGranted';
import { formatUpgradeCommand } from '../../core/runtime/installerCommands';

const SYSTEM_NAMESPACE = 'agent-workloads-system';

/** All namespaces if the account has cluster-wide permissions, otherwise the namespace of the context. */
export async function chooseNamespaces(
  apiFetch: ApiServerFetch,
  namespaces: readonly string[],
  contextNamespace = 'default',
): Promise<readonly string[]> {
  if (namespaces.length > 0) return namespaces;
  const isClusterWide = await reviewPermission(
    apiFetch,
    '',
    { verb: 'create', group: 'argoproj.io', resource: 'workflows' },
    // `checkRbac` asks again, and reports a failed review.
  ).catch(() => true);
  return isClusterWide === false ? [contextNamespace] : [];
}

/** Reports the permissions that the backend's account lacks, with the binding that grants them. */
export async function checkRbac(options: {
  apiFetch: ApiServerFetch;
  kubectl: string;
  upgradeCommand: string;
  user: string;
  namespaces: readonly string[];
  onlyConnected?: boolean;
}): Promise<SetupProblem[]> {
  const { apiFetch, kubectl, user, namespaces, onlyConnected } = options;
  const subject = formatSubjectFlag(user);
  const role = '--clusterrole=agent-workloads-portal-environment';
  const scopes = [
    {
      where: 'in the cluster',
      namespace: '',
      rights: PORTAL_RIGHTS.cluster,
      cure: `${kubectl} create clusterrolebinding agent-workloads-portal-of-mine --clusterrole=agent-workloads-portal ${subject}`,
    },
    {
      where: `in namespace ${SYSTEM_NAMESPACE}`,
      namespace: SYSTEM_NAMESPACE,
      rights: PORTAL_RIGHTS.own,
      cure: `${kubectl} -n ${SYSTEM_NAMESPACE} create rolebinding agent-workloads-portal-of-mine --role=agent-workloads-portal ${subject}`,
    },
    ...(namespaces.length > 0 || onlyConnected ? namespaces : ['']).map(
      namespace => ({
        where: namespace ? `in namespace ${namespace}` : 'in all namespaces',
        namespace,
        rights: PORTAL_RIGHTS.environment,
        cure: namespace
          ? `${kubectl} -n ${namespace} create rolebinding agent-workloads-portal-of-mine ${role} ${subject}`
          : `${kubectl} create clusterrolebinding agent-workloads-portal-of-mine-everywhere ${role} ${subject}`,
      }),
    ),
  ];
  const problems: SetupProblem[] = [];
  for (const { where, namespace, rights, cure } of scopes) {
    const missing = await listLacking(apiFetch, rights, namespace).catch(
      (error: Error) => error,
    );
    // The permissions may well be there, so this doesn't prevent a start.
    if (!Array.isArray(missing))
      return [
        ...problems,
        {
          what: `Failed to check the permissions of ${user} ${where}: ${missing.message}.`,
          cure: [`${kubectl} auth can-i --list`],
          isOptional: true,
        },
      ];
    const hasNone = missing.length === rights.length && rights.length > 1;
    if (missing.length > 0)
      problems.push({
        what: hasNone
          ? `${user} has none of the backend's permissions ${where}.`
          : `${user} lacks permissions ${where}: ${missing
              .map(formatPermission)
              .join(', ')}.`,
        cure: hasNone ? [cure] : [options.upgradeCommand, cure],
      });
  }
  return problems;
}

/** Reports what the backend's account lacks in a connected namespace. */
export async function checkConnectedRbac(
  apiFetch: ApiServerFetch,
  user: string,
  connection: Connection,
): Promise<SetupProblem[]> {
  const { namespace, readOnly } = connection;
  const rights = listNeededPermissions(
    readOnly ? 'readOnly' : 'connected',
    connection,
  );
  const missing = await listLacking(apiFetch, rights, namespace);
  if (missing.length === 0) return [];
  const role = getConnectionRole(connection);
  const lacks =
    missing.length === rights.length
      ? 'has no permissions there'
      : `can't ${missing.map(formatPermission).join(', ')}`;
  return [
    {
      what: `${user} ${lacks}. Install the ClusterRole ${role}, and bind it in the namespace`,
      cure: [
        formatUpgradeCommand(),
        `kubectl -n ${namespace} create rolebinding ${role} --clusterrole=${role} ${formatSubjectFlag(
          user,
        )}`,
      ],
    },
  ];
}

async function listLacking(
  apiFetch: ApiServerFetch,
  rights: readonly Permission[],
  namespace: string,
): Promise<Permission[]> {
  const doubtful = await omitGranted(apiFetch, rights, namespace);
  return findMissingPermissions(apiFetch, doubtful, namespace);
}

export function getConnectionRole({
  readOnly,
}: Pick<Connection, 'readOnly'> = {}): string {
  return `agent-workloads-portal-${readOnly ? 'read-only' : 'connected'}`;
}

/** What the account can do to a namespace's Workflows besides reading them. */
export async function listWorkflowWrites(
  apiFetch: ApiServerFetch,
  namespace: string,
): Promise<string[]> {
  const verbs = ['create', 'update', 'patch', 'delete'];
  const answers = await Promise.all(
    verbs.map(verb =>
      reviewPermission(apiFetch, namespace, {
        verb,
        group: 'argoproj.io',
        resource: 'workflows',
      }),
    ),
  );
  return verbs.filter((_, index) => answers[index] === true);
}

/** Returns the kubectl option for a subject. */
export function formatSubjectFlag(user: string): string {
  const [, namespace, name] =
    /^system:serviceaccount:([^:]+):([^:]+)$/.exec(user) ?? [];
  return name
    ? `--serviceaccount=${namespace}:${name}`
    : `--user='${user.replaceAll("'", "'\\''")}'`;
}
