import type { ReactNode } from 'react';
import MenuItem from '@material-ui/core/MenuItem';
import { makeStyles } from '@material-ui/core/styles';
import TextField from '@material-ui/core/TextField';
import Alert from '@material-ui/lab/Alert';
import AlertTitle from '@material-ui/lab/AlertTitle';
import type { Gap } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Await } from '../shared/components/Await';
import { GapNotice } from '../shared/components/GapNotice';
import type { ServerQuery } from '../shared/hooks/useServerQuery';
import { AccessibleTheme } from '../shared/components/AccessibleTheme';
import { useText } from '../shared/hooks/useText';
import { type FieldProps, getTextFieldProps } from './fieldProps';
import { useDerivedValue } from './useDerivedValue';

/** A picker's options, given the form's other values. */
export type PickerOptions = {
  choices: Array<{
    value: string;
    title: string;
    /** A second line to tell similar choices apart. */
    detail?: ReactNode;
    disabled?: boolean;
  }>;
  /** Disables the picker, with a hint about which field to fill in first. */
  waitsFor?: string;
  /** Says why there are no choices, and what to do. */
  emptyState?: { title: string; text: ReactNode };
  /** Says that the value with which the form was opened no longer exists. The user must then choose its replacement. */
  gone?: string;
  gaps?: Gap[];
  help?: string;
};

const useStyles = makeStyles(theme => ({
  item: { display: 'block', whiteSpace: 'normal' },
  detail: {
    display: 'block',
    color: theme.palette.text.secondary,
    fontSize: '0.8125rem',
  },
  chosen: {
    display: 'flex',
    alignItems: 'center',
    flexWrap: 'wrap',
    columnGap: theme.spacing(1),
    whiteSpace: 'normal',
  },
}));

/**
 * A select with options from the backend. It auto-selects a sole option, and
 * clears a value that is no longer available. A disabled option that a link
 * prefilled is kept, so that validation can explain the problem.
 */
export function Picker<T>(
  props: FieldProps<string> & {
    query: ServerQuery<T>;
    labels: { title: string; help?: string; failed: string };
    getOptions(value: T): PickerOptions;
    /** Only selects, and shows nothing. */
    isHidden?: boolean;
  },
) {
  const { query, labels, getOptions, formData } = props;
  const t = useText();
  const data = query.data;
  useDerivedValue(
    props,
    data === undefined ? formData : selectValue(getOptions(data), formData),
  );
  if (props.isHidden) return null;
  return (
    <AccessibleTheme>
      <Await query={query} errorTitle={labels.failed} skeleton={56}>
        {value => {
          const { gaps = [], gone, ...offered } = getOptions(value);
          return (
            <>
              {gone && !formData && <Alert severity="warning">{gone}</Alert>}
              <Choices {...props} {...offered} />
              <GapNotice title={t('fields.gaps')} gaps={gaps} />
            </>
          );
        }}
      </Await>
    </AccessibleTheme>
  );
}

function selectValue(
  { choices, gone }: PickerOptions,
  current?: string,
): string | undefined {
  if (choices.some(({ value }) => value === current)) return current;
  const [first, second] = choices.filter(({ disabled }) => !disabled);
  return second || gone ? undefined : first?.value;
}

function Choices(
  props: FieldProps<string> &
    PickerOptions & { labels: { title: string; help?: string } },
) {
  const { choices, waitsFor, emptyState, help, labels, formData, onChange } =
    props;
  const classes = useStyles();
  if (emptyState && !waitsFor && choices.length === 0)
    return (
      <Alert severity="info">
        <AlertTitle>{emptyState.title}</AlertTitle>
        {emptyState.text}
      </Alert>
    );
  const textFieldProps = getTextFieldProps(props, labels);
  const chosen = choices.find(({ value }) => value === formData);
  const renderChoice = ({
    title,
    detail,
  }: PickerOptions['choices'][number]) => (
    <>
      <strong>{title}</strong>
      {detail && <span className={classes.detail}>{detail}</span>}
    </>
  );
  return (
    <TextField
      {...textFieldProps}
      select
      fullWidth
      disabled={textFieldProps.disabled || waitsFor !== undefined}
      helperText={waitsFor ?? help ?? textFieldProps.helperText}
      value={chosen?.value ?? ''}
      SelectProps={{
        // Screen readers read the label and the chosen option.
        labelId: `${textFieldProps.id}-label`,
        renderValue: () =>
          chosen && (
            <span className={classes.chosen}>{renderChoice(chosen)}</span>
          ),
      }}
      onChange={event => onChange(event.target.value)}
    >
      {choices.map(each => (
        <MenuItem key={each.value} value={each.value} disabled={each.disabled}>
          <span className={classes.item}>{renderChoice(each)}</span>
        </MenuItem>
      ))}
    </TextField>
  );
}
