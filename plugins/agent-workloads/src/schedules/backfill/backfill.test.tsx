import type {
  BackfillView,
  CronWorkflowRunPreview,
  JobTime,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  aBackfill,
  listNights,
  RISKY_PREVIEW,
  RUN_PREVIEW,
} from '../../../dev/backfills';
import { allCronWorkflows, allJobs } from '../../../dev/jobs';
import { expectNoA11yProblems, renderPages } from '../../__testUtils__';
import { toTimeRange } from './days';

const CRON = '/cron-workflows/embedded/infra/export';
const TIMES = '/jobs/embedded/infra/CronWorkflow/export/times';
const START = { name: 'Start backfill' };
const NIGHTS = listNights([
  'Failed',
  'Succeeded',
  'Missed',
  'Running',
  'NoRun',
  'Stopped',
] as const);

async function renderJob({
  times = NIGHTS,
  preview = { ...RUN_PREVIEW, timeZone: 'Europe/Berlin' },
  backfill,
}: {
  times?: JobTime[];
  preview?: CronWorkflowRunPreview;
  backfill?: BackfillView;
} = {}) {
  const answers = new Map<string, object>([
    [TIMES, { items: times }],
    [`${CRON}/run-preview`, preview],
    [`${CRON}/backfills`, { items: backfill ? [backfill] : [] }],
    [`POST ${CRON}/backfills`, aBackfill()],
    [`POST ${CRON}/backfills/${aBackfill().id}/stop`, { changed: true }],
  ]);
  const { api, container } = await renderPages(CRON, {
    cronWorkflows: allCronWorkflows(),
    jobs: allJobs(),
    answers,
  });
  return {
    api,
    container,
    setBackfill: (next: BackfillView) =>
      answers.set(`${CRON}/backfills`, { items: [next] }),
    listPosts: () => api.asked.filter(({ method }) => method === 'POST'),
    async open() {
      await userEvent.click(await screen.findByText('Run now'));
      await screen.findByRole('radiogroup', { name: 'What to run it for' });
      return within(screen.getByRole('dialog'));
    },
  };
}

const pick = (...days: number[]) => days.map(day => NIGHTS[day]?.time);

