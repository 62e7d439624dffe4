import { z } from 'zod';
import { ACTIONS } from '../analysis/proposeActions';
import { count } from '../count';
import type { Approval } from '../model/approval';
import type { Baseline } from '../model/baseline';
import { findNotableChanges } from '../textChanges/notableChanges';
import { buildTextNotification } from '../textChanges/textNotification';
import type { EarlierBaselines } from './BaselineStore';
import { type ApprovedRun, publish, removeGone } from './nextBaseline';
import { buildNotification, type Notification } from './notification';

/** The content of `result.json`. */
export interface ActionResults {
  done: Array<{ id: string; ok: boolean; message: string }>;
  notification?: Notification;
}

const SUPERSEDED = 'Skipped, because newer prices have been published.';
const TEXT_SUPERSEDED = 'Skipped, because newer text has been published.';
const NOTIFIED = 'The owner is notified when the run ends.';

/** Works out what the approved actions do. The caller stores the baseline, and the portal sends the notification. */
export function applyActions(
  actions: Approval['actions'],
  run: ApprovedRun,
  earlier: EarlierBaselines,
): { result: ActionResults; baseline?: Baseline } {
  const approved = new Map(actions.map(one => [one.kind, one]));
  const messages = new Map<string, string>();
  const [previous] = earlier.baselines;
  const { isSuperseded } = earlier;
  let baseline: Baseline | undefined;
  let notification: Notification | undefined;

  if (approved.has(ACTIONS.publish)) {
    baseline = publish(previous, run);
    const published = run.analyzesSite
      ? 'This run is the baseline for the next one.'
      : 'These prices are the baseline for the next run.';
    messages.set(
      ACTIONS.publish,
      isSuperseded
        ? 'Added to the price history. The baseline has newer prices and stays as it is.'
        : published,
    );
  }
  if (approved.has(ACTIONS.report))
    messages.set(ACTIONS.report, 'The report is among the files of this run.');
  const removal = approved.get(ACTIONS.remove);
  const current = baseline ?? previous;
  if (removal && current && !isSuperseded) {
    const pages = z
      .array(z.string())
      .catch([])
      .parse(removal.parameters?.pages);
    baseline = removeGone(current, run, pages);
    const removed = current.listings.length - baseline.listings.length;
    messages.set(ACTIONS.remove, `Removed ${count(removed, 'listing')}.`);
  }
  if (approved.has(ACTIONS.notify) && run.changes && !isSuperseded) {
    notification = buildNotification(run.changes, run.thresholdPercent);
    messages.set(ACTIONS.notify, NOTIFIED);
  }
  const notable = !run.isTextSuperseded && findNotableChanges(run);
  if (approved.has(ACTIONS.notifyText) && notable) {
    notification = buildTextNotification(notable, notification);
    messages.set(ACTIONS.notifyText, NOTIFIED);
  }

  const done = actions.map(({ id, kind }) => {
    if (!Object.values<string>(ACTIONS).includes(kind))
      return { id, ok: false, message: `Not run: unknown kind "${kind}".` };
    const message = approved.get(kind)?.id === id && messages.get(kind);
    if (message) return { id, ok: true, message };
    if (kind === ACTIONS.notifyText && run.isTextSuperseded)
      return { id, ok: false, message: TEXT_SUPERSEDED };
    const reason = isSuperseded ? SUPERSEDED : 'There was nothing to act on.';
    return { id, ok: false, message: reason };
  });
  return { result: { done, notification }, baseline };
}
