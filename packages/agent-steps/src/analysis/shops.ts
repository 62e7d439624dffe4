import type { Listing } from '../model/facts';
import { nameKey } from './identity';

/**
 * Maps each target URL to the URL that stands for its shop. Targets on one host are one shop. They are separate shops if
 * they list the same product at different URLs, or if the run compares nothing but folders of that host.
 */
export function assignShops(
  targets: readonly string[],
  listings: readonly Listing[],
): Map<string, string> {
  const byHost = Map.groupBy(targets, hostName);
  const shops = new Map<string, string>();
  for (const group of byHost.values()) {
    const comparesFolders =
      byHost.size === 1 && group.every(url => url.endsWith('/'));
    const ownListings = listings.filter(({ site }) => group.includes(site));
    const areSeparate = comparesFolders || repeatProducts(ownListings);
    const [first = ''] = group;
    for (const target of group)
      shops.set(target, areSeparate ? target : new URL('/', first).href);
  }
  return shops;
}

function repeatProducts(listings: readonly Listing[]): boolean {
  return [...Map.groupBy(listings, nameKey).values()].some(
    same => new Set(same.map(({ site }) => site)).size > 1,
  );
}

function hostName(url: string): string {
  return new URL(url).host.replace(/^www\./, '');
}

export function shopUrl({ shop, site }: Listing): string {
  return shop ?? site;
}

export function shopName(url: string): string {
  const { pathname, search } = new URL(url);
  return `${hostName(url)}${pathname}${search}`.replace(/\/$/, '');
}
