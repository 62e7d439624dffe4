import { useRef } from 'react';
import { type FieldProps, isChange, getLinkedValues } from './fieldProps';
import { useReveal } from './Fold';
import { useDerivedValue } from './useDerivedValue';

/**
 * Lets the name of something new follow its title, until the user edits it. `suggestion` is undefined while it's unknown,
 * and empty if the title gives no name. Returns the handler for edits.
 */
export function useSuggestedName(
  props: FieldProps<string>,
  suggestion: string | undefined,
): (name: string) => void {
  const { formData, onChange } = props;
  const linked = getLinkedValues(props);
  const followsTitle = useRef<boolean>();
  if (isChange(linked)) followsTitle.current = false;
  // After Back or a reload, the name is prefilled, and only the basis shows
  // whether the resource is new.
  if (suggestion !== undefined)
    followsTitle.current ??=
      !formData || (Boolean(linked.basis) && formData === suggestion);
  const name = followsTitle.current ? suggestion || undefined : formData;
  useDerivedValue(props, name);
  useReveal(!name && suggestion !== undefined && linked.title !== undefined);
  return edited => {
    followsTitle.current = false;
    onChange(edited || undefined);
  };
}
