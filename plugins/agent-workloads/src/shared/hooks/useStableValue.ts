import { useMemo, useRef } from 'react';
import { replaceEqualDeep } from '@tanstack/react-query';

/** Returns the old value while the new one is the same, so that memoized results stay valid. */
export function useStableValue<T>(
  value: T,
  isSame: (a: T, b: T) => boolean,
): T {
  const previous = useRef(value);
  if (!isSame(previous.current, value)) {
    previous.current = value;
  }
  return previous.current;
}

/** Computes a value and keeps the unchanged parts of the last one, so that memoized components don't render again. */
export function useStructuralMemo<I, T>(input: I, compute: (input: I) => T): T {
  const previous = useRef<T>();
  return useMemo(() => {
    previous.current = replaceEqualDeep(previous.current, compute(input));
    return previous.current;
  }, [input, compute]);
}

/** Returns the last defined value, so that numbers don't disappear while new ones load. */
export function useLastValue<T>(value: T | undefined): T | undefined {
  const last = useRef<T>();
  if (value !== undefined) {
    last.current = value;
  }
  return value ?? last.current;
}
