import { type ReactNode, useId } from 'react';
import Button from '@material-ui/core/Button';
import Typography from '@material-ui/core/Typography';
import type {
  EnvironmentRef,
  PolicyTrial,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { DividedList } from '../shared/components/DividedList';
import { Muted } from '../shared/components/Muted';
import { Notice } from '../shared/components/Notice';
import { PastGateLink } from './GateLinks';
import { parseErrorPosition, type SourcePosition } from './policyProblem';
import { PolicyWarnings } from './PolicyWarnings';
import { VERDICT_TONES } from '../shared/theme/tone';
import { StatusLabel } from '../shared/components/StatusLabel';
import { RelativeTime } from '../shared/components/Times';
import { useText } from '../shared/hooks/useText';

type Replay = NonNullable<PolicyTrial['past']>;
type Verdict = keyof Replay['verdicts'];

const countGates = ({
  Approved,
  Rejected,
  TimedOut,
}: Replay['verdicts'][Verdict]) => Approved + Rejected + TimedOut;

/** An error in the policy or its tests. */
export const PolicyProblem = (props: {
  message: string;
  onShow(position: SourcePosition): void;
}) => {
  const { message, onShow } = props;
  const t = useText();
  const position = parseErrorPosition(message);
  return (
    <Notice severity="error" style={{ marginTop: 16 }}>
      <div>{message}</div>
      {position && (
        <Button color="inherit" size="small" onClick={() => onShow(position)}>
          {t('policy.trial.show', { line: String(position.line) })}
        </Button>
      )}
    </Notice>
  );
};

/** What a policy would do: its tests, past gates, and the verdict on a proposal. */
export const PolicyTrialView = (props: {
  trial: PolicyTrial;
  environment: EnvironmentRef;
  onShow(position: SourcePosition): void;
}) => {
  const { trial, environment, onShow } = props;
  const { problem, warnings, tests, past, proposed } = trial;
  if (problem !== undefined)
    return <PolicyProblem message={problem} onShow={onShow} />;
  return (
    <>
      <div style={{ marginTop: 16 }}>
        <PolicyWarnings warnings={warnings} onShow={onShow} />
      </div>
      <Tests tests={tests} />
      {past && <PastGates past={past} environment={environment} />}
      {proposed && <ProposalVerdict proposed={proposed} />}
    </>
  );
};

function Part({ title, children }: { title: string; children: ReactNode }) {
  return (
    <div style={{ marginTop: 16 }}>
      <Typography variant="subtitle2" component="h3" gutterBottom>
        {title}
      </Typography>
      {children}
    </div>
  );
}

function Tests({ tests }: Pick<PolicyTrial, 'tests'>) {
  const t = useText();
  const failed = tests.filter(({ passed }) => !passed);
  const count = tests.length;
  if (count === 0)
    return <Part title={t('policy.tests')}>{t('policy.trial.noTests')}</Part>;
  return (
    <Part title={t('policy.tests')}>
      <StatusLabel plain sentence tone={failed.length > 0 ? 'failed' : 'ok'}>
        {failed.length > 0
          ? t('policy.trial.failed', { count, failed: String(failed.length) })
          : t('policy.trial.passed', { count })}
      </StatusLabel>
      <DividedList>
        {failed.map(({ name }) => (
          <li key={name}>{name}</li>
        ))}
      </DividedList>
    </Part>
  );
}

function PastGates(props: { past: Replay; environment: EnvironmentRef }) {
  const { past, environment } = props;
  const { gates, automatic, verdicts, changed } = past;
  const t = useText();
  const title = useId();
  if (gates === 0) {
    return (
      <Part title={t('policy.trial.past')}>{t('policy.trial.noGates')}</Part>
    );
  }
  const { allow, deny } = verdicts;
  const denied = countGates(deny);
  const sentences = [
    t('policy.trial.allowed', {
      count: gates,
      allowed: String(countGates(allow)),
    }),
    allow.Rejected > 0 &&
      t('policy.trial.hadRejected', { number: String(allow.Rejected) }),
    denied > 0 && t('policy.trial.denied', { number: String(denied) }),
    deny.Approved > 0 &&
      t('policy.trial.hadApproved', { number: String(deny.Approved) }),
    t('policy.trial.untilNow', { number: String(automatic) }),
  ];
  return (
    <Part title={t('policy.trial.past')}>
      <Typography role="status">
        {sentences.filter(Boolean).join(' ')}
      </Typography>
      <Typography id={title} style={{ marginTop: 12, fontWeight: 600 }}>
        {t(`policy.trial.${changed.length > 0 ? 'changed' : 'unchanged'}`)}
      </Typography>
      <DividedList aria-labelledby={title}>
        {changed.map(gate => (
          <li key={`${gate.workload}/${gate.attempt}/${gate.at}`}>
            <PastGateLink environment={environment} gate={gate} />{' '}
            <Muted>
              {t(`common.gateState.${gate.outcome}`)}{' '}
              <RelativeTime at={gate.at} />
            </Muted>
            <div>
              <StatusLabel plain tone={VERDICT_TONES[gate.verdict]}>
                {t(`policy.trial.now.${gate.verdict}`)}
              </StatusLabel>
            </div>
            {gate.reasons?.map(reason => (
              <div key={reason}>{reason}</div>
            ))}
          </li>
        ))}
      </DividedList>
    </Part>
  );
}

function ProposalVerdict(props: {
  proposed: NonNullable<PolicyTrial['proposed']>;
}) {
  const { verdict, actionVerdicts, reasons, notes = [] } = props.proposed;
  const t = useText();
  const count = (letter: string) =>
    String([...actionVerdicts].filter(each => each === letter).length);
  return (
    <Part title={t('policy.trial.proposal')}>
      <StatusLabel sentence tone={VERDICT_TONES[verdict]}>
        {t(`gate.verdict.${verdict}`)}
      </StatusLabel>
      {actionVerdicts && (
        <Typography>
          {t('policy.trial.actions', {
            allowed: count('a'),
            reviewed: count('r'),
            denied: count('d'),
          })}
        </Typography>
      )}
      <DividedList>
        {reasons.map(({ code, message, wouldPass }) => (
          <li key={code + message}>
            {message}{' '}
            {wouldPass && t('gate.verdict.wouldPass', { text: wouldPass })}
          </li>
        ))}
        {notes.map(note => (
          <li key={note}>{note}</li>
        ))}
      </DividedList>
    </Part>
  );
}
