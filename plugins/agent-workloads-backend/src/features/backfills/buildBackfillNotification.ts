import type { Payload } from '../../core/wiring/NotificationSender';
import { getBackfillState, type Backfill, type BackfillTime } from './Backfill';

/** Tells the starter how a backfill has ended. */
export function buildBackfillNotification(
  cluster: string,
  backfill: Backfill,
  getName: (ref: string) => string,
): Payload & { to: string } {
  const { id, cron, startedBy, times, end } = backfill;
  const count = (state: BackfillTime['state']) =>
    times.filter(each => each.state === state).length;
  const counts = [
    `${count('Succeeded')} succeeded`,
    `${count('Failed')} failed`,
    count('Unknown') > 0 && `${count('Unknown')} with an unknown outcome`,
    count('Skipped') > 0 && `${count('Skipped')} skipped`,
    count('NotStarted') > 0 && `${count('NotStarted')} not started`,
  ].filter(Boolean);
  const total = times.length === 1 ? '1 time' : `${times.length} times`;
  const reason =
    end &&
    ('refusal' in end ? end.refusal : `Stopped by ${getName(end.stoppedBy)}`);
  const state = getBackfillState(backfill);
  const hasProblem =
    state === 'Aborted' || count('Failed') + count('Unknown') > 0;
  const path = [cluster, cron.namespace, cron.name].map(encodeURIComponent);
  return {
    to: startedBy,
    topic: 'run-result',
    scope: `backfill:${id}`,
    severity: hasProblem ? 'high' : 'normal',
    title: `Backfill ${state.toLowerCase()}: ${cron.name}`,
    description: `${total}: ${counts.join(', ')}.${reason ? ` ${reason}.` : ''}`,
    link: `/agent-workloads/cron-workflows/${path.join('/')}`,
  };
}
