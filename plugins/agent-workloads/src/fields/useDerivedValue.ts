import { useEffect } from 'react';
import { flushSync } from 'react-dom';

/**
 * Gives a field a value that the user didn't enter.
 *
 * The form merges a change into the answers of its last render, so of two changes before the next render, it keeps only
 * the second. Each change is therefore rendered before the next is made. React allows that only outside of an effect.
 */
export function useDerivedValue<T>(
  {
    formData,
    onChange,
  }: { formData?: T; onChange(value: T | undefined): void },
  value: T | undefined,
): void {
  useEffect(() => {
    if (JSON.stringify(value) === JSON.stringify(formData)) return undefined;
    let isCurrent = true;
    queueMicrotask(() => {
      if (isCurrent) flushSync(() => onChange(value));
    });
    return () => {
      isCurrent = false;
    };
  });
}
