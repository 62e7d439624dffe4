import type { BackstageUserIdentity } from '@backstage/core-plugin-api';
import Step from '@material-ui/core/Step';
import StepLabel from '@material-ui/core/StepLabel';
import Stepper from '@material-ui/core/Stepper';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import { useSearchParams } from 'react-router-dom';
import type {
  PipelineView,
  ScheduleView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { repeatProblems, startTiming } from '../schedules/timingForm';
import { ChangeLink } from '../shared/components/ChangeLink';
import { useArrivalFocus } from '../shared/hooks/useArrivalFocus';
import { RefText } from '../shared/components/RefText';
import { useText } from '../shared/hooks/useText';
import { LaunchDetails } from './LaunchDetails';
import { toLaunchRequest } from './launchForm';
import { launchProblems } from './launchProblems';
import { LaunchReview } from './LaunchReview';
import {
  formParams,
  hiddenTerms,
  startOf,
  startOfSchedule,
  withHidden,
} from './launchStart';
import { PipelineCards } from './PipelineCards';
import { pipelineKey } from '../shared/hooks/useLinks';
import { useLaunchDraft } from './useLaunchDraft';

const STEPS = ['pipeline', 'details', 'review'] as const;

const useStyles = makeStyles(theme => ({
  stepper: {
    background: 'transparent',
    padding: 0,
    marginBottom: theme.spacing(3),
    maxWidth: 640,
  },
  heading: { margin: theme.spacing(0, 0, 2), fontSize: '1.25rem' },
  notice: { maxWidth: 860, marginBottom: theme.spacing(2) },
}));

/** Three steps: choose a pipeline, fill in the form, review. The URL has the step, so that the Back button works. */
export const LaunchSteps = (props: {
  pipelines: PipelineView[];
  user: BackstageUserIdentity;
  /** The run whose values fill in the form. */
  earlier?: WorkloadDetail;
  /** The schedule that gets another workload. */
  schedule?: ScheduleView;
}) => {
  const { user, earlier, schedule } = props;
  const pipelines = props.pipelines.filter(
    ({ cluster, namespace }) =>
      !schedule ||
      (cluster === schedule.cluster && namespace === schedule.namespace),
  );
  const t = useText();
  const classes = useStyles();
  const [params, setParams] = useSearchParams();
  const pipelineInUrl = params.get('pipeline');
  const pipeline = pipelines.find(each => pipelineKey(each) === pipelineInUrl);
  const { userEntityRef: me, ownershipEntityRefs: refs } = user;
  const owners = [...refs.filter(ref => ref !== me), me];
  const start = {
    typed: schedule
      ? startOfSchedule(schedule, pipeline)
      : startOf(
          params,
          earlier && {
            spec: earlier.spec,
            terms: pipeline?.terms,
            gateSeconds: pipeline?.gateSeconds,
          },
        ),
    repeat: params.get('repeat') === 'true' ? startTiming() : undefined,
  };
  // After somebody else's change, the form starts again with that.
  const draft = useLaunchDraft(
    schedule ? `${me} ${schedule.generation}` : me,
    start,
  );
  const { typed, repeat, idempotencyKey } = draft;
  const owner = owners.includes(typed.owner) ? typed.owner : owners[0] ?? me;
  const form = { ...typed, owner };
  const problems = pipeline && {
    ...launchProblems(pipeline, form, start.typed.parameters),
    ...repeatProblems(repeat, form.name),
  };
  const isReady = problems && Object.keys(problems).length === 0;
  const isReview = isReady && params.get('step') === 'review';
  const active = pipeline ? 1 + Number(isReview) : 0;
  const go = (to: { pipeline?: string; step?: string }) =>
    setParams(
      before =>
        new URLSearchParams([...formParams(before), ...Object.entries(to)]),
    );
  const source = schedule ?? earlier ?? {};
  const isTyped = JSON.stringify({ typed, repeat }) !== JSON.stringify(start);
  return (
    <>
      <Stepper activeStep={active} className={classes.stepper}>
        {STEPS.map(each => (
          <Step key={each}>
            <StepLabel>{t(`launch.steps.${each}`)}</StepLabel>
          </Step>
        ))}
      </Stepper>
      <StepHeading key={active}>
        {t(
          schedule && isReview
            ? 'schedule.change.review'
            : `launch.heading.${STEPS[active] ?? 'pipeline'}`,
        )}
      </StepHeading>
      {pipeline?.kind === 'WorkflowTemplate' && !schedule && !isReview && (
        <div className={classes.notice}>
          <ChangeLink {...pipeline} pipeline={pipeline.name} />
        </div>
      )}
      {pipelineInUrl && !pipeline && (
        <Alert severity="warning" className={classes.notice}>
          {t('launch.pipeline.gone', {
            name: pipelineInUrl.slice(pipelineInUrl.lastIndexOf('/') + 1),
          })}
        </Alert>
      )}
      {schedule?.owner && !owners.includes(schedule.owner) && (
        <Alert severity="warning" className={classes.notice}>
          <RefText
            text={t('schedule.change.owner', { owner: schedule.owner })}
          />
        </Alert>
      )}
      {earlier?.spec.resources !== undefined && (
        <Alert severity="info" className={classes.notice}>
          {t('launch.notCopied')}
        </Alert>
      )}
      {!pipeline && (
        <PipelineCards
          pipelines={pipelines.filter(({ forPrograms }) => !forPrograms)}
          onChoose={chosen => {
            // Another pipeline is another launch. It repeats only if a link asks for that.
            draft.change({ repeat: start.repeat && repeat });
            go({ pipeline: pipelineKey(chosen) });
          }}
        />
      )}
      {pipeline && problems && !isReview && (
        <LaunchDetails
          pipeline={{
            ...pipeline,
            terms: { ...pipeline.terms, ...hiddenTerms(source) },
          }}
          form={form}
          repeat={repeat}
          schedule={schedule}
          owners={owners}
          problems={problems}
          onChange={change => draft.change({ typed: { ...typed, ...change } })}
          onRepeat={next => draft.change({ repeat: next })}
          onClear={isTyped ? () => draft.change(start) : undefined}
          onBack={() => go({})}
          onReview={() =>
            go({ pipeline: pipelineKey(pipeline), step: 'review' })
          }
        />
      )}
      {pipeline && isReview && (
        <LaunchReview
          request={withHidden(toLaunchRequest(pipeline, form), source)}
          hasGates={pipeline.gates.length > 0}
          repeat={repeat}
          schedule={schedule}
          idempotencyKey={idempotencyKey}
          onBack={() => go({ pipeline: pipelineKey(pipeline) })}
          onLaunched={draft.forget}
        />
      )}
    </>
  );
};

function StepHeading({ children }: { children: string }) {
  const classes = useStyles();
  return (
    <Typography
      ref={useArrivalFocus<HTMLHeadingElement>()}
      tabIndex={-1}
      variant="h5"
      component="h2"
      className={classes.heading}
    >
      {children}
    </Typography>
  );
}
