import { memo } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import { ButtonRow } from '../../shared/components/ButtonRow';
import { Muted } from '../../shared/components/Muted';
import { StatusLabel } from '../../shared/components/StatusLabel';
import { useText } from '../../shared/hooks/useText';
import { toneColor } from '../../shared/theme/toneColors';
import { DiffLines } from './DiffLines';
import { type Flag, getLines } from './findFlags';
import type { DiffFile } from './parseDiff';
import { VisibleText } from '../../shared/components/VisibleText';

const useStyles = makeStyles(theme => ({
  file: { border: `1px solid ${theme.palette.divider}`, borderRadius: 4 },
  header: {
    position: 'sticky',
    top: 0,
    zIndex: 1,
    padding: theme.spacing(0.75, 1),
    background: theme.palette.background.default,
    '& > button': {
      padding: 0,
      border: 0,
      background: 'none',
      color: 'inherit',
      textAlign: 'start',
      cursor: 'pointer',
    },
    '& > label': {
      display: 'flex',
      alignItems: 'center',
      gap: 4,
      minHeight: 24,
      marginLeft: 'auto',
      cursor: 'pointer',
    },
  },
  path: { font: '600 0.8125rem/24px monospace', whiteSpace: 'pre-wrap' },
  added: { color: toneColor(theme, 'ok') },
  removed: { color: toneColor(theme, 'failed') },
}));

export type ListedFile = DiffFile & {
  index: number;
  id: string;
  flags: Flag[];
  isGenerated?: boolean;
};

/** One file of a diff, below a header that stays in view. Its controls are native, because there can be hundreds. */
export const FileDiff = memo(
  (props: {
    file: ListedFile;
    isSplit: boolean;
    isOpen: boolean;
    /** Undefined if there is nothing to keep track of. */
    isViewed?: boolean;
    onOpen(file: ListedFile, isOpen: boolean): void;
    onViewed(file: ListedFile, isViewed: boolean): void;
  }) => {
    const { file, isOpen, isViewed } = props;
    const { oldMode, newMode, status, lines } = file;
    const t = useText();
    const classes = useStyles();
    if (file.newPath === undefined) return <DiffLines lines={lines} />;
    return (
      <div
        id={file.id}
        role="group"
        aria-label={file.newPath}
        className={classes.file}
      >
        <ButtonRow className={classes.header}>
          <button
            type="button"
            aria-expanded={isOpen}
            onClick={() => props.onOpen(file, !isOpen)}
          >
            <span aria-hidden>{isOpen ? '▾ ' : '▸ '}</span>
            <Path file={file} />
          </button>
          {status && <span>{t(`workload.diff.status.${status}`)}</span>}
          {oldMode && newMode && oldMode !== newMode && (
            <span>{`${oldMode} → ${newMode}`}</span>
          )}
          {file.isGenerated && <span>{t('workload.diff.generated')}</span>}
          {!file.isBinary && <Counts files={[file]} />}
          {file.flags.map(flag => (
            <StatusLabel key={flag} tone="blocked">
              {t(`workload.diff.flag.${flag}`)}
            </StatusLabel>
          ))}
          {isViewed !== undefined && (
            <label>
              <input
                type="checkbox"
                checked={isViewed}
                onChange={() => props.onViewed(file, !isViewed)}
              />
              {t('workload.diff.viewed')}
            </label>
          )}
        </ButtonRow>
        <div hidden={!isOpen}>
          <DiffLines
            lines={lines}
            path={file.newPath}
            isSplit={
              props.isSplit && status !== 'added' && status !== 'deleted'
            }
          />
          {lines.length === 0 && (
            <Muted as="p" style={{ margin: 8 }}>
              {t('workload.diff.noLines')}
            </Muted>
          )}
        </div>
      </div>
    );
  },
);

export function Path({
  file: { oldPath = '', newPath = '' },
}: {
  file: DiffFile;
}) {
  const text = oldPath === newPath ? newPath : `${oldPath} → ${newPath}`;
  return (
    <span dir="ltr" className={useStyles().path}>
      <VisibleText text={text} />
    </span>
  );
}

export function Counts({ files }: { files: readonly DiffFile[] }) {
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
