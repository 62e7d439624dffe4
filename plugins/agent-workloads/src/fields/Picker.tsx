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
import { Readable } from '../shared/components/Readable';
import { useText } from '../shared/hooks/useText';
import { type FieldProps, frameOf } from './fieldProps';
import { useDerivedValue } from './useDerivedValue';

/** What a field offers for the other answers in the form. */
export type Offer = {
  choices: Array<{
    value: string;
    title: string;
    /** A second line to tell similar choices apart. */
    detail?: ReactNode;
    disabled?: boolean;
  }>;
  /** The field that people must fill in first. */
  waitsFor?: string;
  /** Says why there are no choices, and what to do. */
  nothing: { title: string; text: string };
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
 * Offers what the portal knows. Selects the only choice, and clears a value that is no longer a choice. A link may choose
 * a disabled one: the form then says what is wrong with it.
 */
export function Picker<T>(
  props: FieldProps<string> & {
    query: ServerQuery<T>;
    own: { title: string; help?: string; failed: string };
    offer(value: T): Offer;
    /** Only selects, and shows nothing. */
    isHidden?: boolean;
  },
) {
  const { query, own, offer, formData } = props;
  const t = useText();
  const data = query.data;
  useDerivedValue(
    props,
    data === undefined ? formData : selectValue(offer(data), formData),
  );
  if (props.isHidden) return null;
  return (
    <Readable>
      <Await query={query} failed={own.failed} skeleton={56}>
        {value => {
          const { gaps = [], ...offered } = offer(value);
          return (
            <>
              <Choices {...props} {...offered} />
              <GapNotice title={t('fields.gaps')} gaps={gaps} />
            </>
          );
        }}
      </Await>
    </Readable>
  );
}

function selectValue({ choices }: Offer, current?: string): string | undefined {
  if (choices.some(({ value }) => value === current)) return current;
  const [first, second] = choices.filter(({ disabled }) => !disabled);
  return second ? undefined : first?.value;
}

function Choices(
  props: FieldProps<string> & Offer & { own: { title: string; help?: string } },
) {
  const { choices, waitsFor, nothing, help, own, formData, onChange } = props;
  const classes = useStyles();
  if (!waitsFor && choices.length === 0)
    return (
      <Alert severity="info">
        <AlertTitle>{nothing.title}</AlertTitle>
        {nothing.text}
      </Alert>
    );
  const frame = frameOf(props, own);
  const chosen = choices.find(({ value }) => value === formData);
  const text = ({ title, detail }: Offer['choices'][number]) => (
    <>
      <strong>{title}</strong>
      {detail && <span className={classes.detail}>{detail}</span>}
    </>
  );
  return (
    <TextField
      {...frame}
      select
      fullWidth
      disabled={frame.disabled || waitsFor !== undefined}
      helperText={waitsFor ?? help ?? frame.helperText}
      value={chosen?.value ?? ''}
      SelectProps={{
        // Screen readers read the label and the chosen option.
        labelId: `${frame.id}-label`,
        renderValue: () =>
          chosen && <span className={classes.chosen}>{text(chosen)}</span>,
      }}
      onChange={event => onChange(event.target.value)}
    >
      {choices.map(each => (
        <MenuItem key={each.value} value={each.value} disabled={each.disabled}>
          <span className={classes.item}>{text(each)}</span>
        </MenuItem>
      ))}
    </TextField>
  );
}
