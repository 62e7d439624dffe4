import { Facts } from '../shared/components/Facts';
import { MarkedValue } from '../shared/components/MarkedValue';
import { Muted } from '../shared/components/Muted';
import type { RowValues } from './rowValues';

export const ValueFacts = ({ values }: { values: RowValues }) => (
  <span style={{ overflowWrap: 'anywhere' }}>
    <Facts
      items={[...values].map(([name, value]) => (
        <>
          <Muted>{name}:</Muted>{' '}
          <bdi>
            <MarkedValue value={value} />
          </bdi>
        </>
      ))}
    />
  </span>
);
