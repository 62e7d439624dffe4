import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aboveThreshold } from '../baseline/diffBaseline';
import { pairListings } from '../baseline/pairListings';
import { count } from '../count';
import type { Baseline } from '../model/baseline';
import type { FactsFile, Listing } from '../model/facts';
import { countTextChanges } from '../textChanges/describeTextChanges';
import { findNotableChanges } from '../textChanges/notableChanges';
import { countChanges } from './describeFindings';
import { isSiteReport, listReadablePages } from './readablePages';
import { shopUrl } from './shops';
import { listDoubtful, withoutPlans } from './siteAnalysis';

const SETTLES_DOUBTS =
  " Your approval also settles the doubts: later runs don't raise them again, unless a price moves by more than a factor of 2.5.";
const ASKS_MODEL =
  "Approval sends the pages' text and screenshots to a model, which answers the objective if the run's budget allows.";
const KEEPS_TEXT =
  " The pages' text and screenshots become the baseline for the next run.";

/** The kinds of actions. A proposal has at most one of each, so they are also the ids. */
export const ACTIONS = {
  publish: 'publish-comparison',
  report: 'publish-report',
  notify: 'notify-price-changes',
  notifyText: 'notify-text-changes',
  remove: 'remove-stale-listings',
} as const;

/** The addresses of more pages could be too long for one proposal. */
const MAX_REMOVALS = 100;

export interface ProposalOptions {
  thresholdPercent: number;
  proposeCleanup: boolean;
  baseline?: Baseline;
}

/**
 * The ids are the same in every try of the step. The gate leaves out an action that an earlier attempt did with the same
 * parameters, so the parameters say when the prices were read.
 */
export function proposeActions(
  facts: FactsFile,
  options: ProposalOptions,
): Array<ProposedAction & { kind: string }> {
  const confidence = Number(facts.confidence.value);
  return [
    proposePublish,
    proposeReport,
    proposeNotify,
    proposeNotifyText,
    proposeRemove,
  ].flatMap(propose => {
    const action = propose(facts, options);
    if (!action) return [];
    return { destructive: false, ...action, kind: action.id, confidence };
  });
}

function proposePublish(facts: FactsFile): ProposedAction | undefined {
  const { listings, changes, observedAt = '' } = facts;
  if (listings.length === 0 && !changes?.entries.length) return undefined;
  const sites = [...new Set(listings.map(({ site }) => site))];
  const shown = withoutPlans(facts).listings;
  const comparison = `a comparison of ${count(
    shown.length,
    'listing',
  )} in ${count(new Set(shown.map(shopUrl)).size, 'shop')}`;
  // Without listings, the report is an action of its own.
  const hasReport = facts.analyzesSite && listings.length > 0;
  const parts = [
    hasReport && 'the report',
    (!hasReport || shown.length > 0) && comparison,
  ];
  return {
    id: ACTIONS.publish,
    title: `Publish ${parts.filter(Boolean).join(' and ')}`,
    description: `${
      hasReport ? `${ASKS_MODEL} ` : ''
    }The next run reports what changed since these prices.${
      facts.keepsText ? KEEPS_TEXT : ''
    }${listDoubtful(facts).length > 0 ? SETTLES_DOUBTS : ''}`,
    parameters: { sites, observedAt },
  };
}

function proposeReport(facts: FactsFile): ProposedAction | undefined {
  if (!isSiteReport(facts)) return undefined;
  const pages = listReadablePages(facts);
  return {
    id: ACTIONS.report,
    title: 'Publish the report',
    description: `${ASKS_MODEL}${facts.keepsText ? KEEPS_TEXT : ''}`,
    parameters: {
      sites: [...new Set(pages.map(({ site }) => site))],
      observedAt: facts.observedAt ?? '',
    },
  };
}

function proposeNotify(
  { listings, changes, observedAt = '' }: FactsFile,
  { thresholdPercent }: ProposalOptions,
): ProposedAction | undefined {
  if (!changes) return undefined;
  const notable = aboveThreshold(changes.entries, thresholdPercent);
  // Without an action the run would end as "Nothing found", and the watch would go blind unnoticed.
  const isBlind = listings.length === 0 && changes.unchecked.length > 0;
  if (notable.length === 0 && !isBlind) return undefined;
  return {
    id: ACTIONS.notify,
    title:
      notable.length > 0
        ? `Notify the owner: ${countChanges(notable)}`
        : 'Notify the owner that no price could be checked',
    parameters: { thresholdPercent, observedAt },
  };
}

function proposeNotifyText(facts: FactsFile): ProposedAction | undefined {
  const notable = findNotableChanges(facts);
  if (!notable) return undefined;
  return {
    id: ACTIONS.notifyText,
    title: `Notify the owner: ${countTextChanges(notable)}`,
    parameters: { observedAt: facts.observedAt ?? '' },
  };
}

function proposeRemove(
  { listings, changes }: FactsFile,
  { proposeCleanup, baseline }: ProposalOptions,
): ProposedAction | undefined {
  if (!proposeCleanup || !baseline || !changes) return undefined;
  const gone: Listing[] = [
    ...changes.entries.flatMap(change =>
      change.kind === 'gone' ? change.before : [],
    ),
    ...pairListings(baseline.listings, listings).onlyBefore.filter(
      ({ goneSince }) => goneSince,
    ),
  ];
  const pages = [...new Set(gone.map(({ url }) => url))].slice(0, MAX_REMOVALS);
  const removed = gone.filter(({ url }) => pages.includes(url)).length;
  if (removed === 0) return undefined;
  return {
    id: ACTIONS.remove,
    title: `Remove ${count(removed, 'gone listing')} from the baseline`,
    ...(gone.length > removed && {
      description: `The next run can remove ${gone.length - removed} more.`,
    }),
    parameters: { pages },
    destructive: true,
  };
}
