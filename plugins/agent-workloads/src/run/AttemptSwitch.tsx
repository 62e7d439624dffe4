import MenuItem from '@material-ui/core/MenuItem';
import TextField from '@material-ui/core/TextField';
import type { AttemptSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useText } from '../shared/hooks/useText';
import { getStateText } from '../shared/theme/tone';

/** Selects the attempt to show. */
export const AttemptSwitch = (props: {
  attempts: readonly AttemptSummary[];
  target?: string;
  value: number;
  onChange(attempt: number): void;
}) => {
  const { attempts, target, value, onChange } = props;
  const t = useText();
  const formatAttempt = (one: AttemptSummary) =>
    t('workload.meta.attemptOf', {
      attempt: String(one.attempt),
      state: t(getStateText({ ...one, target })),
    });
  const shown = attempts.find(({ attempt }) => attempt === value);
  return (
    <TextField
      select
      size="small"
      // It stands in a line of text.
      variant="standard"
      value={value}
      InputProps={{
        style: { color: 'inherit', font: 'inherit' },
        disableUnderline: true,
      }}
      SelectProps={{
        SelectDisplayProps: {
          'aria-label': shown && formatAttempt(shown),
        } as object,
      }}
      onChange={event => onChange(Number(event.target.value))}
    >
      {attempts.map(each => (
        <MenuItem key={each.attempt} value={each.attempt}>
          {formatAttempt(each)}
        </MenuItem>
      ))}
    </TextField>
  );
};
