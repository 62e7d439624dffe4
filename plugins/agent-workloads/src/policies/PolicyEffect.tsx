import { useId, useState } from 'react';
import Button from '@material-ui/core/Button';
import TextField from '@material-ui/core/TextField';
import Skeleton from '@material-ui/lab/Skeleton';
import type {
  PipelinePolicy,
  PipelineRef,
  PolicyDraft,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonRow } from '../shared/components/ButtonRow';
import { ErrorAlert } from '../shared/components/ErrorAlert';
import { isOutcomeUnknown } from '../shared/format/errors';
import { Muted } from '../shared/components/Muted';
import { Notice } from '../shared/components/Notice';
import { Section } from '../shared/components/Section';
import { useText } from '../shared/hooks/useText';
import { DraftForecast } from './DraftForecast';
import type { SourcePosition } from './policyProblem';
import { PolicyProblem, PolicyTrialView } from './PolicyTrialView';
import { StillWaiting } from './StillWaiting';
import { useSavePolicy, useTrial } from './usePolicy';

/** Tries and saves a draft. */
export const PolicyEffect = (props: {
  pipeline: PipelineRef;
  saved: PipelinePolicy;
  draft: PolicyDraft;
  /** The version of the policy that the draft is based on. */
  startVersion: string;
  isChanged: boolean;
  /** True if a team rule counts only after somebody saves the policy here. */
  needsAuthor: boolean;
  onSaved(policy: PipelinePolicy): void;
  onDraft(draft: PolicyDraft): void;
  onShow(position: SourcePosition): void;
}) => {
  const { pipeline, saved, draft, onSaved, onDraft, onShow } = props;
  const { isChanged, needsAuthor } = props;
  const t = useText();
  const [proposal, setProposal] = useState('');
  const trial = useTrial(pipeline);
  // After a conflict, the user may overwrite the latest version only once they
  // have been told about it.
  const [seenVersion, setSeenVersion] = useState<string>();
  const version =
    seenVersion === saved.version ? seenVersion : props.startVersion;
  const saving = useSavePolicy(pipeline, version, latest => {
    setSeenVersion(latest.version);
    onSaved(latest);
  });
  // Saving an empty policy removes it, and there is nothing to test.
  const isRemoval = !draft.text.trim();
  const isBusy = trial.isPending || saving.isPending;
  const theirs = saving.data?.theirs;
  const lastTrial = trial.data;
  return (
    <Section title={t('policy.effect')}>
      <TextField
        id={useId()}
        fullWidth
        multiline
        maxRows={8}
        size="small"
        variant="outlined"
        label={t('policy.proposal')}
        helperText={t('policy.proposalHelp')}
        value={proposal}
        onChange={event => setProposal(event.target.value)}
      />
      <ButtonRow style={{ margin: '16px 0 8px' }}>
        <Button
          variant="outlined"
          color="primary"
          disabled={isBusy || isRemoval}
          onClick={() => trial.mutate({ draft, proposal })}
        >
          {t('policy.try')}
        </Button>
        <Button
          variant="contained"
          color="primary"
          disabled={isBusy || !(isChanged || needsAuthor)}
          onClick={() => saving.mutate(draft)}
        >
          {t('policy.save')}
        </Button>
      </ButtonRow>
      <Muted as="div" role="status">
        {t(getSaveHintKey())}
      </Muted>
      {theirs && isChanged && (
        <Notice severity="warning" style={{ marginTop: 16 }}>
          <div>{t('policy.conflict.text')}</div>
          <Button
            color="inherit"
            size="small"
            onClick={() => onDraft({ text: theirs.text, tests: theirs.tests })}
          >
            {t('policy.conflict.load')}
          </Button>
        </Notice>
      )}
      {saving.isSuccess && !isChanged && Boolean(saved.warnings?.length) && (
        <Notice severity="warning" style={{ marginTop: 16 }}>
          {t('policy.savedWithWarnings')}
        </Notice>
      )}
      {saving.error && isOutcomeUnknown(saving.error) ? (
        <ErrorAlert error={saving.error} style={{ marginTop: 16 }} />
      ) : (
        saving.error &&
        saving.variables === draft && (
          <PolicyProblem message={saving.error.message} onShow={onShow} />
        )
      )}
      {lastTrial?.of === draft ? (
        <StillWaiting environment={pipeline} past={lastTrial.result.past} />
      ) : (
        isChanged &&
        !isRemoval && <DraftForecast pipeline={pipeline} text={draft.text} />
      )}
      {trial.isPending && (
        <Skeleton height={80} aria-label={t('common.loading')} />
      )}
      {trial.error && trial.variables?.draft === draft && (
        <PolicyProblem message={trial.error.message} onShow={onShow} />
      )}
      {lastTrial && (
        <>
          {lastTrial.of !== draft && (
            <Notice severity="info" style={{ marginTop: 16 }}>
              {t('policy.trial.old')}
            </Notice>
          )}
          <PolicyTrialView
            trial={lastTrial.result}
            environment={pipeline}
            onShow={onShow}
          />
        </>
      )}
    </Section>
  );

  function getSaveHintKey() {
    if (isChanged) {
      return isRemoval ? 'policy.effects.remove' : 'policy.effects.save';
    }
    if (needsAuthor) return 'policy.effects.adopt';
    if (!saving.isSuccess || theirs) return 'policy.effects.same';
    return isRemoval ? 'policy.effects.removed' : 'policy.effects.saved';
  }
};
