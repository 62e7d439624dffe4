import { useState } from 'react';
import TextField from '@material-ui/core/TextField';
import Autocomplete from '@material-ui/lab/Autocomplete';
import { useText } from '../shared/hooks/useText';
import { timeZoneOf } from './timeZone';

const ZONES = ['Etc/UTC', ...Intl.supportedValuesOf('timeZone')];

/** A time zone, chosen or typed in any letter case. Keeps a text that names none, and says so. */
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
        // The list reports its own start, too.
        if (!event) return;
        setTyped(text);
        onChange(timeZoneOf(text) ?? text);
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
