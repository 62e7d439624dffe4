import { act, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { anAttempt } from '../../dev/examples';
import { RecordedPortal } from '../../dev/RecordedPortal';
import { expectNoA11yProblems, renderPages } from '../__testUtils__';

const RUN = '/embedded/agent-workloads-demo/competitor-analysis/overview';
const WORKLOAD = {
  cluster: 'embedded',
  namespace: 'agent-workloads-demo',
  name: 'competitor-analysis',
};

const step = (name: RegExp) => screen.findByRole('button', { name });
const mockSteps = (nodes: NodeView[]) =>
  jest
    .spyOn(RecordedPortal.prototype, 'getAttempt')
    .mockResolvedValue(anAttempt(Date.now(), { nodes }));

/** One step, then many pages with one failure, then a step that collects them. */
function createPageSteps(count: number): NodeView[] {
  const aStep = (id: string, change: Partial<NodeView>): NodeView => ({
    id,
    name: `run.${id}`,
    displayName: id,
    type: 'Pod',
    phase: 'Succeeded',
    children: [],
    ...change,
  });
  const pages = Array.from({ length: count }, (_, i) =>
    aStep(`page(${i}:x)`, {
      templateName: 'read',
      phase: i === 700 ? 'Failed' : 'Succeeded',
      children: ['end'],
    }),
  );
  const children = pages.map(({ id }) => id);
  return [aStep('start', { children }), ...pages, aStep('end', {})];
}

beforeEach(() => localStorage.clear());
afterEach(() => jest.restoreAllMocks());

it.each(['', '/artifacts'])(
  'says what a run has done that ended: %s',
  async tab => {
    const done = ['T-1', 'T-2'].map(id => ({ id, ok: true }));
    await renderPages(
      `/embedded/agent-workloads-demo/harbor-goods-weekly${tab}`,
      { results: [{ nodeId: 'pay', step: 'pay', done }] },
    );
    expect(
      await screen.findByRole('region', { name: 'Outputs' }),
    ).toHaveTextContent('CompletedRefund 20 EUR to Noor');
  },
);

it('says that a run’s details are lost, instead of waiting for its steps', async () => {
  jest
    .spyOn(RecordedPortal.prototype, 'getAttempt')
    .mockResolvedValue(anAttempt(Date.now(), { nodes: [], detailsLost: true }));
  await renderPages(RUN);
  expect(await screen.findByText('This run’s details are lost')).toBeVisible();
  expect(screen.queryByText('No steps')).toBeNull();
});

it('shows the message of a successful action, and names an invalid notification', async () => {
  const done = [{ id: 'T-1', ok: true, message: 'Published 12 prices' }];
  const notificationProblem = 'notification.title is missing';
  await renderPages('/embedded/agent-workloads-demo/harbor-goods-weekly', {
    results: [{ nodeId: 'pay', step: 'pay', done, notificationProblem }],
  });
  const outcome = await screen.findByRole('region', { name: 'Outputs' });
  expect(outcome).toHaveTextContent('Published 12 prices');
  expect(outcome).toHaveTextContent(`was not sent: ${notificationProblem}`);
});

it('links to what an action created, but only with http or https', async () => {
  const url = 'https://git.example.com/acme/shop/pulls/7';
  const done = [
    { id: 'T-1', ok: true, url },
    { id: 'T-2', ok: true, url: 'data:text/html,hello' },
  ];
  await renderPages('/embedded/agent-workloads-demo/harbor-goods-weekly', {
    results: [{ nodeId: 'pay', step: 'pay', done }],
  });
  const outcome = await screen.findByRole('region', { name: 'Outputs' });
  expect(outcome.querySelector(`a[href="${url}"]`)).toBeVisible();
  expect(outcome).not.toHaveTextContent('data:');
});

describe('the steps of a run', () => {
  it('are listed with their state and time, those not started too', async () => {
    await renderPages(RUN);
    expect(await step(/^scraper Completed 1.min$/)).toBeInTheDocument();
    expect(await step(/^suspend-gate Waiting/)).toBeInTheDocument();
    expect(await step(/^synthesis Not started$/)).toBeInTheDocument();
    await expectNoA11yProblems(screen.getByRole('region', { name: 'Steps' }));
  });

  it('say how far they are while they run', async () => {
    const nodes = ['reads', 'pays'].map((id): NodeView => ({
      id,
      name: `run.${id}`,
      displayName: id,
      type: 'Pod',
      phase: id === 'reads' ? 'Running' : 'NotStarted',
      children: [],
    }));
    mockSteps(nodes);
    jest
      .spyOn(RecordedPortal.prototype, 'readLog')
      .mockImplementation(async function* log() {
        yield '{"progress": "Read 11 of 40 pages"}\n';
        yield 'noise\n{"progress": "Read <b>12</b> of 40 pages"}\nnoise\n';
      });
    await renderPages(RUN);
    const steps = await screen.findByRole('region', { name: 'Steps' });
    expect(
      await within(steps).findByText('Read <b>12</b> of 40 pages'),
    ).toHaveTextContent(/^reads /);
  });

  it('say which try it is, and why the last one failed', async () => {
    const message = 'the site answered 404';
    mockSteps([
      {
        id: 'reads',
        name: 'run.reads',
        displayName: 'reads',
        type: 'Pod',
        phase: 'Running',
        children: [],
        message: 'Backoff for 20 seconds',
        tries: [{ id: 'reads(0)', phase: 'Failed', message }],
      },
    ]);
    await renderPages(`${RUN}?node=reads`);
    const words = `Try 2 · last: ${message}`;
    expect(await step(/^reads/)).toHaveTextContent(words);
    const panel = await screen.findByRole('region', { name: 'reads' });
    expect(within(panel).getByText(words)).toBeVisible();
  });

  it('keep their lines while the run goes on', async () => {
    const { api, signals } = await renderPages(RUN);
    await userEvent.click(await step(/^Graph$/));
    const lines = () =>
      screen
        .getByRole('group', { name: 'Steps of this run, in order' })
        .querySelector('path')
        ?.getAttribute('d');
    const before = lines();
    expect(before).toMatch(/^M.+M.+M.+M/);
    const { uid } = await api.getWorkload(WORKLOAD);
    const attempt = await api.getAttempt(WORKLOAD, 1);
    mockSteps(attempt.nodes.map(node => ({ ...node, phase: 'Failed' })));
    act(() => signals.send({ uid }));
    expect(await step(/^screenshot Failed/)).toBeInTheDocument();
    expect(lines()).toBe(before);
  });

  it('have an address each, with all that is known of them', async () => {
    await renderPages(
      '/embedded/agent-workloads-demo/competitor-analysis?node=competitor-analysis-1-dom',
    );
    const panel = await screen.findByRole('region', { name: 'dom' });
    expect(within(panel).getByText('plan')).toBeInTheDocument();
    expect(within(panel).getByText('publish-report')).toBeInTheDocument();
  });

  it('share a row when many are alike, which opens with the failed first', async () => {
    mockSteps(createPageSteps(1000));
    await renderPages(RUN);
    const row = await step(/^page × 1000 Failed 1 failed$/);
    expect(
      screen.getByRole('list', { name: /^Steps of/ }).children,
    ).toHaveLength(3);
    await userEvent.click(row);
    const list = await screen.findByRole('list', { name: 'page' });
    const [first] = within(list).getAllByRole('button');
    await userEvent.click(first as HTMLElement);
    expect(
      await screen.findByRole('region', { name: 'page(700:x) failed' }),
    ).toBeInTheDocument();
  });

  it('link to their files', async () => {
    const finishedAt = '2027-01-01T10:00:00Z';
    mockSteps(createPageSteps(0).map(node => ({ ...node, finishedAt })));
    jest.spyOn(RecordedPortal.prototype, 'listArtifacts').mockResolvedValue(
      ['start', 'end'].map(nodeId => ({
        nodeId,
        step: nodeId,
        artifact: 'report',
        file: `${nodeId}.csv`,
        contentType: 'text/csv',
        view: 'csv',
      })),
    );
    await renderPages(`${RUN}?node=end`);
    expect(await screen.findByRole('link', { name: /\.csv$/ })).toHaveAttribute(
      'href',
      expect.stringMatching(/\/artifacts\?.*artifact=end%2Freport%2Fend.csv$/),
    );
  });

  it('are found by their name, also in a box of many', async () => {
    mockSteps(createPageSteps(50));
    await renderPages(RUN);
    await userEvent.type(
      await screen.findByRole('textbox', { name: 'Find a step' }),
      'page(33',
    );
    await userEvent.click(await step(/^page\(33/));
    expect(
      await screen.findByRole('region', { name: 'page(33:x)' }),
    ).toBeInTheDocument();
  });

  it('open as a graph, in which a box leads to its most urgent step', async () => {
    mockSteps(createPageSteps(1000));
    await renderPages(RUN);
    await userEvent.click(await step(/^Graph$/));
    await userEvent.click(await step(/^page × 1000 1 failed 999 completed$/));
    expect(
      await screen.findByRole('region', { name: 'page(700:x) failed' }),
    ).toBeInTheDocument();
  });
});
