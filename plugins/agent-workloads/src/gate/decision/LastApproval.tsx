import Alert from '@material-ui/lab/Alert';
import type {
  DecisionView,
  GateView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { EntityLink } from '../../shared/components/EntityLink';
import { formatSelection } from './formatSelection';
import { useText } from '../../shared/hooks/useText';

/** What the next approver must know about the approvals so far. Renders nothing if there are none. */
export const LastApproval = (props: {
  gate: GateView;
  last?: DecisionView;
  /** True if the user has another selection than the last approver. */
  isDifferent: boolean;
}) => {
  const { gate, last, isDifferent } = props;
  const t = useText();
  if (!last || gate.given.length === 0) {
    return null;
  }
  const selection = formatSelection(t, last.selection);
  return (
    <Alert severity="info">
      <EntityLink entityRef={last.by} />{' '}
      {selection ? t('gate.last.selection', { selection }) : t('gate.last.all')}{' '}
      {t(isDifferent ? 'gate.last.different' : 'gate.last.same')}
    </Alert>
  );
};
