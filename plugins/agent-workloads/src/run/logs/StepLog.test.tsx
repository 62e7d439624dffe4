import { act, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  ApiError,
  type AttemptView,
  type NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { anAttempt } from '../../../dev/examples';
import { RecordedPortal } from '../../../dev/RecordedPortal';
import { expectNoA11yProblems, renderPages } from '../../__testUtils__';

const RUN = '/embedded/agent-workloads-demo/competitor-analysis';

const WORKLOAD = {
  cluster: 'embedded',
  namespace: 'agent-workloads-demo',
  name: 'competitor-analysis',
};

const aStep = (id: string, change: Partial<NodeView> = {}): NodeView => ({
  id,
  name: `run.${id}`,
  displayName: id,
  type: 'Pod',
  phase: 'Succeeded',
  children: [],
  ...change,
});

/** The steps of the run, and what each of them wrote. */
function mockLogs(
  nodes: NodeView[],
  logs: Record<string, string>,
  failures?: AttemptView['failures'],
) {
  jest
    .spyOn(RecordedPortal.prototype, 'getAttempt')
    .mockResolvedValue(anAttempt(Date.now(), { nodes, failures }));
  return jest
    .spyOn(RecordedPortal.prototype, 'readLog')
    .mockImplementation(async function* read({ nodeId }) {
      yield '';
      const text = logs[nodeId];
      if (text === undefined) throw new ApiError(404, `no log of ${nodeId}`);
      yield text;
    });
}
const log = () => screen.findByRole('log');

afterEach(() => jest.restoreAllMocks());

it('shows the log of the step that ended the run, with readable JSON', async () => {
  const failed = aStep('broken', { phase: 'Failed' });
  mockLogs(
    [aStep('lint', { phase: 'Failed' }), failed, aStep('notify')],
    {
      broken:
        'start\n{"time":"12:00","level":"error","msg":"no answer","code":7}\n',
    },
    [{ effect: 'EndedRun', nodeIds: ['broken'] }],
  );
  await renderPages(`${RUN}/overview`);
  expect(await screen.findByText('no answer')).toBeInTheDocument();
  expect(await log()).toHaveTextContent(/start.*12:00 ERROR no answer code=7/);
  await expectNoA11yProblems(screen.getByRole('tabpanel'));
});

it('says who can read a log, without offering to search or download it', async () => {
  mockLogs([aStep('build')], {}).mockImplementation(async function* refuse() {
    yield '';
    throw new ApiError(403, 'Only group:default/platform can read these logs');
  });
  await renderPages(`${RUN}/overview`);
  const refusal = await screen.findByText('Only can read these logs');
  expect(within(refusal).getByRole('link')).toHaveAttribute(
    'href',
    '/catalog/default/group/platform',
  );
  expect(screen.queryByRole('button', { name: /Download/ })).toBeNull();
  expect(screen.queryByRole('searchbox')).toBeNull();
});

it('opens a step that ran after another tab loaded the steps', async () => {
  const logs = { propose: 'proposed\n', pay: 'paid\n' };
  mockLogs([aStep('propose')], logs);
  await renderPages(`${RUN}/overview`);
  await screen.findByText('proposed');
  await userEvent.click(screen.getByRole('tab', { name: 'Outputs' }));
  await waitFor(() => expect(screen.queryByRole('log')).toBeNull());

  mockLogs([aStep('propose'), aStep('pay')], logs);
  await userEvent.click(screen.getByRole('tab', { name: 'Overview' }));

  expect(await screen.findByText('paid')).toBeInTheDocument();
});

it('finds text, and counts the lines with it', async () => {
  mockLogs([aStep('talks')], {
    talks: 'a page\nnothing\nanother PAGE\n\x1b[31mfatal\x1b[0m: full\n',
  });
  await renderPages(`${RUN}/overview`);
  await screen.findByText('a page');
  await userEvent.type(
    screen.getByRole('textbox', { name: 'Search the log' }),
    'page',
  );
  expect(await screen.findByText('1 of 2 lines')).toBeInTheDocument();
  await userEvent.click(screen.getByRole('button', { name: 'Next line' }));
  expect(screen.getByText('2 of 2 lines')).toBeInTheDocument();
  expect(within(await log()).getAllByText(/^page$/i)).toHaveLength(2);

  await userEvent.clear(screen.getByLabelText('Search the log'));
  await userEvent.paste('fatal: full');
  expect(await screen.findByText('1 of 1 lines')).toBeInTheDocument();
});

it('searches the logs of all steps, names those that it can’t read, and leads to each line', async () => {
  const items = Array.from({ length: 12 }, (_, i) => aStep(`export(${i}:t)`));
  mockLogs([aStep('lost'), ...items, aStep('report')], {
    ...Object.fromEntries(items.map(({ id }) => [id, 'done\n'])),
    'export(7:t)': 'WARN first\nfine\n{"msg":"no currency","level":"warn"}',
    report: 'written\n',
  });
  await renderPages(`${RUN}/overview`);
  await screen.findByText('written');
  await userEvent.type(screen.getByLabelText('Search the log'), 'warn');
  await userEvent.click(await screen.findByText('Search all steps'));
  const found = within(screen.getByRole('region', { name: /^Lines with/ }));
  await found.findByText(
    'Searched 13 of 14 logs, and found 2 lines. The run hadn’t ended, so later lines are missing. 1 log couldn’t be read in full.',
  );
  expect(found.getByText('no log of lost')).toBeVisible();
  await userEvent.click(found.getByRole('link', { name: /^3 WARN no curr/ }));
  const opened = await screen.findByRole('log', { name: 'Log of export(7:t)' });
  const line = await within(opened).findByRole('link', { current: true });
  expect(line.parentElement).toHaveTextContent('no currency');
  expect(screen.getByText('2 of 2 lines')).toBeVisible();
  await expectNoA11yProblems(screen.getByRole('tabpanel'));

  await userEvent.click(screen.getByText('Search all items of export'));
  await found.findByText(/^Searched 12 of 12 logs, and found 2 lines/);
});

it('lets people choose the step and the try', async () => {
  const tries = [
    { id: 'first', phase: 'Failed' as const },
    { id: 'second', phase: 'Succeeded' as const },
  ];
  mockLogs([aStep('other'), aStep('retried', { tries })], {
    other: 'from the other\n',
    first: 'from the first try\n',
    second: 'from the second try\n',
  });
  await renderPages(`${RUN}/overview`);
  expect(await screen.findByText('from the second try')).toBeInTheDocument();
  await userEvent.selectOptions(
    screen.getByRole('combobox', { name: 'Try' }),
    '1 (Failed)',
  );
  expect(await screen.findByText('from the first try')).toBeInTheDocument();
  await userEvent.click(screen.getByRole('button', { name: /^other/ }));
  expect(await screen.findByText('from the other')).toBeInTheDocument();
});

it('follows a step at work, and does not load its log again when it ends', async () => {
  let write = (_: string) => {};
  const read = mockLogs([aStep('works', { phase: 'Running' })], {});
  read.mockImplementation(async function* endless() {
    yield 'first\n';
    yield await new Promise<string>(resolve => {
      write = resolve;
    });
  });
  const { api, signals } = await renderPages(`${RUN}/overview`);
  expect(await screen.findByText('first')).toBeInTheDocument();
  expect(screen.getByRole('button', { name: 'Pause' })).toBeInTheDocument();
  const nodes = [aStep('works')];
  jest
    .spyOn(RecordedPortal.prototype, 'getAttempt')
    .mockResolvedValue(anAttempt(Date.now(), { nodes }));
  const { uid } = await api.getWorkload(WORKLOAD);
  act(() => signals.send({ uid }));
  await screen.findByRole('button', { name: /^works Completed/ });
  act(() => write('last\n'));
  expect(await screen.findByText('last')).toBeInTheDocument();
  // The other call reads the step's progress.
  expect(read.mock.calls.filter(([, { tail }]) => !tail)).toHaveLength(1);
});

it('links to a line of one attempt, try and container', async () => {
  const tries = [
    { id: 'first', phase: 'Failed' as const },
    { id: 'second', phase: 'Succeeded' as const },
  ];
  const read = mockLogs([aStep('dom', { tries, title: 'Extract prices' })], {
    first: 'one\ntwo\nthree\n',
  });
  await renderPages(`${RUN}/overview?node=dom&try=first&container=wait&line=2`);
  const view = within(
    await screen.findByRole('log', { name: 'Log of Extract prices' }),
  );
  const linked = await view.findByRole('link', { current: true });
  expect(linked.parentElement).toHaveTextContent(/^two$/);
  await userEvent.click(view.getByRole('link', { name: 'Line 3' }));
  expect(view.getByRole('link', { current: true })).toHaveAttribute(
    'href',
    expect.stringMatching(
      /\/overview\?node=dom&try=first&container=wait&attempt=1&line=3$/,
    ),
  );
  expect(read.mock.calls).toEqual([
    [
      expect.objectContaining({ nodeId: 'first', container: 'wait' }),
      { follow: false },
      expect.anything(),
    ],
  ]);
});

it('says who can allow a call that Kubernetes denied', async () => {
  mockLogs(
    [aStep('scale', { phase: 'Failed' })],
    {
      scale:
        'Error from server (Forbidden): User "system:serviceaccount:jobs-a:deployer" cannot list resource "pods" in API group ""\n',
    },
    [{ effect: 'EndedRun', nodeIds: ['scale'] }],
  );
  await renderPages(`${RUN}/overview`);
  expect(
    await screen.findByText(
      /ServiceAccount deployer may not list pods. Ask a cluster administrator/,
    ),
  ).toBeInTheDocument();
});

it('opens a huge stored log at its end with one request, and numbers its lines on demand', async () => {
  const read = mockLogs([aStep('talks')], {}).mockImplementation(
    async function* send(_, { shorten }) {
      yield* shorten
        ? ['[portal: earl', 'ier lines are left out]\nthe end\n']
        : ['one\ntwo\nthe end\n'];
    },
  );
  await renderPages(`${RUN}/overview`);
  await screen.findByText(/^Showing the last 1 lines/);
  expect(within(await log()).queryByRole('link')).not.toBeInTheDocument();
  expect(read).toHaveBeenCalledTimes(1);
  await userEvent.click(screen.getByText('Show line numbers'));
  const link = await screen.findByRole('link', { name: 'Line 3' });
  expect(link.parentElement).toHaveTextContent('the end');
});

it('shows the end of a pod’s huge log without numbers, because they would be wrong', async () => {
  mockLogs([aStep('talks')], {}).mockImplementation(async function* read(
    _,
    { tail },
  ) {
    yield tail ? 'the end\n' : `${'x'.repeat(20_000_000)}\nthe end\n`;
  });
  await renderPages(`${RUN}/overview`);
  await waitFor(async () => expect(await log()).toHaveTextContent(/^the end$/));
  expect(within(await log()).queryByRole('link')).not.toBeInTheDocument();
  await userEvent.click(
    screen.getByRole('button', { name: 'Show line numbers' }),
  );
  const link = await screen.findByRole('link', { name: 'Line 2' });
  expect(link.parentElement).toHaveTextContent('the end');
});

it('says which lines a search covered, and leads through the rest @exhaustive', async () => {
  // Renders no block but the one with the match.
  window.IntersectionObserver = class {
    observe() {}
    disconnect() {}
  } as unknown as typeof IntersectionObserver;
  try {
    mockLogs([aStep('talks')], {
      talks: `${'.\n'.repeat(1243)}corrupt\n${'.\n'.repeat(148_756)}`,
    });
    await renderPages(`${RUN}/overview`);
    await screen.findByText(/^Showing lines 49,901 to 150,000/);
    await userEvent.click(screen.getByLabelText('Search the log'));
    await userEvent.paste('corrupt');
    await screen.findByText('No matches');
    screen.getByText(/^Searched lines 49,901 to 150,000/);
    await userEvent.click(screen.getByText('Search from the start'));
    await screen.findByText(/^Searched lines 1 to 100,100/);
    expect(screen.getByLabelText('Line 1244').parentElement).toHaveTextContent(
      'corrupt',
    );
    await userEvent.click(screen.getByText('Search the next lines'));
    await screen.findByText(/^Searched lines 49,901 to 150,000/);
  } finally {
    Reflect.deleteProperty(window, 'IntersectionObserver');
  }
});

it('says why there is no log', async () => {
  mockLogs([aStep('lost')], {});
  await renderPages(`${RUN}/overview`);
  expect(await screen.findByText('no log of lost')).toBeInTheDocument();
  expect(screen.getByRole('button', { name: 'Try again' })).toBeEnabled();
});

it("links to the shown try in the connection's log system, also when its pod is gone", async () => {
  const { getWorkload } = RecordedPortal.prototype;
  jest
    .spyOn(RecordedPortal.prototype, 'getWorkload')
    .mockImplementation(async function withLogUrl(
      this: RecordedPortal,
      ...args
    ) {
      const logUrl = 'https://logs.example/{namespace}/{pod}/{container}';
      return {
        ...(await getWorkload.apply(this, args)),
        connection: { logUrl },
      };
    });
  const startedAt = '2027-01-05T02:00:00Z';
  const tries = ['first', 'second'].map(id => ({
    id,
    phase: 'Failed' as const,
    startedAt,
    podName: `pod-${id}`,
  }));
  const pod = { name: 'pod-second', containers: [{ name: 'main' }] };
  mockLogs([aStep('load', { phase: 'Failed', startedAt, pod, tries })], {
    second: 'still here\n',
  });
  await renderPages(`${RUN}/overview?node=load&try=first`);
  const name = /^Open in the log system/;
  const note = await screen.findByText(/no log of first/);
  expect(within(note).getByRole('link', { name })).toHaveAttribute(
    'href',
    'https://logs.example/agent-workloads-demo/pod-first/main',
  );
  await userEvent.selectOptions(screen.getByLabelText('Try'), 'second');
  expect(await log()).toHaveTextContent('still here');
  expect(screen.getByRole('link', { name })).toHaveAttribute(
    'href',
    'https://logs.example/agent-workloads-demo/pod-second/main',
  );
});
