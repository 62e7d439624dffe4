import { mockBreakpoint } from '@backstage/core-components/testUtils';
import { act, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { aWorkload } from '../../dev/examples';
import { listJobRuns } from '../../dev/jobRuns';
import { expectNoA11yProblems, renderPages } from '../__testUtils__';

const NOW = Date.now();

describe('WorkloadsPage', () => {
  afterEach(() => mockBreakpoint({ matches: false }));

  it('shows what needs me, what runs and what failed', async () => {
    await renderPages();
    const row = await screen.findByRole('row', { name: /competitor-analysis/ });
    expect(within(row).getAllByRole('link')[0]).toHaveTextContent(
      'Compare the prices of both outdoor shops.',
    );
    expect(within(row).queryByRole('progressbar')).toBeNull();
    expect(
      within(row).getByRole('link', {
        name: /^Waiting for you · 2\d minutes left$/,
      }),
    ).toHaveAttribute(
      'href',
      '/agent-workloads/embedded/agent-workloads-demo/competitor-analysis/gate?gate=competitor-analysis-1-gate',
    );
    expect(screen.getByRole('row', { name: /autumn-shoes/ })).toHaveTextContent(
      /Step screenshot can’t start: The image .* does not exist/,
    );
    expect(screen.getByRole('button', { name: /\d Running/ })).toHaveAttribute(
      'aria-pressed',
      'false',
    );
  });

  it('says who a gate is waiting for', async () => {
    const approvers = ['group:default/risk', 'user:default/grace'];
    const waiting = aWorkload(NOW);
    const gates = waiting.gates.map(gate => ({
      ...gate,
      approvers,
      waitingForMe: false,
    }));
    await renderPages('', { workloads: [{ ...waiting, gates }] });
    const row = await screen.findByRole('row', { name: /competitor-analysis/ });
    expect(row).toHaveTextContent(
      /Waiting for group:default\/risk \+1 · 2\d minutes left/,
    );
  });

  it('filters by a tile, and the server does the filtering', async () => {
    const { api } = await renderPages();
    await userEvent.click(
      await screen.findByRole('button', { name: /Running/ }),
    );
    await waitFor(() =>
      expect(api.queries.at(-1)).toMatchObject({ state: 'Running' }),
    );
    expect(
      screen.getByRole('button', { name: /Running/, pressed: true }),
    ).toBeInTheDocument();
  });

  it('leads to the runs of a CronWorkflow, and to my own', async () => {
    const external = {
      workflowName: 'backup-1',
      cronWorkflow: 'backup',
      creator: 'ci-bot',
    };
    const { api } = await renderPages('', {
      workloads: [{ ...aWorkload(NOW), external }],
    });
    await userEvent.click(await screen.findByRole('link', { name: 'backup' }));
    await userEvent.click(await screen.findByText('Show in Runs'));
    await screen.findByText('CronWorkflow: backup');
    await waitFor(() =>
      expect(api.queries.at(-1)).toMatchObject({
        namespace: 'agent-workloads-demo',
        cronWorkflow: 'backup',
      }),
    );
    expect(screen.queryByText(/ci-bot/)).toBeNull();
    await userEvent.click(screen.getByText('CronWorkflow: backup'));
    await userEvent.click(
      screen.getByRole('button', { name: 'Started by me' }),
    );
    await waitFor(() => expect(api.queries.at(-1)?.startedByMe).toBeTruthy());
    expect(api.queries.at(-1)?.cronWorkflow).toBeUndefined();
  });

  it('shows a CronWorkflow as one row, which leads to its runs', async () => {
    await renderPages('', { workloads: listJobRuns(NOW) });
    const link = await screen.findByText('Newest of 25 runs');
    expect(link.closest('tr')).toHaveTextContent(/25 failures since/);
    expect(screen.getByText('nightly-backup')).toBeInTheDocument();
    expect(screen.getAllByText('poll-queue')).toHaveLength(1);
    await userEvent.click(link);
    expect(await screen.findByText(/\b995$/)).toBeInTheDocument();
  });

  it('says why a run is queued or paused, and links to the holder', async () => {
    await renderPages('', { workloads: listJobRuns(NOW).slice(0, 3) });
    const row = await screen.findByRole('row', { name: /deploy-b/ });
    expect(row).toHaveTextContent(
      'QueuedWaiting for the lock deploy. Last held by deploy-a.',
    );
    expect(within(row).getByRole('link', { name: 'deploy-a' })).toHaveAttribute(
      'href',
      '/agent-workloads/embedded/infra/deploy-a',
    );
    expect(screen.getByTitle(/^Suspended in Argo/)).toHaveTextContent('Paused');
  });

  it('says where runs were skipped', async () => {
    const skippedRuns = [
      { namespace: 'team-x', skippedAt: new Date(NOW).toISOString() },
    ];
    await renderPages('', {
      clusters: [
        { name: 'embedded', namespaces: [], healthy: true, skippedRuns },
      ],
    });
    expect(
      await screen.findByText('Some runs in team-x are missing'),
    ).toBeVisible();
  });

  it('keeps its numbers while it asks for other rows', async () => {
    const { api } = await renderPages();
    const running = await screen.findByRole('button', { name: /Running/ });
    jest.spyOn(api, 'listWorkloads').mockReturnValue(new Promise(() => {}));
    await userEvent.click(running);
    expect(
      screen.getByRole('button', { name: /\d Running/, pressed: true }),
    ).toBeInTheDocument();
  });

  it('sorts by a column, and says so', async () => {
    const { api } = await renderPages('?cursor=0');
    const head = async (name: string) =>
      screen.findByRole('columnheader', { name });
    expect(await head('Started')).toHaveAttribute('aria-sort', 'descending');
    await userEvent.click(screen.getByRole('button', { name: 'Run' }));
    await waitFor(async () =>
      expect(await head('Run')).toHaveAttribute('aria-sort', 'ascending'),
    );
    expect(api.queries.at(-1)).toMatchObject({ sort: 'name' });
    expect(api.queries.at(-1)?.cursor).toBeUndefined();
  });

  it('offers the order where there are no columns @exhaustive', async () => {
    mockBreakpoint({ matches: true });
    const { api, container } = await renderPages('?cursor=0');
    await screen.findAllByText('Compare the prices of both outdoor shops.');
    await userEvent.click(screen.getByRole('button', { name: 'Filters' }));
    await userEvent.click(screen.getByRole('button', { name: /Newest first/ }));
    await userEvent.click(screen.getByRole('option', { name: 'ID, A to Z' }));
    await waitFor(() =>
      expect(api.queries.at(-1)).toMatchObject({ sort: 'name' }),
    );
    expect(api.queries.at(-1)?.cursor).toBeUndefined();
    await expectNoA11yProblems(container);
  });

  it('names the namespaces that can’t be read in a cluster that answers', async () => {
    const { container } = await renderPages('', {
      clusters: [
        {
          name: 'embedded',
          namespaces: ['team-x'],
          healthy: true,
          problems: [
            {
              cluster: 'embedded',
              namespace: 'team-x',
              message: 'templates: forbidden',
            },
          ],
        },
      ],
    });
    const title = await screen.findByText(
      'Some data in cluster “embedded” can’t be read',
    );
    expect(title.parentElement).toHaveTextContent(
      'team-x: templates: forbidden',
    );
    await expectNoA11yProblems(container);
  });

  it('goes through pages and back @exhaustive', async () => {
    const workloads = Array.from({ length: 60 }, (_, i) =>
      aWorkload(NOW, { name: `run-${i}`, uid: `u${i}` }),
    );
    await renderPages('', { workloads });
    expect(await screen.findByText('run-0')).toBeInTheDocument();
    const turn = async (name: string, first: string) => {
      await userEvent.click(screen.getByRole('button', { name }));
      expect(await screen.findByText(first)).toBeInTheDocument();
    };
    await turn('Next page', 'run-25');
    expect(screen.queryByText('run-0')).toBeNull();
    await turn('Next page', 'run-50');
    expect(screen.getByRole('button', { name: 'Next page' })).toBeDisabled();
    await turn('Previous page', 'run-25');
    await turn('Previous page', 'run-0');
  });

  it('does not let an empty list of a silent cluster pass for good news', async () => {
    await renderPages('', {
      workloads: [],
      clusters: [
        {
          name: 'far-away',
          namespaces: [],
          healthy: false,
          message: 'connect ECONNREFUSED',
        },
      ],
    });
    expect(
      await screen.findByText(/Can’t reach cluster “far-away”/),
    ).toBeInTheDocument();
    expect(screen.getByText('connect ECONNREFUSED')).toBeInTheDocument();
  });

  it.each(['', '/launch'])(
    'says on the page "%s" that another portal runs the workloads of a cluster',
    async page => {
      const writeProblem = 'Another portal holds it: http://a.example';
      await renderPages(page, {
        clusters: [
          { name: 'shared', namespaces: [], healthy: true, writeProblem },
        ],
      });
      expect(
        await screen.findByText(/Can’t start runs in cluster “shared”/),
      ).toBeInTheDocument();
      expect(screen.getByText(writeProblem)).toBeInTheDocument();
    },
  );

  it('offers to repeat a search in the archive', async () => {
    const { api } = await renderPages('?q=no-such-run', { workloads: [] });
    await userEvent.click(await screen.findByText('Show History'));
    await waitFor(() =>
      expect(api.queries).toContainEqual(
        expect.objectContaining({ q: 'no-such-run', archived: 'true' }),
      ),
    );
  });

  it('stays in the archive when its filters are cleared', async () => {
    const { api } = await renderPages('?q=no-such-run&archived=true');
    await screen.findByText('No matching results');
    const [clear] = screen.getAllByRole('button', { name: 'Clear filters' });
    await userEvent.click(clear as HTMLElement);
    expect(await screen.findByText('No finished runs yet')).toBeInTheDocument();
    expect(api.queries.at(-1)).toMatchObject({ archived: 'true' });
  });

  it('says that History has more workloads than it counts', async () => {
    const { api } = await renderPages();
    const page = await api.listWorkloads({});
    jest
      .spyOn(api, 'listWorkloads')
      .mockImplementation(async ({ maxTotal }) => ({
        ...page,
        ...(maxTotal && {
          total: maxTotal,
          totalCapped: true,
          nextCursor: 'next',
        }),
      }));
    await userEvent.click(await screen.findByText('History'));
    expect(await screen.findByText('More than 1,000 runs')).toBeVisible();
    expect(screen.getByLabelText('Next page')).toBeEnabled();
  });

  it('follows a signal without a reload', async () => {
    const { api, signals } = await renderPages();
    await screen.findAllByText('Compare the prices of both outdoor shops.');
    await api.launch(
      {
        cluster: 'embedded',
        namespace: 'agent-workloads-demo',

        name: 'just-launched',
        objective: 'Just launched',
        pipeline: { name: 'p' },
      },
      { idempotencyKey: 'of-somebody-else' },
    );
    act(() => signals.send({ uid: 'x' }));
    expect(await screen.findByText('Just launched')).toBeInTheDocument();
  });

  it('stops the selected runs that haven’t ended, and clears the selection', async () => {
    const runs = ['one', 'two'].map(name =>
      aWorkload(NOW, { name, uid: name, phase: 'Running', gates: [] }),
    );
    const ended = aWorkload(NOW, { name: 'old', uid: 'old', phase: 'Failed' });
    const { api } = await renderPages('', { workloads: [...runs, ended] });
    await userEvent.click(
      await screen.findByRole('checkbox', { name: 'Select all' }),
    );
    expect(screen.getByText('3 selected')).toBeInTheDocument();
    await userEvent.click(screen.getByRole('button', { name: 'Stop' }));
    const dialog = await screen.findByRole('dialog', {
      name: 'Stop: 2 runs',
    });
    await userEvent.click(within(dialog).getByRole('button', { name: 'Stop' }));
    await waitFor(() => expect(dialog).not.toBeInTheDocument());
    expect(screen.queryByText(/ selected$/)).toBeNull();
    const stopped = api.asked.filter(({ path }) => path.endsWith('/stop'));
    expect(stopped.map(({ path }) => path.split('/').at(-2))).toEqual([
      'one',
      'two',
    ]);
  });
});

it('offers only Delete for the runs of a read-only connection', async () => {
  const run = aWorkload(NOW, { connection: { readOnly: true } });
  await renderPages('', { workloads: [run] });
  await userEvent.click(
    await screen.findByRole('checkbox', { name: 'Select all' }),
  );
  expect(screen.getByRole('button', { name: 'Delete' })).toBeVisible();
  expect(screen.queryByRole('button', { name: 'Stop' })).toBeNull();
});
