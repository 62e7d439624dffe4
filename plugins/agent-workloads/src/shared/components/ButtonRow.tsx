import type { HTMLAttributes } from 'react';

const ROW = {
  display: 'flex',
  flexWrap: 'wrap',
  alignItems: 'center',
} as const;

/** Buttons, links or labels in a row that wraps. `gap` is in pixels. */
export const ButtonRow = ({
  gap = 8,
  style,
  ...rest
}: HTMLAttributes<HTMLElement> & { gap?: number }) => (
  <div {...rest} style={{ ...ROW, rowGap: 6, columnGap: gap, ...style }} />
);
