import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonRow } from '../shared/components/ButtonRow';
import { DividedList } from '../shared/components/DividedList';
import { FoldedSection } from '../shared/components/FoldedSection';
import { Muted } from '../shared/components/Muted';
import { QuotingText } from '../shared/components/RefText';
import { StatusLabel } from '../shared/components/StatusLabel';
import { RelativeTime } from '../shared/components/Times';
import { useText } from '../shared/hooks/useText';

type Condition = WorkloadDetail['conditions'][number];

/** Conditions that report a problem when they are true. */
export const PROBLEM_CONDITIONS = [
  'GateTampered',
  'EvidenceChanged',
  'ResultDiffers',
  'ApprovalHeld',
];

function getTone({ type, status }: Condition): 'ok' | 'failed' | 'idle' {
  if (status === 'Unknown') {
    return 'idle';
  }
  return (status === 'True') === PROBLEM_CONDITIONS.includes(type)
    ? 'failed'
    : 'ok';
}

/** The conditions of the workload. */
export const ConditionList = (props: { conditions: readonly Condition[] }) => {
  const t = useText();
  const { conditions } = props;
  if (conditions.length === 0) {
    return null;
  }
  return (
    <FoldedSection title={t('workload.conditions')}>
      <DividedList>
        {conditions.map(condition => (
          <li key={condition.type}>
            <ButtonRow gap={12}>
              <StatusLabel tone={getTone(condition)} plain>
                {condition.reason}
              </StatusLabel>
              <Muted>
                {condition.type}={condition.status} ·{' '}
                <RelativeTime at={condition.lastTransitionTime} />
              </Muted>
            </ButtonRow>
            <span style={{ whiteSpace: 'pre-wrap' }}>
              <QuotingText text={condition.message ?? ''} />
            </span>
          </li>
        ))}
      </DividedList>
    </FoldedSection>
  );
};
