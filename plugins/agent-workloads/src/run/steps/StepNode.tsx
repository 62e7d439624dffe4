import { type CSSProperties, memo } from 'react';
import { makeStyles, useTheme } from '@material-ui/core/styles';
import { BOX_HEIGHT, BOX_WIDTH } from './stepGraph';
import type { Tone } from '../../shared/theme/tone';
import { Elapsed } from '../../shared/components/Times';
import { toneColor, toneTint } from '../../shared/theme/toneColors';
import { ToneIcon } from '../../shared/components/ToneIcon';

const useStyles = makeStyles(theme => ({
  box: {
    position: 'absolute',
    width: BOX_WIDTH,
    height: BOX_HEIGHT,
    display: 'flex',
    flexDirection: 'column',
    justifyContent: 'center',
    gap: 3,
    padding: theme.spacing(0, 1.5),
    font: 'inherit',
    textAlign: 'left',
    cursor: 'pointer',
    color: theme.palette.text.primary,
    backgroundColor: theme.palette.background.paper,
    backgroundImage: 'linear-gradient(var(--tint), var(--tint))',
    border: '1px solid var(--tone)',
    borderLeftWidth: 4,
    borderRadius: 6,
    '&[aria-pressed=true]': { boxShadow: '0 0 0 2px var(--tone)' },
    '&:focus-visible': {
      outline: `3px solid ${theme.palette.primary.main}`,
      outlineOffset: 2,
    },
  },
  idle: {
    backgroundImage: 'none',
    borderStyle: 'dashed',
    borderLeftWidth: 1,
  },
  gate: { borderRadius: 20 },
  /* Looks like a pile, because the box has more than one step. */
  many: { borderRightWidth: 4, borderRightStyle: 'double' },
  line: {
    display: 'block',
    overflow: 'hidden',
    textOverflow: 'ellipsis',
    whiteSpace: 'nowrap',
  },
  name: { fontSize: 14, fontWeight: 600, lineHeight: 1.3 },
  state: {
    display: 'flex',
    alignItems: 'center',
    gap: 5,
    fontSize: 12.5,
    color: 'var(--tone)',
    whiteSpace: 'nowrap',
  },
  quiet: { fontSize: 12.5, color: theme.palette.text.secondary },
  time: { marginLeft: 'auto', fontVariantNumeric: 'tabular-nums' },
}));

type Props = {
  id: string;
  x: number;
  y: number;
  /** Style besides the colour. */
  variant?: 'gate' | 'many';
  tone: Tone;
  name: string;
  state: string;
  /** Why the step can't start, or the other states in a box with many steps. */
  rest?: string;
  startedAt?: string;
  finishedAt?: string;
  chosen: boolean;
  onChoose(id: string): void;
};

/** One box of the drawing. Its props are primitive values, so that `memo` renders only changed boxes. */
export const StepNode = memo((props: Props) => {
  const { tone, variant, name, startedAt } = props;
  const classes = useStyles();
  const variantClasses = [
    variant && classes[variant],
    tone === 'idle' && classes.idle,
  ];
  const theme = useTheme();
  return (
    <button
      type="button"
      className={[classes.box, ...variantClasses].filter(Boolean).join(' ')}
      style={
        {
          left: props.x,
          top: props.y,
          '--tone': toneColor(theme, tone),
          '--tint': toneTint(theme, tone),
        } as CSSProperties
      }
      aria-pressed={props.chosen}
      // The box has no room for long texts.
      title={props.rest ? `${name}: ${props.rest}` : name}
      onClick={() => props.onChoose(props.id)}
    >
      <span className={`${classes.line} ${classes.name}`}>{name}</span>
      <span className={classes.state}>
        <ToneIcon tone={tone} />
        {props.state}{' '}
        {startedAt && (
          <span className={`${classes.quiet} ${classes.time}`}>
            <Elapsed from={startedAt} to={props.finishedAt} />
          </span>
        )}
      </span>
      {props.rest && (
        <span className={`${classes.line} ${classes.quiet}`}>{props.rest}</span>
      )}
    </button>
  );
});
