import {
  type AgentWorkloadsApi,
  ApiError,
  type EnvironmentView,
  LABELS,
  type RequestOptions,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { APPLYING_DELIVERIES, NEW, TAKEN, UNREAD } from './fieldProps';
import { slugify } from './slugify';

/** Result of the check of a new environment's name. */
export type NamespaceCheck = {
  /**
   * `taken`: the environment exists, and this form may not overwrite it.
   * `again`: it exists, and the form may apply it again.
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
  delivery?: string;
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
 * A form may overwrite an environment only if it was opened to edit it. A form
 * that can't tell may do so for the same owner.
 */
function mayApplyAgain(
  environment: EnvironmentView,
  { owner, basis }: NamespaceRequest,
): boolean {
  const isOwner = owner !== undefined && environment.owner === owner;
  return basis === undefined ? isOwner : ![NEW, UNREAD, TAKEN].includes(basis);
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
  const { cluster, namespace, delivery = 'apply' } = request;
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
    const unasked = { state: environment ? 'again' : 'unused' } as const;
    if (mayCreate === false) return unasked;
    const labels = {
      [LABELS.environment]: 'true',
      'pod-security.kubernetes.io/enforce': 'restricted',
    };
    const metadata = { name: namespace, labels };
    const manifests = [{ apiVersion: 'v1', kind: 'Namespace', metadata }];
    const plan = await api
      .planManifests(cluster, { manifests }, options)
      .catch(cause => {
        // Somebody else applies a pull request or the manifests, so the user needs no permission.
        const isForbidden = cause instanceof ApiError && cause.status === 403;
        if (isForbidden && !APPLYING_DELIVERIES.includes(delivery))
          return undefined;
        throw cause;
      });
    if (!plan) return unasked;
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
