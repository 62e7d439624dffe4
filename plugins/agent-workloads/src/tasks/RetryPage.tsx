import { useEffect, useRef } from 'react';
import { Navigate, useParams } from 'react-router-dom';
import { Link, Progress } from '@backstage/core-components';
import { taskPath } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { canResume } from '../gate/outcome/taskFacts';
import { TaskNotice } from '../gate/outcome/TaskNotice';
import { useRetryTask } from '../gate/outcome/useRetryTask';
import { useTask } from '../gate/outcome/useTask';
import { ErrorAlert } from '../shared/components/ErrorAlert';
import { useSearchParam } from '../shared/hooks/useSearchParam';
import { useText } from '../shared/hooks/useText';
import { RETRY_KEY } from './retryKey';

/** Where the Retry links of a waiting task lead. It retries the task, and goes back to it. */
export const RetryPage = () => {
  const { task = '' } = useParams();
  const [key] = useSearchParam('key');
  return key === RETRY_KEY ? <RetryNow id={task} /> : <AskFirst id={task} />;
};

function RetryNow({ id }: { id: string }) {
  const t = useText();
  const { mutate, isSuccess, error } = useRetryTask(id);
  const hasRequested = useRef(false);
  useEffect(() => {
    if (!hasRequested.current) mutate();
    hasRequested.current = true;
  }, [mutate]);
  if (isSuccess) return <Navigate to={taskPath(id)} replace />;
  return error ? (
    <>
      <ErrorAlert title={t('gate.retry.failed')} error={error} />
      <Link to={taskPath(id)}>{t('gate.portal.task')}</Link>
    </>
  ) : (
    <Progress />
  );
}

/** The link in the approval step's message has no key, so anybody could have sent it. */
function AskFirst({ id }: { id: string }) {
  const t = useText();
  const task = useTask(id);
  if (task === undefined) return <Progress />;
  if (!task || !canResume(task)) return <Navigate to={taskPath(id)} replace />;
  const { templateInfo, user } = task.spec;
  const { title, name = id } = templateInfo?.entity?.metadata ?? {};
  return (
    <TaskNotice
      title={t('gate.retry.question', { template: title ?? name })}
      id={id}
      task={task}
      person={user?.ref ?? ''}
    />
  );
}
