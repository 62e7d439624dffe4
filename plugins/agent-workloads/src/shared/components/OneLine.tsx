import type { CSSProperties, HTMLAttributes } from 'react';

const STYLE: CSSProperties = {
  minWidth: 0,
  overflow: 'hidden',
  textOverflow: 'ellipsis',
  whiteSpace: 'nowrap',
};

/** Cuts its content off at the end of the line, and then shows all of its text on hover. */
export const OneLine = ({ style, ...rest }: HTMLAttributes<HTMLDivElement>) => (
  <div
    {...rest}
    style={{ ...STYLE, ...style }}
    onMouseEnter={({ currentTarget: line }) => {
      const isCut = line.scrollWidth > line.clientWidth;
      line.title = isCut ? (line.textContent ?? '') : '';
    }}
  />
);
