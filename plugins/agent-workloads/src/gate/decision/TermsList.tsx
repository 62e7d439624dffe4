import { formatThreshold } from '../../policies/groupRules';
import { BulletList } from '../../shared/components/BulletList';
import { RefText } from '../../shared/components/RefText';
import { type Text, useText } from '../../shared/hooks/useText';
import { useTimeFormat } from '../../shared/hooks/useTimeFormat';
import { formatWhoApproves, type Terms } from './formatWhoApproves';

/** The terms of a gate as sentences: who must approve and in what time, and then the others. */
export const TermsList = (props: {
  terms: Terms;
  /** How long the gate waits for people. */
  seconds?: number;
}) => {
  const { terms, seconds } = props;
  const t = useText();
  const timeFormat = useTimeFormat();
  const time =
    seconds === undefined || terms.mode === 'Policy'
      ? []
      : [
          t('launch.terms.time', {
            duration: timeFormat.duration(seconds * 1000),
          }),
        ];
  const first = [...formatWhoApproves(t, terms), ...time];
  return (
    <>
      {first.length > 0 && (
        <p style={{ margin: '0 0 8px', fontWeight: 600 }}>
          <RefText text={first.join(' ')} />
        </p>
      )}
      <BulletList
        items={[
          ...formatExceptions(t, terms),
          ...formatTimeoutAndPolicy(t, terms),
        ].map(text => (
          <RefText text={text} />
        ))}
      />
    </>
  );
};

function* formatExceptions(
  t: Text,
  { mode, threshold, allowSelfApproval }: Terms,
) {
  if (mode === 'Manual') yield t('launch.terms.manual');
  else if (threshold)
    yield t('launch.terms.auto', { threshold: formatThreshold(threshold) });
  if (mode !== 'Policy' && allowSelfApproval !== undefined)
    yield t(`launch.terms.${allowSelfApproval ? 'self' : 'noSelf'}`);
}

function* formatTimeoutAndPolicy(
  t: Text,
  { mode, onTimeout, escalateTo = [], opaPolicy }: Terms,
) {
  if (onTimeout === 'Escalate')
    yield t('launch.terms.timeoutEscalate', {
      others: escalateTo.join(t('launch.terms.and')),
    });
  else if (onTimeout) yield t(`launch.terms.timeout${onTimeout}`);
  if (opaPolicy && mode !== 'Manual')
    yield t(
      `launch.terms.${
        opaPolicy === 'strict' ? 'policyStrict' : 'policyPermissive'
      }`,
    );
}
