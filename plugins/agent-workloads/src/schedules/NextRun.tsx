import type { JobView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { RelativeTime } from '../shared/components/Times';
import { useText } from '../shared/hooks/useText';

/** When a job runs next, in a few words. */
export function NextRun({ job }: { job: JobView }) {
  const t = useText();
  const { nextRuns, isConditional, timeZone = 'Etc/UTC' } = job;
  if (!nextRuns) return t('schedule.cron.nextUnknown');
  const [next] = nextRuns;
  if (!next) return null;
  const when = <RelativeTime at={next} short isNext timeZone={timeZone} />;
  return t(isConditional ? 'schedule.cron.nextIf' : 'schedule.next', { when });
}
