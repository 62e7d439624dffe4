import {
  type AgentWorkloadsApi,
  ApiError,
  type RequestOptions,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  MAX_LENGTH,
  type NamespaceCheck,
  REJECTION_STATUSES,
} from './checkNamespace';
import type { LinkedValues } from './fieldProps';
import { slugify } from './slugify';

export type ArgoNamespaceCheck = NamespaceCheck & {
  /** Why Backstage can't create the namespace itself for this user. */
  applyProblem?: string;
};

/** A name that fits a pattern, e.g. "jobs-payments". Empty if nothing is left of the title. */
export function suggestArgoNamespace(title: string, pattern: string): string {
  const [prefix = '', ...rest] = pattern.split('*');
  const suffix = rest.join('');
  const slug = slugify(title);
  const middle = (slug.startsWith(prefix) ? slug.slice(prefix.length) : slug)
    .slice(0, MAX_LENGTH - prefix.length - suffix.length)
    .replace(/-+$/, '');
  return middle && prefix + middle + suffix;
}

/** Asks the backend whether it accepts a name. Undefined until the form has what that needs. */
export async function checkArgoNamespace(
  api: Pick<AgentWorkloadsApi, 'planArgoNamespace'>,
  { cluster, namespace, owner }: LinkedValues,
  options?: RequestOptions,
): Promise<ArgoNamespaceCheck | undefined> {
  if (!cluster || !namespace || !owner) return undefined;
  try {
    const request = { namespace, owner, title: namespace };
    const { unfinished, applyProblem } = await api.planArgoNamespace(
      cluster,
      request,
      options,
    );
    return { state: unfinished ? 'again' : 'free', applyProblem };
  } catch (cause) {
    const isRefusal =
      cause instanceof ApiError && REJECTION_STATUSES.includes(cause.status);
    return {
      state: isRefusal ? 'refused' : 'unknown',
      detail: cause instanceof Error ? cause.message : String(cause),
    };
  }
}
