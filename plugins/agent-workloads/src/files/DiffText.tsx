import { useMemo } from 'react';
import { makeStyles, useTheme } from '@material-ui/core/styles';
import { diffBlocks } from './diffBlocks';
import { toneColor, toneTint } from '../shared/theme/toneColors';

const useStyles = makeStyles({
  text: {
    margin: 0,
    fontFamily: 'monospace',
    fontSize: '0.8125rem',
    lineHeight: '20px',
    whiteSpace: 'pre-wrap',
    overflowWrap: 'anywhere',
  },
  block: { display: 'block', contentVisibility: 'auto' },
});

const TONES = { added: 'ok', removed: 'failed' } as const;

/** A unified diff. Colours repeat what the signs at the start of the lines say. */
export const DiffText = ({ text }: { text: string }) => {
  const classes = useStyles();
  const theme = useTheme();
  const blocks = useMemo(() => diffBlocks(text), [text]);
  return (
    <pre className={classes.text}>
      {blocks.map((block, index) => {
        const tone = block.kind === 'same' ? undefined : TONES[block.kind];
        return (
          <span
            key={index}
            className={classes.block}
            style={{
              color: tone && toneColor(theme, tone),
              backgroundColor: tone && toneTint(theme, tone),
              containIntrinsicSize: `auto ${block.lines.length * 20}px`,
            }}
          >
            {block.lines.join('\n')}
          </span>
        );
      })}
    </pre>
  );
};
