import { type ReactNode, Fragment } from 'react';

/** Facts in one line, with dots between them. Leaves out the empty ones. */
export const Facts = ({ items }: { items: readonly ReactNode[] }) =>
  items.map(
    (item, index) =>
      item && (
        <Fragment key={index}>
          {items.slice(0, index).some(Boolean) && ' · '}
          <span>{item}</span>
        </Fragment>
      ),
  );
