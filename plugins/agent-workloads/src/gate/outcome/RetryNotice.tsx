import { Link } from '@backstage/core-components';
import {
  taskPath,
  waitingTaskOf,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Notice } from '../../shared/components/Notice';
import { RefText } from '../../shared/components/RefText';
import { useText } from '../../shared/hooks/useText';
import { getSpecParameters } from '../request';
import { useTaskStatus } from './useTaskStatus';

/** Shown if a request was approved, but the scaffolder task that made it hasn't resumed. */
export const RetryNotice = ({ workload }: { workload: WorkloadDetail }) => {
  const task = waitingTaskOf(getSpecParameters(workload));
  const isApproved = workload.gateHistory.some(
    ({ state }) => state === 'Approved',
  );
  return task && isApproved ? (
    <TaskNotice task={task} person={workload.requester ?? ''} />
  ) : null;
};

function TaskNotice({ task, person }: { task: string; person: string }) {
  const t = useText();
  const status = useTaskStatus(task);
  // The scaffolder reports a task that is waiting for approval as failed.
  if (status !== 'failed' && status !== null) return null;
  return (
    <Notice severity="info" title={t('gate.retry.title')} gutterBottom>
      <RefText text={t('gate.retry.text', { person })} />{' '}
      <Link to={taskPath(task)} underline="always" color="inherit">
        {t('gate.portal.task')}
      </Link>
    </Notice>
  );
}
