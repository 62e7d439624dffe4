import { Fragment } from 'react';
import { Link } from '@backstage/core-components';
import { Notice } from '../shared/components/Notice';
import { RefText } from '../shared/components/RefText';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { PreviousAttemptsNotice } from './context/PreviousAttemptsNotice';
import { LeftOverPolicyNotice } from './rules/LeftOverPolicyNotice';
import { getStepTitle } from '../shared/format/stepTitle';
import type { GateReview } from './useGateReview';

const MAX_NAMED = 5;
const ENGINE_UNAVAILABLE = 'engine-unavailable';
const LEFT_OVER = 'policy-left-over';

/** What people must know before they decide, and can't see in the evidence. */
export const GateNotices = ({ review }: { review: GateReview }) => {
  const { workload, gate, attempt, dossier } = review;
  const { warnings = [], incomplete } = dossier.data ?? {};
  const t = useText();
  const links = useLinks();
  const failed = (attempt.data?.nodes ?? []).filter(
    ({ phase }) => phase === 'Failed' || phase === 'Error',
  );
  return (
    <>
      <PreviousAttemptsNotice review={review} />
      {gate.replacedByBatch && (
        <Notice
          severity="warning"
          title={t('gate.notice.replaced')}
          gutterBottom
        >
          {t('gate.notice.replacedText')}{' '}
          <Link
            to={links.batch(gate.replacedByBatch)}
            underline="always"
            color="inherit"
          >
            {t('gate.notice.replacedLink')}
          </Link>
        </Notice>
      )}
      {attempt.data?.pipelineChanged && (
        <Notice
          severity="warning"
          title={t(
            `gate.${gate.beforeStart ? 'start' : 'notice'}.pipelineChanged`,
          )}
          gutterBottom
        >
          {t('gate.notice.pipelineChangedText')}
        </Notice>
      )}
      {(incomplete || workload.usage?.limitReached) && (
        <Notice
          severity="warning"
          title={t(
            gate.proposalDigest
              ? 'gate.notice.incomplete'
              : 'workload.usage.limit',
          )}
          gutterBottom
        >
          <bdi>
            {incomplete ||
              t(
                gate.proposalDigest
                  ? 'gate.notice.limitReached'
                  : 'gate.context.limitReached',
              )}
          </bdi>
        </Notice>
      )}
      {gate.policy?.reasons.some(({ code }) => code === ENGINE_UNAVAILABLE) && (
        <Notice severity="warning" gutterBottom>
          {t('gate.notice.noAnswer')}
        </Notice>
      )}
      {gate.policy?.reasons.some(({ code }) => code === LEFT_OVER) && (
        <LeftOverPolicyNotice workload={workload} />
      )}
      {Boolean(gate.approverProblems?.length) && (
        <Notice
          severity="warning"
          title={t('launch.terms.approverProblems')}
          items={gate.approverProblems?.map(text => (
            <RefText text={text} />
          ))}
          gutterBottom
        />
      )}
      {warnings.map(warning => (
        <Notice key={warning} severity="warning" gutterBottom>
          {warning}
        </Notice>
      ))}
      {failed.length > 0 && (
        <Notice severity="warning" gutterBottom>
          {t('gate.notice.failed', { count: failed.length })}{' '}
          {failed.slice(0, MAX_NAMED).map(({ id, ...step }, at) => (
            <Fragment key={id}>
              {at > 0 && ', '}
              <Link
                to={links.step(workload, gate.attempt, id)}
                underline="always"
                color="inherit"
              >
                {getStepTitle(step)}
              </Link>
            </Fragment>
          ))}
          {failed.length > MAX_NAMED && ', …'}
        </Notice>
      )}
    </>
  );
};
