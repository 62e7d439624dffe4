import { useState } from 'react';
import Button from '@material-ui/core/Button';
import Grid from '@material-ui/core/Grid';
import { makeStyles } from '@material-ui/core/styles';
import Skeleton from '@material-ui/lab/Skeleton';
import type {
  PipelinePolicy,
  PipelineRef,
  PolicyDraft,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonRow } from '../shared/components/ButtonRow';
import { FoldedSection } from '../shared/components/FoldedSection';
import { EmptyState } from '../shared/components/EmptyState';
import { Muted } from '../shared/components/Muted';
import { Notice } from '../shared/components/Notice';
import { type RuleContext, usesAutoApproval } from './groupRules';
import { LeftOverPolicies } from './LeftOverPolicies';
import { PolicyChanges } from './PolicyChanges';
import { PolicyEffect } from './PolicyEffect';
import { PolicyWarnings } from './PolicyWarnings';
import { Section } from '../shared/components/Section';
import { useText } from '../shared/hooks/useText';
import { POLICY_EXAMPLES } from './policyExamples.generated';
import type { SourcePosition } from './policyProblem';
import { RulesSection } from './RulesSection';
import { UpgradeReview } from './UpgradeReview';
import { useStoredDraft } from './useStoredDraft';
import { useRules } from './useRules';
import { lazyPart } from '../shared/lazy/lazyPart';
import { RefText } from '../shared/components/RefText';

// The editor is large, and few people need it.
const RegoEditor = lazyPart(
  () => import('./RegoEditor').then(m => m.RegoEditor),
  { loading: () => <Skeleton variant="rect" height={120} /> },
);

const useStyles = makeStyles(theme => ({
  // The results stay visible next to a long policy.
  side: {
    [theme.breakpoints.up('md')]: {
      position: 'sticky',
      top: theme.spacing(2),
      maxHeight: `calc(100vh - ${theme.spacing(4)}px)`,
      overflowY: 'auto',
    },
  },
  note: { marginBottom: theme.spacing(2) },
}));

const toDraft = ({ text, tests }: PolicyDraft): PolicyDraft => ({
  text,
  tests,
});
const isSame = (one: PolicyDraft, other: PolicyDraft) =>
  one.text === other.text && one.tests === other.tests;

