import { type Dispatch, type SetStateAction, useEffect, useState } from 'react';

type Viewed = Readonly<Record<number, boolean>>;

/** Which files of a diff the user has viewed, by their index. With its digest, the browser's tab remembers them. */
export function useViewedFiles(
  sha256: string | undefined,
): [Viewed, Dispatch<SetStateAction<Viewed>>] {
  const key = sha256 && `agent-workloads.viewed/${sha256}`;
  const [viewed, setViewed] = useState<Viewed>(() => {
    try {
      return { ...JSON.parse((key && sessionStorage.getItem(key)) || '{}') };
    } catch {
      return {};
    }
  });
  useEffect(() => {
    try {
      if (key) sessionStorage.setItem(key, JSON.stringify(viewed));
    } catch {
      // Without storage, the marks last until the page is left.
    }
  }, [key, viewed]);
  return [viewed, setViewed];
}
