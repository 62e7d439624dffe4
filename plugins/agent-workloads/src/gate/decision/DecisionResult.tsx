import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import type {
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonLink } from '../../shared/components/ButtonLink';
import { RefText } from '../../shared/components/RefText';
import { useText } from '../../shared/hooks/useText';
import { useFocusOnMount } from './useFocusOnMount';
import { useLinks } from '../../shared/hooks/useLinks';
import { useNow } from '../../shared/hooks/useNow';
import { useTimeWords } from '../../shared/hooks/useTimeWords';
import { NO_FILTERS } from '../../list/listFilters';
import { useWorkloads } from '../../list/useWorkloads';
import { afterDecision, nextGate, type Vote } from '../gates';
import { isRequest } from '../request';
import { timeLeft } from '../../shared/format/time';

const useStyles = makeStyles(theme => ({
  sentence: { fontWeight: 600, marginTop: 0 },
  next: { margin: theme.spacing(2, 0, 1) },
}));

/** The portal lists at most this many workloads at once. */
const MAX_WAITING = 100;

/** The effect of the user's decision, with a link to the next gate that waits for them. */
export const DecisionResult = (props: {
  workload: WorkloadDetail;
  gate: GateView;
  decision: Vote;
}) => {
  const { workload, gate, decision } = props;
  const t = useText();
  const classes = useStyles();
  const links = useLinks();
  const sentence = useFocusOnMount<HTMLParagraphElement>();
  const now = afterDecision(decision, gate, workload.phase);
  return (
    <>
      <p ref={sentence} tabIndex={-1} className={classes.sentence}>
        {t(`gate.result.${decision}`)}
      </p>
      <div role="status">
        {now === 'needsMore' ? (
          <RefText
            text={t('gate.result.needsMore', {
              missing: gate.missing.join('; '),
            })}
          />
        ) : (
          t(
            `gate.result.${
              now === 'triesAgain' && isRequest(workload) ? 'mayAskAgain' : now
            }`,
          )
        )}
      </div>
      {now === 'complete' && !isRequest(workload) && (
        <Link to={links.workload(workload, 'artifacts')}>
          {t('workload.banner.results')}
        </Link>
      )}
      <NextGate decided={{ uid: workload.uid, nodeId: gate.nodeId }} />
    </>
  );
};

function NextGate({ decided }: { decided: { uid: string; nodeId: string } }) {
  const t = useText();
  const classes = useStyles();
  const links = useLinks();
  const say = useTimeWords();
  const now = useNow();
  const { data: waiting } = useWorkloads(NO_FILTERS, {
    waitingForMe: true,
    limit: MAX_WAITING,
  });
  if (!waiting) {
    return null;
  }
  const next = nextGate(waiting.items, decided);
  if (!next) {
    return (
      <Typography
        variant="body2"
        color="textSecondary"
        className={classes.next}
      >
        {t('gate.result.noNext')}
      </Typography>
    );
  }
  const { workload, gate } = next;
  const left = timeLeft(gate.deadline, now);
  return (
    <div className={classes.next}>
      <Typography variant="body2" color="textSecondary" gutterBottom>
        {left === undefined
          ? t('gate.result.nextLate')
          : t('gate.result.next', { left: say.left(left) })}
      </Typography>
      <ButtonLink
        to={links.gate(workload, gate)}
        variant="contained"
        color="primary"
      >
        {t('gate.result.open', { workload: workload.name, gate: gate.name })}
      </ButtonLink>
    </div>
  );
}