describe('the Run now dialog', () => {
  it('offers the missing times first, and starts the selected ones with one key', async () => {
    const { api, open, listPosts, setBackfill } = await renderJob();
    const dialog = await open();
    expect(dialog.getByLabelText('Missing times (3)')).toBeChecked();
    expect(dialog.getAllByRole('listitem').map(row => row.textContent)).toEqual(
      [/Dec 2.*Failed/, /Dec 4.*Missed/, /Dec 7.*Stopped/].map(text =>
        expect.stringMatching(text),
      ),
    );
    await expectNoA11yProblems(screen.getByRole('dialog'));
    await userEvent.click(dialog.getByRole('checkbox', { name: /Dec 4/ }));
    api.failNext = new Error('The response was lost');
    await userEvent.click(dialog.getByRole('button', START));
    await dialog.findByText(/The response was lost/);
    setBackfill(aBackfill());
    await userEvent.click(dialog.getByRole('button', START));
    await screen.findByRole('heading', { name: 'Backfill in progress' });
    const [first, second] = listPosts();
    expect(second?.body).toEqual({ times: pick(0, 5) });
    expect(second?.idempotencyKey).toBe(first?.idempotencyKey ?? 'a key');
  });

  it("takes days in the job's time zone, and leaves out what is running, and what is done unless asked", async () => {
    const { api, open, listPosts } = await renderJob();
    const dialog = await open();
    await userEvent.click(dialog.getByLabelText('Other past times'));
    expect(dialog.getByRole('button', START)).toBeDisabled();
    for (const [label, value] of [
      ['To (optional)', '2026-12-07'],
      ['From', '2026-12-02'],
    ] as const)
      fireEvent.change(dialog.getByLabelText(label), { target: { value } });
    await dialog.findByText('4 of 4 selected · Europe/Berlin');
    expect(dialog.getByText(/left out, because it’s running/)).toBeVisible();
    const asked = api.asked.findLast(({ query }) => query.has('from'));
    expect(Object.fromEntries(asked?.query ?? [])).toEqual({
      from: '2026-12-01T23:00:00.000Z',
      until: '2026-12-07T22:59:59.000Z',
    });
    await userEvent.click(dialog.getByLabelText(/time that has succeeded/));
    await userEvent.click(dialog.getByRole('button', START));
    expect(listPosts()[0]?.body).toEqual({ times: pick(0, 1, 2, 4, 5) });
  });

  it('selects the oldest 100 times, and refuses more', async () => {
    const times = listNights(Array<'Missed'>(101).fill('Missed'));
    const dialog = await (await renderJob({ times })).open();
    expect(dialog.getByText(/^100 of 101 selected/)).toBeVisible();
    expect(dialog.getByText(/at most 100 times/)).toBeVisible();
    const start = dialog.getByText(START.name).closest('button');
    expect(start).toBeEnabled();
    await userEvent.click(dialog.getByText(/Mar 12/));
    expect(start).toBeDisabled();
  });

  it('warns of a skipped run, the stopStrategy and runs that would all do the same', async () => {
    const dialog = await (await renderJob({ preview: RISKY_PREVIEW })).open();
    expect(dialog.getByRole('alert')).toHaveTextContent(
      /every run would do the same.*Dec 10, 2026, 12:30.AM\), Argo skips.*failed >= 3/,
    );
    await userEvent.click(dialog.getByLabelText('Now'));
    expect(dialog.getByText(/repairs no missing time/)).toBeVisible();
    expect(dialog.getByRole('alert')).toHaveTextContent(/^If a run.*failed >=/);
  });

  it('starts no second backfill', async () => {
    const dialog = await (await renderJob({ backfill: aBackfill() })).open();
    expect(dialog.getByText(/already has an active backfill/)).toBeVisible();
    expect(dialog.getByRole('button', START)).toBeDisabled();
  });
});

describe("the job's page", () => {
  it('shows the progress, and stops the backfill', async () => {
    const backfill = aBackfill();
    const { container, listPosts, setBackfill } = await renderJob({ backfill });
    const section = await screen.findByRole('region', {
      name: 'Backfill in progress',
    });
    expect(section).toHaveTextContent(/1 succeeded.*1 failed.*1 not started/);
    expect(
      within(section).getByRole('link', { name: /Dec 4/ }),
    ).toHaveAttribute('href', '/agent-workloads/embedded/infra/export-2');
    await expectNoA11yProblems(container);
    const stop = { name: 'Stop backfill' };
    await userEvent.click(within(section).getByRole('button', stop));
    setBackfill({ ...backfill, state: 'Stopping', canStop: false });
    await userEvent.click(
      within(screen.getByRole('dialog')).getByRole('button', stop),
    );
    await waitFor(() => expect(section).toHaveTextContent('is stopping'));
    expect(screen.queryByText(stop.name)).toBeNull();
    expect(listPosts()).toMatchObject([
      { path: `${CRON}/backfills/${backfill.id}/stop` },
    ]);
  });

  it('says why a backfill was aborted', async () => {
    const backfill = aBackfill({
      state: 'Aborted',
      message: 'The approval rule production applies',
      finishedAt: new Date().toISOString(),
      canStop: false,
    });
    await renderJob({ backfill });
    expect(
      await screen.findByRole('region', { name: 'Backfill aborted' }),
    ).toHaveTextContent('rule production applies');
  });
});

it.each([
  ['Europe/Berlin', '2026-10-24T22:00:00.000Z', '2026-10-25T22:59:59.000Z'],
  ['Asia/Kathmandu', '2026-10-24T18:15:00.000Z', '2026-10-25T18:14:59.000Z'],
  [
    'Pacific/Kiritimati',
    '2026-10-24T10:00:00.000Z',
    '2026-10-25T09:59:59.000Z',
  ],
])('finds the bounds of a day in %s', (timeZone, from, until) => {
  expect(toTimeRange({ from: '2026-10-25', until: '' }, timeZone)).toEqual({
    from,
    until,
  });
});
