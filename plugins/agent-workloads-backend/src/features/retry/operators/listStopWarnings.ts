import type { Workflow } from '../../../core/domain/argo/types';
import { readTrigger } from '../../../core/domain/run/triggerLabels';
import { truncate } from '../../../core/domain/text';
import type { ClusterStore } from '../../../core/kube/ClusterStore';

const MAX_EXPRESSION_LENGTH = 200;

/** Says so if this run can stop its CronWorkflow for good. Argo counts every run that the CronWorkflow owns. */
export function listStopWarnings(
  store: ClusterStore,
  { metadata }: Workflow,
): string[] {
  const { cronWorkflow: name = '' } = readTrigger(metadata);
  const { spec, status } = store.cronWorkflows.get({ ...metadata, name }) ?? {};
  const expression = spec?.stopStrategy?.expression;
  if (typeof expression !== 'string' || !expression) return [];
  if (status?.phase === 'Stopped') return [];
  const [succeeded, failed] = [status?.succeeded, status?.failed].map(
    count => Number(count) || 0,
  );
  return [
    `Each run counts toward the CronWorkflow's stopStrategy, which ends its schedule when ${truncate(
      expression,
      MAX_EXPRESSION_LENGTH,
    )}. So far, Argo has counted ${succeeded} succeeded and ${failed} failed`,
  ];
}
