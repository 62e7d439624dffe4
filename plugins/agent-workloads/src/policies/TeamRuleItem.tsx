import { Fragment, type ReactNode } from 'react';
import Box from '@material-ui/core/Box';
import Alert from '@material-ui/lab/Alert';
import type {
  EnvironmentRef,
  TeamRule,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { EntityLink } from '../shared/components/EntityLink';
import { LazyDetails } from '../shared/components/LazyDetails';
import { StatusLabel } from '../shared/components/StatusLabel';
import type { Tone } from '../shared/theme/tone';
import { useText } from '../shared/hooks/useText';
import { GateLinks } from './GateLinks';
import { formatSpotChecks, sayDay, sayLimits, sayPassed } from './sayRules';
import { useListStyles } from './useListStyles';

const TONES: Record<TeamRule['state'], Tone> = {
  counts: 'ok',
  ended: 'skipped',
  unknownAuthor: 'waiting',
  noFrame: 'waiting',
  paused: 'failed',
};

const ROW = { display: 'flex', flexWrap: 'wrap', gridGap: '4px 12px' };

/** A rule that lets actions pass alone: its limits, its people, and what it passed. */
export const TeamRuleItem = (props: {
  environment: EnvironmentRef;
  rule: TeamRule;
  buttons?: ReactNode;
}) => {
  const { environment, rule, buttons } = props;
  const { state, until, people, week, examples, gates, spotChecks } = rule;
  const t = useText();
  const classes = useListStyles();
  const limits = sayLimits(t, rule);
  const sentences = [
    state !== 'counts' && t(`policy.team.advice.${state}`),
    limits && t('policy.team.limits', { limits }),
    until && t('policy.team.until', { day: sayDay(t, until) }),
  ];
  return (
    <li className={classes.item} style={{ display: 'grid', gap: 4 }}>
      <Box {...ROW} alignItems="center">
        <strong dir="auto">{rule.title || rule.name}</strong>
        <StatusLabel tone={TONES[state]}>
          {t(`policy.team.state.${state}`)}
        </StatusLabel>
      </Box>
      {rule.needsReview && (
        <Alert severity="warning">{t('policy.team.needsReview')}</Alert>
      )}
      <div>{sentences.filter(Boolean).join(' ')}</div>
      {people.length > 0 && (
        <div>
          {t('policy.team.people')}{' '}
          {people.map((person, place) => (
            <Fragment key={person}>
              {place > 0 && ', '}
              <EntityLink entityRef={person} />
            </Fragment>
          ))}
          . {t('policy.team.notTheirs')}
        </div>
      )}
      <div>
        {week.actions > 0
          ? t('policy.team.week', { passed: sayPassed(t, week) })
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
      {buttons && <Box {...ROW}>{buttons}</Box>}
    </li>
  );
};
