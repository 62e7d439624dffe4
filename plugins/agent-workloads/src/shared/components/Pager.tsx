import IconButton from '@material-ui/core/IconButton';
import { makeStyles } from '@material-ui/core/styles';
import ChevronLeftIcon from '@material-ui/icons/ChevronLeft';
import ChevronRightIcon from '@material-ui/icons/ChevronRight';
import FirstPageIcon from '@material-ui/icons/FirstPage';
import type { CursorTrail } from '../hooks/useCursorTrail';
import { useText } from '../hooks/useText';

const useStyles = makeStyles(theme => ({
  root: {
    display: 'flex',
    alignItems: 'center',
    justifyContent: 'flex-end',
    gap: theme.spacing(0.5),
    padding: theme.spacing(0.5, 2),
    color: theme.palette.text.secondary,
  },
  total: { marginRight: theme.spacing(1) },
}));

/** Buttons to move between pages of a cursor. */
export const Pager = (props: {
  /** How many there are, in words. */
  total?: string;
  trail: CursorTrail;
  /** The cursor of the next page. */
  next?: string;
}) => {
  const { total, trail, next } = props;
  const t = useText();
  const classes = useStyles();
  const buttons = [
    ['first', FirstPageIcon, trail.first],
    ['previous', ChevronLeftIcon, trail.previous],
    ['next', ChevronRightIcon, trail.next(next)],
  ] as const;
  return (
    <div className={classes.root}>
      <span className={classes.total}>{total}</span>
      {buttons.map(([name, Icon, onClick]) => (
        <IconButton
          key={name}
          size="small"
          aria-label={t(`list.${name}`)}
          disabled={!onClick}
          onClick={onClick}
        >
          <Icon />
        </IconButton>
      ))}
    </div>
  );
};
