import { useState } from 'react';
import type { BackstageUserIdentity } from '@backstage/core-plugin-api';
import Button from '@material-ui/core/Button';
import Paper from '@material-ui/core/Paper';
import { makeStyles } from '@material-ui/core/styles';
import { useSearchParams } from 'react-router-dom';
import type { PipelineView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { formatProblem } from '../form/formatProblem';
import { useSubmitAttempts } from '../form/useSubmitAttempts';
import { getDefaultTiming } from '../schedules/timingForm';
import { ChangeLink } from '../shared/components/ChangeLink';
import { ErrorAlert } from '../shared/components/ErrorAlert';
import { Notice } from '../shared/components/Notice';
import { toPipelineKey } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { isJob } from '../shared/isJob';
import { StopBanner } from '../stop/StopBanner';
import { ApprovalSummary } from './ApprovalSummary';
import { ComponentPicker } from './ComponentPicker';
import { deriveLaunch, switchPipeline } from './deriveLaunch';
import { DroppedValues } from './DroppedValues';
import { groupDryRunProblems } from './getLaunchProblems';
import { getFormParams } from './initialForm';
import { LaunchButtons } from './LaunchButtons';
import { LaunchFields, TaskFields } from './LaunchFields';
import { EMPTY_RULES } from './launchForm';
import { getLaunchJob, type LaunchSource } from './launchJob';
import { LaunchNotices } from './LaunchNotices';
import type { LoadedPipelines } from './loadPipelineChoices';
import { OmittedValues } from './OmittedValues';
import { isPipelineOf, withoutOmittedDefaults } from './omittedParameters';
import { PipelineSelect } from './PipelineSelect';
import { RepeatFields } from './RepeatFields';
import { SourceNotices } from './SourceNotices';
import { withTargets } from './targets';
import { useLaunch } from './useLaunch';
import { useLaunchDraft } from './useLaunchDraft';
import { usePipelineChoices } from './usePipelineChoices';
import { RefText } from '../shared/components/RefText';

const useStyles = makeStyles(theme => ({
  form: {
    display: 'grid',
    gridTemplateColumns: 'minmax(0, 1fr)',
    gap: theme.spacing(2),
    padding: theme.spacing(2),
    overflowWrap: 'anywhere',
  },
}));

/** The launch form. The URL holds the pipeline, and can prefill the fields. */
export const LaunchPanel = (props: {
  pipelines: PipelineView[];
  more?: LoadedPipelines['more'];
  user: BackstageUserIdentity;
  source: LaunchSource;
}) => {
  const { user, source } = props;
  const { earlier, schedule, batch } = source;
  const t = useText();
  const classes = useStyles();
  const attempts = useSubmitAttempts<HTMLDivElement>();
  const [params, setParams] = useSearchParams();

  const { pipelines, chosen, suggested, unclearName, remember } =
    usePipelineChoices(props.pipelines, schedule);
  const [changed, setChanged] = useState<PipelineView>();
  const isChanged = changed !== undefined && toPipelineKey(changed) === chosen;
  const pipeline = isChanged
    ? changed
    : pipelines.find(each => toPipelineKey(each) === chosen);
  const copiedJob = earlier && isJob(earlier) ? earlier : undefined;
  const [usesDefaults, setUsesDefaults] = useState(false);
  const shownPipeline =
    pipeline && copiedJob && !usesDefaults
      ? withoutOmittedDefaults(copiedJob, pipeline)
      : pipeline;

  const { userEntityRef: me, ownershipEntityRefs: refs } = user;
  const owners = [...refs.filter(ref => ref !== me), me];
  const job = getLaunchJob(source, params, pipeline);
  const repeats = !schedule && params.get('repeat') === 'true';
  const initial = {
    typed: job.initial,
    repeat: repeats ? getDefaultTiming() : undefined,
  };
  // If somebody else edits the schedule, the form starts again from their version.
  const draft = useLaunchDraft(
    schedule ? `${me} ${schedule.generation}` : me,
    initial,
    pipeline,
  );
  const { typed } = draft;
  const derived = deriveLaunch(t, {
    job,
    input: draft,
    pipeline,
    shownPipeline,
    owners,
  });
  const { form, request, targets, isBatch, repeat, dropped, valuesProblem } =
    derived;

  const { dryRun, launch } = useLaunch({
    ...draft,
    request,
    repeat,
    schedule,
    copiedFrom: batch?.canControl ? batch.id : undefined,
    pipeline,
    onPipelineChanged: setChanged,
    onHeld: attempts.showErrors,
    onLaunched: draft.clear,
  });
  const dryRunProblems = groupDryRunProblems(dryRun?.problems ?? [], {
    pipeline,
    hasName: !schedule,
  });
  const terms = dryRun?.terms ?? { ...pipeline?.terms, ...derived.hiddenTerms };
  const formatAction = (key: 'button' | 'pending' | 'failed') => {
    if (schedule) return t(`schedule.change.${key}`);
    if (isBatch && key === 'button') return t('launch.targets.tryFirst');
    return t(repeat ? `schedule.repeat.${key}` : `launch.submit.${key}`);
  };

  const fields = {
    form,
    owners,
    getProblem: (field: string) =>
      dryRunProblems.byField.get(field) ??
      (attempts.wasSubmitted
        ? formatProblem(t, derived.problems[field])
        : undefined),
    onChange: (change: Partial<typeof form>) =>
      draft.change({
        typed: withTargets(pipeline, { ...typed, ...change }, targets),
      }),
  };
  const formatTargetProblem = () => {
    const { targetProblem: problem } = derived;
    if (problem?.key === 'tooMany')
      return t('launch.problem.tooMany', { max: String(problem.max) });
    return problem && attempts.wasSubmitted
      ? t('launch.targets.choose')
      : undefined;
  };
  const choosePipeline = (next: PipelineView) => {
    draft.change(
      pipeline && toPipelineKey(next) !== chosen
        ? {
            ...switchPipeline(draft, pipeline, next),
            // Another pipeline is another launch. It repeats only if a link asks for that.
            repeat: initial.repeat && repeat,
          }
        : {},
    );
    attempts.reset();
    remember(next);
    const query = getFormParams(params);
    query.set('pipeline', toPipelineKey(next));
    setParams(query, { replace: true });
  };
  // The button disappears, so the focus needs another place.
  const restart: typeof draft.change = input => {
    draft.change(input);
    attempts.reset();
    attempts.form.current?.querySelector('textarea')?.focus();
  };

  return (
    <Paper variant="outlined" className={classes.form} ref={attempts.form}>
      {unclearName && (
        <Notice severity="warning">
          {t(
            `launch.pipeline.${suggested.length > 0 ? 'ambiguous' : 'unknown'}`,
            { name: unclearName },
          )}
        </Notice>
      )}
      {chosen && !pipeline && (
        <Notice severity="warning">
          {t('launch.pipeline.gone', {
            name: chosen.slice(chosen.lastIndexOf('/') + 1),
          })}
        </Notice>
      )}
      <SourceNotices source={source} pipeline={pipeline} owners={owners} />
      <PipelineSelect
        pipelines={pipelines}
        suggested={suggested}
        more={props.more}
        value={pipeline}
        problem={
          attempts.wasSubmitted && !pipeline
            ? t('launch.pipeline.choose')
            : undefined
        }
        onChange={choosePipeline}
      />
      <StopBanner target={{ ...pipeline, pipeline }} />
      {copiedJob && pipeline && isPipelineOf(copiedJob, pipeline) && (
        <OmittedValues
          run={copiedJob}
          pipeline={pipeline}
          usesDefaults={usesDefaults}
          onUseDefaults={setUsesDefaults}
        />
      )}
      {/* Such a form is long, so a copy also says it before its fields. */}
      {earlier && valuesProblem && (
        <Notice severity="warning">
          <RefText text={valuesProblem} />
        </Notice>
      )}
      <DroppedValues values={dropped} />
      {pipeline?.targetParameter && (
        <ComponentPicker
          value={targets}
          isSingle={schedule !== undefined}
          problem={formatTargetProblem()}
          onChange={next =>
            draft.change({ typed: withTargets(pipeline, typed, next) })
          }
        />
      )}
      {shownPipeline ? (
        <LaunchFields
          {...fields}
          key={chosen}
          pipeline={{ ...shownPipeline, terms }}
          hasName={!schedule}
          showsDefaults={isChanged || dropped.length > 0}
          manifest={dryRun?.manifest}
        />
      ) : (
        <TaskFields
          {...fields}
          pipeline={{
            parameters: [],
            connected: pipelines.some(each => each.connected),
          }}
        />
      )}
      {!schedule && !isBatch && (
        <RepeatFields
          value={repeat}
          onChange={next => draft.change({ repeat: next })}
        />
      )}
      {isChanged && launch.data === 'changed' && (
        <Notice severity="warning">{t('launch.pipeline.changed')}</Notice>
      )}
      <LaunchNotices
        problems={[
          ...(valuesProblem ? [valuesProblem] : []),
          ...(dryRun ? dryRunProblems.others : (pipeline?.problems ?? [])),
        ]}
        warnings={dryRun?.warnings ?? []}
      />
      {launch.error && (
        <ErrorAlert title={formatAction('failed')} error={launch.error} />
      )}
      {pipeline && (
        <ApprovalSummary {...{ pipeline, terms, dryRun, isBatch }} />
      )}
      <LaunchButtons
        label={formatAction(launch.isPending ? 'pending' : 'button')}
        targetCount={targets.length}
        isPending={launch.isPending}
        isDone={launch.data === 'launched'}
        onSubmit={tryFirst =>
          request
            ? launch.mutate({ request, targets, tryFirst })
            : attempts.showErrors()
        }
      >
        {pipeline?.kind === 'WorkflowTemplate' &&
          !pipeline.connected &&
          pipeline.mayChange &&
          !schedule && <ChangeLink {...pipeline} pipeline={pipeline.name} />}
        {derived.hasOwnRules && (
          <Button
            onClick={() =>
              restart({
                typed: { ...typed, ...EMPTY_RULES },
                usesPipelineRules: true,
              })
            }
          >
            {t('launch.form.pipelineRules')}
          </Button>
        )}
        {(draft.usesPipelineRules ||
          JSON.stringify({ typed, repeat }) !== JSON.stringify(initial)) && (
          <Button
            onClick={() =>
              restart({ ...initial, cleared: {}, usesPipelineRules: false })
            }
          >
            {t('launch.form.reset')}
          </Button>
        )}
      </LaunchButtons>
    </Paper>
  );
};
