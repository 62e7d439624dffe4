import { useRef } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import { useInView } from '../../shared/hooks/useInView';
import { toneColor, toneTint } from '../../shared/theme/toneColors';
import { formatInvisible, INVISIBLE } from './characters';
import type { DiffLine } from './parseDiff';

const ALL_INVISIBLE = new RegExp(INVISIBLE, 'gu');
const INVISIBLE_OR_TABS = new RegExp(
  INVISIBLE.source.replace('(', '(\\t+|'),
  'u',
);
const BLOCK_LINES = 100;
const LINE_PX = 20;
/** More elements in one line would freeze the page. The rest is still spelled out. */
const MAX_MARKED_PARTS = 200;

const useStyles = makeStyles(theme => ({
  block: {
    contentVisibility: 'auto',
    font: `0.75rem/${LINE_PX}px monospace`,
    whiteSpace: 'pre-wrap',
    overflowWrap: 'anywhere',
    tabSize: 4,
  },
  line: {
    display: 'grid',
    gridTemplateColumns: 'var(--gutter) var(--gutter) 2ch minmax(0, 1fr)',
    // Generated numbers stay out of what people copy.
    '&::before, &::after': {
      order: -1,
      paddingRight: '1ch',
      textAlign: 'right',
      color: theme.palette.text.secondary,
    },
    '&::before': { content: 'attr(data-old)' },
    '&::after': { content: 'attr(data-new)' },
  },
  added: { background: toneTint(theme, 'ok') },
  removed: { background: toneTint(theme, 'failed') },
  context: {},
  note: { background: toneTint(theme, 'running') },
  tabs: {
    // One dash for each tab stop, so that a change between tabs and spaces shows.
    background: `linear-gradient(90deg, transparent 0.5ch, ${theme.palette.text.secondary} 0 3.5ch, transparent 0) 0 50% / 4ch 1px repeat-x`,
  },
  mark: {
    borderRadius: 3,
    color: toneTint(theme, 'waiting'),
    background: toneColor(theme, 'waiting'),
  },
}));

/** A text whose invisible characters are spelled out. */
export const VisibleText = ({ text }: { text: string }) => {
  const { mark } = useStyles();
  return <>{markInvisible(text, mark)}</>;
};

function markInvisible(text: string, className: string, tabsClass?: string) {
  return text
    .split(tabsClass ? INVISIBLE_OR_TABS : INVISIBLE)
    .map((part, index) => {
      if (index % 2 === 0) return part;
      if (index > MAX_MARKED_PARTS) return formatInvisible(part);
      if (part.startsWith('\t'))
        return (
          <span key={index} className={tabsClass}>
            {part}
          </span>
        );
      return (
        <mark key={index} className={className}>
          {formatInvisible(part)}
        </mark>
      );
    });
}

/** The lines of one file, with their numbers. Long lines wrap, so nothing hides beyond the edge. */
export const DiffLines = ({ lines }: { lines: readonly DiffLine[] }) => {
  const last = lines.reduce(
    (max, line) => Math.max(max, line.oldNumber ?? 0, line.newNumber ?? 0),
    0,
  );
  const style = { '--gutter': `${last && String(last).length + 1.5}ch` };
  return (
    <div style={{ direction: 'ltr', ...style }}>
      {Array.from({ length: Math.ceil(lines.length / BLOCK_LINES) }, (_, n) => (
        <Block
          key={n}
          lines={lines.slice(n * BLOCK_LINES, (n + 1) * BLOCK_LINES)}
        />
      ))}
    </div>
  );
};

/** Far from the viewport it is one text: cheap to render, and the browser's search still finds it. */
function Block({ lines }: { lines: readonly DiffLine[] }) {
  const classes = useStyles();
  const block = useRef<HTMLDivElement>(null);
  const isNear = useInView(block);
  return (
    <div
      ref={block}
      className={classes.block}
      style={{ containIntrinsicHeight: `auto ${lines.length * LINE_PX}px` }}
    >
      {isNear
        ? lines.map(({ kind, text, oldNumber, newNumber }, index) => (
            <div
              key={index}
              className={`${classes.line} ${classes[kind]}`}
              data-old={oldNumber}
              data-new={newNumber}
            >
              <span>{kind === 'note' ? ' ' : text[0] ?? ' '}</span>
              <span>
                {markInvisible(
                  text.slice(kind === 'note' ? 0 : 1),
                  classes.mark,
                  kind === 'context' ? undefined : classes.tabs,
                )}
              </span>
            </div>
          ))
        : lines
            .map(({ text }) => text.replace(ALL_INVISIBLE, formatInvisible))
            .join('\n')}
    </div>
  );
}
