import { useState } from 'react';
import TextField from '@material-ui/core/TextField';
import Autocomplete from '@material-ui/lab/Autocomplete';
import { useText } from '../shared/hooks/useText';
import { parseTimeZone } from './timeZone';

const ZONES = ['Etc/UTC', ...Intl.supportedValuesOf('timeZone')];

/** A case-insensitive time zone picker. Invalid input is kept and flagged. */
export const TimeZoneField = (props: {
  value: string;
  problem?: string;
  onChange(timeZone: string): void;
}) => {
  const { value, problem, onChange } = props;
  const t = useText();
  const [typed, setTyped] = useState(value);
  return (
    <Autocomplete
      freeSolo
      size="small"
      options={ZONES}
      inputValue={typed}
      onInputChange={(event, text) => {
        // Autocomplete also calls this on mount, without an event.
        if (!event) return;
        setTyped(text);
        onChange(parseTimeZone(text) ?? text);
      }}
      renderInput={params => (
        <TextField
          {...params}
          label={t('schedule.one.timeZone')}
          variant="outlined"
          error={problem !== undefined}
          helperText={problem ?? (typed === value ? undefined : value)}
        />
      )}
    />
  );
};
