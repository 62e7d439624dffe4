import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import { useNow } from '../shared/hooks/useNow';
import { useTimeWords } from '../shared/hooks/useTimeWords';
import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { timeLeft } from '../shared/format/time';
import { StatusLabel } from '../shared/components/StatusLabel';
import { useText } from '../shared/hooks/useText';

/** A gate that waits for people. */
export type WaitingGate = WorkloadSummary['gates'][number];

const useStyles = makeStyles({
  link: { textDecoration: 'none', '&:hover': { textDecoration: 'underline' } },
});

/** The column of a list has room for this and the time. */
const MAX_NAME = 16;
const fitName = (name: string) =>
  name.length > MAX_NAME ? `${name.slice(0, MAX_NAME - 1)}…` : name;

/** A link to the gate. Says for whom it waits, and how long. */
export const GateChip = (props: {
  gate: WaitingGate;
  /** True if the run waits at other gates too. */
  isNamed?: boolean;
  to: string;
}) => {
  const { gate, isNamed, to } = props;
  const t = useText();
  const classes = useStyles();
  const say = useTimeWords();
  const now = useNow();
  const ms = timeLeft(gate.deadline, now);
  const whom = gate.waitingForMe ? 'forYou' : 'forOthers';
  const left = ms === undefined ? undefined : say.left(ms);
  const name = fitName(gate.name);
  return (
    <Link to={to} className={classes.link} title={gate.name}>
      <StatusLabel tone={gate.waitingForMe ? 'waiting' : 'idle'}>
        {isNamed ? name : t(`common.gateChip.${whom}`)}
        {' · '}
        {left === undefined
          ? t('common.gateChip.late')
          : t('common.gateChip.left', { left })}
      </StatusLabel>
    </Link>
  );
};
