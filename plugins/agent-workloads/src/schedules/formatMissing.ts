import type { JobView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Text } from '../shared/hooks/useText';

/** How much of a job's work wasn't done, e.g. "2 days are missing". */
export function formatMissing(t: Text, job: JobView, count: number): string {
  if (job.kind === 'Template') return t('schedule.missing.runs', { count });
  return t(`schedule.missing.${job.isDaily ? 'days' : 'times'}`, { count });
}
