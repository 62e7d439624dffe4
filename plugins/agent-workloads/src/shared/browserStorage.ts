/**
 * Items that localStorage rejected, for example because it is full. They last
 * until the page closes.
 */
const memoryFallback = new Map<string, string>();
const listeners = new Set<() => void>();

/** Reads an item from localStorage or the in-memory fallback. */
export function getStoredItem(key: string): string | undefined {
  const stored = tryStorage(() => localStorage.getItem(key));
  return memoryFallback.get(key) ?? stored ?? undefined;
}

/** Stores an item, or removes it if `text` is undefined. */
export function setStoredItem(key: string, text: string | undefined): void {
  memoryFallback.delete(key);
  const isStored = tryStorage(() => {
    if (text !== undefined) localStorage.setItem(key, text);
    return text !== undefined;
  });
  if (!isStored) {
    // Also remove the old value after a failed write, so that it doesn't
    // reappear on reload.
    tryStorage(() => localStorage.removeItem(key));
    if (text !== undefined) memoryFallback.set(key, text);
  }
  listeners.forEach(listener => listener());
}

/** Lists the keys that start with `prefix`. */
export function listStoredKeys(prefix: string): readonly string[] {
  const stored = tryStorage(() => Object.keys(localStorage)) ?? [];
  return [...memoryFallback.keys(), ...stored].filter(key =>
    key.startsWith(prefix),
  );
}

/** Calls the listener when an item changes, in this tab or another. */
export function subscribeToStorage(listener: () => void): () => void {
  listeners.add(listener);
  window.addEventListener('storage', listener);
  return () => {
    listeners.delete(listener);
    window.removeEventListener('storage', listener);
  };
}

/** Browsers may refuse to store, e.g. in private windows. */
function tryStorage<T>(operation: () => T): T | undefined {
  try {
    return operation();
  } catch {
    return undefined;
  }
}
