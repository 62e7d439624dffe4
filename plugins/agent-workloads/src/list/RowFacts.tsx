import type { ReactNode } from 'react';
import { Facts } from '../shared/components/Facts';
import { Muted } from '../shared/components/Muted';

/** The line below a row's title. It starts with the target, because the runs of a batch share their title. */
export const RowFacts = ({
  target,
  items,
  as = 'div',
}: {
  target?: string;
  items: readonly ReactNode[];
  as?: 'div' | 'span';
}) => (
  <Muted as={as}>
    <Facts
      items={[
        target && (
          <strong>{target.replace(/^component:(default\/)?/, '')}</strong>
        ),
        ...items,
      ]}
    />
  </Muted>
);
