import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import type {
  InsightFigures,
  Insights,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { expectNoA11yProblems, renderPages } from '../__testUtils__';

const figures = (changes: Partial<InsightFigures> = {}): InsightFigures => ({
  runs: 0,
  autoApproved: 0,
  rejectedByPolicy: 0,
  isCostLowerBound: false,
  approved: 0,
  changed: 0,
  rejected: 0,
  expired: 0,
  ...changes,
});
const EMPTY: Insights = {
  from: '2026-11-17',
  to: '2026-11-23',
  timeZone: 'Europe/Berlin',
  isCatchingUp: false,
  isPartial: false,
  incomplete: [],
  pipelines: [],
  pipelineCount: 0,
  teams: [],
  teamCount: 0,
  total: figures(),
  days: [],
};
const SCOPE = { cluster: 'embedded', namespace: 'demo' };
const BUSY: Insights = {
  ...EMPTY,
  total: figures({
    runs: 1200,
    costUsd: 12.5,
    isCostLowerBound: true,
    medianSeconds: 611,
    longestWait: {
      ...SCOPE,
      name: 'slow',
      uid: 'u',
      attempt: 2,
      nodeId: 'gate',
      objective: 'Refund Kim',
      seconds: 7200,
      isWaiting: true,
    },
  }),
  days: [
    { day: '2026-11-21', ...figures() },
    { day: '2026-11-22', ...figures({ runs: 3, isCostLowerBound: true }) },
    { day: '2026-11-23', ...figures({ runs: 5, costUsd: 0.0004 }) },
  ],
  pipelines: Array.from({ length: 12 }, (_, index) => ({
    ...SCOPE,
    pipeline: `p-${index}`,
    ...figures(),
  })),
  pipelineCount: 1000,
  teams: [figures()],
  teamCount: 1,
};

const renderInsights = (insights: Insights, query: string = '') =>
  renderPages(`/insights${query}`, {
    answers: new Map([['/insights', insights]]),
  });
const press = (name: string) =>
  userEvent.click(screen.getByRole('button', { name }));
const readChart = (name: string) =>
  within(screen.getByRole('region', { name }))
    .getAllByRole('listitem')
    .map(bar => bar.textContent);

describe('InsightsPage', () => {
  it('shows the totals, the longest wait, and any figure day by day', async () => {
    const { container } = await renderInsights(BUSY);
    expect(
      await screen.findByRole('link', { name: '2 hr, still waiting' }),
    ).toHaveAttribute(
      'href',
      expect.stringContaining(
        '/embedded/demo/slow/gate?uid=u&attempt=2&gate=gate',
      ),
    );
    expect(screen.getByText('10 min')).toBeVisible();
    expect(screen.getByText(/Days in Europe\/Berlin/)).toBeVisible();
    expect(readChart('Runs per day')).toEqual(['Sat 0', 'Sun 3', 'Mon 5']);
    await press('Cost at least $12.50');
    expect(readChart('Cost per day')).toEqual([
      'Sat –',
      'Sun unknown',
      'Mon $0.0004',
    ]);
    await expectNoA11yProblems(container);
  });

  it('rounds a median the same way everywhere, and leaves out columns of zeros', async () => {
    const wait = {
      ...SCOPE,
      name: 'one',
      uid: 'u',
      attempt: 1,
      nodeId: 'gate',
      objective: 'Refund',
      seconds: 404,
      isWaiting: false,
    };
    const team = figures({
      approved: 1,
      medianSeconds: 404,
      longestWait: wait,
    });
    await renderInsights({ ...BUSY, teams: [team] });
    const table = within(await screen.findByRole('table', { name: 'By team' }));
    expect(table.getAllByRole('cell').map(cell => cell.textContent)).toEqual([
      '0',
      '1',
      '7 min',
      '7 min',
    ]);
  });

  it('says how many pipelines it leaves out', async () => {
    await renderInsights(BUSY);
    await screen.findByText('Showing the 10 with the most runs, of 1000');
    await press('Show more');
    expect(screen.getByRole('rowheader', { name: /p-11/ })).toBeVisible();
  });

  it('goes to earlier weeks, and ignores an invalid one in the URL', async () => {
    const { api } = await renderInsights(EMPTY, '?weeksAgo=-3');
    await screen.findByText('No activity in these 7 days');
    expect(screen.getByRole('button', { name: 'Next week' })).toBeDisabled();
    await press('Previous week');
    const getWeeks = () =>
      api.asked.flatMap(({ query }) => query.get('weeksAgo') ?? []);
    await waitFor(() => expect(getWeeks()).toEqual(['0', '1']));
  });

  it.each([
    [
      { prunedBefore: '2026-12-01' },
      /Data before Dec 1, 2026 is no longer kept/,
    ],
    [{ isCatchingUp: true }, /still being counted/],
    [{ isPartial: true }, /custom rule/],
  ])('does not call a week empty with %j', async (changes, notice) => {
    await renderInsights({ ...EMPTY, ...changes });
    expect(await screen.findByText(notice)).toBeVisible();
    expect(screen.queryByText(/No activity/)).not.toBeInTheDocument();
  });
});
