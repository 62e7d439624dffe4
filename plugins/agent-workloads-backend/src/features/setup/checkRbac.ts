import { PORTAL_RIGHTS } from './rights.generated';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import type {
  ApiServerFetch,
  SetupProblem,
} from '../../core/kube/ApiServerFetch';

const SYSTEM_NAMESPACE = 'agent-workloads-system';

/** Earlier releases of `install/` can't list these. Each has what doesn't work then. */
const OPTIONAL_RESOURCES: Record<string, string> = {
  pods: "an emergency stop can't confirm that they have ended",
  networkpolicies: 'new environments never count as isolated',
};

interface ResourceAttributes {
  verb: string;
  group: string;
  resource: string;
  subresource: string;
  name: string;
}

/** Returns the permissions that the account lacks in a namespace. An empty namespace means the whole cluster. */
async function findMissingPermissions(
  apiFetch: ApiServerFetch,
  permissions: readonly ResourceAttributes[],
  namespace: string,
): Promise<ResourceAttributes[]> {
  const answers = await Promise.all(
    permissions.map(each => reviewPermission(apiFetch, namespace, each)),
  );
  return permissions.filter((_, index) => answers[index] === false);
}

/** Undefined for the embedded cluster, which does not implement access reviews, and allows the backend everything. */
async function reviewPermission(
  apiFetch: ApiServerFetch,
  namespace: string,
  permission: Partial<ResourceAttributes>,
): Promise<boolean | undefined> {
  const { status, body } = await apiFetch(
    'POST',
    '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews',
    { spec: { resourceAttributes: { namespace, ...permission } } },
  );
  if (status >= 300 && status !== 404)
    throw new Error(
      `the cluster answered an access review with status ${status}`,
    );
  return body?.status?.allowed;
}

/** All namespaces if the account has cluster-wide permissions, otherwise the namespace of the context. */
export async function chooseNamespaces(
  apiFetch: ApiServerFetch,
  namespaces: readonly string[],
  contextNamespace = 'default',
): Promise<readonly string[]> {
  if (namespaces.length > 0) return namespaces;
  const missing = await findMissingPermissions(
    apiFetch,
    PORTAL_RIGHTS.environment,
    '',
    // `checkRbac` asks again, and reports a failed review.
  ).catch(() => []);
  return missing.every(isOptional) ? [] : [contextNamespace];
}

/** Reports the permissions that the backend's account lacks, with the binding that grants them. */
export async function checkRbac(options: {
  apiFetch: ApiServerFetch;
  kubectl: string;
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
    const missing = await findMissingPermissions(
      apiFetch,
      rights,
      namespace,
    ).catch((error: Error) => error);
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
    if (missing.every(isOptional))
      problems.push(
        ...missing.map(({ resource }): SetupProblem => ({
          what: `${user} can't list ${resource} ${where}, so ${OPTIONAL_RESOURCES[resource]}.`,
          cure: [`${kubectl} apply --server-side -k install`],
          isOptional: true,
        })),
      );
    else
      problems.push({
        what: hasNone
          ? `${user} has none of the backend's permissions ${where}.`
          : `${user} lacks permissions ${where}: ${missing
              .map(formatPermission)
              .join(', ')}.`,
        cure: [cure],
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
  const { namespace, readOnly, operators } = connection;
  // Reading CronWorkflows has a check of its own, and only operators need their finalizers.
  const rights = PORTAL_RIGHTS[readOnly ? 'readOnly' : 'connected'].filter(
    ({ resource, subresource }) =>
      resource !== 'cronworkflows' || (operators && subresource),
  );
  const missing = await findMissingPermissions(apiFetch, rights, namespace);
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
        'kubectl apply --server-side -k install',
        `kubectl -n ${namespace} create rolebinding ${role} --clusterrole=${role} ${formatSubjectFlag(
          user,
        )}`,
      ],
    },
  ];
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

function isOptional({ resource, subresource }: ResourceAttributes) {
  return resource in OPTIONAL_RESOURCES && !subresource;
}

/** Returns the kubectl option for a subject. */
export function formatSubjectFlag(user: string): string {
  const [, namespace, name] =
    /^system:serviceaccount:([^:]+):([^:]+)$/.exec(user) ?? [];
  return name
    ? `--serviceaccount=${namespace}:${name}`
    : `--user='${user.replaceAll("'", "'\\''")}'`;
}

/** E.g. `update agentworkloads.agent-workloads.io/status`. */
function formatPermission({
  verb,
  group,
  resource,
  subresource,
  name,
}: ResourceAttributes): string {
  const what = [resource, group].filter(Boolean).join('.');
  return `${verb} ${what}${subresource && `/${subresource}`}${
    name && ` "${name}"`
  }`;
}
