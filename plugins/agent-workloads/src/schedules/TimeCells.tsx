import { Link } from '@backstage/core-components';
import { makeStyles, useTheme } from '@material-ui/core/styles';
import { ToneIcon } from '../shared/components/ToneIcon';
import { toneColor, toneTint } from '../shared/theme/toneColors';
import { isMissing, TIME_TONES, type TimeState } from './timeStates';

/** A day or a time. It links to a run, can be selected, or only shows its state. */
export type Cell = {
  key: string;
  state: TimeState;
  /** A day of the month, or a time of day. */
  text: string;
  /** Its date and state in words. */
  label: string;
  /** Shown above the first cell that has it. */
  month?: string;
  to?: string;
  isSelected?: boolean;
  onSelect?(): void;
};

const useStyles = makeStyles(theme => ({
  list: {
    display: 'grid',
    alignItems: 'end',
    gap: 4,
    margin: 0,
    padding: 0,
    listStyle: 'none',
    fontSize: '0.75rem',
  },
  month: { color: theme.palette.text.secondary, whiteSpace: 'nowrap' },
  cell: {
    display: 'grid',
    justifyItems: 'center',
    gap: 2,
    width: '100%',
    padding: '6px 0 3px',
    border: 0,
    borderRadius: 6,
    font: 'inherit',
    fontWeight: 600,
    whiteSpace: 'nowrap',
    '& svg': { fontSize: '1rem' },
    'button&': { cursor: 'pointer' },
    '&[aria-pressed=true]': {
      boxShadow: `0 0 0 1px ${theme.palette.background.paper}, 0 0 0 3px ${theme.palette.text.primary}`,
    },
    '&:focus-visible': { outlineOffset: 3 },
  },
}));

/** Cells in a row that wraps. Each state has its own icon, and missing ones are filled. */
export function TimeCells(props: {
  label: string;
  cells: readonly Cell[];
  /** Of a cell, in rem. */
  minWidth: number;
}) {
  const { label, cells, minWidth } = props;
  const classes = useStyles();
  const gridTemplateColumns = `repeat(auto-fill, minmax(${minWidth}rem, 1fr))`;
  return (
    <ol
      aria-label={label}
      className={classes.list}
      style={{ gridTemplateColumns }}
    >
      {cells.map((cell, index) => (
        <li key={cell.key}>
          {cell.month !== cells[index - 1]?.month && (
            <div aria-hidden className={classes.month}>
              {cell.month}
            </div>
          )}
          <Tile cell={cell} className={classes.cell} />
        </li>
      ))}
    </ol>
  );
}

function Tile({ cell, className }: { cell: Cell; className: string }) {
  const theme = useTheme();
  const tone = TIME_TONES[cell.state];
  const [strong, tint] = [toneColor(theme, tone), toneTint(theme, tone)];
  const props = {
    className,
    title: cell.label,
    'aria-label': cell.label,
    style: isMissing(cell)
      ? { color: tint, background: strong }
      : { color: strong, background: tint },
    children: (
      <>
        <ToneIcon tone={tone} />
        {cell.text}
      </>
    ),
  };
  if (cell.to) return <Link {...props} to={cell.to} />;
  return cell.onSelect ? (
    <button
      {...props}
      type="button"
      aria-pressed={cell.isSelected}
      onClick={cell.onSelect}
    />
  ) : (
    <span {...props} role="img" />
  );
}
