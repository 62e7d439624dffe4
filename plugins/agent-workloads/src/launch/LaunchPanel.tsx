import { useState } from 'react';
import type { BackstageUserIdentity } from '@backstage/core-plugin-api';
import Button from '@material-ui/core/Button';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import Paper from '@material-ui/core/Paper';
import { makeStyles } from '@material-ui/core/styles';
import Switch from '@material-ui/core/Switch';
import { useSearchParams } from 'react-router-dom';
import type {
  Batch,
  PipelineView,
  ScheduleView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { formatProblem } from '../form/formatProblem';
import { useSubmitAttempts } from '../form/useSubmitAttempts';
import { TimingFields } from '../schedules/TimingFields';
import { getRepeatProblems, getDefaultTiming } from '../schedules/timingForm';
import { ButtonRow } from '../shared/components/ButtonRow';
import { ChangeLink } from '../shared/components/ChangeLink';
import { ErrorAlert } from '../shared/components/ErrorAlert';
import { Notice } from '../shared/components/Notice';
import { RefText } from '../shared/components/RefText';
import { toPipelineKey } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { ComponentPicker } from './ComponentPicker';
import {
  type CopiedRun,
  copyDefaults,
  splitMaskedValues,
} from './copyDefaults';
import { DroppedValues } from './DroppedValues';
import { formatStartApproval } from '../gate/decision/formatStartApproval';
import { formatApproval } from './formatApproval';
import { LaunchFields, TaskFields } from './LaunchFields';
import { EMPTY_RULES, toLaunchRequest } from './launchForm';
import { LaunchNotices } from './LaunchNotices';
import {
  getLaunchProblems,
  type LaunchProblems,
  groupDryRunProblems,
} from './getLaunchProblems';
import {
  getFormParams,
  getHiddenTerms,
  getInitialForm,
  batchToForm,
  scheduleToForm,
  withPreselected,
  withHiddenFields,
} from './initialForm';
import { listDroppedValues } from './listDroppedValues';
import type { LoadedPipelines } from './loadPipelineChoices';
import { OmittedValues } from './OmittedValues';
import { isPipelineOf, withoutOmittedDefaults } from './outsideRun';
import { PipelineSelect } from './PipelineSelect';
import { getTargets, MAX_TARGETS, toTargetForm, withTargets } from './targets';
import { useLaunch } from './useLaunch';
import { useLaunchDraft } from './useLaunchDraft';
import { StopBanner } from '../stop/StopBanner';
import { usePipelineChoices } from './usePipelineChoices';
import { withoutDefaultRules } from './withoutDefaultRules';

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
  /** The run whose values fill in the form. */
  earlier?: CopiedRun;
  /** The schedule whose workload is edited. */
  schedule?: ScheduleView;
  /** The batch whose change and components fill in the form. */
  batch?: Batch;
}) => {
  const { user, schedule, batch } = props;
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
  // The spec of an outside run is only the backend's record of it, so a launch takes nothing from there.
  const outside = props.earlier?.external && props.earlier;
  const earlier =
    props.earlier && !outside
      ? {
          ...props.earlier,
          spec: withoutDefaultRules(props.earlier.spec, pipeline),
        }
      : undefined;
  const [usesDefaults, setUsesDefaults] = useState(false);
  const shownPipeline =
    pipeline && outside && !usesDefaults
      ? withoutOmittedDefaults(outside, pipeline)
      : pipeline;
  const { userEntityRef: me, ownershipEntityRefs: refs } = user;
  const owners = [...refs.filter(ref => ref !== me), me];
  const { kept, lost } = copyDefaults(earlier, pipeline);
  const copied = earlier && splitMaskedValues(earlier);
  const getInitialValues = () => {
    if (schedule) return scheduleToForm(schedule);
    if (batch) return batchToForm(batch, params, pipeline);
    const start = getInitialForm(params, copied);
    const values = outside?.copy?.parameters ?? kept;
    return { ...start, parameters: { ...values, ...start.parameters } };
  };
  const initial = {
    typed: getInitialValues(),
    repeat: params.get('repeat') === 'true' ? getDefaultTiming() : undefined,
  };
  // If somebody else edits the schedule, the form starts again from their version.
  const draft = useLaunchDraft(
    schedule ? `${me} ${schedule.generation}` : me,
    initial,
    pipeline,
  );
  const { typed, cleared = {}, usesPipelineRules } = draft;
  const hasTarget = Boolean(pipeline?.targetParameter);
  const targets = getTargets(pipeline, typed);
  const isBatch = targets.length > 1;
  const repeat = isBatch ? undefined : draft.repeat;
  const owner = owners.includes(typed.owner) ? typed.owner : owners[0] ?? me;
  // A copy behaves as its original did.
  const filled =
    schedule ?? batch ?? earlier ? typed : withPreselected(typed, pipeline);
  const form = {
    ...(pipeline && hasTarget
      ? toTargetForm(
          pipeline,
          filled,
          isBatch || (batch !== undefined && !repeat),
        )
      : filled),
    owner,
  };
  const origin = pipeline?.connected ? undefined : schedule ?? earlier;
  // The approvers of an earlier run don't apply to another component.
  const source =
    hasTarget || usesPipelineRules
      ? { ...origin, spec: { ...origin?.spec, approval: undefined } }
      : origin ?? {};
  const maxTargets = schedule ? 1 : MAX_TARGETS;
  const hasTooMany = targets.length > maxTargets;
  const lacksTarget = hasTarget && targets.length === 0;
  const problems: LaunchProblems = {
    ...(shownPipeline &&
      getLaunchProblems(shownPipeline, form, initial.typed.parameters)),
    ...getRepeatProblems(repeat, form.name),
  };
  const unchecked =
    pipeline && withHiddenFields(toLaunchRequest(pipeline, form), source);
  const request =
    !hasTooMany && !lacksTarget && Object.keys(problems).length === 0
      ? unchecked
      : undefined;
  const dropped = [
    ...Object.entries({ ...lost, ...copied?.masked, ...cleared }).filter(
      ([name]) => !Object.hasOwn(typed.parameters, name),
    ),
    ...(pipeline && unchecked
      ? listDroppedValues(t, {
          pipeline,
          // A schedule's owner has its own notice.
          typed: schedule ? { ...typed, owner } : typed,
          request: unchecked,
          stored: {
            ...batch?.launch,
            ...(schedule ?? earlier)?.spec,
            ...(usesPipelineRules && { approval: undefined }),
          },
          isCopiedRun: earlier !== undefined,
        })
      : []),
    ...(isBatch && draft.repeat
      ? [[t('schedule.repeat.switch'), t('launch.form.yes')] as const]
      : []),
  ];
  const hasOwnRules = Boolean(
    unchecked?.approval ??
      unchecked?.timeouts ??
      unchecked?.opaPolicy ??
      unchecked?.autoApproveThreshold,
  );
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
  const fields = {
    form,
    owners,
    getProblem: (field: string) =>
      dryRunProblems.byField.get(field) ??
      (attempts.wasSubmitted ? formatProblem(t, problems[field]) : undefined),
    onChange: (change: Partial<typeof form>) =>
      draft.change({
        typed: withTargets(pipeline, { ...typed, ...change }, targets),
      }),
  };
  const getTargetProblem = () => {
    if (hasTooMany)
      return t('launch.problem.tooMany', { max: String(maxTargets) });
    return lacksTarget && attempts.wasSubmitted
      ? t('launch.targets.choose')
      : undefined;
  };
  // The button disappears, so the focus needs another place.
  const restart: typeof draft.change = input => {
    draft.change(input);
    attempts.reset();
    attempts.form.current?.querySelector('textarea')?.focus();
  };
  const submit = (tryFirst: boolean) =>
    request
      ? launch.mutate({ request, targets, tryFirst })
      : attempts.showErrors();
  // Only a successful dry run of a single component knows the approver.
  const isOwnerUnknown =
    hasTarget && (isBatch || dryRun?.problems.length !== 0);
  const terms = dryRun?.terms ?? {
    ...pipeline?.terms,
    ...getHiddenTerms(source),
  };
  const startApproval =
    pipeline && formatStartApproval(t, pipeline, dryRun).join(' ');
  const formatAction = (key: 'button' | 'pending' | 'failed') => {
    if (schedule) return t(`schedule.change.${key}`);
    if (isBatch && key === 'button') return t('launch.targets.tryFirst');
    return t(repeat ? `schedule.repeat.${key}` : `launch.submit.${key}`);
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
      {schedule?.owner &&
        !pipeline?.connected &&
        !owners.includes(schedule.owner) && (
          <Notice severity="warning">
            <RefText
              text={t('schedule.change.owner', { owner: schedule.owner })}
            />
          </Notice>
        )}
      {earlier?.spec.resources !== undefined && (
        <Notice severity="info">{t('launch.notCopied')}</Notice>
      )}
      {/* For a workload in the cluster, the backend names the defaults that have changed. */}
      {earlier?.archived && earlier.parametersProblem && (
        <Notice severity="warning">
          {t('launch.defaultsNotCopied', { reason: earlier.parametersProblem })}
        </Notice>
      )}
      {batch?.canControl && (
        <Notice severity="info">{t('batch.editNotice')}</Notice>
      )}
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
        onChange={next => {
          // Another pipeline is another launch. It repeats only if a link asks for that.
          // Its parameters mean something else, even with the same names. The components stay.
          const { [pipeline?.targetParameter ?? '']: _, ...others } =
            typed.parameters;
          const losesTargets = targets.length > 0 && !next.targetParameter;
          const switched = {
            cleared: {
              ...cleared,
              ...(losesTargets ? typed.parameters : others),
            },
            repeat: initial.repeat && repeat,
            typed: withTargets(next, { ...typed, parameters: {} }, targets),
          };
          draft.change(
            pipeline && toPipelineKey(next) !== chosen ? switched : {},
          );
          attempts.reset();
          remember(next);
          const query = getFormParams(params);
          query.set('pipeline', toPipelineKey(next));
          setParams(query, { replace: true });
        }}
      />
      <StopBanner target={{ ...pipeline, pipeline }} />
      {outside && pipeline && isPipelineOf(outside, pipeline) && (
        <OmittedValues
          run={outside}
          pipeline={pipeline}
          usesDefaults={usesDefaults}
          onUseDefaults={setUsesDefaults}
        />
      )}
      <DroppedValues values={dropped} />
      {hasTarget && (
        <ComponentPicker
          value={targets}
          isSingle={schedule !== undefined}
          problem={getTargetProblem()}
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
        <TaskFields {...fields} pipeline={{ parameters: [] }} />
      )}
      {!schedule && !isBatch && (
        <FormControlLabel
          label={t('schedule.repeat.switch')}
          control={
            <Switch
              color="primary"
              checked={repeat !== undefined}
              onChange={(_, on) =>
                draft.change({ repeat: on ? getDefaultTiming() : undefined })
              }
            />
          }
        />
      )}
      {repeat && (
        <TimingFields
          form={repeat}
          onChange={next => draft.change({ repeat: next })}
        />
      )}
      {isChanged && launch.data === 'changed' && (
        <Notice severity="warning">{t('launch.pipeline.changed')}</Notice>
      )}
      <LaunchNotices
        problems={dryRun ? dryRunProblems.others : pipeline?.problems ?? []}
        warnings={dryRun?.warnings ?? []}
      />
      {launch.error && (
        <ErrorAlert title={formatAction('failed')} error={launch.error} />
      )}
      {startApproval && (
        <div role="status">
          <RefText text={startApproval} />
        </div>
      )}
      {pipeline && !pipeline.gateless && !pipeline.hasOnlyStartGate && (
        <div>
          <RefText
            text={
              isOwnerUnknown
                ? t('launch.targets.approval')
                : formatApproval(
                    t,
                    { ...terms, rules: pipeline.rules },
                    pipeline.connected ? undefined : pipeline.gates.length,
                  )
            }
          />
        </div>
      )}
      <ButtonRow gap={16}>
        <ButtonRow style={{ marginRight: 'auto' }}>
          <Button
            variant="contained"
            color="primary"
            // Enabled while pending, so that it keeps the focus if the launch is held.
            disabled={launch.data === 'launched'}
            onClick={() => submit(true)}
          >
            {formatAction(launch.isPending ? 'pending' : 'button')}
          </Button>
          {isBatch && (
            <Button
              variant="outlined"
              color="primary"
              disabled={launch.isPending || launch.data === 'launched'}
              onClick={() => submit(false)}
            >
              {t('launch.targets.launchAll', { total: String(targets.length) })}
            </Button>
          )}
        </ButtonRow>
        {pipeline?.kind === 'WorkflowTemplate' &&
          !pipeline.connected &&
          pipeline.mayChange &&
          !schedule && <ChangeLink {...pipeline} pipeline={pipeline.name} />}
        {origin && hasOwnRules && (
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
        {(usesPipelineRules ||
          JSON.stringify({ typed, repeat }) !== JSON.stringify(initial)) && (
          <Button
            onClick={() =>
              restart({ ...initial, cleared: {}, usesPipelineRules: false })
            }
          >
            {t('launch.form.reset')}
          </Button>
        )}
      </ButtonRow>
    </Paper>
  );
};
