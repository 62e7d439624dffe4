import { renderHook, screen, within } from '@testing-library/react';
import { aWorkload } from '../../dev/examples';
import { renderPages } from '../__testUtils__';
import { useHasSeveralOwners } from './useHasSeveralOwners';

it('shows who launched a run, the value that a rule matched, and the one that tells it from the others', async () => {
  const workloads = ['orders', 'billing'].map(database =>
    aWorkload(Date.now(), {
      name: `backup-${database.length}`,
      uid: database,
      requester: 'user:default/grace',
      connection: {},
      parameters: [
        ...['a', 'b', 'c', 'd'].map(name => ({ name, value: 'same' })),
        { name: 'database', value: database },
        { name: 'env', value: 'production' },
      ],
      ruleParameters: ['env'],
    }),
  );
  await renderPages('/', { workloads });
  const row = await screen.findByRole('row', {
    name: /env: production · database: billing/,
  });
  expect(within(row).getByRole('link', { name: /grace/ })).toBeVisible();
  expect(row).not.toHaveTextContent('same');
  expect(screen.queryByRole('columnheader', { name: 'Owner' })).toBeNull();
});

it('dates a row by its latest attempt, and links to the one that a search found', async () => {
  const beganAt = '2026-12-24T10:00:00Z';
  const run = aWorkload(Date.now(), {
    connection: {},
    attempt: 2,
    beganAt,
    parameters: [{ name: 'version', value: '1.5.0' }],
    matchedAttempt: {
      state: 'Rejected' as const,
      attempt: 1,
      parameters: [{ name: 'version', value: '1.4.1' }],
    },
  });
  await renderPages('/', { workloads: [run] });
  const row = await screen.findByRole('row', {
    name: /Found in attempt 1 · Rejected · version: 1.4.1/,
  });
  expect(within(row).getByRole('link', { name: /^Found/ })).toHaveAttribute(
    'href',
    expect.stringContaining(`/${run.name}?attempt=1`),
  );
  expect(row.querySelector(`time[datetime="${beganAt}"]`)).toBeVisible();
});

it('keeps the owner’s column once it has told rows apart', () => {
  const ownedBy = (...owners: string[]) =>
    owners.map(owner => aWorkload(Date.now(), { owner }));
  const { result, rerender } = renderHook(useHasSeveralOwners, {
    initialProps: ownedBy('a', 'a'),
  });
  expect(result.current).toBe(false);
  rerender(ownedBy('a', 'b'));
  rerender(ownedBy('a', 'a'));
  expect(result.current).toBe(true);
});
