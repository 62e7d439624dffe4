import { useTheme } from '@material-ui/core/styles';
import {
  needsAttention,
  PreviousAttemptText,
} from '../gate/context/PreviousAttemptText';
import { Facts } from '../shared/components/Facts';
import { useText } from '../shared/hooks/useText';
import { toneColor } from '../shared/theme/toneColors';
import type { InboxRow } from './inboxRows';

/** Says how the attempts before a row's ended. The gate's page has their comments and values. */
export const PreviousAttemptsLine = ({ row }: { row: InboxRow }) => {
  const { workload, dossier } = row;
  const attempts = dossier?.previousAttempts ?? [];
  const t = useText();
  const theme = useTheme();
  if (workload.attempt === 1) return null;
  const color = attempts.some(needsAttention)
    ? toneColor(theme, 'blocked')
    : theme.palette.text.secondary;
  return (
    <div style={{ color, overflowWrap: 'anywhere' }}>
      {attempts.length === 0 &&
        t('gate.previous.title', { attempt: String(workload.attempt) })}
      <Facts
        items={attempts.map(previous => (
          <PreviousAttemptText workload={workload} previous={previous} />
        ))}
      />
    </div>
  );
};
