import { useState } from 'react';
import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { LeftOverPolicies } from '../../policies/LeftOverPolicies';
import { usePolicy } from '../../policies/usePolicy';
import { Notice } from '../../shared/components/Notice';
import { useText } from '../../shared/hooks/useText';
import { getPipelineRef } from '../../shared/getPipelineRef';

/** Asks whether this pipeline should adopt the policy of a removed pipeline. */
export const LeftOverPolicyNotice = (props: { workload: WorkloadDetail }) => {
  const t = useText();
  const ref = getPipelineRef(props.workload);
  const policy = usePolicy(ref).data;
  const [isSaved, setSaved] = useState(false);
  if (isSaved)
    return <Notice severity="success">{t('policy.leftOver.saved')}</Notice>;
  return policy ? (
    <LeftOverPolicies
      pipeline={ref}
      policy={{
        ...policy,
        leftOvers: policy.leftOvers?.filter(({ isAsked }) => isAsked),
      }}
      onSaved={() => setSaved(true)}
    />
  ) : null;
};
