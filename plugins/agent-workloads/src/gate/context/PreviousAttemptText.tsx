import { Link } from '@backstage/core-components';
import type {
  PreviousAttempt,
  WorkloadRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { EntityLink } from '../../shared/components/EntityLink';
import { RelativeTime } from '../../shared/components/Times';
import { useLinks } from '../../shared/hooks/useLinks';
import { useText } from '../../shared/hooks/useText';

const FAILURES = ['Failed', 'Rejected', 'Expired', 'Stopped'] as const;

/** Says how an earlier attempt ended, with a link to it. */
export const PreviousAttemptText = (props: {
  workload: WorkloadRef;
  previous: PreviousAttempt;
}) => {
  const { attempt, state, finishedAt, rejectedBy, wasSentBack } =
    props.previous;
  const t = useText();
  const links = useLinks();
  const name = t('gate.previous.attempt', { attempt: String(attempt) });
  if (!state)
    return <>{t('gate.previous.ending.unknown', { attempt: name })}</>;
  const values = {
    attempt: (
      <Link
        to={links.workload(props.workload, 'overview', { attempt })}
        color="inherit"
        underline="always"
      >
        {name}
      </Link>
    ),
    time: finishedAt ? <RelativeTime at={finishedAt} /> : '',
  };
  const failure = FAILURES.find(each => each === state);
  return (
    <>
      {rejectedBy
        ? t(`gate.previous.ending.${wasSentBack ? 'sentBack' : 'rejectedBy'}`, {
            ...values,
            user: <EntityLink entityRef={rejectedBy} />,
          })
        : t(`gate.previous.ending.${failure ?? 'completed'}`, values)}
    </>
  );
};

/** True if an approval could repeat finished work, or overrule a colleague. */
export function needsAttention({
  state,
  wasSentBack,
}: PreviousAttempt): boolean {
  return (
    !wasSentBack &&
    state !== 'Failed' &&
    state !== 'Stopped' &&
    state !== 'Expired'
  );
}
