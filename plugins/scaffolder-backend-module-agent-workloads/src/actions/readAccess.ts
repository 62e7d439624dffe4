import type { EnvironmentRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { markdownText } from '../approval/markdownText';
import { asInitiator, type Portal } from '../support';
import { namesOf, type People } from '../support/people';

interface Access {
  mayLaunch: boolean;
  mayAddPipeline: boolean;
  /** Whom to ask otherwise, as Markdown. */
  environmentOwner: string;
}

/**
 * What the task's user may do next in an environment. It only selects links, so it never fails the task. If the answer is
 * unknown, the links stay, and their pages check again.
 */
export async function readAccess(
  { catalog, ...portal }: Portal & Partial<People>,
  ctx: Parameters<typeof asInitiator>[1],
  { cluster, namespace }: EnvironmentRef,
): Promise<Access> {
  const { items } = await asInitiator(portal, ctx)
    .then(options => portal.api.listEnvironments(options))
    .catch(() => ({ items: [] }));
  const {
    mayLaunch = true,
    mayAddPipeline = true,
    owner,
  } = items.find(
    each => each.cluster === cluster && each.namespace === namespace,
  ) ?? {};
  const nameOf =
    catalog && owner ? await namesOf({ catalog }, ctx, [owner]) : String;
  const name = owner ? nameOf(owner) : 'your platform team';
  return { mayLaunch, mayAddPipeline, environmentOwner: markdownText(name) };
}
