import { useCallback, useState } from 'react';

/** Collects the keys of images that are missing now, as reported by the parts of a page. */
export function useMissingImages(): {
  missing: ReadonlySet<string>;
  onMissing(key: string, isMissing: boolean): void;
} {
  const [missing, setMissing] = useState<ReadonlySet<string>>(new Set());
  const onMissing = useCallback((key: string, isMissing: boolean) => {
    setMissing(before => {
      const others = [...before].filter(each => each !== key);
      return new Set(isMissing ? [...others, key] : others);
    });
  }, []);
  return { missing, onMissing };
}
