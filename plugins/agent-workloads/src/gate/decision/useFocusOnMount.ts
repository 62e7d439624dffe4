import { type RefObject, useEffect, useRef } from 'react';

/** Moves the focus to an element that replaces the focused button or form. */
export function useFocusOnMount<T extends HTMLElement>(): RefObject<T> {
  const element = useRef<T>(null);
  useEffect(() => element.current?.focus(), []);
  return element;
}
