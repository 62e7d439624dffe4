import { useEffect, useState } from 'react';

/** A typical pause in typing. */
const DEBOUNCE_MS = 400;

/** Returns a value after it has not changed for a while, to avoid a request for every letter. */
export function useDebouncedValue<T>(value: T, delayMs = DEBOUNCE_MS): T {
  const [debounced, setDebounced] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => setDebounced(value), delayMs);
    return () => clearTimeout(timer);
  }, [value, delayMs]);
  return debounced;
}
