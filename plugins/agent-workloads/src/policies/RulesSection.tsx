import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import Alert from '@material-ui/lab/Alert';
import type {
  PipelinePolicy,
  PipelineRef,
  PipelineRules,
  TeamRule,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Await } from '../shared/components/Await';
import { Failure } from '../shared/components/Failure';
import { Section } from '../shared/components/Section';
import type { ServerQuery } from '../shared/hooks/useServerQuery';
import { useText } from '../shared/hooks/useText';
import type { RuleContext } from './groupRules';
import { RuleList } from './RuleList';
import { type RuleChange, useChangeRule } from './useRules';

const useStyles = makeStyles(theme => ({
  alert: { marginTop: theme.spacing(1.5), overflowWrap: 'anywhere' },
}));

/** The rules of a pipeline in words. Permitted people renew and remove team rules. */
export const RulesSection = (props: {
  pipeline: PipelineRef;
  rules: ServerQuery<PipelineRules>;
  context: RuleContext;
  /** True if the editor has changes that are not saved. A change of a rule would replace them. */
  hasDraft: boolean;
  onDiscard(): void;
  onChanged(policy?: PipelinePolicy): void;
}) => {
  const { pipeline, rules, hasDraft, onDiscard, onChanged } = props;
  const t = useText();
  const classes = useStyles();
  const changing = useChangeRule(pipeline, onChanged);
  const changed = changing.data;
  const button = ({ name }: TeamRule, change: RuleChange['change']) => (
    <Button
      size="small"
      variant="outlined"
      disabled={hasDraft || changing.isPending}
      onClick={() => changing.mutate({ rule: name, change })}
    >
      {t(`policy.team.${change}`)}
    </Button>
  );
  const buttonsOf = (rule: TeamRule) => (
    <>
      {rule.until && button(rule, 'renew')}
      {button(rule, 'remove')}
    </>
  );
  return (
    <Section title={t('policy.rules.title')}>
      <Await query={rules} failed={t('policy.rules.failed')} skeleton={120}>
        {loaded => (
          <>
            <RuleList
              environment={pipeline}
              rules={loaded}
              {...props.context}
              buttonsOf={loaded.mayEdit ? buttonsOf : undefined}
            />
            {hasDraft && loaded.mayEdit && loaded.teamRules.length > 0 && (
              <div className={classes.alert}>
                {t('policy.team.hasDraft')}{' '}
                <Button size="small" color="primary" onClick={onDiscard}>
                  {t('policy.team.discard')}
                </Button>
              </div>
            )}
          </>
        )}
      </Await>
      {changing.error && (
        <Failure
          title={t('policy.team.failed')}
          error={changing.error}
          className={classes.alert}
        />
      )}
      {changed && (
        <Alert
          severity={changed.isTextOld ? 'warning' : 'success'}
          className={classes.alert}
        >
          {t(`policy.team.done.${changed.change}`, { name: changed.rule })}{' '}
          {changed.isTextOld && t('policy.team.textIsOld')}
        </Alert>
      )}
    </Section>
  );
};
