import type { AttemptView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import { findReport, getArtifactKey, getFileName } from '../files/artifacts';
import { useArtifacts } from '../files/useStoredFile';
import { FoldedText } from '../gate/context/FoldedText';
import { Muted } from '../shared/components/Muted';
import { Section } from '../shared/components/Section';
import { useLinks } from '../shared/hooks/useLinks';
import { useShowMore } from '../shared/hooks/useShowMore';
import { useText } from '../shared/hooks/useText';
import { useAttempt, useResults } from '../shared/hooks/useWorkload';
import type { AttemptProps } from './AttemptProps';
import { LinkedText } from './LinkedText';
import { splitWebAddresses } from './splitWebAddresses';

type Outputs = NonNullable<AttemptView['outputs']>;

const INITIAL_COUNT = 8;
const PAGE_SIZE = 100;
/** Longer values are folded, unless they have links. */
const MAX_UNFOLDED_LENGTH = 2400;
const MAX_UNFOLDED_LINES = 24;

const useStyles = makeStyles(theme => ({
  list: {
    display: 'grid',
    gridTemplateColumns: 'fit-content(30%) minmax(0, 1fr)',
    gap: theme.spacing(1, 3),
    margin: 0,
    overflowWrap: 'anywhere',
    '& dd': { margin: 0, whiteSpace: 'pre-wrap' },
    [theme.breakpoints.down('xs')]: {
      display: 'block',
      '& dd + dt': { marginTop: theme.spacing(1) },
    },
  },
}));

/** The outputs of an attempt's Workflow, once it has ended. */
export const OutputsSection = (props: AttemptProps) => {
  const view = useAttempt(props.workload, props.attempt).data;
  return view?.finishedAt && (view.outputs || view.outputsProblem) ? (
    <EndedOutputs {...props} view={view} />
  ) : null;
};

function EndedOutputs(props: AttemptProps & { view: AttemptView }) {
  const { workload, attempt, view } = props;
  const t = useText();
  const files = useArtifacts(workload, attempt);
  const results = useResults(workload, attempt);
  const hasReport = findReport(files.data ?? []) !== undefined;
  const isLoading = [files, results].some(({ data, error }) => !data && !error);
  // An agent's report and outcome say it better.
  if (!workload.connection && (isLoading || hasReport || results.data?.length))
    return null;
  const isResult = view.phase === 'Completed' && !hasReport;
  return (
    <Section title={t(`workload.answer.${isResult ? 'title' : 'outputs'}`)}>
      {view.outputs ? (
        <OutputList {...props} outputs={view.outputs} />
      ) : (
        <Muted as="div">{view.outputsProblem}</Muted>
      )}
    </Section>
  );
}

function OutputList(props: AttemptProps & { outputs: Outputs }) {
  const { workload, attempt, outputs } = props;
  const classes = useStyles();
  const rows = [
    ...outputs.parameters.map(({ name, value = '' }) => ({
      name,
      content: <OutputValue text={value} />,
    })),
    ...outputs.artifacts.map(output => ({
      name: output.name,
      content: (
        <OutputFile workload={workload} attempt={attempt} output={output} />
      ),
    })),
  ];
  const { shown, moreButton } = useShowMore(rows, PAGE_SIZE, INITIAL_COUNT);
  return (
    <>
      <dl className={classes.list}>
        {shown.flatMap(({ name, content }, index) => [
          <Muted key={`name ${index}`} as="dt">
            {name}
          </Muted>,
          <dd key={index}>{content}</dd>,
        ])}
      </dl>
      {moreButton}
    </>
  );
}

function OutputValue({ text }: { text: string }) {
  const lines = text.trimEnd().split('\n');
  const { shown, moreButton } = useShowMore(
    lines,
    PAGE_SIZE,
    MAX_UNFOLDED_LINES,
  );
  const shownText = shown.join('\n');
  const parts = splitWebAddresses(shownText);
  const isLong =
    text.length > MAX_UNFOLDED_LENGTH || lines.length > MAX_UNFOLDED_LINES;
  if (text === '' || (isLong && !parts.some(({ isAddress }) => isAddress)))
    return <FoldedText text={text} />;
  return (
    <>
      <bdi style={{ display: 'block' }}>
        <LinkedText text={shownText} />
      </bdi>
      {moreButton}
    </>
  );
}

/** Opens the artifact's file. If it has several, or none that a page can show, leads to the list. */
function OutputFile(
  props: AttemptProps & { output: Outputs['artifacts'][number] },
) {
  const { workload, attempt, output } = props;
  const t = useText();
  const links = useLinks();
  const [first, second] = (useArtifacts(workload, attempt).data ?? []).filter(
    ({ nodeId, artifact, view }) =>
      nodeId === output.nodeId &&
      artifact === output.artifact &&
      view !== 'download',
  );
  const file = second ? undefined : first;
  const artifact = file && getArtifactKey(file);
  return (
    <Link to={links.workload(workload, 'artifacts', { attempt, artifact })}>
      {file ? getFileName(file) : t('workload.answer.files')}
    </Link>
  );
}
