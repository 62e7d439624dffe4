import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { Link } from '@backstage/core-components';
import Button from '@material-ui/core/Button';
import IconButton from '@material-ui/core/IconButton';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import DownIcon from '@material-ui/icons/KeyboardArrowDown';
import UpIcon from '@material-ui/icons/KeyboardArrowUp';
import {
  errorCause,
  toSearchText,
  type LogRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Muted } from '../../shared/components/Muted';
import { LinkedText } from '../LinkedText';
import { findDeniedCall } from './findDeniedCall';
import { useNumberedLog } from './useNumberedLog';
import { useDownload } from '../../files/useDownload';
import { hasSearchText } from './logRecord';
import { countLines, isCutNote, type LogBlock, type LogText } from './logText';
import { ControlBar } from '../../shared/components/ControlBar';
import { LogRange } from './LogRange';
import { useFreeHeight } from './useFreeHeight';
import { LogView } from './LogView';
import { SearchField } from '../../shared/components/SearchField';
import { useIsNarrow } from '../../shared/hooks/useIsNarrow';
import { useText } from '../../shared/hooks/useText';
import { RefText } from '../../shared/components/RefText';
import { isRefusal } from '../../shared/format/errors';

/** Enough for most error messages. */
const CAUSE_LINES = 40;
/** If less is free, as on a phone, the page scrolls instead. */
const MIN_HEIGHT = '45vh';

const useStyles = makeStyles(theme => ({
  found: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'center',
    order: 1,
    flexBasis: '100%',
  },
  cause: {
    margin: theme.spacing(0.5, 2, 0),
    fontWeight: 600,
    overflowWrap: 'anywhere',
  },
  search: { flex: '1 1 170px', maxWidth: 260, '& > *': { width: '100%' } },
  buttons: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'center',
    gap: theme.spacing(0.5),
    marginLeft: 'auto',
  },
  note: { padding: theme.spacing(1, 2) },
}));

export type LogSearchProps = {
  search: string;
  onSearch(text: string): void;
  /** Shown beside the number of matches. */
  searchActions: ReactNode;
  /** Called when the reader stops following the log's end. */
  onPause(): void;
};

