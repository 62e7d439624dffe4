import type { PreviousAttempt } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Notice } from '../../shared/components/Notice';
import { useShowMore } from '../../shared/hooks/useShowMore';
import { useText } from '../../shared/hooks/useText';
import type { GateReview } from '../useGateReview';
import { InlineValue } from './InlineValue';
import { needsAttention, PreviousAttemptText } from './PreviousAttemptText';

const SHOWN_CHANGES = 5;
const MORE_CHANGES = 50;

/** How the attempts before a waiting gate's ended, and what has changed since. */
export const PreviousAttemptsNotice = ({ review }: { review: GateReview }) => {
  const { workload, gate, dossier } = review;
  const t = useText();
  // Users who may not see the values still learn the result.
  const attempts: PreviousAttempt[] = dossier.data
    ? (dossier.data.previousAttempts ?? [])
    : workload.attempts
        .filter(({ attempt }) => dossier.error && attempt === gate.attempt - 1)
        .map(each => ({ ...each, state: each.standing ?? each.state }));
  if (attempts.length === 0) return null;
  return (
    <Notice
      severity={attempts.some(needsAttention) ? 'warning' : 'info'}
      title={t('gate.previous.title', { attempt: String(gate.attempt) })}
      items={attempts.map(previous => (
        <>
          <PreviousAttemptText workload={workload} previous={previous} />
          {previous.changes?.length === 0 && ` · ${t('gate.previous.same')}`}
          {previous.comment && (
            <div style={{ whiteSpace: 'pre-wrap' }}>
              <q>
                <bdi>{previous.comment}</bdi>
              </q>
            </div>
          )}
          <Changes changes={previous.changes ?? []} />
        </>
      ))}
      gutterBottom
    />
  );
};

function Changes(props: { changes: NonNullable<PreviousAttempt['changes']> }) {
  const t = useText();
  const { shown, moreButton } = useShowMore(
    props.changes,
    MORE_CHANGES,
    SHOWN_CHANGES,
  );
  const show = (value: string | undefined) =>
    value === undefined ? (
      <i>{t('gate.proposal.noValue')}</i>
    ) : (
      <InlineValue value={value} />
    );
  return (
    <>
      {shown.map(({ name, value, previousValue }) => (
        <div key={name}>
          <bdi>{name}</bdi>: {/* Two secrets have the same mask. */}
          {value === previousValue
            ? t('gate.previous.hiddenChange')
            : t('gate.previous.change', {
                value: show(value),
                previous: show(previousValue),
              })}
        </div>
      ))}
      {moreButton}
    </>
  );
}
