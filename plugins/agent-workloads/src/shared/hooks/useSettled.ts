import { useEffect, useState } from 'react';

/** How long people pause when they have typed a name. */
const PAUSE_MS = 400;

/** Returns a value after it has not changed for a while, to avoid a request for every letter. */
export function useSettled<T>(value: T, afterMs = PAUSE_MS): T {
  const [settled, setSettled] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), afterMs);
    return () => clearTimeout(timer);
  }, [value, afterMs]);
  return settled;
}