/** A log with search, following and download. */
export const LogPanel = (
  props: LogSearchProps & {
    logRef: LogRef;
    /** Name of the step. */
    name: string;
    label: string;
    /** The line that the URL names, from 0. */
    linked?: number;
    /** The URL of a line, without its number. */
    lineUrl: string;
    /** Whether the step is still running. */
    follow: boolean;
    choices: ReactNode;
    /** The same log in the company's log system. */
    logSystemUrl?: string;
    /** Set if the step failed: what the page says already about it. */
    failure?: string;
  },
) => {
  const { logRef, name, follow, choices, linked, search, failure } = props;
  const t = useText();
  const classes = useStyles();
  // Selecting another line must neither load the log again nor scroll it.
  const [openAt, setOpenAt] = useState(linked);
  const load = useNumberedLog(logRef, { follow, openAt });
  const { log, state, error, retry, isNumbered } = load;
  const [frame, freeHeight] = useFreeHeight();
  const { isBusy, download } = useDownload(`${name}.log`, api =>
    api.downloadLog(logRef),
  );
  const [atEnd, setAtEnd] = useState(linked === undefined);
  useEffect(() => {
    if (linked !== undefined) setAtEnd(false);
  }, [linked]);
  const isNarrow = useIsNarrow();
  // An error is often a long line.
  const [wrap, setWrap] = useState(isNarrow || failure !== undefined);
  const [chosenLine, setChosenLine] = useState(linked);
  const find = useMemo(() => createLineFinder(search), [search]);
  const matches = log.blocks.flatMap(find);
  const chosen = Math.max(0, matches.indexOf(chosenLine ?? -1));
  const line = matches[chosen];
  const moveToMatch = (by: number) => {
    setAtEnd(false);
    setChosenLine(matches[(chosen + by + matches.length) % matches.length]);
  };
  const count = countLines(log);
  const skipped = log.blocks[0]?.first ?? 0;
  const format = (value: number) => value.toLocaleString(t('common.locale'));
  const pause = () => {
    setAtEnd(false);
    props.onPause();
  };
  const showEnd = () => {
    load.unpin();
    setOpenAt(undefined);
    setAtEnd(true);
  };
  const showFrom = (first: number) => {
    load.readFrom(first);
    setOpenAt(first);
    setAtEnd(false);
  };
  const end = failure !== undefined && state === 'ended' ? readEnd(log) : [];
  const cause = errorCause(end.join('\n').trimEnd());
  const denied = findDeniedCall([...end, failure ?? '']);
  const logSystemLink = props.logSystemUrl && (
    <Link to={props.logSystemUrl} underline="always" noTrack>
      {t('workload.logs.logSystem')}
    </Link>
  );
  const controls = (
    <ControlBar>
      {choices}
      <div className={classes.search}>
        <SearchField
          label={t('workload.logs.search')}
          value={search}
          onRepeat={() => moveToMatch(1)}
          onChange={text => {
            props.onSearch(text);
            setChosenLine(undefined);
            setOpenAt(undefined);
            setAtEnd(!text && follow);
          }}
        />
      </div>
      {search && (
        <div className={classes.found}>
          <Typography variant="body2" role="status">
            {matches.length === 0
              ? t('workload.logs.notFound')
              : t('workload.logs.found', {
                  line: String(chosen + 1),
                  lines: String(matches.length),
                })}
          </Typography>
          <IconButton
            size="small"
            disabled={matches.length < 2}
            aria-label={t('workload.logs.previous')}
            onClick={() => moveToMatch(-1)}
          >
            <UpIcon fontSize="small" />
          </IconButton>
          <IconButton
            size="small"
            disabled={matches.length < 2}
            aria-label={t('workload.logs.next')}
            onClick={() => moveToMatch(1)}
          >
            <DownIcon fontSize="small" />
          </IconButton>
          {props.searchActions}
        </div>
      )}
      <div className={classes.buttons}>
        {!error && logSystemLink}
        {state === 'following' && (
          <Button size="small" onClick={atEnd ? pause : () => setAtEnd(true)}>
            {t(atEnd ? 'workload.logs.pause' : 'workload.logs.follow')}
          </Button>
        )}
        <Button
          size="small"
          aria-pressed={wrap}
          variant={wrap ? 'outlined' : 'text'}
          onClick={() => setWrap(!wrap)}
        >
          {t('workload.logs.wrap')}
        </Button>
        <Button size="small" disabled={isBusy} onClick={download}>
          {t('workload.logs.download')}
        </Button>
      </div>
    </ControlBar>
  );
  if (isRefusal(error))
    return (
      <Muted as="div" role="status" className={classes.note}>
        <RefText text={error.message} />
      </Muted>
    );
  return (
    <>
      {cause && !failure?.includes(cause) && (
        <div className={classes.cause}>{cause}</div>
      )}
      {denied && (
        <div className={classes.cause}>{t('workload.logs.denied', denied)}</div>
      )}
      {!isNarrow && controls}
      {error && (
        <Muted as="div" role="status" className={classes.note}>
          <LinkedText text={error.message} /> {logSystemLink}{' '}
          <Button size="small" color="primary" onClick={retry}>
            {t('common.retry')}
          </Button>
        </Muted>
      )}
      <LogRange
        load={load}
        isSearching={search !== ''}
        onReadFrom={showFrom}
        onReadEnd={showEnd}
      />
      {linked !== undefined &&
        isNumbered &&
        isCutNote(log.blocks[0]?.lines[0]) && (
          <Muted as="div" className={classes.note}>
            {t('workload.logs.renumbered')}
          </Muted>
        )}
      {state === 'ended' &&
        isNumbered &&
        linked !== undefined &&
        linked >= skipped + count && (
          <Muted as="div" className={classes.note}>
            {t('workload.logs.noLine', { line: format(linked + 1) })}
          </Muted>
        )}
      {count === 0 && !error && (
        <Typography color="textSecondary" className={classes.note}>
          {t(
            state === 'ended'
              ? 'workload.logs.silent'
              : 'workload.logs.waiting',
          )}
        </Typography>
      )}
      <div ref={frame}>
        <LogView
          log={log}
          label={props.label}
          maxHeight={`max(${MIN_HEIGHT}, ${freeHeight})`}
          wrap={wrap}
          search={search}
          line={search ? (line ?? openAt) : openAt}
          linked={isNumbered ? linked : undefined}
          lineUrl={isNumbered ? props.lineUrl : undefined}
          follow={atEnd && line === undefined}
          onLeave={pause}
        />
      </div>
      {/* On a phone, they would push the log off the first screen. */}
      {isNarrow && controls}
    </>
  );
};

/** The end of a log has its error, which a long stack trace pushes out of view. */
function readEnd({ blocks, isFull }: LogText): string[] {
  const lines = isFull ? [] : blocks.slice(-2).flatMap(block => block.lines);
  return lines.slice(-CAUSE_LINES);
}

/**
 * Returns a function that finds a block's matching line numbers. Results are
 * cached, because most blocks never change.
 */
function createLineFinder(search: string): (block: LogBlock) => number[] {
  const cache = new WeakMap<LogBlock, number[]>();
  const term = toSearchText(search);
  return block => {
    if (!term) return [];
    const before = cache.get(block);
    if (before) return before;
    const matches = block.lines.flatMap((text, index) =>
      hasSearchText(text, term) ? [block.first + index] : [],
    );
    cache.set(block, matches);
    return matches;
  };
}
