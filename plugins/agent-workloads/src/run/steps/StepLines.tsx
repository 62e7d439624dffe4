import { memo } from 'react';
import { useTheme } from '@material-ui/core/styles';
import type { DrawnLine } from './stepGraph';
import { toneColor } from '../../shared/theme/toneColors';

type Props = { width: number; height: number; lines: readonly DrawnLine[] };

/**
 * Lines between the steps. They are only a few SVG paths, however many lines there are. Hidden from screen readers,
 * which read the steps in order.
 */
export const StepLines = memo(
  (props: Props & { isLive(line: DrawnLine): boolean }) => {
    const theme = useTheme();
    const idleColor = theme.palette.type === 'dark' ? '#7a8089' : '#9aa0a6';
    const live = props.lines.filter(props.isLive);
    const others = props.lines.filter(line => !props.isLive(line));
    return (
      <svg
        aria-hidden
        width={props.width}
        height={props.height}
        style={{ position: 'absolute', pointerEvents: 'none' }}
      >
        <Lines lines={others} color={idleColor} />
        <Lines lines={live} color={toneColor(theme, 'running')} dashes="6 4" />
      </svg>
    );
  },
);

function Lines(props: {
  lines: readonly DrawnLine[];
  color: string;
  dashes?: string;
}) {
  const { lines, color, dashes } = props;
  return (
    <>
      <path
        d={lines.map(({ line }) => line).join('')}
        fill="none"
        stroke={color}
        strokeWidth={1.5}
        strokeDasharray={dashes}
      />
      <path d={lines.map(({ head }) => head).join('')} fill={color} />
    </>
  );
}
