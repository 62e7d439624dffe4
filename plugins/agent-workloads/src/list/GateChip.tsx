import { Link } from '@backstage/core-components';
import { useEntityPresentation } from '@backstage/plugin-catalog-react';
import { makeStyles } from '@material-ui/core/styles';
import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { StatusLabel } from '../shared/components/StatusLabel';
import { TimeLeft } from '../shared/components/Times';
import { hasDeadline } from '../shared/format/time';
import { useText } from '../shared/hooks/useText';

/** A gate that is waiting for a decision. */
export type WaitingGate = WorkloadSummary['gates'][number];

const useStyles = makeStyles({
  // A long name must not push the time out of the column.
  name: {
    display: 'inline-block',
    maxWidth: 152,
    overflow: 'hidden',
    textOverflow: 'ellipsis',
    verticalAlign: 'bottom',
  },
});

const DisplayName = ({ entityRef }: { entityRef: string }) => (
  <>{useEntityPresentation(entityRef, { defaultKind: 'group' }).primaryTitle}</>
);

function WaitingFor({ gate }: { gate: WaitingGate }) {
  const t = useText();
  const [first, ...others] = gate.approvers ?? [];
  if (gate.waitingForMe) return <>{t('common.waitingForYou')}</>;
  if (!first) return <>{t('common.gateState.Waiting')}</>;
  return (
    <>
      {t('list.waitingFor', { approver: <DisplayName entityRef={first} /> })}
      {others.length > 0 && ` +${others.length}`}
    </>
  );
}

/** A link to the gate, e.g. "Waiting for Approvers · 2 days left". */
export const GateChip = (props: {
  gate: WaitingGate;
  /** Shows the gate's name instead, for runs that wait at several gates. */
  isNamed?: boolean;
  /** For rows that have a time of their own. A deadline is still shown. */
  omitsAge?: boolean;
  to: string;
}) => {
  const { gate, isNamed, omitsAge, to } = props;
  const t = useText();
  const name = gate.beforeStart
    ? t('gate.start.title')
    : (gate.title ?? gate.name);
  return (
    <Link to={to} title={isNamed ? name : gate.approvers?.join(', ')}>
      <StatusLabel tone={gate.waitingForMe ? 'waiting' : 'idle'}>
        <span className={useStyles().name}>
          {isNamed ? name : <WaitingFor gate={gate} />}
        </span>
        {(!omitsAge || hasDeadline(gate.deadline)) && (
          <>
            {' · '}
            <TimeLeft deadline={gate.deadline} openedAt={gate.openedAt} />
          </>
        )}
      </StatusLabel>
    </Link>
  );
};
