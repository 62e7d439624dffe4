import { act, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import type {
  NodeView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { anAttempt } from '../../dev/examples';
import { anOutsideRun, OUTSIDE_RUN } from '../../dev/outsideRun';
import { RecordedPortal } from '../../dev/RecordedPortal';
import { expectNoA11yProblems, renderPages } from '../__testUtils__';

const RUNNING = { phase: 'Running', state: 'Running' } as const;

function mockSteps(
  phases: Record<string, NodeView['phase']>,
  changes: Record<string, Partial<NodeView>> = {},
  parametersProblem?: string,
) {
  const containers = [
    { name: 'main', image: 'node:22' },
    { name: 'db', image: 'postgres:17' },
  ];
  const nodes = Object.entries(phases).map(([id, phase]): NodeView => ({
    id,
    name: `deploy-1.${id}`,
    displayName: id,
    type: 'Pod',
    phase,
    children: [],
    pod: { name: `run-${id}-42`, containers },
    ...changes[id],
  }));
  jest.spyOn(RecordedPortal.prototype, 'getAttempt').mockResolvedValue(
    anAttempt(Date.now(), {
      ...RUNNING,
      nodes,
      workflowName: 'deploy-1',
      parametersProblem,
    }),
  );
}

async function renderJob(tab: string, change: Partial<WorkloadDetail> = {}) {
  jest
    .spyOn(RecordedPortal.prototype, 'readLog')
    .mockImplementation(async function* read({ nodeId, container }) {
      yield `log of ${nodeId} in ${container}\n`;
    });
  const outsideRun = anOutsideRun({ gate: { state: 'Approved' } });
  Object.assign(outsideRun.workload, RUNNING, { external: undefined }, change);
  const { signals } = await renderPages(`${OUTSIDE_RUN}/${tab}`, {
    outsideRun,
  });
  return () => act(() => signals.send({ uid: outsideRun.workload.uid }));
}

const expectLog = (text: string) =>
  waitFor(() => expect(screen.getByRole('log')).toHaveTextContent(text));
const click = async (name: RegExp) =>
  userEvent.click(await screen.findByRole('button', { name }));

beforeEach(() => localStorage.clear());
afterEach(() => jest.restoreAllMocks());

it('follows the current step, and stays with a selected one', async () => {
  mockSteps({ build: 'Running', test: 'NotStarted' });
  const signal = await renderJob('overview');
  await expectLog('log of build in main');
  mockSteps({ build: 'Succeeded', test: 'Running' });
  signal();
  await expectLog('log of test in main');
  expect(screen.queryByText('Follow the run')).toBeNull();
  await click(/^build Completed/);
  await expectLog('log of build in main');
  await click(/^Follow the run/);
  await expectLog('log of test in main');
});

it('stays with a log that somebody searches', async () => {
  mockSteps({ build: 'Running', test: 'NotStarted' });
  const signal = await renderJob('overview');
  await userEvent.type(
    await screen.findByLabelText('Search the log'),
    'log{Enter}',
  );
  mockSteps({ build: 'Succeeded', test: 'Running' });
  signal();
  await screen.findByRole('button', { name: /^test Running/ });
  await expectLog('log of build in main');
});

it('opens the overview on the last main step, not on the exit handler', async () => {
  mockSteps(
    { copy: 'Succeeded', notify: 'Succeeded' },
    {
      copy: { finishedAt: '2027-01-01T10:00:00Z' },
      notify: {
        name: 'deploy-1.onExit[0].notify',
        finishedAt: '2027-01-01T10:01:00Z',
      },
    },
  );
  await renderJob('overview');
  expect(await screen.findByText('log of copy in main')).toBeVisible();
});

it('lists a step before those that depend on it', async () => {
  mockSteps(
    { lint: 'Running', copy: 'NotStarted', locate: 'Succeeded' },
    { locate: { children: ['copy'] } },
  );
  await renderJob('overview');
  const list = await screen.findByRole('list', { name: /^Steps of this run/ });
  expect(list).toHaveTextContent(
    /^lint Running.*locate Completed.*copy Not started/,
  );
});

it('shows the pod and the error of the selected try, without the outputs of the last', async () => {
  const tries: NodeView['tries'] = [
    {
      id: 'first',
      phase: 'Failed',
      message: 'Exit code 3',
      podName: 'run-build-7',
    },
    { id: 'second', phase: 'Running', podName: 'run-build-42' },
  ];
  const outputs = [{ name: 'rows', value: '4711' }];
  mockSteps({ build: 'Running' }, { build: { tries, inputs: [], outputs } });
  // Another attempt has left its try in the URL.
  await renderJob('overview?try=first');
  expect(await screen.findByText('4711')).toBeVisible();
  await userEvent.selectOptions(await screen.findByLabelText('Try'), 'first');
  await expectLog('log of first in main');
  expect(
    screen.getByRole('region', { name: 'build failed' }),
  ).toHaveTextContent(
    /Exit code 3.*StatusFailed.*Podrun-build-7.*only for the last try/s,
  );
  expect(screen.queryByText('4711')).toBeNull();
});

it("says who can read a step's hidden values", async () => {
  mockSteps(
    { build: 'Running' },
    { build: { startedAt: '2027-01-01T10:00:00Z' } },
    'Only group:default/platform can read these values',
  );
  await renderJob('overview');
  const panel = await screen.findByRole('region', { name: 'build' });
  expect(panel).toHaveTextContent(/Only \S*platform can read these values/);
});

it('shows the pod, images and containers of a single step, without buttons for a graph', async () => {
  mockSteps({ build: 'Running' });
  await renderJob('overview', { usualDurationSeconds: 240 });
  const panel = await screen.findByRole('region', { name: 'build' });
  expect(panel).toHaveTextContent(
    'Podrun-build-42Imagenode:22Image of dbpostgres:17',
  );
  const select = within(panel).getByLabelText('Container');
  expect(select).toHaveTextContent(/^main \(the step itself\)db$/);
  await userEvent.selectOptions(select, 'db');
  await expectLog('log of build in db');
  await expectNoA11yProblems(panel);
  const steps = screen.getByRole('region', { name: 'Steps' });
  expect(within(steps).getAllByRole('button')).toHaveLength(1);
  expect(screen.getByText(/^usually takes 4.min$/)).toBeVisible();
});

it('has the values that tell the run from others in its header, and who approved', async () => {
  const toValues = (version: string) => [
    ...['a', 'b', 'c', 'd', 'e'].map(name => ({ name, value: 'same' })),
    { name: 'token', value: '***' },
    { name: 'version', value: version },
  ];
  const { workload } = anOutsideRun({ gate: { state: 'Approved' } });
  const { prototype } = RecordedPortal;
  jest
    .spyOn(prototype, 'getAttempt')
    .mockResolvedValue(
      anAttempt(Date.now(), { parameters: toValues('2.1.0') }),
    );
  jest.spyOn(prototype, 'listWorkloads').mockResolvedValue({
    items: [{ ...workload, uid: 'other', parameters: toValues('2.0.0') }],
    counts: {},
  } as never);
  const outcome = { state: 'Approved' as const, by: ['user:default/ada'] };
  await renderJob('overview', {
    gateHistory: workload.gateHistory.map(gate => ({ ...gate, outcome })),
  });
  const header = (await screen.findByRole('heading', { level: 1 })).closest(
    'header',
  );
  await waitFor(() => expect(header).toHaveTextContent('version: 2.1.0'));
  expect(header).toHaveTextContent(/approved by \S*ada/);
  expect(header).not.toHaveTextContent('token');
});

it('names the Workflow in Details, and has no YAML', async () => {
  mockSteps({ build: 'Running' });
  const argoUrl = 'https://argo.example.com/workflows/shop/deploy-1';
  await renderJob('details', {
    connection: { ...anOutsideRun().workload.connection, argoUrl },
  });
  const about = await screen.findByRole('region', { name: 'About' });
  await waitFor(() => expect(about).toHaveTextContent('Workflowdeploy-1'));
  expect(within(about).getByRole('link', { name: /Argo/ })).toHaveAttribute(
    'href',
    argoUrl,
  );
  expect(screen.queryByText('YAML')).toBeNull();
});
