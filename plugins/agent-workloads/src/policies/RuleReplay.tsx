import Box from '@material-ui/core/Box';
import type {
  PipelineRef,
  RuleOffer,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { VisibleText } from '../shared/components/VisibleText';
import { LazyDetails } from '../shared/components/LazyDetails';
import { Muted } from '../shared/components/Muted';
import { Notice } from '../shared/components/Notice';
import { formatSums } from '../shared/format/formatSums';
import { useText } from '../shared/hooks/useText';
import { GateLinks } from './GateLinks';
import { formatRate, formatDay, formatLimits } from './formatRules';

/** What a rule would have done, and what people should know before they save it. */
export const RuleReplay = (props: {
  pipeline: PipelineRef;
  offer: RuleOffer;
  /** True if the form has changed since this preview. */
  isStale: boolean;
}) => {
  const { pipeline, offer, isStale } = props;
  const { rejected, rejections, spared, gates, people, fromList } = offer;
  const {
    limit,
    replaces,
    overlaps,
    overDailyLimit: held,
    expectedRate = 0,
  } = offer;
  const t = useText();
  if (offer.problem) return <Notice severity="error">{offer.problem}</Notice>;
  const sum = formatSums(t, offer.sums);
  const freeParameterNames = offer.free?.join(', ');
  const days = t('policy.form.days', { count: offer.days });
  const hidden = rejected - rejections.length;
  const isRejectedElsewhere = offer.combinations.some(
    one => one.isSelected && one.rejected > rejected,
  );
  return (
    <Box display="grid" gridGap={8} style={{ overflowWrap: 'anywhere' }}>
      <Box
        role="status"
        display="grid"
        aria-busy={isStale}
        color={isStale ? 'text.secondary' : undefined}
      >
        <strong>
          {t('policy.form.approved', {
            count: offer.approved + rejected,
            sum: sum && ` (${sum})`,
          })}{' '}
          {t(`policy.form.${rejected ? 'rejected' : 'noneRejected'}`, {
            rejected,
          })}
        </strong>
        <GateLinks
          environment={pipeline}
          gates={rejections.map(({ gate, title, amount }) => ({
            ...gate,
            label: amount ? `${title} (${formatSums(t, [amount])})` : title,
          }))}
        />
        {hidden > 0 && <div>{t('policy.form.hidden', { hidden })}</div>}
        {isRejectedElsewhere && <div>{t('policy.form.rejectedElsewhere')}</div>}
        {held > 0 && <div>{t('policy.form.held', { held })}</div>}
        {t('policy.form.spared', { spared, gates, days })}
        {expectedRate > 0 && (
          <div>
            {t('policy.form.expected', { rate: formatRate(expectedRate) })}
          </div>
        )}
      </Box>
      {freeParameterNames && (
        <Notice severity={limit ? 'info' : 'warning'}>
          <VisibleText
            text={t(`policy.form.${limit ? 'free' : 'unlimited'}`, {
              free: freeParameterNames,
            })}
          />
        </Notice>
      )}
      {replaces && <div>{t('policy.form.replaces', { replaces })}</div>}
      {overlaps && <div>{t('policy.form.overlaps', { overlaps })}</div>}
      {offer.isPaused && (
        <Notice severity="warning">{t('policy.form.paused')}</Notice>
      )}
      <Muted as="div" small>
        {people === 1 && <div>{t('policy.form.onePerson')}</div>}
        {fromList > 0 && <div>{t('policy.form.fromList', { fromList })}</div>}
        <div>{t('policy.form.spotChecks')}</div>
        <div>
          {t('policy.form.terms', {
            limits: formatLimits(t, offer),
            day: formatDay(t, offer.until),
          })}
        </div>
        <div>{t('policy.form.readable')}</div>
      </Muted>
      <LazyDetails summary={t('policy.form.rego')}>
        <Box component="pre" m={0} fontSize={12} whiteSpace="pre-wrap">
          {offer.text}
        </Box>
      </LazyDetails>
    </Box>
  );
};
