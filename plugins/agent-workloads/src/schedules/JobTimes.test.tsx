import type {
  BackfillView,
  JobTimeList,
  JobView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { aBackfill } from '../../dev/backfills';
import { aSchedule } from '../../dev/examples';
import {
  aNightlyCronWorkflow,
  aNightlyJob,
  aTemplateJob,
  listTimes,
  THREE_MISSING,
  toScheduleJob,
} from '../../dev/jobs';
import { expectNoA11yProblems, renderPages } from '../__testUtils__';

const NOW = Date.parse('2026-12-10T12:30:00Z');
const DAYS = listTimes(30, 24, THREE_MISSING, NOW);
const RUNS = '/agent-workloads/embedded/infra';
const RUN_MISSING = { name: 'Run missing days' };
const DISMISS = { name: 'Dismiss' };

async function renderJob(
  times: JobTimeList,
  change: Partial<JobView> = {},
  backfills: BackfillView[] = [],
) {
  const rendered = await renderPages(
    '/cron-workflows/embedded/infra/nightly-etl',
    {
      workloads: [],
      cronWorkflows: [aNightlyCronWorkflow()],
      jobs: [aNightlyJob(change)],
      answers: new Map<string, object>([
        [
          '/cron-workflows/embedded/infra/nightly-etl/backfills',
          { items: backfills },
        ],
        ['/jobs/embedded/infra/CronWorkflow/nightly-etl/times', times],
      ]),
    },
  );
  await screen.findByText('Last 30 days');
  return rendered;
}

const findCells = async (name: string) =>
  within(await screen.findByRole('list', { name }));

beforeEach(() => jest.useFakeTimers({ now: NOW, advanceTimers: true }));
afterEach(() => jest.useRealTimers());

describe('the times of a job', () => {
  it('has a cell for each day, which links to its run, and names the missing days', async () => {
    const { container } = await renderJob({ items: DAYS });
    const days = await findCells('Days');
    expect(days.getAllByRole('listitem')).toHaveLength(30);
    expect(days.getByLabelText('Mon, Dec 7: failed')).toHaveAttribute(
      'href',
      `${RUNS}/nightly-etl-3`,
    );
    expect(days.getByLabelText('Sat, Nov 28: missed')).not.toHaveAttribute(
      'href',
    );
    expect(screen.getByRole('alert')).toHaveTextContent(
      '3 days are missingMon, Dec 7 (failed)Sun, Dec 6 (failed)Sat, Nov 28 (missed)',
    );
    await expectNoA11yProblems(container);
  });

  it.each([
    ['America/New_York', 'America/New_York', 'Wed, Dec 9'],
    ['Mars/Olympus', 'UTC', 'Thu, Dec 10'],
  ])('dates the times of a job in %s', async (timeZone, zone, date) => {
    await renderJob({ items: DAYS.slice(-1) }, { timeZone });
    expect(await screen.findByLabelText(`${date}: succeeded`)).toBeVisible();
    expect(screen.getByText(`Times are in ${zone}.`)).toBeVisible();
    expect(screen.queryByRole('alert')).toBeNull();
  });

  it('sums up the days of an hourly job, and opens the last one with a missing time', async () => {
    const items = listTimes(720, 1, { 48: 'Failed', 49: 'Missed' }, NOW);
    await renderJob({ items }, { isDaily: false });
    const broken = await findCells('Tue, Dec 8');
    expect(broken.getAllByRole('listitem')).toHaveLength(24);
    expect(broken.getByLabelText('Tue, Dec 8, 13:00: failed')).toHaveAttribute(
      'href',
      `${RUNS}/nightly-etl-48`,
    );
    expect(
      screen.getByLabelText('Tue, Dec 8: 1 failed, 1 missed, 22 succeeded'),
    ).toHaveAttribute('aria-pressed', 'true');
    expect(screen.getByText('2 times are missing')).toBeVisible();

    await userEvent.click(screen.getByLabelText('Thu, Dec 10: 14 succeeded'));
    const today = await findCells('Thu, Dec 10');
    expect(today.getAllByRole('listitem')).toHaveLength(14);
  });

  it('names the year of a far earlier day whose backfill failed', async () => {
    await renderJob({
      items: [{ time: '2025-12-07T01:00:00Z', state: 'Failed' }],
    });
    expect(
      await screen.findByLabelText('Sun, Dec 7, 2025: failed'),
    ).toBeVisible();
  });

  it('says why a job has no times', async () => {
    await renderJob({ items: [], problem: 'It runs every few minutes' });
    expect(await screen.findByText('It runs every few minutes')).toBeVisible();
    expect(screen.queryByRole('list', { name: 'Days' })).toBeNull();
  });

  it('starts a backfill of the missing days, also beside an active run', async () => {
    const refusals = { run: 'A run is active', allowsBackfill: true };
    const { api } = await renderJob({ items: DAYS }, { refusals });
    await userEvent.click(await screen.findByRole('button', RUN_MISSING));
    await screen.findByText(/^3 of 3 selected/);
    await userEvent.click(screen.getByText('Start backfill'));
    const times = ['11-28', '12-06', '12-07'].map(
      day => `2026-${day}T01:00:00.000Z`,
    );
    await waitFor(() => expect(api.sent('/backfills')).toEqual([{ times }]));
  });

  it.each([
    [{ run: 'No' }, [], 'You can’t run missing work here: No.'],
    [
      { run: 'No', dismiss: 'No' },
      [],
      'You can’t run or dismiss missing work here: No.',
    ],
    [
      {},
      [aBackfill()],
      'You can run missing work when the active backfill has ended.',
    ],
  ])(
    'says why the missing days can’t be run with %j',
    async (refusals, backfills, text) => {
      await renderJob({ items: DAYS }, { refusals }, backfills);
      expect(await screen.findByText(text)).toBeVisible();
      expect(screen.queryByText(RUN_MISSING.name)).toBeNull();
    },
  );

  it('dismisses only the selected days, and shows the result', async () => {
    const times = { items: DAYS };
    const { api } = await renderJob(times);
    await userEvent.click(await screen.findByRole('button', DISMISS));
    const dialog = within(screen.getByRole('dialog'));
    expect(dialog.getByRole('button', DISMISS)).toBeDisabled();
    await userEvent.click(dialog.getByText('Sat, Nov 28 (missed)'));
    times.items = listTimes(30, 24, { ...THREE_MISSING, 12: 'Dismissed' }, NOW);
    await userEvent.click(dialog.getByRole('button', DISMISS));
    expect(await screen.findByText('2 days are missing')).toBeVisible();
    expect(api.sent('/CronWorkflow/nightly-etl/dismissals')).toEqual([
      { times: ['2026-11-28T01:00:00.000Z'] },
    ]);
  });

  it('says why the user can’t dismiss, in place of the button', async () => {
    await renderJob(
      { items: DAYS },
      { refusals: { dismiss: 'Ask an operator' } },
    );
    expect(await screen.findByRole('alert')).toHaveTextContent(
      'You can’t dismiss missing work: Ask an operator',
    );
    expect(screen.queryByRole('button', DISMISS)).toBeNull();
  });

  it('leads from a schedule’s failed day to its run, and offers no backfill', async () => {
    const schedule = aSchedule(NOW, { requester: 'rita', differences: [] });
    const { cluster, namespace, name } = schedule;
    await renderPages(`/schedules/${cluster}/${namespace}/${name}`, {
      schedules: [schedule],
      jobs: [{ ...toScheduleJob(schedule), isDaily: true, timeZone: 'UTC' }],
      answers: new Map([
        [
          `/jobs/${cluster}/${namespace}/Schedule/${name}/times`,
          { items: DAYS },
        ],
      ]),
    });
    await screen.findByText(/open it and select Retry/);
    const notice = within(screen.getByRole('alert'));
    expect(notice.getByText('Mon, Dec 7')).toHaveAttribute(
      'href',
      `/agent-workloads/${cluster}/${namespace}/nightly-etl-3`,
    );
    expect(notice.getAllByRole('button').map(each => each.textContent)).toEqual(
      ['Dismiss'],
    );
  });
});

it('links and dismisses the unrepaired runs of a template', async () => {
  const { api } = await renderPages('/templates/embedded/infra/resize-images', {
    workloads: [],
    jobs: [aTemplateJob()],
  });
  await screen.findByText('2 failed runs aren’t repaired');
  expect(screen.getByText('resize-images-7')).toHaveAttribute(
    'href',
    `${RUNS}/resize-images-7`,
  );
  await userEvent.click(screen.getByRole('button', DISMISS));
  const dialog = within(screen.getByRole('dialog'));
  await userEvent.click(dialog.getByText('Select all'));
  await userEvent.click(dialog.getByRole('button', DISMISS));
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
  expect(api.sent('/dismissals')).toEqual([
    { runs: ['resize-images-0', 'resize-images-7'] },
  ]);
});

it('says why a CronWorkflow without operators has no Run now', async () => {
  await renderPages('/cron-workflows/embedded/infra/nightly-etl', {
    cronWorkflows: [{ ...aNightlyCronWorkflow(), refusals: undefined }],
    jobs: [aNightlyJob({ refusals: { run: 'It has no operators' } })],
  });
  expect(
    await screen.findByText(
      /can’t run this CronWorkflow here. It has no operators/,
    ),
  ).toBeVisible();
  expect(screen.queryByText('Run now')).toBeNull();
});

it('warns of the failed steps of a healthy job', async () => {
  await renderJob(
    { items: [] },
    { message: 'load failed', run: 'nightly-etl-0' },
  );
  const notice = screen.getByRole('alert');
  expect(notice).toHaveTextContent('load failed');
  expect(within(notice).getByRole('link')).toHaveAttribute(
    'href',
    `${RUNS}/nightly-etl-0`,
  );
});

it('promises no next run for a job that can’t start', async () => {
  const { container } = await renderJob(
    { items: [] },
    { state: 'CannotStart' },
  );
  expect(screen.getByText(/^None, until the job can start/)).toBeVisible();
  expect(container).not.toHaveTextContent('next run');
});
