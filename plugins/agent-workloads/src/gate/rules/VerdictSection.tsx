import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import type {
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { JudgedAction } from '../proposal/proposal';
import { RulesAtGate } from './RulesAtGate';
import { LazyDetails } from '../../shared/components/LazyDetails';
import { sayWouldPass } from './sayWouldPass';
import { VERDICT_TONES } from '../../shared/theme/tone';
import { Section } from '../../shared/components/Section';
import { StatusLabel } from '../../shared/components/StatusLabel';
import { usePolicyLink } from '../../shared/hooks/useLinks';
import { useText } from '../../shared/hooks/useText';

type Policy = NonNullable<GateView['policy']>;

const useStyles = makeStyles(theme => ({
  reasons: {
    listStyle: 'none',
    margin: theme.spacing(1.5, 0, 0),
    padding: 0,
    display: 'grid',
    '&:empty': { display: 'none' },
    gap: theme.spacing(1.25),
  },
  reason: {
    paddingLeft: theme.spacing(1.5),
    borderLeft: `3px solid ${theme.palette.divider}`,
    overflowWrap: 'anywhere',
  },
  rules: { marginTop: theme.spacing(1) },
  pass: { color: theme.palette.text.secondary },
}));

/** The verdict of the policy, its reasons, and what would change it. */
export const VerdictSection = (props: {
  workload: WorkloadDetail;
  policy?: Policy;
  /** The page shows their reasons beside them. */
  actions: readonly JudgedAction[];
}) => {
  const { workload, policy, actions } = props;
  const said = new Set(actions.map(({ reason }) => reason?.message));
  const reasons =
    policy?.reasons.filter(({ message }) => !said.has(message)) ?? [];
  const t = useText();
  const classes = useStyles();
  const linkOf = usePolicyLink();
  return (
    <Section
      title={t('gate.verdict.title')}
      aside={<Link to={linkOf(workload)}>{t('gate.verdict.rules')}</Link>}
    >
      {policy ? (
        <>
          <StatusLabel tone={VERDICT_TONES[policy.verdict]}>
            {t(`gate.verdict.${policy.verdict}`)}
          </StatusLabel>
          <ul className={classes.reasons}>
            {reasons.map(({ code, message, wouldPass }) => (
              <li key={code + message} className={classes.reason}>
                <div dir="auto">{message}</div>
                <div className={classes.pass}>
                  {sayWouldPass(t, { code, wouldPass })}
                </div>
              </li>
            ))}
          </ul>
        </>
      ) : (
        <Typography color="textSecondary">{t('gate.verdict.none')}</Typography>
      )}
      <LazyDetails summary={t('policy.rules.title')} className={classes.rules}>
        <RulesAtGate workload={workload} policy={policy} actions={actions} />
      </LazyDetails>
    </Section>
  );
};
