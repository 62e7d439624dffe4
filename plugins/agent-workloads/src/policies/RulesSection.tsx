import Button from '@material-ui/core/Button';
import type {
  PipelinePolicy,
  PipelineRef,
  PipelineRules,
  TeamRule,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Await } from '../shared/components/Await';
import { Failure } from '../shared/components/Failure';
import { Notice } from '../shared/components/Notice';
import { Section } from '../shared/components/Section';
import type { ServerQuery } from '../shared/hooks/useServerQuery';
import { useText } from '../shared/hooks/useText';
import type { RuleContext } from './groupRules';
import { RuleList } from './RuleList';
import { SuggestedRules } from './SuggestedRules';
import { type RuleChange, useChangeRule } from './useRules';

/** The rules of a pipeline in words. Permitted people add and change team rules. */
export const RulesSection = (props: {
  pipeline: PipelineRef;
  rules: ServerQuery<PipelineRules>;
  context: RuleContext;
  version: string;
  /** True if the editor has changes that are not saved. A change of a rule would replace them. */
  hasDraft: boolean;
  onDiscard(): void;
  onSaved(policy: PipelinePolicy): void;
}) => {
  const { pipeline, rules, hasDraft, onDiscard, onSaved } = props;
  const t = useText();
  const changing = useChangeRule(pipeline, onSaved);
  const changed = changing.data;
  const disabled = hasDraft || changing.isPending;
  const button = ({ name, title }: TeamRule, change: RuleChange) => (
    <Button
      size="small"
      variant="outlined"
      disabled={disabled}
      onClick={() => changing.mutate({ rule: name, title, change })}
    >
      {t(`policy.team.${change}`)}
    </Button>
  );
  const buttonsOf = (rule: TeamRule) => (
    <>
      {rule.state === 'paused' && button(rule, 'resume')}
      {rule.needsReview && button(rule, 'keep')}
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
            >
              <SuggestedRules
                pipeline={pipeline}
                version={props.version}
                disabled={disabled}
                onAdded={rule => changing.mutate({ rule, change: 'add' })}
              />
            </RuleList>
            {hasDraft && loaded.mayEdit && (
              <div style={{ marginTop: 16 }}>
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
          style={{ marginTop: 16 }}
        />
      )}
      {changed && (
        <Notice
          severity={changed.isTextOld ? 'warning' : 'success'}
          style={{ marginTop: 16 }}
        >
          {t(`policy.team.done.${changed.change}`, {
            name: changed.title ?? changed.rule,
          })}{' '}
          {changed.isTextOld && t('policy.team.textIsOld')}
        </Notice>
      )}
    </Section>
  );
};
