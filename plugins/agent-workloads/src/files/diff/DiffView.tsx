import { memo, useId, useMemo, useState } from 'react';
import Button from '@material-ui/core/Button';
import Link from '@material-ui/core/Link';
import { makeStyles } from '@material-ui/core/styles';
import { StatusLabel } from '../../shared/components/StatusLabel';
import { useText } from '../../shared/hooks/useText';
import { toneColor } from '../../shared/theme/toneColors';
import { DiffLines, VisibleText } from './DiffLines';
import { findFlags, FLAGS, getLines, type MarkedPaths } from './findFlags';
import { type DiffFile, parseDiff } from './parseDiff';

const useStyles = makeStyles(theme => ({
  root: {
    display: 'grid',
    gridTemplateColumns: 'minmax(0, 1fr)',
    gap: theme.spacing(1),
    overflowWrap: 'anywhere',
  },
  row: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'center',
    gap: theme.spacing(0.25, 1),
  },
  // A flag can apply to hundreds of files.
  flagged: { maxHeight: 108, overflowY: 'auto' },
  file: { border: `1px solid ${theme.palette.divider}`, borderRadius: 4 },
  header: {
    position: 'sticky',
    top: 0,
    zIndex: 1,
    padding: theme.spacing(0.75, 1),
    background: theme.palette.background.default,
    cursor: 'pointer',
    '& > *': { marginRight: theme.spacing(1), verticalAlign: 'middle' },
  },
  path: { font: '600 0.8125rem/24px monospace', whiteSpace: 'pre-wrap' },
  added: { color: toneColor(theme, 'ok') },
  removed: { color: toneColor(theme, 'failed') },
  empty: { margin: theme.spacing(1), color: theme.palette.text.secondary },
}));

/** A unified diff, file by file. `memo`, because the gate renders again with each letter of a comment. */
export const DiffView = memo(
  (props: { text: string; marked?: MarkedPaths }) => {
    const { text, marked } = props;
    const t = useText();
    const classes = useStyles();
    const id = useId();
    const [isOpen, setOpen] = useState(true);
    const files = useMemo(
      () =>
        parseDiff(text).map((file, index) => ({
          ...file,
          id: `${id}${index}`,
          flags: findFlags(file, marked),
          isGenerated: marked?.generated?.includes(file.newPath ?? ''),
        })),
      [text, marked, id],
    );
    // A file that becomes a symlink appears twice.
    const count = new Set(files.flatMap(file => file.newPath ?? [])).size;
    return (
      <div className={classes.root}>
        {count > 1 && (
          <div className={classes.row}>
            <strong>
              {t('workload.diff.files', { number: String(count) })}
            </strong>
            <Counts files={files} />
            <Button
              size="small"
              color="primary"
              onClick={() => setOpen(!isOpen)}
            >
              {t(isOpen ? 'workload.diff.collapse' : 'workload.diff.expand')}
            </Button>
          </div>
        )}
        {FLAGS.map(flag => {
          const flagged = files.filter(({ flags }) => flags.includes(flag));
          return (
            count > 1 &&
            flagged.length > 0 && (
              <div key={flag} className={`${classes.row} ${classes.flagged}`}>
                <StatusLabel tone="blocked">
                  {t(`workload.diff.flag.${flag}`)}
                  {flagged.length > 1 && ` (${flagged.length})`}
                </StatusLabel>
                {flagged.map(file => (
                  <Link
                    key={file.id}
                    component="button"
                    align="left"
                    onClick={() => showFile(file.id)}
                  >
                    <Path file={file} />
                  </Link>
                ))}
              </div>
            )
          );
        })}
        {files.map(({ id: key, flags, ...file }) =>
          file.newPath === undefined ? (
            <DiffLines key={key} lines={file.lines} />
          ) : (
            <details
              key={key}
              id={key}
              className={classes.file}
              // The encoded content of a binary file tells people nothing.
              open={isOpen && !file.isBinary && !file.isGenerated}
            >
              <summary className={classes.header}>
                <Path file={file} />
                {file.status && (
                  <span>{t(`workload.diff.status.${file.status}`)}</span>
                )}
                {file.oldMode &&
                  file.newMode &&
                  file.oldMode !== file.newMode && (
                    <span>{`${file.oldMode} → ${file.newMode}`}</span>
                  )}
                {file.isGenerated && (
                  <span>{t('workload.diff.generated')}</span>
                )}
                {!file.isBinary && <Counts files={[file]} />}
                {flags.map(flag => (
                  <StatusLabel key={flag} tone="blocked">
                    {t(`workload.diff.flag.${flag}`)}
                  </StatusLabel>
                ))}
              </summary>
              <DiffLines lines={file.lines} />
              {file.lines.length === 0 && (
                <p className={classes.empty}>{t('workload.diff.noLines')}</p>
              )}
            </details>
          ),
        )}
      </div>
    );
  },
);

function showFile(id: string): void {
  const details = document.getElementById(id);
  details?.setAttribute('open', '');
  details?.scrollIntoView();
  details?.querySelector('summary')?.focus({ preventScroll: true });
}

function Path({ file: { oldPath = '', newPath = '' } }: { file: DiffFile }) {
  const text = oldPath === newPath ? newPath : `${oldPath} → ${newPath}`;
  return (
    <span dir="ltr" className={useStyles().path}>
      <VisibleText text={text} />
    </span>
  );
}

function Counts({ files }: { files: readonly DiffFile[] }) {
  const classes = useStyles();
  const count = (kind: 'added' | 'removed') =>
    files.reduce((sum, file) => sum + getLines(file, kind).length, 0);
  return (
    <span style={{ whiteSpace: 'nowrap' }}>
      <span className={classes.added}>+{count('added')}</span>{' '}
      <span className={classes.removed}>−{count('removed')}</span>
    </span>
  );
}
