import { useTheme } from '@material-ui/core/styles';
import { hasPassed, type NewerRun } from '../gate/context/newerRuns';
import { useText } from '../shared/hooks/useText';
import { toneColor } from '../shared/theme/toneColors';

/** Says that a newer run passed a row's gate, or else that one waits there. The gate's page names them. */
export const NewerRunsNote = ({ runs }: { runs: readonly NewerRun[] }) => {
  const t = useText();
  const theme = useTheme();
  const passed = runs.filter(hasPassed);
  const toKind = (some: readonly NewerRun[]) =>
    some.some(({ order }) => !order) ? 'newer' : 'other';
  return passed.length > 0 ? (
    <strong style={{ color: toneColor(theme, 'blocked') }}>
      {t(`approvals.passed.${toKind(passed)}`)}
    </strong>
  ) : (
    <span style={{ color: theme.palette.text.secondary }}>
      {t(`approvals.alsoWaiting.${toKind(runs)}`)}
    </span>
  );
};
