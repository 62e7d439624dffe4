import { useId, useState } from 'react';
import { EntityDisplayName } from '@backstage/plugin-catalog-react';
import Chip from '@material-ui/core/Chip';
import TextField from '@material-ui/core/TextField';
import Autocomplete from '@material-ui/lab/Autocomplete';
import { usePeople } from '../hooks/usePeople';
import type { PeopleFilter } from '../format/people';
import { useText } from '../hooks/useText';
import { RefText } from './RefText';
import { EVERYBODY, formatLauncher } from '../format/formatLauncher';

/** Selects users and groups of the catalog. */
export const PeoplePicker = (props: {
  id?: string;
  label: string;
  required?: boolean;
  disabled?: boolean;
  /** Marks the field as invalid when the message is shown elsewhere. */
  isInvalid?: boolean;
  /** Entity refs. */
  value: readonly string[];
  filter: PeopleFilter;
  /** Refs that nobody can choose. */
  excludedRefs?: readonly string[];
  /** Also offers `*`, for every signed-in user. */
  withEverybody?: boolean;
  help?: string;
  problem?: string;
  openOnFocus?: boolean;
  onChange(refs: string[]): void;
}) => {
  const { label, value, filter, excludedRefs = [], onChange } = props;
  const { help, problem, openOnFocus } = props;
  const t = useText();
  const ownId = useId();
  const { id = ownId, required, disabled, isInvalid = false } = props;
  // The catalog is not asked before somebody opens the list.
  const [text, setText] = useState<string>();
  const people = usePeople(filter, text);
  const failure = people.error?.message;
  const renderName = (ref: string) =>
    props.withEverybody ? (
      <RefText withoutLinks text={formatLauncher(t, ref)} />
    ) : (
      <EntityDisplayName entityRef={ref} hideIcon disableTooltip />
    );
  const offersEverybody =
    props.withEverybody &&
    formatLauncher(t, EVERYBODY)
      .toLowerCase()
      .includes(text?.toLowerCase() ?? '');
  const options = [
    ...(offersEverybody ? [EVERYBODY] : []),
    ...(people.data ?? []).filter(ref => !excludedRefs.includes(ref)),
  ];
  return (
    <Autocomplete
      multiple
      id={id}
      // Screen readers need it, and the library sets only its older name.
      aria-controls={`${id}-popup`}
      size="small"
      disabled={disabled}
      openOnFocus={openOnFocus}
      value={[...value]}
      options={options}
      // The catalog has filtered them.
      filterOptions={all => all}
      filterSelectedOptions
      // Enter then selects the only match.
      autoHighlight={Boolean(text) && options.length === 1}
      loading={people.data === undefined}
      loadingText={t('common.loading')}
      noOptionsText={t('list.filter.noValues')}
      inputValue={text ?? ''}
      onOpen={() => setText(typed => typed ?? '')}
      onInputChange={(event, typed) => event && setText(typed)}
      onChange={(_, refs) => onChange(refs)}
      renderOption={renderName}
      renderTags={(refs, tagProps) =>
        refs.map((ref, index) => (
          <Chip
            key={ref}
            size="small"
            label={renderName(ref)}
            {...tagProps({ index })}
          />
        ))
      }
      renderInput={params => (
        <TextField
          {...params}
          label={label}
          // Selected entities are chips, so native validation would treat the
          // input as empty.
          required={required && value.length === 0}
          InputLabelProps={{ ...params.InputLabelProps, required }}
          error={isInvalid || (problem ?? failure) !== undefined}
          helperText={problem ?? failure ?? help}
        />
      )}
    />
  );
};
