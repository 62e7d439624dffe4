import TextField from '@material-ui/core/TextField';

/** A small list to choose one value from. */
export const CompactSelect = (props: {
  label: string;
  value: string;
  options: ReadonlyArray<{ value: string; label: string }>;
  /** Takes the width that its options need. */
  isWide?: boolean;
  onChange(value: string): void;
}) => (
  <TextField
    select
    label={props.label}
    value={props.value}
    // The browser's own list works on phones and with many steps.
    SelectProps={{ native: true }}
    inputProps={{ 'aria-label': props.label }}
    onChange={event => props.onChange(event.target.value)}
    style={{ maxWidth: props.isWide ? '100%' : 260 }}
  >
    {props.options.map(({ value, label }) => (
      <option key={value} value={value}>
        {label}
      </option>
    ))}
  </TextField>
);
