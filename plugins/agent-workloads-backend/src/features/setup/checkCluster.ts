import { ENVIRONMENT_CONFIGMAP } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  ApiServerFetch,
  SetupProblem,
} from '../../core/kube/ApiServerFetch';
import { checkCrds } from './checkCrds';
import { checkRbac, chooseNamespaces } from './checkRbac';

interface Options {
  apiFetch: ApiServerFetch;
  /** The command in the suggested repairs. */
  kubectl: string;
  /** The command that installs or updates the manifests. Default: the one for a checkout. */
  upgradeCommand?: string;
  /** Empty means all. */
  namespaces: readonly string[];
  /** The connected namespaces. They have another role, so they aren't among `namespaces`. */
  connected?: readonly string[];
  /** True if the backend watches no other namespace. */
  onlyConnected?: boolean;
  contextNamespace?: string;
  /** For a backend, whose caches have the environments. */
  skipEnvironments?: boolean;
}

export interface ClusterCheck {
  /** The backend's Kubernetes user. Absent if the cluster rejects its credentials. */
  user?: string;
  namespaces: readonly string[];
  /** Parameters of the first environment. */
  environment?: Record<string, string>;
  problems: SetupProblem[];
  /** Informational findings that are not errors. */
  notes: SetupProblem[];
}

/**
 * Checks whether a cluster is ready for the backend. It creates nothing; its one create request is a dry run. For each
 * missing object or permission, it names the command that fixes it.
 */
export async function checkCluster(options: Options): Promise<ClusterCheck> {
  const { apiFetch, kubectl, contextNamespace, onlyConnected } = options;
  const review = await apiFetch(
    'POST',
    '/apis/authentication.k8s.io/v1/selfsubjectreviews',
    {},
  );
  if (review.status === 401)
    return {
      namespaces: options.namespaces,
      notes: [],
      problems: [
        {
          what: "The cluster does not accept the backend's credentials.",
          cure: [`${kubectl} auth whoami`],
        },
      ],
    };
  const user = review.body?.status?.userInfo?.username ?? 'your account';
  const namespaces = onlyConnected
    ? []
    : await chooseNamespaces(apiFetch, options.namespaces, contextNamespace);
  const { upgradeCommand = `${kubectl} apply --server-side -k install` } =
    options;
  const context = { ...options, user, namespaces, upgradeCommand };
  const problems: SetupProblem[] = [];
  for (const check of [checkCrds, checkRbac, checkAdmission])
    if (problems.every(({ isOptional }) => isOptional))
      problems.push(...(await check(context)));
  if (options.skipEnvironments)
    return { user, namespaces, problems, notes: [] };
  const { environment, notes } = await findEnvironments(context);
  return { user, namespaces, environment, problems, notes };
}

/** Checks that the admission policies accept this account as the backend's service account. */
async function checkAdmission({
  apiFetch,
  user,
  namespaces,
  connected = [],
}: Options & { user: string }): Promise<SetupProblem[]> {
  const { status, body } = await apiFetch(
    'POST',
    `/apis/agent-workloads.io/v1alpha1/namespaces/${
      namespaces[0] ?? connected[0] ?? 'default'
    }/agentworkloads?dryRun=All`,
    {
      apiVersion: 'agent-workloads.io/v1alpha1',
      kind: 'AgentWorkload',
      metadata: {
        generateName: 'portal-check-',
        annotations: { 'agent-workloads.io/requested-by': '{}' },
      },
      spec: {
        objective: 'none; never created',
        orchestration: { workflowTemplateRef: { name: 'none' } },
      },
    },
  );
  if (status < 300 || !/agent-workloads-requester/.test(body?.message ?? ''))
    return [];
  return [
    {
      what: `${user} can't write as the backend: the admission policies of install/ name another account.`,
      cure: [
        'Run the backend with its own service account: `install/portal-kubeconfig.sh ADMIN-CONTEXT FILE` makes a kubeconfig for it,',
        'or name this one in the policies: "Use another account" in docs/how-to/clusters.md',
      ],
    },
  ];
}

/** A namespace without a pipeline or parameters is no error, because it may become an environment later. */
async function findEnvironments({
  apiFetch,
  kubectl,
  namespaces,
}: Options): Promise<Pick<ClusterCheck, 'environment' | 'notes'>> {
  const selector = `fieldSelector=metadata.name%3D${ENVIRONMENT_CONFIGMAP}`;
  const parameters: Array<Record<string, string>> = [];
  const notes: SetupProblem[] = [];
  for (const namespace of namespaces.length > 0 ? namespaces : ['']) {
    const namespacePath = namespace && `/namespaces/${namespace}`;
    const { body } = await apiFetch(
      'GET',
      `/api/v1${namespacePath}/configmaps?${selector}`,
    );
    const items = body?.items ?? [];
    parameters.push(...items.map(({ data = {} }) => data));
    if (items.length === 0)
      notes.push({
        what: namespace
          ? `Namespace ${namespace} is not an environment yet: it has no ConfigMap ${ENVIRONMENT_CONFIGMAP}.`
          : `No namespace is an environment yet: none has a ConfigMap ${ENVIRONMENT_CONFIGMAP}.`,
        cure: [
          `node scripts/render-environment.js <values.yaml> <folder> && ${kubectl} apply --server-side -k <folder>`,
        ],
      });
  }
  return { environment: parameters[0], notes };
}
