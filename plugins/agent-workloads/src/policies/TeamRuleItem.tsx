import { Fragment, type ReactNode } from 'react';
import type {
  EnvironmentRef,
  TeamRule,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonRow } from '../shared/components/ButtonRow';
import { EntityLink } from '../shared/components/EntityLink';
import { LazyDetails } from '../shared/components/LazyDetails';
import { Notice } from '../shared/components/Notice';
import { StatusLabel } from '../shared/components/StatusLabel';
import type { Tone } from '../shared/theme/tone';
import { useText } from '../shared/hooks/useText';
import { GateLinks } from './GateLinks';
import {
  formatSpotChecks,
  formatDay,
  formatLimits,
  formatApproved,
} from './formatRules';

const TONES: Record<TeamRule['state'], Tone> = {
  counts: 'ok',
  ended: 'skipped',
  unknownAuthor: 'waiting',
  noFrame: 'waiting',
  paused: 'failed',
};

/** An auto-approval rule: its limits, its authors, and what it approved. */
export const TeamRuleItem = (props: {
  environment: EnvironmentRef;
  rule: TeamRule;
  buttons?: ReactNode;
}) => {
  const { environment, rule, buttons } = props;
  const { state, until, people, week, examples, gates, spotChecks } = rule;
  const t = useText();
  const limits = formatLimits(t, rule);
  const sentences = [
    state !== 'counts' && t(`policy.team.advice.${state}`),
    limits && t('policy.team.limits', { limits }),
    until && t('policy.team.until', { day: formatDay(t, until) }),
  ];
  return (
    <li style={{ display: 'grid', gap: 4 }}>
      <ButtonRow>
        <strong dir="auto">{rule.title || rule.name}</strong>
        <StatusLabel tone={TONES[state]}>
          {t(`policy.team.state.${state}`)}
        </StatusLabel>
      </ButtonRow>
      {rule.needsReview && (
        <Notice severity="warning">{t('policy.team.needsReview')}</Notice>
      )}
      <div>{sentences.filter(Boolean).join(' ')}</div>
      {people.length > 0 && (
        <div>
          {t('policy.team.people')}{' '}
          {people.map((person, index) => (
            <Fragment key={person}>
              {index > 0 && ', '}
              <EntityLink entityRef={person} />
            </Fragment>
          ))}
          . {t('policy.team.notTheirs')}
        </div>
      )}
      <div>
        {week.actions > 0
          ? t('policy.team.week', { passed: formatApproved(t, week) })
          : t('policy.team.quietWeek')}{' '}
        {examples.length > 0 && t('policy.team.examples')}
        <GateLinks environment={environment} gates={examples} />
      </div>
      <div>
        {state !== 'unknownAuthor' && formatSpotChecks(t, rule)}
        <GateLinks environment={environment} gates={spotChecks?.examples} />
      </div>
      {gates.length > 0 && (
        <LazyDetails summary={t('policy.team.gates')}>
          <GateLinks environment={environment} gates={gates} />
        </LazyDetails>
      )}
      {buttons && <ButtonRow>{buttons}</ButtonRow>}
    </li>
  );
};
