import { useEffect } from 'react';
import { useText } from '../hooks/useText';

/** Sets the title of the browser tab while it is rendered. */
export const TabTitle = ({ children }: { children: string }) => {
  const title = `${children} · ${useText()('common.title')}`;
  useEffect(() => {
    const before = document.title;
    document.title = title;
    return () => {
      document.title = before;
    };
  }, [title]);
  return null;
};
