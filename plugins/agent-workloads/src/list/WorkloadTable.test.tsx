import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { aWorkload } from '../../dev/examples';
import { renderPages } from '../__testUtils__';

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

it('leads an outside run with its template, and says nothing twice', async () => {
  const pipeline = {
    name: 'deploy',
    kind: 'WorkflowTemplate' as const,
    title: 'Deploy a service',
  };
  const workloads = ['deploy-x7k2p', 'deploy-b4n9q', 'hotfix'].map(
    (name, index) =>
      aWorkload(Date.now(), {
        name: `${name}-0123456789`,
        uid: name,
        objective: name,
        owner: index === 1 ? 'group:default/billing' : 'group:default/shop',
        pipeline,
        connection: {},
        external: { workflowName: name, creator: 'admin' },
        parameters: [
          { name: 'version', value: `1.${index}` },
          { name: 'force', value: String(index === 2) },
        ],
      }),
  );
  await renderPages('/', { workloads });
  const titles = await screen.findAllByRole('link', {
    name: 'Deploy a service',
  });
  expect(titles.map(title => title.closest('td')?.textContent)).toEqual([
    'Deploy a serviceadmin (Argo)version: 1.0',
    'Deploy a serviceadmin (Argo) · owned by group:default/billingversion: 1.1',
    'Deploy a serviceadmin (Argo) · hotfixversion: 1.2 · force: true',
  ]);
});

describe('a scheduled run', () => {
  const aNightlyRun = (changes: object = {}) =>
    aWorkload(Date.now(), {
      objective: 'etl-1799190000',
      connection: {},
      external: { workflowName: 'etl-1799190000', cronWorkflow: 'etl' },
      scheduledTime: '2027-01-05T23:00:00Z',
      timeZone: 'Europe/Berlin',
      parameters: [{ name: 'date', value: '{{workflow.scheduledTime}}' }],
      ...changes,
    });
  const TIME = '2027-01-06 00:00 Europe/Berlin';

  it.each([
    ['its job', {}, `${TIME} · etl`],
    ['its own title', { objective: 'Load orders' }, `${TIME} · Load orders`],
    [
      'its job alone, if the row stands for several runs',
      { cronRuns: { total: 3, failures: 0 } },
      'etl',
    ],
  ])(
    "has a row with its time in place of Argo's expression, and is titled with %s",
    async (_, changes, name) => {
      await renderPages('/', { workloads: [aNightlyRun(changes)] });
      const row = await screen.findByRole('row', {
        name: /date: 2027-01-06T00:00:00\+01:00/,
      });
      expect(within(row).getByRole('link', { name })).toBeVisible();
      expect(row).toHaveTextContent(TIME);
    },
  );

  it('has its time in the title of its page', async () => {
    const run = aNightlyRun();
    await renderPages('/', { workloads: [run] });
    await userEvent.click(
      await screen.findByRole('link', { name: `${TIME} · etl` }),
    );
    expect(
      await screen.findByRole('heading', { name: `${TIME} · etl` }),
    ).toBeVisible();
  });
});
