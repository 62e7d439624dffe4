import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { allCronWorkflows } from '../../dev/cronWorkflows';
import { aWorkload } from '../../dev/examples';
import { renderPages } from '../__testUtils__';

it('lists CronWorkflows under Schedules, and leads to their values', async () => {
  await renderPages('/schedules', {
    schedules: [],
    cronWorkflows: allCronWorkflows(),
  });
  const row = async (name: string) =>
    (await screen.findByText(name)).closest('tr');
  expect(await row('backup')).toHaveTextContent(/Problem.*doesn't exist/);
  expect(await row('export')).toHaveTextContent(
    /1 running.*may run.*Every hour; Every Monday.*normally UTC.*Failed/,
  );
  expect(await row('heartbeat')).toHaveTextContent(
    /next run unknown.*@every 90s.*Not recorded/,
  );
  expect(await row('migration')).toHaveTextContent('Stopped');
  expect(await row('reindex')).toHaveTextContent('Suspended');
  expect(screen.getByText('1 CronWorkflow can’t start runs.')).toBeVisible();
  expect(screen.queryByText('No schedules yet')).toBeNull();

  await userEvent.click(screen.getByText('export'));
  expect(await screen.findByText('orders')).toBeVisible();
  expect(screen.getByText(/These times assume UTC/)).toBeVisible();
});

it('names the namespaces that it can’t read, and doesn’t call them empty', async () => {
  const incomplete = ['billing', 'infra'].map(namespace => ({
    cluster: 'embedded',
    namespace,
    message: 'See Setup',
  }));
  const page = { items: [], total: 0, problemCount: 0, incomplete };
  await renderPages('/schedules', {
    schedules: [],
    answers: new Map([['/cron-workflows', page]]),
  });
  await screen.findByText(/in billing, infra can’t be read. See Setup/);
  expect(await screen.findByText('No schedules to show')).toBeVisible();
});

it('still lists the runs of a deleted CronWorkflow', async () => {
  const external = { workflowName: 'old-1', cronWorkflow: 'old' };
  await renderPages('/cron-workflows/embedded/infra/old', {
    workloads: [{ ...aWorkload(Date.now()), objective: 'old-1', external }],
  });
  await screen.findByText('Backstage can’t show this CronWorkflow');
  expect(await screen.findByText('old-1')).toBeVisible();
});
