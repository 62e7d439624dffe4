import { act, screen } from '@testing-library/react';
import { useState } from 'react';
import { aWorkload } from '../../dev/examples';
import { renderPages } from '../__testUtils__';
import { WorkloadTable } from './WorkloadTable';

const aRun = (name: string, objective = name) =>
  aWorkload(Date.now(), {
    name,
    objective,
    uid: name,
    owner: undefined,
    phase: 'Running',
    gates: [],
  });

describe('WorkloadTable', () => {
  it('draws only the row that changed', async () => {
    const drawn = new Set<string>();
    // Only a rendered row reads its pipeline's title.
    const rows = Array.from({ length: 100 }, (_, i) => {
      const run = aRun(`run-${i}`);
      return {
        ...run,
        pipeline: {
          ...run.pipeline,
          get title() {
            drawn.add(run.name);
            return 'Refunds';
          },
        },
      };
    });
    let refresh = (_: typeof rows) => {};
    const Page = () => {
      const [workloads, setWorkloads] = useState(rows);
      refresh = setWorkloads;
      return <WorkloadTable workloads={workloads} />;
    };
    await renderPages('', { pages: <Page /> });
    expect(drawn.size).toBe(100);
    drawn.clear();
    const progress = { done: 4, total: 5 };
    act(() =>
      refresh(rows.map((row, i) => (i === 7 ? { ...row, progress } : row))),
    );
    expect(screen.getByText('4/5')).toBeInTheDocument();
    expect([...drawn]).toEqual(['run-7']);
  });

  it('shows an ID only where two titles are equal', async () => {
    const runs = [
      aRun('id-1', 'Same'),
      aRun('id-2', 'Same'),
      aRun('id-3', 'Other'),
    ];
    await renderPages('', { pages: <WorkloadTable workloads={runs} /> });
    expect(screen.getAllByText(/^id-/).map(id => id.textContent)).toEqual([
      'id-1',
      'id-2',
    ]);
  });
});
