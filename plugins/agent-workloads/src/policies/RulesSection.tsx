import Button from '@material-ui/core/Button';
import type {
  PipelinePolicy,
  PipelineRef,
  PipelineRules,
  TeamRule,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Await } from '../shared/components/Await';
import { ErrorAlert } from '../shared/components/ErrorAlert';
import { Notice } from '../shared/components/Notice';
import { Section } from '../shared/components/Section';
import type { ServerQuery } from '../shared/hooks/useServerQuery';
import { useText } from '../shared/hooks/useText';
import { type RuleContext, usesAutoApproval } from './groupRules';
import { RuleList } from './RuleList';
import { SuggestedRules } from './SuggestedRules';
import { type RuleChange, useChangeRule } from './useRules';

/** Describes a pipeline's rules. Users with permission can add and change team rules. */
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
  const mutation = useChangeRule(pipeline, onSaved);
  const changed = mutation.data;
  const disabled = hasDraft || mutation.isPending;
  const renderButton = ({ name, title }: TeamRule, change: RuleChange) => (
    <Button
      size="small"
      variant="outlined"
      disabled={disabled}
      onClick={() => mutation.mutate({ rule: name, title, change })}
    >
      {t(`policy.team.${change}`)}
    </Button>
  );
  const renderButtons = (rule: TeamRule) => (
    <>
      {rule.state === 'paused' && renderButton(rule, 'resume')}
      {rule.needsReview && renderButton(rule, 'keep')}
      {rule.until && renderButton(rule, 'renew')}
      {renderButton(rule, 'remove')}
    </>
  );
  return (
    <Section title={t('policy.rules.title')}>
      <Await query={rules} errorTitle={t('policy.rules.failed')} skeleton={120}>
        {loaded => (
          <>
            <RuleList
              environment={pipeline}
              rules={loaded}
              {...props.context}
              showsAutoApproval={usesAutoApproval(props.context, loaded)}
              renderButtons={loaded.mayEdit ? renderButtons : undefined}
            >
              <SuggestedRules
                pipeline={pipeline}
                version={props.version}
                disabled={disabled}
                onAdded={rule => mutation.mutate({ rule, change: 'add' })}
              />
            </RuleList>
            {hasDraft &&
              loaded.mayEdit &&
              usesAutoApproval(props.context, loaded) && (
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
      {mutation.error && (
        <ErrorAlert
          title={t('policy.team.failed')}
          error={mutation.error}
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