/** Shows a pipeline's policy. Those who may govern it can edit and test it. */
export const PolicyEditor = (props: {
  pipeline: PipelineRef;
  policy: PipelinePolicy;
  context: RuleContext;
}) => {
  const { pipeline } = props;
  const t = useText();
  const classes = useStyles();
  const [saved, setSaved] = useState(props.policy);
  const [draft, setDraft] = useState(() => toDraft(saved));
  const rules = useRules(pipeline);
  const isChanged = !isSame(draft, saved);
  // The editor stays open while somebody replaces a whole text.
  const [isOpen, setOpen] = useState(Boolean(saved.text || saved.tests));
  const [cursor, setCursor] = useState<SourcePosition>();
  // Most visitors only read the rules. Once the Rego is needed, it stays unfolded.
  const [isUnfolded, setUnfolded] = useState(false);
  if (
    !isUnfolded &&
    (isChanged || cursor || saved.problem || saved.upgradeReview)
  )
    setUnfolded(true);
  const { mayEdit } = saved;
  const change = (changed: Partial<PolicyDraft>) =>
    setDraft(before => ({ ...before, ...changed }));
  const startEditing = (changed: Partial<PolicyDraft>) => {
    change(changed);
    setOpen(true);
  };
  const storedDraft = useStoredDraft(pipeline, {
    saved,
    unsaved: isChanged ? draft : undefined,
    onRestore: startEditing,
  });
  const isOutdated = storedDraft.version !== saved.version;
  const onSaved = (next: PipelinePolicy) => {
    setSaved(next);
    // After a conflict, the draft is still there, also if the other person removed the policy.
    setOpen(
      [next, draft].some(({ text, tests }) => text.trim() || tests.trim()),
    );
    rules.refetch();
  };
  const resetTo = (next: PipelinePolicy) => {
    onSaved(next);
    setOpen(Boolean(next.text || next.tests));
    setDraft(toDraft(next));
  };
  const onRuleSaved = (next: PipelinePolicy) => {
    setSaved(next);
    if (next.text) setOpen(true);
    // Somebody can have typed since the click.
    setDraft(now => (isSame(now, saved) ? toDraft(next) : now));
  };
  const autoApproves = usesAutoApproval(props.context, rules.data);
  const invitation = autoApproves ? 'text' : 'manual';
  const hint = mayEdit ? invitation : 'readOnly';
  const empty = (
    <Section title={t('policy.title')}>
      <EmptyState
        title={t(`policy.empty.${saved.problem ? 'unread' : 'title'}`)}
        text={t(`policy.empty.${saved.problem ? 'unreadText' : hint}`)}
        action={
          mayEdit && (
            <ButtonRow style={{ justifyContent: 'center' }}>
              {POLICY_EXAMPLES.map(({ name, ...example }) => (
                <Button
                  key={name}
                  variant="outlined"
                  color="primary"
                  onClick={() => startEditing(example)}
                >
                  {t(`policy.example.${name}`)}
                </Button>
              ))}
            </ButtonRow>
          )
        }
      />
    </Section>
  );
  const renderEditor = (part: SourcePosition['part']) => (
    <RegoEditor
      label={t(`policy.${part}`)}
      value={draft[part]}
      readOnly={!mayEdit}
      cursor={cursor?.part === part ? cursor : undefined}
      onChange={value => change({ [part]: value })}
    />
  );
  return (
    <Grid container spacing={2}>
      <Grid item xs={12} md={isOpen ? 8 : 12}>
        {saved.problem && (
          <Notice severity="error" title={t('policy.problem')} gutterBottom>
            {saved.problem}
          </Notice>
        )}
        <UpgradeReview
          pipeline={pipeline}
          policy={saved}
          onConfirmed={setSaved}
        />
        <PolicyWarnings warnings={saved.warnings} onShow={setCursor} />
        {storedDraft.isRestored && (
          <Notice severity={isOutdated ? 'warning' : 'info'} gutterBottom>
            {t(`policy.kept.${isOutdated ? 'outdated' : 'restored'}`)}{' '}
            <Button size="small" color="inherit" onClick={() => resetTo(saved)}>
              {t('policy.kept.discard')}
            </Button>
          </Notice>
        )}
        <LeftOverPolicies
          pipeline={pipeline}
          policy={saved}
          onSaved={resetTo}
        />
        <RulesSection
          pipeline={pipeline}
          rules={rules}
          context={props.context}
          version={saved.version}
          hasDraft={isChanged}
          onDiscard={() => setDraft(toDraft(saved))}
          onSaved={onRuleSaved}
        />
        {!isOpen ? (
          empty
        ) : (
          <>
            <FoldedSection title={t('policy.text')} isOpen={isUnfolded}>
              <Muted as="div" className={classes.note}>
                {t('policy.platform')} {autoApproves && t('policy.overrides')}{' '}
                {saved.editRefusal && <RefText text={saved.editRefusal} />}
              </Muted>
              {renderEditor('text')}
            </FoldedSection>
            <FoldedSection title={t('policy.tests')} isOpen={isUnfolded}>
              {renderEditor('tests')}
            </FoldedSection>
          </>
        )}
      </Grid>
      <Grid item xs={12} md={isOpen ? 4 : 12}>
        <div className={classes.side}>
          {isOpen && mayEdit && (
            <PolicyEffect
              pipeline={pipeline}
              saved={saved}
              draft={draft}
              startVersion={storedDraft.version}
              isChanged={isChanged}
              needsAuthor={(rules.data?.teamRules ?? []).some(
                ({ state }) => state === 'unknownAuthor',
              )}
              onSaved={onSaved}
              onDraft={setDraft}
              onShow={setCursor}
            />
          )}
          {(isOpen || saved.changes.length > 0) && (
            <PolicyChanges
              policy={saved}
              onLoad={mayEdit ? startEditing : undefined}
            />
          )}
        </div>
      </Grid>
    </Grid>
  );
};
