import type { ReactNode } from 'react';
import { makeStyles, useTheme } from '@material-ui/core/styles';
import type { Tone } from '../theme/tone';
import { toneColor, toneTint } from '../theme/toneColors';
import { ToneIcon } from './ToneIcon';

// Styles that depend on props would make a style sheet for each label, and a gate can have thousands.
const useStyles = makeStyles({
  label: {
    display: 'inline-flex',
    alignItems: 'center',
    gap: 6,
    borderRadius: 12,
    fontSize: '0.8125rem',
    fontWeight: 600,
    lineHeight: '20px',
    whiteSpace: 'nowrap',
  },
  // A sentence may wrap. Its icon stays at the first line.
  sentence: {
    alignItems: 'flex-start',
    whiteSpace: 'normal',
    overflowWrap: 'anywhere',
    fontWeight: 500,
    '& > svg': { flexShrink: 0, marginTop: 2 },
  },
});

/** A state with icon, text and colour. */
export const StatusLabel = (props: {
  tone: Tone;
  children: ReactNode;
  plain?: boolean;
  /** Set this if the text is a whole sentence. */
  sentence?: boolean;
}) => {
  const { tone, plain, sentence, children } = props;
  const classes = useStyles();
  const theme = useTheme();
  return (
    <span
      className={`${classes.label} ${sentence ? classes.sentence : ''}`}
      style={{
        color: toneColor(theme, tone),
        ...(!plain && {
          background: toneTint(theme, tone),
          padding: '2px 10px 2px 8px',
        }),
      }}
    >
      <ToneIcon tone={tone} />
      <span>{children}</span>
    </span>
  );
};
