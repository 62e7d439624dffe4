import { makeStyles, type Theme } from '@material-ui/core/styles';
import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonRow } from '../shared/components/ButtonRow';
import { Muted } from '../shared/components/Muted';
import { TimeLeft } from '../shared/components/Times';
import { ButtonLink } from '../shared/components/ButtonLink';
import { toneColor, toneTint } from '../shared/theme/toneColors';
import { ToneIcon } from '../shared/components/ToneIcon';
import { QuotingText, RefText } from '../shared/components/RefText';
import { useLinks } from '../shared/hooks/useLinks';
import { isWaitingForOthers, RemindButton } from './decision/RemindButton';
import { formatGateLabel } from './gates';
import { useText } from '../shared/hooks/useText';

const useStyles = makeStyles<Theme>(theme => ({
  banner: {
    padding: theme.spacing(1.25, 2),
    marginBottom: theme.spacing(2),
    borderRadius: theme.shape.borderRadius,
    border: `1px solid ${toneColor(theme, 'waiting')}`,
    background: toneTint(theme, 'waiting'),
  },
  icon: {
    display: 'flex',
    fontSize: 20,
    color: toneColor(theme, 'waiting'),
  },
  text: { fontWeight: 600 },
}));

/** Says that a run waits at a gate, for whom, and how long. */
export const GateBanner = (props: {
  workload: WorkloadDetail;
  gate: WorkloadDetail['gates'][number];
}) => {
  const { workload, gate } = props;
  const t = useText();
  const classes = useStyles();
  const links = useLinks();
  const view = workload.gateHistory.find(
    ({ nodeId }) => nodeId === gate.nodeId,
  );
  const waiting = gate.waitingForMe ? 'waitingForYou' : 'waiting';
  const problem = view?.problem ?? view?.nobodyLeft;
  return (
    <ButtonRow gap={12} className={classes.banner} role="status">
      <span className={classes.icon}>
        <ToneIcon tone="waiting" />
      </span>
      <span className={classes.text}>
        {view && !gate.waitingForMe && isWaitingForOthers(view) ? (
          <RefText
            text={t('gate.waitingFor', {
              missing: view.missing.join(t('gate.and')),
            })}
          />
        ) : (
          t(view?.nobodyLeft ? 'gate.nobodyLeft' : `workload.banner.${waiting}`)
        )}
      </span>
      {workload.gateHistory.length > 1 && (
        <span>
          {formatGateLabel(t, gate)}
          {workload.gates.length > 1 &&
            ` ${t('workload.blocked.others', {
              count: workload.gates.length - 1,
            })}`}
        </span>
      )}
      <Muted aria-live="off">
        <TimeLeft deadline={gate.deadline} openedAt={gate.openedAt} />
      </Muted>
      <ButtonRow style={{ marginLeft: 'auto' }}>
        {view && <RemindButton workload={workload} gate={view} />}
        <ButtonLink
          to={links.gate(workload, gate)}
          size="small"
          variant="contained"
          color="primary"
        >
          {t('workload.banner.open')}
        </ButtonLink>
      </ButtonRow>
      {problem && (
        <div style={{ flexBasis: '100%', overflowWrap: 'anywhere' }}>
          <QuotingText text={problem} />
        </div>
      )}
    </ButtonRow>
  );
};
