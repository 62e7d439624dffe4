import {
  type AgentWorkloadsApi,
  ApiError,
  type EnvironmentView,
  LABELS,
  type RequestOptions,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { TAKEN, UNREAD } from './fieldProps';
import { slugify } from './slugify';

/** Result of the check of a new environment's name. */
export type NamespaceCheck = {
  /**
   * `taken`: the environment exists, and this form may not overwrite it.
   * `again`: it exists, and the form is editing it or retrying its creation.
   * `unused`: no environment has it, and the user may not ask the cluster.
   * `unknown`: the check failed. The template checks again before it changes
   * anything.
   */
  state: 'free' | 'unused' | 'again' | 'taken' | 'refused' | 'unknown';
  /** Title of the environment that has the name, or the message of the portal or the cluster. */
  detail?: string;
};

/** Where a form would create an environment. */
export type NamespaceRequest = {
  cluster: string;
  namespace: string;
  owner?: string;
  basis?: string;
};

export const MAX_LENGTH = 63;
const LABEL = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/;
const RESERVED = /^(kube-|default$)/;
/** Other errors say nothing about the name. */
export const REJECTION_STATUSES = [400, 403, 409, 422];

/** Why a name is invalid in every cluster. */
export function getNamespaceNameProblem(
  name: string,
  maxLength: number = MAX_LENGTH,
): 'tooLong' | 'notALabel' | 'reserved' | undefined {
  if (name.length > maxLength) return 'tooLong';
  if (!LABEL.test(name)) return 'notALabel';
  return RESERVED.test(name) ? 'reserved' : undefined;
}

/** A name for an environment that templates may create, e.g. "team-prices". Undefined if nothing is left of the title. */
export function suggestNamespace(
  title: string,
  globs: readonly string[],
  maxLength: number,
): string | undefined {
  const slug = slugify(title);
  const glob = globs.find(each => each.endsWith('*'));
  if (!slug || !glob) return undefined;
  const prefix = glob.slice(0, -1);
  const name = slug.startsWith(prefix) ? slug : prefix + slug;
  return name.slice(0, maxLength).replace(/-+$/, '');
}

/**
 * A form may overwrite an environment only if it was opened to edit it, or is
 * retrying its creation.
 */
function mayApplyAgain(
  environment: EnvironmentView,
  { owner, basis }: NamespaceRequest,
): boolean {
  const isOwner = owner !== undefined && environment.owner === owner;
  return basis === undefined || basis === 'new'
    ? isOwner
    : basis !== UNREAD && basis !== TAKEN;
}

/**
 * Checks whether an environment with this name can be created. Looks at the portal's environments first, then asks the
 * cluster for a dry run.
 */
export async function checkNamespace(
  api: Pick<AgentWorkloadsApi, 'listEnvironments' | 'planManifests'>,
  request: NamespaceRequest,
  options?: RequestOptions,
): Promise<NamespaceCheck> {
  const { cluster, namespace } = request;
  try {
    const { items, mayCreate } = await api.listEnvironments({
      ...options,
      query: { cluster, namespace },
    });
    const environment = items.find(
      each => each.cluster === cluster && each.namespace === namespace,
    );
    if (environment && !mayApplyAgain(environment, request))
      return { state: 'taken', detail: environment.title };
    if (mayCreate === false) return { state: environment ? 'again' : 'unused' };
    const labels = {
      [LABELS.environment]: 'true',
      'pod-security.kubernetes.io/enforce': 'restricted',
    };
    const metadata = { name: namespace, labels };
    const manifests = [{ apiVersion: 'v1', kind: 'Namespace', metadata }];
    const plan = await api.planManifests(cluster, { manifests }, options);
    const failed = plan.objects.find(({ outcome }) => outcome === 'failed');
    if (failed) return { state: 'refused', detail: failed.message };
    const isNew = plan.objects.every(({ outcome }) => outcome === 'created');
    return { state: isNew && !environment ? 'free' : 'again' };
  } catch (cause) {
    const message = cause instanceof Error ? cause.message : String(cause);
    const isRejected =
      cause instanceof ApiError && REJECTION_STATUSES.includes(cause.status);
    return {
      state: isRejected ? 'refused' : 'unknown',
      // Strip the manifest path, which means nothing to a user who only entered
      // a name.
      detail: message.replace(/^manifests\[0\][\w.[\]]*: /, ''),
    };
  }
}
