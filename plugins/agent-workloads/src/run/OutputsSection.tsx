import type {
  AttemptView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import { findReport, getArtifactKey, getFileName } from '../files/artifacts';
import { ReportView } from '../files/ReportView';
import { useArtifacts } from '../files/useStoredFile';
import { FoldedText } from '../gate/context/FoldedText';
import { OutcomeSection } from '../gate/outcome/OutcomeSection';
import { Muted } from '../shared/components/Muted';
import { useLinks } from '../shared/hooks/useLinks';
import { useShowMore } from '../shared/hooks/useShowMore';
import { useText } from '../shared/hooks/useText';
import { useAttempt, useResults } from '../shared/hooks/useWorkload';
import { getShownState } from '../shared/theme/tone';
import type { AttemptProps } from './AttemptProps';
import { LinkedText } from './LinkedText';
import { splitWebAddresses } from './splitWebAddresses';
import { RefText } from '../shared/components/RefText';

type Outputs = NonNullable<AttemptView['outputs']>;

const INITIAL_COUNT = 8;
const PAGE_SIZE = 100;
/** Longer values are folded, unless they have links. */
const MAX_UNFOLDED_LENGTH = 2400;
const MAX_UNFOLDED_LINES = 24;

const useStyles = makeStyles(theme => ({
  report: {
    '& article': { fontSize: '1rem', marginBottom: theme.spacing(1) },
    '& article > :first-child': { marginTop: 0 },
    '& article > :last-child': { marginBottom: 0 },
    '&:not(:last-child)': { marginBottom: theme.spacing(1.5) },
  },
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

/** One card for all that came out of an attempt: the start of its report, its Workflow's outputs, and its actions. */
export const OutputsSection = (
  props: AttemptProps & {
    /** The workload as the attempt ran it. */
    record: WorkloadDetail;
    /** True on the tab that has the whole report and the files. */
    isAboveFiles?: boolean;
  },
) => {
  const { workload, attempt, record } = props;
  const t = useText();
  const classes = useStyles();
  const links = useLinks();
  const view = useAttempt(workload, attempt).data;
  const { data: files, error } = useArtifacts(workload, attempt);
  const results = useResults(workload, attempt);
  const hasAnswer =
    !props.isAboveFiles &&
    record.phase === 'Completed' &&
    getShownState(record) !== 'NothingFound';
  // Evidence says what the agent wanted to do, and not how the run ended.
  const report = findReport(
    files?.filter(({ artifact }) => artifact !== 'evidence') ?? [],
  );
  const isLoading = !(files ?? error) || !(results.data ?? results.error);
  // An agent's report and actions say it better.
  const showsOutputs =
    view?.finishedAt &&
    (workload.connection ||
      !(isLoading || findReport(files ?? []) || results.data?.length));
  const parts = [
    hasAnswer && files && report && (
      <div key="report" className={classes.report}>
        <ReportView report={report} artifacts={files} onlyLead />
        <Link to={links.workload(workload, 'artifacts', { attempt })}>
          {t('workload.answer.whole')}
        </Link>
      </div>
    ),
    hasAnswer && !files && error && !view?.outputsProblem && (
      <Muted key="error" as="div">
        {t('workload.artifacts.failed')}: <RefText text={error.message} />
      </Muted>
    ),
    showsOutputs && view.outputs && (
      <OutputList key="outputs" {...props} outputs={view.outputs} />
    ),
    hasAnswer &&
      !report &&
      !view?.outputs?.artifacts.length &&
      files &&
      files.length > 0 && (
        <div key="files" style={{ marginTop: 8 }}>
          <Link to={links.workload(workload, 'artifacts', { attempt })}>
            {t('workload.answer.files')}
          </Link>
        </div>
      ),
    showsOutputs && view.outputsProblem && (
      <Muted key="problem" as="div">
        <RefText text={view.outputsProblem} />
      </Muted>
    ),
  ].filter(Boolean);
  return (
    <OutcomeSection workload={record}>
      {parts.length > 0 && parts}
    </OutcomeSection>
  );
};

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
