import { type ReactNode, useRef } from 'react';
import { useInView } from '../hooks/useInView';

/** Shows plain text until it is scrolled into view. Links are slow to render, and a gate can have thousands. */
export const WhenInView = (props: { text: string; children: ReactNode }) => {
  const element = useRef<HTMLSpanElement>(null);
  const isSeen = useInView(element);
  return <span ref={element}>{isSeen ? props.children : props.text}</span>;
};
