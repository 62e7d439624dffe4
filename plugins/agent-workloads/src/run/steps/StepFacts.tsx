import { type ReactNode } from 'react';
import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import type {
  ShownGateState,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getArtifactKey } from '../../files/artifacts';
import { useArtifacts } from '../../files/useStoredFile';
import { Definitions } from '../../shared/components/Definitions';
import { MarkedValue } from '../../shared/components/MarkedValue';
import { Muted } from '../../shared/components/Muted';
import { StepStateLabel } from '../../shared/components/PhaseLabel';
import { Elapsed, RelativeTime } from '../../shared/components/Times';
import { useLinks } from '../../shared/hooks/useLinks';
import { useShowMore } from '../../shared/hooks/useShowMore';
import { useText } from '../../shared/hooks/useText';
import type { AttemptProps } from '../AttemptProps';
import { RefText } from '../../shared/components/RefText';
import { useAttempt } from '../../shared/hooks/useWorkload';

const FIRST_FILES = 8;
const PAGE_SIZE = 100;

const useStyles = makeStyles(theme => ({
  facts: { padding: theme.spacing(1.5, 2, 2) },
  columns: {
    display: 'grid',
    gridTemplateColumns: 'repeat(auto-fit, minmax(min(260px, 100%), 1fr))',
    columnGap: theme.spacing(3),
  },
  heading: { fontSize: '0.875rem', marginTop: theme.spacing(2) },
  row: {
    display: 'grid',
    gridTemplateColumns: 'minmax(90px, 30%) 1fr',
    gap: theme.spacing(1.5),
    padding: theme.spacing(0.75, 0),
    borderTop: `1px solid ${theme.palette.divider}`,
    margin: 0,
    overflowWrap: 'anywhere',
  },
  value: {
    margin: 0,
    fontFamily: 'monospace',
    fontSize: '0.8125rem',
    whiteSpace: 'pre-wrap',
    maxHeight: 160,
    overflow: 'auto',
  },
}));

type Props = AttemptProps & { step: NodeView };
type Row = { name: string; content: ReactNode };

/** When and where a step ran, with which values, and what came out. */
export const StepFacts = (
  props: Props & { gate?: ShownGateState; isEarlierTry: boolean },
) => {
  const { step, gate } = props;
  const t = useText();
  const classes = useStyles();
  // The backend gives a started step both lists, unless the user may not see values.
  const hidesValues =
    step.startedAt !== undefined && !step.inputs && !step.suspend?.beforeStart;
  const images = (step.pod?.containers ?? []).flatMap(({ name, image }) => {
    if (!image || hidesValues) return [];
    const label =
      name === 'main'
        ? t('workload.node.image')
        : t('workload.node.imageOf', { container: name });
    const isKnown = !image.includes('{{');
    return [
      [
        label,
        isKnown ? image : t('workload.node.unknownImage', { image }),
      ] as const,
    ];
  });
  const renderOutputs = () => {
    if (props.isEarlierTry)
      return <Muted as="p">{t('workload.node.lastTryOutputs')}</Muted>;
    // A step stores its files when it ends, and listing them costs requests to the S3 bucket.
    return step.type === 'Pod' && step.finishedAt ? (
      <OutputsWithFiles {...props} />
    ) : (
      <Rows title={t('workload.node.outputs')} rows={toRows(step.outputs)} />
    );
  };
  return (
    <div className={classes.facts}>
      <Definitions
        items={[
          [
            t('workload.node.status'),
            <StepStateLabel step={step} gate={gate} />,
          ],
          [
            t('workload.node.started'),
            step.startedAt && <RelativeTime at={step.startedAt} />,
          ],
          [
            t('workload.node.finished'),
            step.finishedAt && <RelativeTime at={step.finishedAt} />,
          ],
          [
            t('workload.node.duration'),
            step.startedAt && (
              <Elapsed from={step.startedAt} to={step.finishedAt} />
            ),
          ],
          [t('workload.node.exitCode'), step.exitCode],
          [t('workload.node.tries'), step.attempts],
          [
            t('workload.node.name'),
            step.type === 'Pod' ? step.title && step.displayName : undefined,
          ],
          [t('workload.node.template'), step.templateName],
          [t('workload.node.pod'), step.pod?.name],
          ...images,
        ]}
      />
      {hidesValues ? (
        <HiddenValues {...props} />
      ) : (
        <div className={classes.columns}>
          <Rows title={t('workload.node.inputs')} rows={toRows(step.inputs)} />
          {renderOutputs()}
        </div>
      )}
    </div>
  );
};

function HiddenValues({ workload, attempt }: Props) {
  const refusal = useAttempt(workload, attempt).data?.parametersProblem;
  return refusal ? (
    <Muted as="p">
      <RefText text={refusal} />
    </Muted>
  ) : null;
}

function OutputsWithFiles({ workload, attempt, step }: Props) {
  const t = useText();
  const links = useLinks();
  const { data = [], error } = useArtifacts(workload, attempt);
  const ids = [step, ...(step.tries ?? [])].map(({ id }) => id);
  const own = data.filter(({ nodeId }) => ids.includes(nodeId));
  // Argo packs files by default. The files in an archive stand for it.
  const unpacked = new Set(
    own.flatMap(each => (each.packedIn ? each.artifact : [])),
  );
  const { shown, moreButton } = useShowMore(
    own.filter(each => each.packedIn ?? !unpacked.has(each.artifact)),
    PAGE_SIZE,
    FIRST_FILES,
  );
  const files = shown.map(file => {
    const query = { attempt, node: step.id, artifact: getArtifactKey(file) };
    return {
      name: file.artifact,
      content: (
        <Link to={links.workload(workload, 'artifacts', query)}>
          {file.file ?? file.fileName ?? file.artifact}
        </Link>
      ),
    };
  });
  return (
    <Rows
      title={t('workload.node.outputs')}
      rows={[...toRows(step.outputs), ...files]}
    >
      {error ? (
        <Muted as="div">
          {t('workload.artifacts.failed')}: <RefText text={error.message} />
        </Muted>
      ) : (
        moreButton
      )}
    </Rows>
  );
}

function toRows(parameters: NodeView['inputs'] = []): Row[] {
  return parameters.map(({ name, value }) => ({
    name,
    content: value ? <MarkedValue value={value} /> : '–',
  }));
}

function Rows(props: { title: string; rows: Row[]; children?: ReactNode }) {
  const classes = useStyles();
  if (props.rows.length === 0 && !props.children) return null;
  return (
    <div>
      <Typography
        variant="subtitle2"
        component="h3"
        className={classes.heading}
      >
        {props.title}
      </Typography>
      {props.rows.map(({ name, content }, index) => (
        <dl key={index} className={classes.row}>
          <dt>{name}</dt>
          <dd className={classes.value}>{content}</dd>
        </dl>
      ))}
      {props.children}
    </div>
  );
}
