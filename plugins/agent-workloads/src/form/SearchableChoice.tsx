import { type ReactNode, useId } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import TextField from '@material-ui/core/TextField';
import Autocomplete from '@material-ui/lab/Autocomplete';
import { useText } from '../shared/hooks/useText';
import { filterChoices } from './filterChoices';

const useStyles = makeStyles({
  // As in a dropdown, a choice can only be replaced.
  clearIndicator: { display: 'none' },
  option: { overflowWrap: 'anywhere' },
});

/** A dropdown with too many options to scroll through. */
export const SearchableChoice = (props: {
  label: string;
  value: string;
  options: ReadonlyArray<readonly [value: string, label: string]>;
  help?: ReactNode;
  problem?: string;
  required?: boolean;
  /** Set if the empty option stands for a default, which the field then shows. */
  placeholder?: string;
  onChange(value: string): void;
}) => {
  const { label, value, help, problem, required, onChange } = props;
  const t = useText();
  const classes = useStyles();
  const id = useId();
  const labels = new Map(props.options);
  const isChosen = labels.has(value) && Boolean(value || props.placeholder);
  return (
    <Autocomplete
      id={id}
      aria-controls={`${id}-popup`}
      classes={classes}
      fullWidth
      autoHighlight
      value={isChosen ? value : null}
      options={[...labels.keys()]}
      filterOptions={(_, { inputValue }) => filterChoices(labels, inputValue)}
      getOptionLabel={option => labels.get(option) ?? option}
      noOptionsText={t('launch.form.noMatch')}
      onChange={(_, option) => option !== null && onChange(option)}
      renderInput={params => (
        <TextField
          {...params}
          label={label}
          required={required}
          error={problem !== undefined}
          helperText={problem ?? help}
        />
      )}
    />
  );
};
