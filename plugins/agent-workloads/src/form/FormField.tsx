import { type ReactNode, type Ref, useId } from 'react';
import MenuItem from '@material-ui/core/MenuItem';
import { useTheme } from '@material-ui/core/styles';
import TextField from '@material-ui/core/TextField';

const PRIVATE = {
  autoComplete: 'off',
  autoCorrect: 'off',
  autoCapitalize: 'off',
  spellCheck: false,
};

/** One field of a form. With `options` it is a select. */
export const FormField = (props: {
  label: string;
  value: string;
  help?: ReactNode;
  problem?: string;
  /** Appears with the help or the problem, and blocks nothing. */
  warning?: ReactNode;
  /** Keeps the text from the browser's history, dictionary and spell checker. */
  isPrivate?: boolean;
  endAdornment?: ReactNode;
  inputRef?: Ref<HTMLElement>;
  required?: boolean;
  multiline?: boolean;
  /** The initial height of a multiline field. */
  minRows?: number;
  placeholder?: string;
  className?: string;
  type?: 'time' | 'date';
  /** Type of the keyboard on phones. */
  inputMode?: 'numeric' | 'decimal';
  options?: ReadonlyArray<readonly [value: string, label: ReactNode]>;
  onChange(value: string): void;
}) => {
  const { label, value, help, problem, options, inputMode, onChange, ...more } =
    props;
  const { minRows = 3, warning, isPrivate, endAdornment, ...rest } = more;
  const id = useId();
  const isInvalid = problem !== undefined;
  const colorScheme = useTheme().palette.type;
  return (
    <TextField
      {...rest}
      id={id}
      fullWidth
      label={label}
      value={value}
      select={options !== undefined}
      minRows={rest.multiline ? minRows : undefined}
      maxRows={rest.multiline ? 12 : undefined}
      // Makes the native time and date pickers follow the theme.
      inputProps={{
        inputMode,
        style: { colorScheme },
        ...(isPrivate && PRIVATE),
      }}
      InputProps={endAdornment ? { endAdornment } : undefined}
      // Material UI doesn't set `aria-invalid` on a select.
      SelectProps={{
        displayEmpty: Boolean(rest.placeholder),
        SelectDisplayProps: { 'aria-invalid': isInvalid },
      }}
      error={isInvalid}
      helperText={
        warning ? (
          <>
            {warning}
            {problem ?? help}
          </>
        ) : (
          (problem ?? help)
        )
      }
      InputLabelProps={
        rest.placeholder || rest.type ? { shrink: true } : undefined
      }
      onChange={event => onChange(event.target.value)}
    >
      {options?.map(([option, text]) => (
        <MenuItem key={option} value={option}>
          {text}
        </MenuItem>
      ))}
    </TextField>
  );
};
