import type { ReactNode } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import Tooltip from '@material-ui/core/Tooltip';

const useStyles = makeStyles({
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
  },
});

/** Text cut to one or a few lines. Shows all of it on hover, and on focus of a link inside. */
export const TruncatedText = (props: {
  text: string;
  lines?: number;
  children?: ReactNode;
}) => {
  const { text, lines = 1, children } = props;
  const classes = useStyles();
  const clamp = lines > 1 ? classes.lines : '';
  return (
    <Tooltip title={text} enterDelay={600} interactive>
      <span
        dir="auto"
        className={`${classes.text} ${clamp}`}
        style={{ WebkitLineClamp: lines }}
      >
        {children ?? text}
      </span>
    </Tooltip>
  );
};
