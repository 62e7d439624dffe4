import type { EnvironmentRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { escapeMarkdown } from '../approval/escapeMarkdown';
import { getDirectUserOptions, type BackendOptions } from '../support';
import { loadDisplayNames, type CatalogOptions } from '../support/displayNames';

interface Access {
  mayLaunch: boolean;
  mayAddPipeline: boolean;
  /** Whom to ask for access, as Markdown. */
  environmentOwner: string;
}

/**
 * What the task's user may do next in an environment. It only selects links, so it never fails the task. If the answer is
 * unknown, the links stay, and their pages check again.
 */
export async function readAccess(
  { catalog, ...backend }: BackendOptions & Partial<CatalogOptions>,
  ctx: Parameters<typeof getDirectUserOptions>[1],
  { cluster, namespace }: EnvironmentRef,
): Promise<Access> {
  const { items } = await getDirectUserOptions(backend, ctx)
    .then(options => backend.api.listEnvironments(options))
    .catch(() => ({ items: [] }));
  const {
    mayLaunch = true,
    mayAddPipeline = true,
    owner,
  } = items.find(
    item => item.cluster === cluster && item.namespace === namespace,
  ) ?? {};
  const getDisplayName =
    catalog && owner
      ? await loadDisplayNames({ catalog }, ctx, [owner])
      : String;
  const name = owner ? getDisplayName(owner) : 'your platform team';
  return { mayLaunch, mayAddPipeline, environmentOwner: escapeMarkdown(name) };
}
