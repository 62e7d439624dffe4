import Typography from '@material-ui/core/Typography';
import type {
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { RuleList } from '../../policies/RuleList';
import { useRules } from '../../policies/useRules';
import { Await } from '../../shared/components/Await';
import { useText } from '../../shared/hooks/useText';
import { pipelineOf } from './pipelineOf';
import type { JudgedAction } from '../proposal/proposal';
import { sayStopped } from '../outcome/sayStopped';

/** The rules of the gate's pipeline. Those that stopped something here come first. */
export const RulesAtGate = (props: {
  workload: WorkloadDetail;
  policy: GateView['policy'];
  actions: readonly JudgedAction[];
}) => {
  const { workload, policy, actions } = props;
  const t = useText();
  const pipeline = pipelineOf(workload);
  return (
    <Await
      query={useRules(pipeline)}
      failed={t('policy.rules.failed')}
      skeleton={120}
    >
      {rules => (
        <>
          <Typography variant="body2" color="textSecondary" paragraph>
            {t('gate.stopped.today')}
          </Typography>
          <RuleList
            environment={pipeline}
            rules={rules}
            sayStopped={({ codes }) => sayStopped(t, codes, policy, actions)}
          />
        </>
      )}
    </Await>
  );
};
