import { screen, within } from '@testing-library/react';
import { aWorkload } from '../../dev/examples';
import { renderPages } from '../__testUtils__';

it('shows who launched a run, and the value that tells it from the others', async () => {
  const workloads = ['orders', 'billing'].map(database =>
    aWorkload(Date.now(), {
      name: `backup-${database.length}`,
      uid: database,
      requester: 'user:default/grace',
      connection: {},
      parameters: [
        ...['a', 'b', 'c', 'd'].map(name => ({ name, value: 'same' })),
        { name: 'database', value: database },
      ],
    }),
  );
  await renderPages('/', { workloads });
  const row = await screen.findByRole('row', { name: /database: billing/ });
  expect(within(row).getByRole('link', { name: /grace/ })).toBeVisible();
  expect(row).not.toHaveTextContent('same');
});
