import type { ReactNode } from 'react';
import { Navigate } from 'react-router-dom';
import { Link } from '@backstage/core-components';
import type { ScaffolderTask } from '@backstage/plugin-scaffolder-common';
import Button from '@material-ui/core/Button';
import { taskPath } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonRow } from '../../shared/components/ButtonRow';
import { ErrorAlert } from '../../shared/components/ErrorAlert';
import { Notice } from '../../shared/components/Notice';
import { RefText } from '../../shared/components/RefText';
import { useUserEntityRef } from '../../shared/hooks/usePeople';
import { useText } from '../../shared/hooks/useText';
import { mayRepeatSteps } from './taskFacts';
import { useRetryTask } from './useRetryTask';

/** Offers Retry to the person who started a paused task, and tells others who can continue it. */
export const TaskNotice = (props: {
  title: string;
  /** What Retry does, if it doesn't continue the task. */
  effect?: string;
  id: string;
  /** Null if it can't be read. */
  task: ScaffolderTask | null;
  /** Who is said to have started the task. */
  person: string;
}) => {
  const { title, effect, id, task, person } = props;
  const t = useText();
  const me = useUserEntityRef()?.toLowerCase();
  // A request or a link can name any task, and Retry would run its steps with this user's permissions.
  const isOwn =
    me === person.toLowerCase() && me === task?.spec.user?.ref?.toLowerCase();
  const link = (
    <Link to={taskPath(id)} underline="always" color="inherit">
      {t('gate.portal.task')}
    </Link>
  );
  return (
    <Notice severity="info" title={title} gutterBottom>
      {task && isOwn ? (
        <>
          {effect ?? t('gate.retry.own')}{' '}
          {mayRepeatSteps(task) && t('gate.retry.repeats')}
          <RetryButton id={id} link={link} />
        </>
      ) : (
        <>
          <RefText text={t('gate.retry.text', { person })} /> {link}
        </>
      )}
    </Notice>
  );
};

function RetryButton({ id, link }: { id: string; link: ReactNode }) {
  const t = useText();
  const { mutate, isPending, isSuccess, error } = useRetryTask(id);
  if (isSuccess) return <Navigate to={taskPath(id)} />;
  return (
    <>
      <ButtonRow gap={16} style={{ marginTop: 8 }}>
        <Button
          variant="contained"
          color="primary"
          disabled={isPending}
          onClick={() => mutate()}
        >
          {t('gate.retry.button')}
        </Button>
        {link}
      </ButtonRow>
      {error && <ErrorAlert title={t('gate.retry.failed')} error={error} />}
    </>
  );
}
