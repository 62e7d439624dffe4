import TextField from '@material-ui/core/TextField';
import Autocomplete from '@material-ui/lab/Autocomplete';
import { useText } from '../hooks/useText';

/** A value, with a label for people. */
export type PickerOption = { value: string; label: string };

/** Selects one value. Typing narrows the options. */
export const ValuePicker = (props: {
  label: string;
  value?: string;
  options: readonly PickerOption[];
  required?: boolean;
  className?: string;
  onOpen?(): void;
  onChange(value: string | undefined): void;
}) => {
  const { label, value, options, className, onOpen, onChange } = props;
  const t = useText();
  const known = options.find(each => each.value === value);
  const chosen = value ? known ?? { value, label: value } : null;
  return (
    <Autocomplete
      size="small"
      className={className}
      value={chosen}
      options={chosen && !known ? [chosen, ...options] : [...options]}
      getOptionLabel={option => option.label}
      getOptionSelected={(option, other) => option.value === other.value}
      noOptionsText={t('list.filter.noValues')}
      onOpen={onOpen}
      onChange={(_, option) => onChange(option?.value)}
      renderOption={option => (
        <span title={option.value} style={{ overflowWrap: 'anywhere' }}>
          {option.label}
        </span>
      )}
      renderInput={params => (
        <TextField {...params} label={label} required={props.required} />
      )}
    />
  );
};
