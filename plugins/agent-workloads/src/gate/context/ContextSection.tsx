import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import type { Artifact } from '../../files/artifacts';
import { Await } from '../../shared/components/Await';
import { ButtonRow } from '../../shared/components/ButtonRow';
import { LazyDetails } from '../../shared/components/LazyDetails';
import { Notice } from '../../shared/components/Notice';
import { useLinks } from '../../shared/hooks/useLinks';
import { useShowMore } from '../../shared/hooks/useShowMore';
import { useText } from '../../shared/hooks/useText';
import type { GateReview } from '../useGateReview';
import { arrangeValues } from './arrangeValues';
import { OmittedFiles, TextFiles } from './ContextFiles';
import { ContextPart } from './ContextPart';
import { FileDeletionNote } from './FileDeletionNote';
import { NextSteps } from './NextSteps';
import type { GateContext } from './plainGate';
import { SHOWN_RUN_VALUES, ValueList } from './ValueList';

const SHOWN_STEPS = 3;
const MORE_STEPS = 50;

const useStyles = makeStyles(theme => ({
  root: {
    display: 'grid',
    gridTemplateColumns: 'minmax(0, 1fr)',
    gap: theme.spacing(2),
    marginTop: theme.spacing(1.5),
    overflowWrap: 'anywhere',
    '& > button': { justifySelf: 'start' },
  },
  description: { margin: 0, fontSize: '1rem', whiteSpace: 'pre-wrap' },
}));

type Props = {
  review: GateReview;
  /** The files that the Evidence section already shows. */
  evidence?: readonly Artifact[];
};

/** What a gate without a proposal asks about, or why that can't be shown. */
export const ContextSection = (props: Props) => {
  const { isOpen, dossier, suspend } = props.review;
  // From the gate's step, so that people without the context still know what Reject does.
  const next = isOpen ? suspend?.next : undefined;
  const t = useText();
  const classes = useStyles();
  return (
    <div className={classes.root}>
      <Await
        query={dossier}
        errorTitle={t('gate.context.failed')}
        skeleton={160}
      >
        {({ context }) =>
          context ? (
            <Content {...props} context={context} />
          ) : (
            <Notice severity="warning">{t('gate.context.absent')}</Notice>
          )
        }
      </Await>
      {next && !dossier.data && dossier.error && (
        <NextSteps
          next={next}
          hasQuestions={false}
          beforeStart={suspend?.beforeStart}
        />
      )}
    </div>
  );
};

function Content(props: Props & { context: GateContext }) {
  const { context, evidence = [] } = props;
  const { workload, gate, questions } = props.review;
  const { suspend, problem } = context;
  const {
    ruleValues,
    runValues: parameters,
    foldedValues,
  } = arrangeValues(context);
  const t = useText();
  const classes = useStyles();
  const links = useLinks();
  const inputs = context.inputs.filter(
    ({ name }) => !questions.some(({ id }) => id === name),
  );
  const files = context.files.filter(
    ({ nodeId, artifact, file }) =>
      !evidence.some(
        shown =>
          shown.nodeId === nodeId &&
          shown.artifact === artifact &&
          (!file || shown.file === file),
      ),
  );
  const texts = files.filter(({ text }) => text !== undefined);
  const omitted = files.filter(({ text }) => text === undefined);
  const outputs = useShowMore(
    context.outputs.filter(step => step.parameters.length > 0),
    MORE_STEPS,
    SHOWN_STEPS,
  );
  const inner = context.groups ?? [];
  const groups = useShowMore(inner, MORE_STEPS, SHOWN_STEPS);
  const logs = useShowMore(context.previousSteps, MORE_STEPS, SHOWN_STEPS);
  const { attempt } = gate;
  const runValues = parameters.length > 0 && (
    <ContextPart title={t('gate.context.parameters')}>
      <ValueList
        values={parameters}
        initialCount={Infinity}
        inner={inner}
        run={workload}
      />
      {foldedValues.length > 0 && (
        <LazyDetails
          summary={t('gate.context.routineDefaults', {
            count: foldedValues.length,
          })}
        >
          <ValueList
            values={foldedValues}
            initialCount={Infinity}
            run={workload}
          />
        </LazyDetails>
      )}
    </ContextPart>
  );
  return (
    <>
      {suspend?.description && (
        <p dir="auto" className={classes.description}>
          {suspend.description.trim()}
        </p>
      )}
      {problem && <Notice severity="warning">{problem}</Notice>}
      {ruleValues.length > 0 && (
        <ContextPart title={t('gate.context.ruleValues')}>
          <ValueList values={ruleValues} initialCount={Infinity} />
        </ContextPart>
      )}
      {/* They are what a start gate asks about. */}
      {gate.beforeStart && runValues}
      {inputs.length > 0 && (
        <ContextPart title={t('gate.context.inputs')}>
          <ValueList values={inputs} />
        </ContextPart>
      )}
      {groups.shown.map(({ nodeId, step, parameters: values }, index) => (
        <ContextPart key={nodeId} title={t('gate.context.group', { step })}>
          <ValueList
            values={values}
            initialCount={SHOWN_RUN_VALUES}
            inner={inner.slice(0, index)}
          />
        </ContextPart>
      ))}
      {groups.moreButton}
      {gate.state === 'Waiting' && suspend?.next && (
        <NextSteps
          next={suspend.next}
          hasQuestions={questions.length > 0}
          beforeStart={gate.beforeStart}
        />
      )}
      {logs.shown.length > 0 && (
        <ButtonRow gap={16}>
          {logs.shown.map(({ nodeId, step }) => (
            <Link
              key={nodeId}
              underline="always"
              to={links.step(workload, attempt, nodeId)}
            >
              {t('gate.context.log', { step })}
            </Link>
          ))}
          {logs.moreButton}
        </ButtonRow>
      )}
      {texts.length > 0 && (
        <ContextPart title={t('gate.context.files')}>
          <TextFiles files={texts} />
        </ContextPart>
      )}
      {omitted.length > 0 && (
        <ContextPart title={t('gate.context.omitted')}>
          <OmittedFiles files={omitted} />
        </ContextPart>
      )}
      {context.artifactGC && context.files.length > 0 && (
        <FileDeletionNote {...context.artifactGC} />
      )}
      {outputs.shown.map(({ nodeId, step, parameters: values }) => (
        <ContextPart key={nodeId} title={t('gate.context.outputs', { step })}>
          <ValueList values={values} />
        </ContextPart>
      ))}
      {outputs.moreButton}
      {!gate.beforeStart && runValues}
    </>
  );
}
