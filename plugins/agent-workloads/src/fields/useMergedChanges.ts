import { useRef } from 'react';
import type { FormField } from './listFormFields';

type Props = Pick<FormField, 'formData' | 'onChange'>;

/**
 * Returns an `onChange` that keeps every change between two renders. Each field reports all answers of the last render
 * with its own, so a field that fills itself in would undo a click that came just before.
 */
export function useMergedChanges({
  formData,
  onChange,
}: Props): Props['onChange'] {
  const latest = useRef(formData);
  latest.current = formData;
  return (answers, ...rest) => {
    const changed = Object.entries(answers).filter(
      ([name, value]) => value !== formData?.[name],
    );
    latest.current = { ...latest.current, ...Object.fromEntries(changed) };
    onChange(latest.current, ...rest);
  };
}
