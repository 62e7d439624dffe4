import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useTheme } from '@material-ui/core/styles';
import { getDuration } from '../shared/format/time';
import { useNow } from '../shared/hooks/useNow';
import { useTimeFormat } from '../shared/hooks/useTimeFormat';
import { getRunTone } from '../shared/theme/tone';
import { toneColor } from '../shared/theme/toneColors';

const ROW = {
  display: 'grid',
  gridTemplateColumns: '104px 1fr',
  alignItems: 'center',
  fontVariantNumeric: 'tabular-nums',
};

/** Only finished runs count, because one that hangs or waits at a gate would flatten all other bars. */
export const findLongestDuration = (runs: readonly WorkloadSummary[]): number =>
  Math.max(
    1,
    ...runs.map(run => getDuration(run.startedAt, run.finishedAt, 0) ?? 0),
  );

/** A run's duration as text, and as a bar that is full at `longest` milliseconds. */
export function DurationBar(props: { run: WorkloadSummary; longest: number }) {
  const { run, longest } = props;
  const theme = useTheme();
  const timeFormat = useTimeFormat();
  const now = useNow(run.finishedAt ? 60_000 : 1000);
  const ms = getDuration(run.startedAt, run.finishedAt, now);
  const hasEnded = ['Completed', 'Failed', 'Rejected'].includes(run.state);
  if (ms === undefined || (hasEnded && !run.finishedAt)) return null;
  return (
    <div style={ROW}>
      {timeFormat.duration(ms)}
      <div
        aria-hidden
        style={{
          width: `${Math.min(100, (100 * ms) / longest)}%`,
          minWidth: 3,
          // Unlike a background, a border stays visible with forced colors and in print.
          borderTop: `8px solid ${toneColor(theme, getRunTone(run))}`,
          borderRadius: 2,
        }}
      />
    </div>
  );
}
