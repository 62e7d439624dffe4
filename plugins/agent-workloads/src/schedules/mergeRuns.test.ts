import { listSlowingRuns } from '../../dev/jobs';
import { mergeRuns } from './mergeRuns';

const runs = listSlowingRuns('export', 5);

it('lists a run once, even if it ended between the requests', () => {
  const unfinished = runs
    .slice(0, 1)
    .map(run => ({ ...run, state: 'Running' as const }));
  expect(mergeRuns({ items: runs }, unfinished, runs)).toEqual(runs);
});

it('prefers the latest attempt of a run', () => {
  const again = runs.slice(0, 1).map(run => ({ ...run, attempt: 2 }));
  expect(mergeRuns({ items: runs.slice(0, 1) }, again, [])).toEqual(again);
});

it('adds a run that has just ended, but none of a later page', () => {
  const archive = { items: runs.slice(1, 3), nextCursor: 'next' };
  expect(mergeRuns(archive, [], runs)).toEqual(runs.slice(0, 3));
});
