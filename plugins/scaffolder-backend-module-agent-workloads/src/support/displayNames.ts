import { isGroupEntity, isUserEntity } from '@backstage/catalog-model';
import type { CatalogService } from '@backstage/plugin-catalog-node';
import type { ActionContext } from '@backstage/plugin-scaffolder-node';
import { timeText } from '@agent-workloads/backstage-plugin-agent-workloads-common';

export interface CatalogOptions {
  catalog: Pick<CatalogService, 'getEntitiesByRefs'>;
}

/** Returns a function that maps a user or group ref to its display name, or else to the name in the ref. */
export async function loadDisplayNames(
  { catalog }: CatalogOptions,
  ctx: Pick<ActionContext<{}>, 'getInitiatorCredentials'>,
  refs: readonly string[],
): Promise<(ref: string) => string> {
  const entityRefs = [...new Set(refs)].filter(ref => ref.includes(':'));
  const credentials = await ctx.getInitiatorCredentials();
  const { items } = await catalog
    .getEntitiesByRefs(
      { entityRefs, fields: ['kind', 'spec.profile.displayName'] },
      { credentials },
    )
    // A catalog outage must not fail an approved task.
    .catch(() => ({ items: [] }));
  return ref => {
    const entity = items[entityRefs.indexOf(ref)];
    const isNamed = entity && (isUserEntity(entity) || isGroupEntity(entity));
    const name = isNamed ? entity.spec?.profile?.displayName : undefined;
    return name ?? ref.split('/').at(-1) ?? ref;
  };
}

const REF = /\b(?:user|group):[\w.-]+\/[\w.-]*\w/gi;
const TIME = /\b\d{4}-\d\d-\d\dT[\d:.]+Z/g;

/** Replaces the entity refs and ISO timestamps in a status message with display names and readable times. */
export async function humanizeMessage(
  options: CatalogOptions,
  ctx: Pick<ActionContext<{}>, 'getInitiatorCredentials'>,
  message: string,
): Promise<string> {
  const refs = message.match(REF);
  const getDisplayName = refs
    ? await loadDisplayNames(options, ctx, refs)
    : String;
  return message
    .replace(REF, ref => getDisplayName(ref))
    .replace(TIME, time => timeText(time, 'UTC'));
}
