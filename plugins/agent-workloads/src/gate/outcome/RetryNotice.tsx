import {
  isFinalPhase,
  waitingTaskOf,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useText } from '../../shared/hooks/useText';
import { getSpecParameters } from '../request';
import { canResume, hasCleanupSteps } from './taskFacts';
import { TaskNotice } from './TaskNotice';
import { useTask } from './useTask';

/** Shown if a request has ended, but the scaffolder task that made it has steps left. */
export const RetryNotice = ({ workload }: { workload: WorkloadDetail }) => {
  const { gateHistory, revocation, phase, requester = '' } = workload;
  const id = waitingTaskOf(getSpecParameters(workload));
  const isApproved =
    !revocation && gateHistory.some(({ state }) => state === 'Approved');
  return id && (isApproved || isFinalPhase(phase)) ? (
    <PausedTask id={id} person={requester} isApproved={isApproved} />
  ) : null;
};

function PausedTask(props: {
  id: string;
  person: string;
  isApproved: boolean;
}) {
  const { id, person, isApproved } = props;
  const t = useText();
  const task = useTask(id);
  if (task === undefined || (task && !canResume(task))) return null;
  const shared = { id, task, person };
  if (isApproved)
    return <TaskNotice {...shared} title={t('gate.retry.title')} />;
  return task && hasCleanupSteps(task) ? (
    <TaskNotice
      {...shared}
      title={t('gate.retry.cleanupTitle')}
      effect={t('gate.retry.cleanup')}
    />
  ) : null;
}
