import type {
  ApprovalRules,
  GateView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { formatThreshold } from '../../policies/groupRules';
import { BulletList } from '../../shared/components/BulletList';
import { RefText } from '../../shared/components/RefText';
import { type Text, useText } from '../../shared/hooks/useText';
import { useTimeFormat } from '../../shared/hooks/useTimeFormat';
import { formatRule } from './formatRule';

type Terms = ApprovalRules | GateView['terms'];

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

/** Who must approve, as sentences. */
export function* formatWhoApproves(t: Text, terms: Terms): Generator<string> {
  const {
    mode,
    requiredApprovals: count,
    approvers = [],
    mustInclude = [],
  } = terms;
  if (mode === 'Policy') {
    yield t('launch.terms.policyOnly');
    return;
  }
  const rules = ('rules' in terms && terms.rules) || [];
  // Beside such a rule, the quorum would suggest that other approvers are enough.
  const isMetByRule = rules.some(
    rule =>
      rule.requiredApprovals >= (count ?? 1) &&
      rule.approvers.every(ref => approvers.includes(ref)),
  );
  if (count !== undefined && !isMetByRule)
    yield t('launch.terms.needs', {
      count,
      from: approvers.join(t('launch.terms.or')) || t('launch.terms.nobody'),
    });
  for (const rule of rules) yield formatRule(t, rule);
  if (mustInclude.length > 0)
    yield t('launch.terms.mustInclude', {
      count: mustInclude.length,
      groups: mustInclude.join(', '),
    });
}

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
