import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { count } from '../count';
import type { Listing } from '../model/facts';
import type { Page } from '../model/pages';
import { compareListings, spreadOf } from './compare';

/** The addresses of more pages could be too long for one proposal. */
const MAX_REMOVALS = 100;

/** Proposes actions from the data. Their ids are the same in every try of the step. */
export function proposeActions(input: {
  pages: readonly Page[];
  listings: readonly Listing[];
  confidence: number;
  proposeCleanup: boolean;
}): ProposedAction[] {
  const { listings, confidence } = input;
  const sites = [...new Set(listings.map(listing => listing.site))];
  const differing = compareListings(listings).filter(row =>
    spreadOf(row),
  ).length;
  const gone = input.pages
    .filter(page => page.outcome === 'missing')
    .map(({ url }) => url);
  const removed = gone.slice(0, MAX_REMOVALS);
  const later = gone.length - removed.length;
  return [
    ...(listings.length > 0
      ? [
          {
            id: 'publish-comparison',
            title: `Publish a comparison of ${count(
              listings.length,
              'listing',
            )} on ${count(sites.length, 'site')}`,
            parameters: { sites },
            confidence,
            destructive: false,
          },
        ]
      : []),
    ...(differing > 0
      ? [
          {
            id: 'notify-price-changes',
            title: `Tell subscribers about ${count(
              differing,
              'product',
            )} with different prices`,
            confidence,
            destructive: false,
          },
        ]
      : []),
    ...(input.proposeCleanup && removed.length > 0
      ? [
          {
            id: 'remove-stale-listings',
            title: `Remove ${count(
              removed.length,
              'listing',
            )} whose pages are gone`,
            ...(later > 0 && {
              description: `The next run can remove ${later} more.`,
            }),
            parameters: { pages: removed },
            confidence,
            destructive: true,
          },
        ]
      : []),
  ];
}
