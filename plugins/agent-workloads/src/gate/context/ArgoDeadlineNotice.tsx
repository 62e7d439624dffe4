import { Notice } from '../../shared/components/Notice';
import { hasDeadline } from '../../shared/format/time';
import { useText } from '../../shared/hooks/useText';
import { useTimeFormat } from '../../shared/hooks/useTimeFormat';
import type { SuspendDetails } from './plainGate';

/**
 * Says when the wait ends by itself. Argo continues after a `duration`, and fails the run at its deadline. A start gate
 * has a deadline only because of a lock.
 */
export const ArgoDeadlineNotice = (props: {
  deadline: string;
  suspend: SuspendDetails;
}) => {
  const { deadline, suspend } = props;
  const { continuesAt, beforeStart } = suspend;
  const t = useText();
  const { exact } = useTimeFormat();
  // A gate's deadline has only whole seconds.
  if (continuesAt && Date.parse(continuesAt) < Date.parse(deadline) + 1000)
    return (
      <Notice severity="warning" gutterBottom>
        {t('gate.context.continues', { time: exact(continuesAt) })}
      </Notice>
    );
  return hasDeadline(deadline) ? (
    <Notice severity="info" gutterBottom>
      {t(beforeStart ? 'gate.start.lock' : 'gate.context.fails', {
        time: exact(deadline),
      })}
    </Notice>
  ) : null;
};
