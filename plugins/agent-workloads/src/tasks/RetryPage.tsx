import { useEffect, useRef } from 'react';
import { Navigate, useParams } from 'react-router-dom';
import { Link, Progress } from '@backstage/core-components';
import { taskPath } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ErrorAlert } from '../shared/components/ErrorAlert';
import { useSearchParam } from '../shared/hooks/useSearchParam';
import { useText } from '../shared/hooks/useText';
import { RETRY_KEY } from './retryKey';
import { useRetry } from './useRetry';

/** Where the link "Retry" of a waiting task leads. It retries the task, and goes back to it. */
export const RetryPage = () => {
  const t = useText();
  const { task = '' } = useParams();
  const [key] = useSearchParam('key');
  const { mutate, data: isDone, error } = useRetry(task);
  const hasRequested = useRef(false);
  useEffect(() => {
    if (key === RETRY_KEY && !hasRequested.current) mutate();
    hasRequested.current = true;
  }, [key, mutate]);
  if (key !== RETRY_KEY || isDone)
    return <Navigate to={taskPath(task)} replace />;
  return error ? (
    <>
      <ErrorAlert title={t('gate.retry.failed')} error={error} />
      <Link to={taskPath(task)}>{t('gate.portal.task')}</Link>
    </>
  ) : (
    <Progress />
  );
};
