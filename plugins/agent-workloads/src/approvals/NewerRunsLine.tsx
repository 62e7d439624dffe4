import { useTheme } from '@material-ui/core/styles';
import { hasPassed } from '../gate/context/newerRuns';
import { NewerRunText } from '../gate/context/NewerRunText';
import { OneLine } from '../shared/components/OneLine';
import { useText } from '../shared/hooks/useText';
import { toneColor } from '../shared/theme/toneColors';
import type { InboxRow } from './inboxRows';

const MAX_DIFFERENCES = 3;

/** Names the newest run that passed a row's gate, or else that waits there. The gate's page has the others. */
export const NewerRunsLine = ({ row }: { row: InboxRow }) => {
  const [run, ...others] = row.dossier?.context?.newerRuns ?? [];
  const t = useText();
  const theme = useTheme();
  if (!run) return null;
  const color = hasPassed(run)
    ? toneColor(theme, 'blocked')
    : theme.palette.text.secondary;
  return (
    <OneLine style={{ color }}>
      <strong>{t('gate.newer.label')}</strong>{' '}
      <NewerRunText
        workload={row.workload}
        run={run}
        maxDifferences={MAX_DIFFERENCES}
        isOneLine
      />
      {others.length > 0 && ` · ${t('approvals.moreNewer')}`}
    </OneLine>
  );
};
