import { showDirectionControls } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useMemo } from 'react';
import { CopyTextButton } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import { AUTO_DIRECTION } from '../shared/theme/createAccessibleTheme';
import { splitTextBlocks } from './splitTextBlocks';

const LINE_PX = 20;

const useStyles = makeStyles({
  root: { position: 'relative' },
  copy: { position: 'absolute', top: 0, right: 0 },
  text: {
    margin: 0,
    paddingRight: 48,
    fontFamily: 'monospace',
    fontSize: '0.8125rem',
    lineHeight: `${LINE_PX}px`,
    whiteSpace: 'pre-wrap',
    overflowWrap: 'anywhere',
  },
  block: { display: 'block', contentVisibility: 'auto' },
  prose: AUTO_DIRECTION,
});

/** Shows a whole text. The browser lays out only visible blocks, so even megabytes open fast. */
export const LongText = (props: {
  text: string;
  /** Forces left-to-right. Otherwise the direction is detected for each line. */
  isCode?: boolean;
  /** What the button copies, if not the shown text. */
  original?: string;
}) => {
  const { text, isCode, original = text } = props;
  const classes = useStyles();
  const blocks = useMemo(() => splitTextBlocks(text), [text]);
  return (
    <div className={classes.root}>
      <pre className={classes.text}>
        {blocks.map(({ text: block, lines }, index) => (
          <span
            key={index}
            className={`${classes.block} ${isCode ? '' : classes.prose}`}
            style={{ containIntrinsicSize: `auto ${lines * LINE_PX}px` }}
          >
            {showDirectionControls(block)}
          </span>
        ))}
      </pre>
      <div className={classes.copy}>
        <CopyTextButton text={original} />
      </div>
    </div>
  );
};
