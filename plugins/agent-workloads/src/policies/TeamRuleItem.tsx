import { Fragment, type ReactNode } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import type {
  EnvironmentRef,
  TeamRule,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { EntityLink } from '../shared/components/EntityLink';
import { StatusLabel } from '../shared/components/StatusLabel';
import type { Tone } from '../shared/theme/tone';
import { useText } from '../shared/hooks/useText';
import { GateLinks } from './GateLinks';
import { sayDay, sayLimits, sayPassed } from './sayRules';

const TONES: Record<TeamRule['state'], Tone> = {
  counts: 'ok',
  ended: 'skipped',
  unknownAuthor: 'waiting',
  noFrame: 'waiting',
};

const useStyles = makeStyles(theme => ({
  item: {
    display: 'grid',
    gap: theme.spacing(0.5),
    padding: theme.spacing(1, 0),
    overflowWrap: 'anywhere',
    '& + &': { borderTop: `1px solid ${theme.palette.divider}` },
  },
  head: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'center',
    gap: theme.spacing(0.5, 1.5),
  },
  summary: { cursor: 'pointer' },
}));

/** A rule that lets actions pass alone: its limits, its people, and what it passed. */
export const TeamRuleItem = (props: {
  environment: EnvironmentRef;
  rule: TeamRule;
  buttons?: ReactNode;
}) => {
  const { environment, rule, buttons } = props;
  const { state, until, people, week, examples, gates } = rule;
  const t = useText();
  const classes = useStyles();
  const limits = sayLimits(t, rule);
  const sentences = [
    state !== 'counts' && t(`policy.team.advice.${state}`),
    limits && t('policy.team.limits', { limits }),
    until && t('policy.team.until', { day: sayDay(t, until) }),
  ];
  return (
    <li className={classes.item}>
      <div className={classes.head}>
        <strong dir="auto">{rule.title || rule.name}</strong>
        <StatusLabel tone={TONES[state]}>
          {t(`policy.team.state.${state}`)}
        </StatusLabel>
      </div>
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
      {gates.length > 0 && (
        <details>
          <summary className={classes.summary}>
            {t('policy.team.gates')}
          </summary>
          <GateLinks environment={environment} gates={gates} />
        </details>
      )}
      {buttons && <div className={classes.head}>{buttons}</div>}
    </li>
  );
};
