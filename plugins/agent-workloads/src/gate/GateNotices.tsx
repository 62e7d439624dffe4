import { Fragment } from 'react';
import { Link } from '@backstage/core-components';
import Alert from '@material-ui/lab/Alert';
import AlertTitle from '@material-ui/lab/AlertTitle';
import type {
  GateView,
  NodeView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { ApproverProblems } from './decision/ApproverProblems';
import { LeftOverPolicyNotice } from './rules/LeftOverPolicyNotice';

const STYLE = { marginBottom: 16, overflowWrap: 'anywhere' } as const;
const MAX_NAMED = 5;
const NO_ANSWER = 'engine-unavailable';
const LEFT_OVER = 'policy-left-over';

/** What people must know before they decide, and can't see in the evidence. */
export const GateNotices = (props: {
  workload: WorkloadDetail;
  gate: GateView;
  steps: readonly NodeView[];
  warnings?: readonly string[];
  /** What the agent says is missing from its proposal. */
  incomplete?: string;
}) => {
  const { workload, gate, steps, warnings = [], incomplete } = props;
  const t = useText();
  const links = useLinks();
  const failed = steps.filter(
    ({ phase }) => phase === 'Failed' || phase === 'Error',
  );
  return (
    <>
      {(incomplete || workload.usage?.limitReached) && (
        <Alert severity="warning" style={STYLE}>
          <AlertTitle>{t('gate.notice.incomplete')}</AlertTitle>
          <bdi>{incomplete || t('gate.notice.limitReached')}</bdi>
        </Alert>
      )}
      {gate.policy?.reasons.some(({ code }) => code === NO_ANSWER) && (
        <Alert severity="warning" style={STYLE}>
          {t('gate.notice.noAnswer')}
        </Alert>
      )}
      {gate.policy?.reasons.some(({ code }) => code === LEFT_OVER) && (
        <LeftOverPolicyNotice workload={workload} />
      )}
      <ApproverProblems problems={gate.approverProblems} />
      {warnings.map(warning => (
        <Alert key={warning} severity="warning" style={STYLE}>
          {warning}
        </Alert>
      ))}
      {failed.length > 0 && (
        <Alert severity="warning" style={STYLE}>
          {t('gate.notice.failed', { count: failed.length })}{' '}
          {failed.slice(0, MAX_NAMED).map(({ id, displayName }, at) => (
            <Fragment key={id}>
              {at > 0 && ', '}
              <Link
                to={links.step(workload, gate.attempt, id)}
                underline="always"
                color="inherit"
              >
                {displayName}
              </Link>
            </Fragment>
          ))}
          {failed.length > MAX_NAMED && ', …'}
        </Alert>
      )}
    </>
  );
};
