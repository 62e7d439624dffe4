import type { ReactNode } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import type {
  EnvironmentRef,
  PipelineRules,
  TeamRule,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { StatusLabel } from '../shared/components/StatusLabel';
import { type Text, useText } from '../shared/hooks/useText';
import { type Rule, sayLimits, sayPassed, sayRule } from './sayRules';
import { TeamRuleItem } from './TeamRuleItem';

const SOURCES = ['platform', 'pipeline'] as const;

const useStyles = makeStyles(theme => ({
  all: { display: 'grid', gap: theme.spacing(1.5), overflowWrap: 'anywhere' },
  title: { margin: theme.spacing(0, 0, 0.5), fontSize: '0.875rem' },
  list: {
    display: 'grid',
    gap: theme.spacing(0.5),
    margin: 0,
    paddingLeft: theme.spacing(2.5),
  },
  team: { listStyle: 'none', margin: 0, padding: 0 },
  quiet: { color: theme.palette.text.secondary },
}));

/** The rules of the platform, of the pipeline and of its team, as sentences. */
export const RuleList = (props: {
  environment: EnvironmentRef;
  rules: PipelineRules;
  /** Says what a rule stopped at a gate. Such rules come first. */
  sayStopped?(rule: Rule): string | undefined;
  buttonsOf?(rule: TeamRule): ReactNode;
}) => {
  const { environment, sayStopped, buttonsOf } = props;
  const { rules, teamRules, server, problems } = props.rules;
  const t = useText();
  const classes = useStyles();
  const all = rules.map(rule => ({ rule, stopped: sayStopped?.(rule) }));
  const parts = [
    { name: 'stopped', items: all.filter(({ stopped }) => stopped) } as const,
    ...SOURCES.map(name => ({
      name,
      items: all.filter(
        ({ rule, stopped }) => !stopped && rule.source === name,
      ),
    })),
  ];
  const heading = (text: string) => (
    <Typography variant="subtitle2" component="h3" className={classes.title}>
      {text}
    </Typography>
  );
  return (
    <div className={classes.all}>
      {problems.map(problem => (
        <Alert key={problem} severity="error">
          {problem}
        </Alert>
      ))}
      {server && <div>{t('policy.rules.server', { server })}</div>}
      {parts
        .filter(({ items }) => items.length > 0)
        .map(({ name, items }) => (
          <div key={name}>
            {heading(t(`policy.rules.parts.${name}`))}
            <ul className={classes.list}>
              {items.map(({ rule, stopped }, place) => (
                <li key={place}>
                  <span dir="auto">{sayRule(t, rule)}</span>{' '}
                  {rule.mayOverrule && (
                    <StatusLabel tone="idle">
                      {t('policy.rules.mayOverrule')}
                    </StatusLabel>
                  )}
                  {stopped && (
                    <div>
                      <span className={classes.quiet}>
                        {t(`policy.rules.source.${rule.source}`)}
                      </span>{' '}
                      <strong>{stopped}</strong>
                    </div>
                  )}
                </li>
              ))}
            </ul>
          </div>
        ))}
      <div>
        {heading(t('policy.team.title'))}
        <div>{sayFrame(t, props.rules)}</div>
        {teamRules.length > 0 && (
          <ul className={classes.team}>
            {teamRules.map(rule => (
              <TeamRuleItem
                key={rule.name}
                environment={environment}
                rule={rule}
                buttons={buttonsOf?.(rule)}
              />
            ))}
          </ul>
        )}
      </div>
    </div>
  );
};

function sayFrame(t: Text, { frame, problems }: PipelineRules): string {
  if (!frame) {
    // The frame may be a part of what the portal could not read.
    return t(`policy.frame.${problems.length > 0 ? 'unknown' : 'none'}`);
  }
  const limits = sayLimits(t, frame);
  const passed = sayPassed(t, frame.today);
  return limits
    ? t('policy.frame.limited', { limits, passed })
    : t('policy.frame.open', { passed });
}
