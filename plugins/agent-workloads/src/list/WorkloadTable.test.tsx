import { act, screen } from '@testing-library/react';
import { renderInTestApp } from '@backstage/test-utils';
import { useState } from 'react';
import { aWorkload } from '../../dev/examples';
import { linksBelow } from '../shared/hooks/useLinks';
import { WorkloadTable } from './WorkloadTable';

const NOW = Date.now();
const ROWS = Array.from({ length: 100 }, (_, i) =>
  aWorkload(NOW, {
    name: `run-${i}`,
    uid: `u${i}`,
    owner: undefined,
    phase: 'Running',
    gates: [],
  }),
);

describe('WorkloadTable', () => {
  it('draws only the row that changed', async () => {
    const links = linksBelow('/agent-workloads');
    // Each rendered row calls `links.workload`, so this counts rendered rows.
    const drawn = jest.spyOn(links, 'workload');
    let refresh = (_: typeof ROWS) => {};
    const Page = () => {
      const [workloads, setWorkloads] = useState(ROWS);
      refresh = setWorkloads;
      return <WorkloadTable workloads={workloads} links={links} />;
    };
    await renderInTestApp(<Page />);
    expect(drawn.mock.calls.length).toBeGreaterThanOrEqual(100);
    drawn.mockClear();
    const progress = { done: 4, total: 5 };
    act(() =>
      refresh(ROWS.map((row, i) => (i === 7 ? { ...row, progress } : row))),
    );
    expect(screen.getByText('4/5')).toBeInTheDocument();
    expect(new Set(drawn.mock.calls.map(([{ name }]) => name))).toEqual(
      new Set(['run-7']),
    );
  });
});
