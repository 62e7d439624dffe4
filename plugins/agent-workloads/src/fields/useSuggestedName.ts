import { useRef } from 'react';
import { type FieldProps, isChange, placeOf } from './fieldProps';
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
  const place = placeOf(props);
  const follows = useRef<boolean>();
  if (isChange(place)) follows.current = false;
  // After Back or a reload, the name is already there. Only the basis tells that it's that of something new.
  if (suggestion !== undefined)
    follows.current ??=
      !formData || (Boolean(place.basis) && formData === suggestion);
  const name = follows.current ? suggestion || undefined : formData;
  useDerivedValue(props, name);
  useReveal(!name && suggestion !== undefined && place.title !== undefined);
  return edited => {
    follows.current = false;
    onChange(edited || undefined);
  };
}
