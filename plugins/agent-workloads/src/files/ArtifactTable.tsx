import Button from '@material-ui/core/Button';
import { makeStyles, type Theme } from '@material-ui/core/styles';
import Table from '@material-ui/core/Table';
import TableBody from '@material-ui/core/TableBody';
import TableCell from '@material-ui/core/TableCell';
import TableContainer from '@material-ui/core/TableContainer';
import TableHead from '@material-ui/core/TableHead';
import TableRow from '@material-ui/core/TableRow';
import Tooltip from '@material-ui/core/Tooltip';
import useMediaQuery from '@material-ui/core/useMediaQuery';
import { type Artifact, artifactKey } from './artifacts';
import { formatBytes, shortDigest } from '../shared/format/format';
import { Clipped } from '../shared/components/Clipped';
import { DownloadButton } from './DownloadButton';
import { useText } from '../shared/hooks/useText';

const useStyles = makeStyles(theme => ({
  table: { tableLayout: 'fixed', minWidth: 860 },
  quiet: { color: theme.palette.text.secondary, fontSize: '0.75rem' },
  digest: { fontFamily: 'monospace', fontSize: '0.8125rem' },
  actions: { whiteSpace: 'nowrap', textAlign: 'right' },
  list: { listStyle: 'none', margin: 0, padding: theme.spacing(0.5, 2) },
  item: {
    padding: theme.spacing(1.5, 0),
    '& + &': { borderTop: `1px solid ${theme.palette.divider}` },
  },
}));

const COLUMNS = [
  ['file', '40%'],
  ['step', '18%'],
  ['size', '10%'],
  ['digest', '12%'],
] as const;

type Props = {
  artifacts: readonly Artifact[];
  onView(artifact: Artifact): void;
};

/** All stored files. On narrow screens it is a list instead of a table, so that the actions stay in view. */
export const ArtifactTable = ({ artifacts, onView }: Props) => {
  const t = useText();
  const classes = useStyles();
  const narrow = useMediaQuery<Theme>(theme => theme.breakpoints.down('sm'));
  if (narrow) {
    return (
      <ul className={classes.list} aria-label={t('workload.artifacts.files')}>
        {artifacts.map(artifact => (
          <li key={artifactKey(artifact)} className={classes.item}>
            <Name artifact={artifact} />
            <div className={classes.quiet}>
              {artifact.step}
              {artifact.bytes !== undefined &&
                ` · ${formatBytes(artifact.bytes)}`}
            </div>
            <Actions artifact={artifact} onView={() => onView(artifact)} />
          </li>
        ))}
      </ul>
    );
  }
  return (
    <TableContainer>
      <Table
        size="small"
        className={classes.table}
        aria-label={t('workload.artifacts.files')}
      >
        <TableHead>
          <TableRow>
            {COLUMNS.map(([column, width]) => (
              <TableCell key={column} style={{ width }}>
                {t(`workload.artifacts.${column}`)}
              </TableCell>
            ))}
            <TableCell className={classes.actions}>
              {t('workload.artifacts.actions')}
            </TableCell>
          </TableRow>
        </TableHead>
        <TableBody>
          {artifacts.map(artifact => (
            <Row
              key={artifactKey(artifact)}
              artifact={artifact}
              onView={() => onView(artifact)}
            />
          ))}
        </TableBody>
      </Table>
    </TableContainer>
  );
};

type RowProps = { artifact: Artifact; onView(): void };

function Row({ artifact, onView }: RowProps) {
  const classes = useStyles();
  const { bytes, sha256 } = artifact;
  return (
    <TableRow hover>
      <TableCell>
        <Name artifact={artifact} />
      </TableCell>
      <TableCell>
        <Clipped text={artifact.step} />
      </TableCell>
      <TableCell>{bytes === undefined ? '–' : formatBytes(bytes)}</TableCell>
      <TableCell>
        {sha256 ? (
          <Tooltip title={`sha256:${sha256}`} interactive>
            <span className={classes.digest}>{shortDigest(sha256)}</span>
          </Tooltip>
        ) : (
          '–'
        )}
      </TableCell>
      <TableCell className={classes.actions}>
        <Actions artifact={artifact} onView={onView} />
      </TableCell>
    </TableRow>
  );
}

/** The name and title of a file, and why the page can't offer it. */
function Name({ artifact }: Pick<RowProps, 'artifact'>) {
  const classes = useStyles();
  const { title, problem } = artifact;
  return (
    <>
      <Clipped text={artifact.file ?? artifact.artifact} />
      {title && (
        <span className={classes.quiet}>
          <Clipped text={title} />
        </span>
      )}
      {problem && <div className={classes.quiet}>{problem}</div>}
    </>
  );
}

function Actions({ artifact, onView }: RowProps) {
  const t = useText();
  const file = artifact.file ?? artifact.artifact;
  return (
    <>
      {artifact.view !== 'download' && (
        <Button
          size="small"
          color="primary"
          aria-label={t('workload.artifacts.viewNamed', { file })}
          onClick={onView}
        >
          {t('workload.artifacts.view')}
        </Button>
      )}
      {!artifact.problem && <DownloadButton artifact={artifact} />}
    </>
  );
}
