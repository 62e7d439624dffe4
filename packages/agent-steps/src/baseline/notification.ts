import { countChanges } from '../analysis/describeFindings';
import { formatPercent, formatPrice, formatTime } from '../analysis/format';
import { shopName, shopUrl } from '../analysis/shops';
import { count } from '../count';
import type { Change, Changes } from '../model/facts';
import { shorten } from '../shorten';
import { describeChange } from '../synthesis/renderFindings';
import { aboveThreshold, percentChange } from './diffBaseline';

/** The portal sends at most 2,000 characters. */
const MAX_LINES = 8;
const MAX_NAME = 50;

export interface Notification {
  title: string;
  text: string;
}

/** The plain text that the owner receives. */
export function buildNotification(
  { since, entries, unchecked }: Changes,
  thresholdPercent: number,
): Notification {
  const notable = aboveThreshold(entries, thresholdPercent);
  const subject = notable.every(({ kind }) => kind === 'other-terms')
    ? 'Plan'
    : 'Price';
  const rest = notable.length - MAX_LINES;
  return {
    title:
      notable.length > 0
        ? `${subject} changes: ${countChanges(notable)}`
        : 'No price could be checked',
    text: [
      ...notable.slice(0, MAX_LINES).map(formatLine),
      rest > 0 && `The report has ${count(rest, 'more change')}.`,
      unchecked.length > 0 &&
        `${count(unchecked.length, 'listing')} could not be checked.`,
      `Compared with ${formatTime(since)}.`,
    ]
      .filter(Boolean)
      .join('\n'),
  };
}

function formatLine(change: Change): string {
  const listing = change.kind === 'gone' ? change.before : change.after;
  const drift = percentChange(change, 'referencePrice');
  const prices = [
    'after' in change && `now ${formatPrice(change.after)}`,
    'before' in change && `was ${formatPrice(change.before)}`,
    drift !== undefined &&
      `${formatPercent(drift)} ${
        drift < 0 ? 'lower' : 'higher'
      } over several runs`,
  ].filter(Boolean);
  const shop = shorten(shopName(shopUrl(listing)), MAX_NAME);
  return `${shorten(listing.name, MAX_NAME)} at ${shop}: ${describeChange(
    change,
  )}, ${prices.join(', ')}.`;
}
