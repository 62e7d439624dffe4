import { type ComponentProps, Fragment } from 'react';
import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import type {
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isMoot } from '../../policies/groupRules';
import { RuleList } from '../../policies/RuleList';
import { useRules } from '../../policies/useRules';
import { Await } from '../../shared/components/Await';
import { BulletList } from '../../shared/components/BulletList';
import { Definitions } from '../../shared/components/Definitions';
import { LazyDetails } from '../../shared/components/LazyDetails';
import { Muted } from '../../shared/components/Muted';
import { useLinks } from '../../shared/hooks/useLinks';
import { useText } from '../../shared/hooks/useText';
import { useTimeFormat } from '../../shared/hooks/useTimeFormat';
import { getPipelineRef } from '../../shared/getPipelineRef';
import { listRelevantReasons } from '../explainGate';
import { TermsList } from '../decision/TermsList';
import { formatPercent } from '../proposal/sharedFacts';
import { listDetailParameters } from '../evidence/boundEvidence';
import { ParameterList } from '../proposal/ParameterList';
import { pairParameters } from '../proposal/parameters';
import { formatStopped, withGateReasons } from './formatStopped';
import { hasDeadline } from '../../shared/format/time';
import type { GateReview } from '../useGateReview';

const useStyles = makeStyles(theme => ({
  fold: {
    margin: theme.spacing(1.5, 0, -1),
    '& > summary': { color: theme.palette.text.secondary },
  },
  parts: {
    display: 'grid',
    gap: theme.spacing(1),
    paddingBottom: theme.spacing(1),
    overflowWrap: 'anywhere',
    '& > h3': { margin: theme.spacing(1.5, 0, 0), fontSize: '1rem' },
  },
}));

type Props = { review: GateReview };

/** What few approvers need: the gate's terms, the policy's result and rules, exact times and digests. */
export const GateDetails = (props: Props) => (
  <LazyDetails summary={useText()('gate.details')} className={useStyles().fold}>
    <Content {...props} />
  </LazyDetails>
);

function Content({ review }: Props) {
  const { workload, gate, isPlain, dossier, shownActions, artifactsLink } =
    review;
  const t = useText();
  const classes = useStyles();
  const { exact } = useTimeFormat();
  const { policy } = gate;
  const { confidence, confidenceBasis = 'confidence' } = dossier.data ?? {};
  const isManual = gate.terms.mode === 'Manual';
  return (
    <div className={classes.parts}>
      <TermsList terms={getCurrentTerms(workload, gate)} />
      <Definitions
        items={[
          [t('gate.opened'), exact(gate.openedAt)],
          [
            t('gate.deadline'),
            hasDeadline(gate.deadline)
              ? exact(gate.deadline)
              : t('common.gateChip.none'),
          ],
          [t('gate.evidence.digest'), <code>{gate.evidenceDigest}</code>],
        ]}
      />
      <Muted as="div">
        {t('gate.evidence.digestHelp')}{' '}
        <Link underline="always" to={artifactsLink}>
          {t('gate.evidence.more')}
        </Link>
      </Muted>
      {shownActions.map(action => {
        const names = listDetailParameters(action);
        const pairs = pairParameters(
          action.parameters,
          action.parameters,
        ).filter(({ name }) => names.includes(name));
        return (
          pairs.length > 0 && (
            <Fragment key={action.id}>
              <h3>{action.title}</h3>
              <ParameterList pairs={pairs} schema={action.schema} />
            </Fragment>
          )
        );
      })}
      {policy && (
        <>
          <h3>{t('gate.verdict.title')}</h3>
          <Definitions
            items={[
              [
                t('gate.verdict.result'),
                isManual && policy.verdict === 'allow'
                  ? t('gate.verdict.noObjection')
                  : t(`gate.verdict.${policy.verdict}`),
              ],
              [
                t(`gate.fact.${confidenceBasis}`),
                confidence === undefined
                  ? undefined
                  : formatPercent(confidence),
              ],
              [t('gate.verdict.at'), exact(policy.evaluatedAt)],
              [
                t('gate.verdict.engine'),
                [policy.engine, policy.revision].filter(Boolean).join(' '),
              ],
            ]}
          />
          <BulletList
            items={[
              ...new Set(
                listRelevantReasons(gate).map(({ message }) => message),
              ),
            ]}
          />
        </>
      )}
      {!isPlain && <CurrentRules review={review} />}
    </div>
  );
}

function getCurrentTerms(
  { connection }: WorkloadDetail,
  { terms, escalatedAt }: GateView,
): ComponentProps<typeof TermsList>['terms'] {
  // Argo decides what happens at the deadline there, whatever the terms say.
  if (connection)
    return { ...terms, onTimeout: undefined, opaPolicy: undefined };
  // A gate escalates only once.
  return escalatedAt ? { ...terms, onTimeout: 'Reject' } : terms;
}

function CurrentRules({ review }: Props) {
  const { workload, gate, shownActions } = review;
  const t = useText();
  const pipeline = getPipelineRef(workload);
  const policyLink = useLinks().pipeline(pipeline);
  const rules = useRules(pipeline);
  const { policy, terms } = gate;
  const isManual = terms.mode === 'Manual';
  const { targetUrls } = workload.spec;
  return (
    <>
      <h3>{t('gate.stopped.title')}</h3>
      <Muted as="div">
        {!isManual && t('gate.stopped.today')}{' '}
        <Link underline="always" to={policyLink}>
          {t('gate.offer.openPolicy')}
        </Link>
      </Muted>
      <Await query={rules} errorTitle={t('policy.rules.failed')} skeleton={120}>
        {loaded => (
          <RuleList
            environment={pipeline}
            rules={withGateReasons(
              loaded,
              policy && { ...policy, reasons: listRelevantReasons(gate) },
            )}
            terms={terms}
            showsAutoApproval={!isManual}
            takesUrls={Array.isArray(targetUrls) && targetUrls.length > 0}
            describeStopped={rule =>
              isMoot(rule, terms)
                ? undefined
                : formatStopped(t, rule.codes, policy, shownActions)
            }
          />
        )}
      </Await>
    </>
  );
}
