import type { CronWorkflow } from '../../core/domain/argo/cronWorkflow';
import { SCHEDULED_TIME_ANNOTATION } from '../../core/domain/argo/scheduledTime';
import type { Workflow } from '../../core/domain/argo/types';
import { buildSubmittedWorkflow } from '../../core/domain/workload/repairs/buildNewWorkflow';
import { withRequestName } from '../retry';
import type { Backfill, BackfillTime } from './Backfill';

/** Run now's Workflow for one time. Its name is the same at every try, and `workflowMetadata` can't change the time. */
export function buildBackfillWorkflow(
  cron: CronWorkflow,
  { id }: Pick<Backfill, 'id'>,
  { time, text }: BackfillTime,
): Workflow {
  const { metadata, ...workflow } = buildSubmittedWorkflow(
    cron,
    new Date(time),
  );
  const annotations = {
    ...metadata.annotations,
    [SCHEDULED_TIME_ANNOTATION]: text,
  };
  return withRequestName(
    { ...workflow, metadata: { ...metadata, annotations } },
    [id, time],
  );
}
