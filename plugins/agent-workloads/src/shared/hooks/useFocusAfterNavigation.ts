import { type RefObject, useEffect, useRef } from 'react';
import { useNavigationType } from 'react-router-dom';

/** Moves the focus to the heading of a new page or form step, if the button or link that had the focus is gone. */
export function useFocusAfterNavigation<T extends HTMLElement>(): RefObject<T> {
  const element = useRef<T>(null);
  const arrived = useRef(useNavigationType() !== 'POP');
  useEffect(() => {
    if (arrived.current && document.activeElement === document.body) {
      element.current?.focus();
    }
  }, []);
  return element;
}
