import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { aWorkload } from '../../../dev/examples';
import { expectNoA11yProblems, renderPages } from '../../__testUtils__';

const RUN = '/embedded/agent-workloads-demo';

const findRows = async (name: string) => {
  const table = await screen.findByRole('table', { name });
  return within(table)
    .getAllByRole('row')
    .map(({ textContent }) => textContent?.replace(/\s/g, ' '));
};

it('shows when each step ran, with its tries and the time at gates', async () => {
  await renderPages(`${RUN}/harbor-goods-weekly/timeline`);
  const rows = await findRows('When each step ran');
  expect(rows).toEqual([
    expect.stringMatching(/^StepStateDuration0/),
    'scraper Completed1 minStarted after 0 sec',
    'screenshot Completed1 minStarted after 0 sec',
    'dom Completed1 minStarted after 0 sec',
    'synthesis Completed1 minStarted after 0 sec',
    'suspend-gate Approved5 minStarted after 4 min',
  ]);
  expect(screen.getByRole('link', { name: 'dom' })).toHaveAttribute(
    'href',
    expect.stringMatching(/weekly\?node=harbor-goods-weekly-1-dom&attempt=2$/),
  );
  await expectNoA11yProblems(screen.getByRole('tabpanel'));
});

it('compares two attempts, and loads the other one only then', async () => {
  const before = aWorkload(Date.now()).spec;
  const spec = { ...before, targetUrls: ['http://shop.example/old'] };
  const { api } = await renderPages(`${RUN}/harbor-goods-weekly/timeline`, {
    earlier: aWorkload(Date.now(), { message: 'The site answered 404', spec }),
  });
  const load = jest.spyOn(api, 'getAttempt');
  await userEvent.selectOptions(
    await screen.findByRole('combobox', { name: 'Compare with' }),
    'Attempt 1 (Failed)',
  );
  const rows = await findRows('Two attempts side by side');
  expect(load.mock.calls.map(([, attempt]) => attempt)).toEqual([1]);
  expect(rows).toEqual(
    expect.arrayContaining([
      expect.stringMatching(/^Whole runCompleted/),
      expect.stringMatching(/^Last message.*The site answered 404/),
      expect.stringMatching(/^Input URLshttp.*http:..shop.example.old/),
      expect.stringMatching(/^dom Completed 1 min–Only in attempt 2/),
    ]),
  );
  await expectNoA11yProblems(screen.getByRole('tabpanel'));
});
