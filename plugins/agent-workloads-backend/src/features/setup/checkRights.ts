import { PORTAL_RIGHTS } from './rights.generated';
import type { Ask, SetupProblem } from '../../core/kube/Ask';

const SYSTEM = 'agent-workloads-system';

interface Right {
  verb: string;
  group: string;
  resource: string;
  subresource: string;
  name: string;
}

/** Returns the rights that the account lacks in a namespace. An empty namespace means the whole cluster. */
async function lacking(
  ask: Ask,
  rights: readonly Right[],
  namespace: string,
): Promise<Right[]> {
  const answers = await Promise.all(
    rights.map(right =>
      ask('POST', '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews', {
        spec: { resourceAttributes: { namespace, ...right } },
      }),
    ),
  );
  // The embedded cluster knows no such questions, and lets the portal do everything.
  return rights.filter(
    (_, index) => answers[index]?.body?.status?.allowed === false,
  );
}

/** All namespaces if the account has rights there, otherwise the namespace of the context. */
export async function chooseNamespaces(
  ask: Ask,
  namespaces: readonly string[],
  contextNamespace = 'default',
): Promise<readonly string[]> {
  if (namespaces.length > 0) return namespaces;
  const missing = await lacking(ask, PORTAL_RIGHTS.environment, '');
  return missing.length === 0 ? [] : [contextNamespace];
}

/** Names the rights that the portal's account lacks, with the binding that gives them. */
export async function checkRights(options: {
  ask: Ask;
  kubectl: string;
  user: string;
  namespaces: readonly string[];
}): Promise<SetupProblem[]> {
  const { ask, kubectl, user, namespaces } = options;
  const subject = subjectOf(user);
  const role = '--clusterrole=agent-workloads-portal-environment';
  const places = [
    {
      where: 'in the cluster',
      namespace: '',
      rights: PORTAL_RIGHTS.cluster,
      cure: `${kubectl} create clusterrolebinding agent-workloads-portal-of-mine --clusterrole=agent-workloads-portal ${subject}`,
    },
    {
      where: `in namespace ${SYSTEM}`,
      namespace: SYSTEM,
      rights: PORTAL_RIGHTS.own,
      cure: `${kubectl} -n ${SYSTEM} create rolebinding agent-workloads-portal-of-mine --role=agent-workloads-portal ${subject}`,
    },
    ...(namespaces.length > 0 ? namespaces : ['']).map(namespace => ({
      where: namespace ? `in namespace ${namespace}` : 'in all namespaces',
      namespace,
      rights: PORTAL_RIGHTS.environment,
      cure: namespace
        ? `${kubectl} -n ${namespace} create rolebinding agent-workloads-portal-of-mine ${role} ${subject}`
        : `${kubectl} create clusterrolebinding agent-workloads-portal-of-mine-everywhere ${role} ${subject}`,
    })),
  ];
  const problems: SetupProblem[] = [];
  for (const { where, namespace, rights, cure } of places) {
    const missing = await lacking(ask, rights, namespace);
    const hasNone = missing.length === rights.length && rights.length > 1;
    if (missing.length > 0)
      problems.push({
        what: hasNone
          ? `${user} has none of the portal's rights ${where}.`
          : `${user} lacks rights ${where}: ${missing
              .map(inWords)
              .join(', ')}.`,
        cure: [cure],
      });
  }
  return problems;
}

/** Returns the kubectl option for a subject. */
function subjectOf(user: string): string {
  const [, namespace, name] =
    /^system:serviceaccount:([^:]+):([^:]+)$/.exec(user) ?? [];
  return name
    ? `--serviceaccount=${namespace}:${name}`
    : `--user='${user.replaceAll("'", "'\\''")}'`;
}

/** E.g. `update agentworkloads.agent-workloads.io/status`. */
function inWords({ verb, group, resource, subresource, name }: Right): string {
  const what = [resource, group].filter(Boolean).join('.');
  return `${verb} ${what}${subresource && `/${subresource}`}${
    name && ` "${name}"`
  }`;
}
