import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import type { GateView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Definitions } from '../../shared/components/Definitions';
import { FoldedSection } from '../../shared/components/FoldedSection';
import { useText } from '../../shared/hooks/useText';
import { useTimeWords } from '../../shared/hooks/useTimeWords';
import { TermsList } from '../decision/TermsList';

const useStyles = makeStyles(theme => ({
  facts: { marginTop: theme.spacing(2) },
  digest: { fontFamily: 'monospace', fontSize: '0.75rem' },
}));

/** Who decides, in sentences, and exact times and digests. */
export const GateRules = ({ gate }: { gate: GateView }) => {
  const t = useText();
  const classes = useStyles();
  const say = useTimeWords();
  const { policy, evidenceDigest } = gate;
  return (
    <FoldedSection title={t('gate.details')}>
      <TermsList
        // A gate escalates only once.
        terms={
          gate.escalatedAt ? { ...gate.terms, onTimeout: 'Reject' } : gate.terms
        }
      />
      <div className={classes.facts}>
        <Definitions
          items={[
            [t('gate.opened'), say.exact(gate.openedAt)],
            [t('gate.deadline'), say.exact(gate.deadline)],
            [
              t('gate.verdict.engine'),
              policy &&
                [policy.engine, policy.revision].filter(Boolean).join(' '),
            ],
            [t('gate.verdict.at'), policy && say.exact(policy.evaluatedAt)],
            [
              t('gate.evidence.digest'),
              <span className={classes.digest}>{evidenceDigest}</span>,
            ],
          ]}
        />
        <Typography variant="caption" color="textSecondary">
          {t('gate.evidence.digestHelp')}
        </Typography>
      </div>
    </FoldedSection>
  );
};
