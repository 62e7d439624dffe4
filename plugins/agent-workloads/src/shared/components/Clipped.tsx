import type { ReactNode } from 'react';
import { makeStyles, type Theme } from '@material-ui/core/styles';
import Tooltip from '@material-ui/core/Tooltip';

const useStyles = makeStyles<Theme, { lines: number }>({
  text: {
    display: 'block',
    overflow: 'hidden',
    lineHeight: 1.45,
    textOverflow: 'ellipsis',
    whiteSpace: 'nowrap',
  },
  lines: {
    display: '-webkit-box',
    whiteSpace: 'normal',
    overflowWrap: 'anywhere',
    WebkitBoxOrient: 'vertical',
    WebkitLineClamp: ({ lines }) => lines,
  },
});

/** Text cut to one or a few lines. Shows all of it on hover, and on focus of a link inside. */
export const Clipped = (props: {
  text: string;
  lines?: number;
  children?: ReactNode;
}) => {
  const { text, lines = 1, children } = props;
  const classes = useStyles({ lines });
  const clamp = lines > 1 ? classes.lines : '';
  return (
    <Tooltip title={text} enterDelay={600} interactive>
      <span dir="auto" className={`${classes.text} ${clamp}`}>
        {children ?? text}
      </span>
    </Tooltip>
  );
};
