import { Link } from '@backstage/core-components';
import Alert from '@material-ui/lab/Alert';
import AlertTitle from '@material-ui/lab/AlertTitle';
import {
  taskPath,
  waitingTaskOf,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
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
    <Notice task={task} person={workload.requester ?? ''} />
  ) : null;
};

function Notice({ task, person }: { task: string; person: string }) {
  const t = useText();
  const status = useTaskStatus(task);
  // Backstage calls a task that waits for people failed.
  if (status !== 'failed' && status !== null) return null;
  return (
    <Alert severity="info" style={{ marginBottom: 16 }}>
      <AlertTitle>{t('gate.retry.title')}</AlertTitle>
      <RefText text={t('gate.retry.text', { person })} />{' '}
      <Link to={taskPath(task)} underline="always" color="inherit">
        {t('gate.portal.task')}
      </Link>
    </Alert>
  );
}
