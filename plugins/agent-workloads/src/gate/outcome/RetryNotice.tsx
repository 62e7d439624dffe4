import { Link } from '@backstage/core-components';
import {
  taskPath,
  waitingTaskOf,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Notice } from '../../shared/components/Notice';
import { RefText } from '../../shared/components/RefText';
import { useText } from '../../shared/hooks/useText';
import { parametersOf } from '../request';
import { useTaskStatus } from './useTaskStatus';

/** Says that the template that asked has not gone on by itself. Nothing for other workloads. */
export const RetryNotice = ({ workload }: { workload: WorkloadDetail }) => {
  const task = waitingTaskOf(parametersOf(workload));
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
  // Backstage calls a task that waits for people failed.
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
