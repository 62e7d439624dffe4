import { useMemo, useRef } from 'react';
import TextField from '@material-ui/core/TextField';
import Autocomplete from '@material-ui/lab/Autocomplete';
import { toSearchText } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { OptionSearch } from '../hooks/useOptionSearch';
import { useSearchProps } from '../hooks/useSearchProps';
import { useText } from '../hooks/useText';

/** A value, with a label for people. */
export type PickerOption = { value: string; label: string };

/** Selects one value. Typing narrows the options. */
export const ValuePicker = (props: {
  label: string;
  value?: string;
  options: readonly PickerOption[];
  /** Replaces `options` in the list, if the server has more than fit into it. */
  search?: OptionSearch<PickerOption>;
  required?: boolean;
  className?: string;
  onOpen?(): void;
  onChange(value: string | undefined): void;
}) => {
  const { label, value, options, search, className, onOpen, onChange } = props;
  const t = useText();
  const known = options.find(each => each.value === value);
  const picked = useRef<PickerOption>();
  const chosenLabel = (
    known ?? (picked.current?.value === value ? picked.current : undefined)
  )?.label;
  // Autocomplete replaces what the user is typing whenever it gets another object.
  const chosen = useMemo(
    () => (value ? { value, label: chosenLabel ?? value } : null),
    [value, chosenLabel],
  );
  return (
    <Autocomplete
      {...useSearchProps(search, t('list.filter.noValues'))}
      size="small"
      className={className}
      value={chosen}
      options={chosen && !known ? [chosen, ...options] : [...options]}
      getOptionLabel={option => option.label}
      getOptionSelected={(option, other) => option.value === other.value}
      filterOptions={
        search && (all => (search.text ? findOptions(search) : all))
      }
      onOpen={onOpen}
      onChange={(_, option) => {
        picked.current = option ?? undefined;
        onChange(option?.value);
      }}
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

function findOptions({
  items,
  text,
}: OptionSearch<PickerOption>): PickerOption[] {
  const words = toSearchText(text).split(' ');
  return items.filter(({ value, label }) => {
    const all = toSearchText(`${label} ${value}`);
    return words.every(word => all.includes(word));
  });
}
