import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { aSchedule } from '../../dev/examples';
import { allJobs, aNightlyJob } from '../../dev/jobs';
import { NEEDS_APPROVAL } from '../../dev/repairs';
import { expectNoA11yProblems, renderPages } from '../__testUtils__';

const NOW = Date.parse('2026-12-01T12:00:00Z');

describe('JobsPage', () => {
  it('shows schedules, CronWorkflows and templates in one table, with their states', async () => {
    const timing = { schedule: '*/30 6-18 * * 1-5' };
    const { container } = await renderPages('/schedules', {
      jobs: allJobs(),
      schedules: [
        aSchedule(NOW, { timing: { schedule: '0 6 * * 1' } }),
        aSchedule(NOW, { name: 'often', timing }),
      ],
    });
    await screen.findByRole('table');
    const rows = screen.getAllByRole('row').slice(1);
    expect(rows.map(row => row.textContent)).toEqual(
      [
        /^backupCronWorkflow · infraCan’t start.*doesn't exist/,
        /^invoices.*Overdue.*has started no run/,
        /^sync.*Stuck18 running/,
        /^export.*Failing.*out of memory.*Every hourEvery Monday.*normally UTC.*Failed/,
        /^cleanup.*Healthy.*next run/,
        /^heartbeat.*Not checked.*excludedRuns.*@every 90s.*Not recorded/,
        /^migration.*Stopped/,
        /^reindex.*Suspended/,
        /^tax-report.*No result/,
        /^resize-imagesTemplate.*Failing2 failed runs aren’t repaired.*argo submitNo finished runs/,
        /Schedule.*weekly-prices.*Every Monday at 6:00.*UTC/,
        /often.*Every 30 minutes, between 06:00.* Monday through Friday/,
      ].map(pattern => expect.stringMatching(pattern)),
    );
    expect(screen.getByText('5 jobs have a problem.')).toBeVisible();
    await expectNoA11yProblems(container);
  });

  it.each([
    [{ missingCount: 1 }, '1 day is missing'],
    [{ missingCount: 2, isDaily: false }, '2 times are missing'],
    [{ missingCount: undefined, message: 'load failed' }, 'load failed'],
  ])('doesn’t show a healthy job with %j as green', async (change, text) => {
    const whole = aNightlyJob({ name: 'whole', missingCount: undefined });
    await renderPages('/schedules', { jobs: [whole, aNightlyJob(change)] });
    expect(await screen.findByText(text)).toBeVisible();
    const [green, other] = screen
      .getAllByText('Healthy')
      .map(label => label.parentElement);
    expect(other?.style.color).not.toBe(green?.style.color);
    expect(other?.firstChild).not.toEqual(green?.firstChild);
  });

  it('offers Run now only where it can work, and otherwise says why', async () => {
    await renderPages('/schedules', { jobs: allJobs() });
    await screen.findByRole('table');
    expect(screen.getAllByText('Run now')).toEqual([
      within(screen.getByLabelText('Run now: export')).getByText('Run now'),
    ]);
    const refused = within(screen.getByRole('row', { name: /^invoices/ }));
    await userEvent.click(refused.getByText('Can’t run now'));
    expect(await refused.findByText(NEEDS_APPROVAL)).toBeVisible();
  });

  it('names what it can’t read, warns only of a cluster, and doesn’t call the list empty', async () => {
    const incomplete = [
      ...['billing', 'infra'].map(namespace => ({
        cluster: 'embedded',
        namespace,
        message: 'See Setup',
      })),
      { cluster: 'west', message: 'No answer' },
    ];
    const page = { items: [], total: 0, problemCount: 0, incomplete };
    await renderPages('/schedules', { answers: new Map([['/jobs', page]]) });
    await screen.findByText('Jobs in billing, infra may be missing. See Setup');
    expect(screen.getByRole('alert')).toHaveTextContent(
      /^[^:]*west: No answer$/,
    );
    expect(screen.getByText('No jobs to show')).toBeVisible();
  });

  it('leads to the launch page with “Repeat” switched on if there are none', async () => {
    await renderPages('/schedules', { schedules: [] });
    await screen.findByText('No jobs yet');
    const [, launch] = screen.getAllByRole('link', { name: 'Launch a run' });
    expect(launch).toHaveAttribute(
      'href',
      '/agent-workloads/launch?repeat=true',
    );
  });

  it('asks the server for one page of many @exhaustive', async () => {
    const schedules = Array.from({ length: 1000 }, (_, i) =>
      aSchedule(NOW, { name: `prices-${i}` }),
    );
    await renderPages('/schedules?q=prices', { schedules });
    expect(await screen.findByText('1000 jobs')).toBeInTheDocument();
    await userEvent.click(screen.getByRole('button', { name: 'Next page' }));
    expect(await screen.findByText('prices-25')).toBeInTheDocument();
    expect(screen.queryByText('prices-24')).toBeNull();
  });
});
