import { type RefObject, useLayoutEffect, useRef, useState } from 'react';
import { useIsNarrow } from '../../shared/hooks/useIsNarrow';

const MARGIN = 16;
/** On a phone, Backstage's navigation covers the bottom of the window. */
const NAVIGATION_HEIGHT = 56;

/** The room between the top of an element and the bottom of the first screen, as a CSS length. It can be negative. */
export function useFreeHeight(): [RefObject<HTMLDivElement>, string] {
  const element = useRef<HTMLDivElement>(null);
  const [top, setTop] = useState(0);
  const isNarrow = useIsNarrow();
  // Notices and controls above the element come and go, so each render measures.
  useLayoutEffect(() => {
    const measure = () => setTop(getPageTop(element.current));
    measure();
    if (!window.ResizeObserver) return undefined;
    const observer = new ResizeObserver(measure);
    observer.observe(
      element.current?.closest('[role=tabpanel]')?.parentElement ??
        document.body,
    );
    return () => observer.disconnect();
  });
  const taken = top + MARGIN + (isNarrow ? NAVIGATION_HEIGHT : 0);
  return [element, `calc(100dvh - ${taken}px)`];
}

/** Unlike a bounding box, this doesn't depend on how far the page is scrolled. */
function getPageTop(element: Element | null): number {
  return element instanceof HTMLElement
    ? element.offsetTop + getPageTop(element.offsetParent)
    : 0;
}
