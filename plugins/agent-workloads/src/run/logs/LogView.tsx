import { memo, useEffect, useRef, useState } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import { countLines, type LogBlock, type LogText } from './logText';
import { LINE_HEIGHT, LogLine } from './LogLine';

/** Renders blocks before they come into view. */
const MARGIN = '1200px 0px';

const useStyles = makeStyles(theme => ({
  root: {
    overflow: 'auto',
    padding: theme.spacing(1, 0),
    fontFamily: 'ui-monospace, Menlo, Consolas, "Liberation Mono", monospace',
    fontSize: '0.8125rem',
    lineHeight: `${LINE_HEIGHT}px`,
    whiteSpace: 'pre',
    tabSize: 4,
  },
  wide: { width: 'max-content', minWidth: '100%' },
  wrap: { whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' },
}));

const Block = memo(
  (props: {
    block: LogBlock;
    root: Element;
    search: string;
    line?: number;
    linked?: number;
    lineUrl?: string;
  }) => {
    const { block, root, search, line, linked, lineUrl } = props;
    const element = useRef<HTMLDivElement>(null);
    const [near, setNear] = useState(
      typeof IntersectionObserver === 'undefined',
    );
    const height = useRef<number>();
    useEffect(() => {
      if (!element.current || typeof IntersectionObserver === 'undefined')
        return undefined;
      const observer = new IntersectionObserver(
        ([entry]) => {
          // Wrapped lines are taller. Keep the measured height, so that the log
          // doesn't jump.
          if (entry && !entry.isIntersecting)
            height.current = entry.boundingClientRect.height;
          setNear(entry?.isIntersecting ?? false);
        },
        { root, rootMargin: MARGIN },
      );
      observer.observe(element.current);
      return () => observer.disconnect();
    }, [root]);
    const shown = near || line !== undefined;
    useEffect(() => {
      if (line !== undefined)
        element.current?.children[line]?.scrollIntoView?.({ block: 'center' });
    }, [line]);
    const estimatedHeight = block.lines.length * LINE_HEIGHT;
    return (
      <div
        ref={element}
        style={
          shown ? undefined : { height: height.current ?? estimatedHeight }
        }
      >
        {shown &&
          block.lines.map((text, index) => (
            <LogLine
              key={block.first + index}
              text={text}
              search={search}
              chosen={index === linked || (search !== '' && index === line)}
              number={block.first + index + 1}
              lineUrl={lineUrl}
            />
          ))}
      </div>
    );
  },
);

type Props = {
  log: LogText;
  label: string;
  maxHeight: string;
  wrap?: boolean;
  search?: string;
  /** Number of the line to show. */
  line?: number;
  /** Number of the line to highlight. */
  linked?: number;
  /** The URL of a line, without its number. Without it, lines show no numbers. */
  lineUrl?: string;
  /** Stays at the end when lines come. */
  follow?: boolean;
  /** Called when the reader scrolls away from the end. */
  onLeave?(): void;
};

/** The lines of a log. Renders only those near the visible part. */
export const LogView = (props: Props) => {
  const { log, wrap, search = '', line, follow, onLeave } = props;
  const classes = useStyles();
  const [root, setRoot] = useState<HTMLDivElement | null>(null);
  const top = useRef(0);
  const content = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!follow || !root || !content.current || !window.ResizeObserver)
      return undefined;
    // The log also grows when lines need more room than expected.
    const observer = new ResizeObserver(() => {
      root.scrollTop = root.scrollHeight;
    });
    observer.observe(content.current);
    return () => observer.disconnect();
  }, [follow, root]);
  const lastNumber = (log.blocks[0]?.first ?? 0) + countLines(log);
  const style = {
    maxHeight: props.maxHeight,
    '--line-number-width': `${String(lastNumber).length}ch`,
  };
  return (
    <div
      ref={setRoot}
      className={`${classes.root} ${wrap ? classes.wrap : ''}`}
      style={style}
      role="log"
      aria-label={props.label}
      // Screen readers would read all new lines.
      aria-live="off"
      // eslint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- keyboards scroll it
      tabIndex={0}
      onScroll={({ currentTarget: target }) => {
        const toEnd =
          target.scrollHeight - target.clientHeight - target.scrollTop;
        if (target.scrollTop < top.current && toEnd > LINE_HEIGHT) onLeave?.();
        top.current = target.scrollTop;
      }}
    >
      <div ref={content} className={wrap ? undefined : classes.wide}>
        {root &&
          log.blocks.map(block => (
            <Block
              key={block.first}
              block={block}
              root={root}
              search={search}
              line={findIndex(block, line)}
              linked={findIndex(block, props.linked)}
              lineUrl={props.lineUrl}
            />
          ))}
      </div>
    </div>
  );
};

/** Where a line is in a block, if it is there. */
function findIndex(
  { first, lines }: LogBlock,
  line?: number,
): number | undefined {
  return line !== undefined && line >= first && line < first + lines.length
    ? line - first
    : undefined;
}
