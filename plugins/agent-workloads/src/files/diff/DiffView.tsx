import { memo, useCallback, useId, useMemo, useState } from 'react';
import Button from '@material-ui/core/Button';
import Link from '@material-ui/core/Link';
import { ButtonRow } from '../../shared/components/ButtonRow';
import { LazyDetails } from '../../shared/components/LazyDetails';
import { StatusLabel } from '../../shared/components/StatusLabel';
import { useDeferredItems } from '../../shared/hooks/useDeferredItems';
import { useIsNarrow } from '../../shared/hooks/useIsNarrow';
import { useText } from '../../shared/hooks/useText';
import { Counts, FileDiff, type ListedFile, Path } from './FileDiff';
import { findFlags, FLAGS, type MarkedPaths } from './findFlags';
import { parseDiff } from './parseDiff';
import { useViewedFiles } from './useViewedFiles';

const FIRST_FILES = 10;
const ROOT = {
  display: 'grid',
  gridTemplateColumns: 'minmax(0, 1fr)',
  gap: 8,
  overflowWrap: 'anywhere',
} as const;

/** A unified diff, file by file. `memo`, because the gate renders again with each letter of a comment. */
export const DiffView = memo(
  (props: { text: string; marked?: MarkedPaths; sha256?: string }) => {
    const { text, marked } = props;
    const t = useText();
    const id = useId();
    const isNarrow = useIsNarrow();
    const [isSplit, setSplit] = useState(false);
    const [viewed, setViewed] = useViewedFiles(props.sha256);
    const [open, setOpen] = useState<{
      all: boolean;
      [index: number]: boolean;
    }>({ all: true });
    const files = useMemo(
      () =>
        parseDiff(text).map((file, index) => ({
          ...file,
          index,
          id: `${id}${index}`,
          flags: findFlags(file, marked),
          isGenerated: marked?.generated?.includes(file.newPath ?? ''),
        })),
      [text, marked, id],
    );
    const shown = useDeferredItems(files, FIRST_FILES);
    const onOpen = useCallback((file: ListedFile, isOpen: boolean) => {
      setOpen(before => ({ ...before, [file.index]: isOpen }));
      // Collapsing a long file from its sticky header would otherwise skip the files after it.
      const element = document.getElementById(file.id);
      if (element && element.getBoundingClientRect().top < 0)
        element.scrollIntoView();
    }, []);
    const onViewed = useCallback(
      (file: ListedFile, isViewed: boolean) => {
        setViewed(before => ({ ...before, [file.index]: isViewed }));
        onOpen(file, !isViewed);
      },
      [onOpen, setViewed],
    );
    const renderLink = (file: ListedFile) => (
      <Link
        key={file.id}
        component="button"
        align="left"
        onClick={() => {
          onOpen(file, true);
          const element = document.getElementById(file.id);
          element?.scrollIntoView();
          element?.querySelector('button')?.focus({ preventScroll: true });
        }}
      >
        <Path file={file} />
      </Link>
    );
    const named = files.filter(file => file.newPath !== undefined);
    // A file that becomes a symlink appears twice.
    const count = new Set(named.map(file => file.newPath)).size;
    return (
      <div style={ROOT}>
        <ButtonRow>
          {count > 1 && (
            <>
              <strong>
                {t('workload.diff.files', { number: String(count) })}
              </strong>
              <Counts files={files} />
              <Button
                size="small"
                color="primary"
                onClick={() => setOpen({ all: !open.all })}
              >
                {t(
                  open.all ? 'workload.diff.collapse' : 'workload.diff.expand',
                )}
              </Button>
            </>
          )}
          {count > 0 && !isNarrow && (
            <Button
              size="small"
              color="primary"
              onClick={() => setSplit(!isSplit)}
            >
              {t(isSplit ? 'workload.diff.unified' : 'workload.diff.split')}
            </Button>
          )}
        </ButtonRow>
        {count > 1 && (
          <LazyDetails
            summary={t('workload.diff.list', {
              viewed: String(
                count -
                  new Set(
                    named.flatMap(file =>
                      viewed[file.index] ? [] : file.newPath,
                    ),
                  ).size,
              ),
              total: String(count),
            })}
          >
            <div style={{ maxHeight: 300, overflowY: 'auto' }}>
              {named.map(file => (
                <ButtonRow key={file.id}>
                  {renderLink(file)}
                  {!file.isBinary && <Counts files={[file]} />}
                  {viewed[file.index] && (
                    <StatusLabel plain tone="ok">
                      {t('workload.diff.viewed')}
                    </StatusLabel>
                  )}
                </ButtonRow>
              ))}
            </div>
          </LazyDetails>
        )}
        {FLAGS.map(flag => {
          const flagged = files.filter(({ flags }) => flags.includes(flag));
          return (
            count > 1 &&
            flagged.length > 0 && (
              // A flag can apply to hundreds of files.
              <ButtonRow
                key={flag}
                style={{ maxHeight: 108, overflowY: 'auto' }}
              >
                <StatusLabel tone="blocked">
                  {t(`workload.diff.flag.${flag}`)}
                  {flagged.length > 1 && ` (${flagged.length})`}
                </StatusLabel>
                {flagged.map(renderLink)}
              </ButtonRow>
            )
          );
        })}
        {shown.map(file => (
          <FileDiff
            key={file.id}
            file={file}
            isSplit={isSplit && !isNarrow}
            // The encoded content of a binary file tells people nothing.
            isOpen={
              open[file.index] ??
              (open.all &&
                !file.isBinary &&
                !file.isGenerated &&
                !viewed[file.index])
            }
            isViewed={count > 1 ? Boolean(viewed[file.index]) : undefined}
            onOpen={onOpen}
            onViewed={onViewed}
          />
        ))}
      </div>
    );
  },
);
