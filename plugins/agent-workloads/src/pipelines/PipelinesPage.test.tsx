import { AgentWorkloadsClient } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { fireEvent, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expectNoA11yProblems, renderPages } from '../__testUtils__';

const aPipeline = (namespace: string, name: string, budget?: object) => ({
  cluster: 'embedded',
  namespace,
  name,
  title: name,
  kind: 'WorkflowTemplate' as const,
  parameters: [],
  gates: ['gate'],
  problems: [],
  budget,
});
const anEnvironment = (namespace: string, mayLaunch = true) => ({
  cluster: 'embedded',
  namespace,
  title: `Team ${namespace}`,
  pipelines: [],
  mayLaunch,
  launchRefusal: mayLaunch ? undefined : 'Only its owner can launch here',
});
const INVENTORY = {
  environments: [
    anEnvironment('a'),
    anEnvironment('b', false),
    anEnvironment('c'),
  ],
  pipelines: [
    aPipeline('a', 'refunds', { runUsd: 2, monthUsd: 100 }),
    aPipeline('b', 'broken'),
  ],
};

it('lists each environment with its pipelines, and leads to their budgets', async () => {
  const { container } = await renderPages('/pipelines', INVENTORY);
  const section = (name: string) => screen.findByRole('region', { name });
  expect(await section('Team b')).toHaveTextContent(
    'Only its owner can launch here',
  );
  expect(await section('Team c')).toHaveTextContent('No pipelines yet.');
  expect(screen.getByRole('link', { name: /^Launch:/ })).toHaveAccessibleName(
    'Launch: refunds',
  );
  await expectNoA11yProblems(container);
  await userEvent.click(screen.getByRole('link', { name: 'refunds' }));
  await screen.findByRole('tab', { name: 'Runs' });
  expect(
    await screen.findByText('$2.00 a run · $100.00 a month'),
  ).toBeVisible();
});

it('says why an environment or pipeline is outdated, and can show only those', async () => {
  const reasons = [{ type: 'value' as const, name: 'tolerations' }];
  const environments = [
    {
      ...anEnvironment('a'),
      outdatedPipelines: [{ name: 'refunds', reasons }],
    },
    anEnvironment('b'),
    {
      ...anEnvironment('c'),
      outdated: [{ type: 'secret' as const, name: 's3' }],
    },
  ];
  await renderPages('/pipelines', { ...INVENTORY, environments });
  await userEvent.click(await screen.findByLabelText('Only outdated (2)'));
  expect(
    screen.getByText('Outdated. The platform has changed tolerations'),
  ).toBeVisible();
  expect(
    screen.getByText(/^Outdated. The Secret s3 has new values/),
  ).toBeVisible();
  expect(screen.queryByText('Team b')).toBeNull();
  // This user may change none of them.
  expect(screen.queryByText('Update all')).toBeNull();
});

it('preselects the only pipeline that the user can launch', async () => {
  await renderPages('/launch', INVENTORY);
  expect(await screen.findByDisplayValue('refunds · Team a')).toBeVisible();
});

it('links only to templates and environments that the catalog has', async () => {
  const entities = [
    { apiVersion: 'v1', kind: 'Template', metadata: { name: 'new-pipeline' } },
    { apiVersion: 'v1', kind: 'Resource', metadata: { name: 'embedded.a' } },
  ];
  const environments = [
    { ...anEnvironment('a'), mayAddPipeline: true },
    anEnvironment('b'),
  ];
  await renderPages('/pipelines', { environments, pipelines: [], entities });
  expect(
    await screen.findByRole('link', { name: 'Add a pipeline' }),
  ).toBeVisible();
  expect(await screen.findByRole('link', { name: /embedded/ })).toHaveAttribute(
    'href',
    '/catalog/default/resource/embedded.a',
  );
  expect(screen.queryByText('New environment')).toBeNull();
});

it('says that nothing can be launched where only approval requests are installed', async () => {
  const pipelines = [{ ...aPipeline('a', 'approvals'), forPrograms: true }];
  const { container } = await renderPages('/launch', {
    ...INVENTORY,
    pipelines,
  });
  expect(await screen.findByText('No pipelines available')).toBeVisible();
  expect(container).not.toHaveTextContent(
    /agent(?! workloads)|objective|environment/i,
  );
});

describe('a pipeline with launchers', () => {
  const DENIAL = 'Only the service ci can launch restore';
  const deploy = { ...aPipeline('team', 'deploy'), connected: true };
  const restore = {
    ...aPipeline('team', 'restore'),
    connected: true,
    launchers: [['ci']],
    isLauncher: false,
    problems: [DENIAL],
  };
  const PAGE = '/pipelines/embedded/team/restore/runs';

  it('is not in the form of others', async () => {
    const pipelines = [restore, deploy];
    await renderPages('/launch', { environments: [], pipelines });
    await userEvent.click(await screen.findByDisplayValue(/^deploy/));
    expect(await screen.findAllByRole('option')).toHaveLength(1);
  });

  it('explains an empty form', async () => {
    await renderPages('/launch', { environments: [], pipelines: [restore] });
    expect(await screen.findByText(/page says whom to ask/)).toBeVisible();
  });

  it('tells others who can launch it', async () => {
    await renderPages(PAGE, { environments: [], pipelines: [restore] });
    expect(await screen.findByText(DENIAL)).toBeVisible();
    expect(screen.queryByRole('link', { name: /^Launch/ })).toBeNull();
  });

  it('shows a launcher every list', async () => {
    const launchers = [['ci', 'cd'], ['ci']];
    const pipelines = [
      { ...restore, launchers, isLauncher: true, problems: [] },
    ];
    await renderPages(PAGE, { environments: [], pipelines });
    expect(
      await screen.findByText(
        'the service ci or the service cd, if also among the service ci',
      ),
    ).toBeVisible();
  });
});

it('shows a connected namespace by its title, and says once that the user may not launch there', async () => {
  const pipelines = ['deploy', 'restore'].map(name => ({
    ...aPipeline('team', name),
    connected: true,
    namespaceTitle: 'Billing jobs',
    lacksPermission: true,
    problems: ['You need the permission agentworkload.create'],
  }));
  await renderPages('/pipelines', { environments: [], pipelines });
  const section = await screen.findByRole('region', { name: 'Billing jobs' });
  expect(section).toHaveTextContent('Connected namespace team in embedded');
  expect(within(section).getByText(/permission/)).toHaveTextContent(
    'You don’t have permission to launch here',
  );
});

it('offers only a launch in a connected namespace', async () => {
  const pipelines = [{ ...aPipeline('team', 'deploy'), connected: true }];
  await renderPages('/pipelines', { environments: [], pipelines });
  const section = await screen.findByRole('region', { name: 'team' });
  expect(section).toHaveTextContent('Connected namespace');
  expect(
    within(section)
      .getAllByRole('link')
      .map(link => link.textContent),
  ).toEqual(['deploy', 'Launch']);
});

it.each([
  ['/pipelines', 1, 'deploy'],
  ['/pipelines/embedded/team/deploy/runs', 1, 'Namespace'],
  ['/pipelines', 0, 'No pipelines available'],
  ['/launch', 0, 'No pipelines available'],
])(
  'has no words of agents at %s with %i connected pipelines',
  async (path, count, text) => {
    const deploy = { ...aPipeline('team', 'deploy'), connected: true };
    const { container } = await renderPages(path, {
      environments: [],
      pipelines: [deploy].slice(0, count),
    });
    await screen.findByText(text);
    expect(container).not.toHaveTextContent(
      /agent(?! workloads)|objective|environment/i,
    );
  },
);

it('shows results and unfinished runs, and says what is hidden or unreadable', async () => {
  const activity = {
    items: [
      {
        cluster: 'embedded',
        namespace: 'a',
        name: 'refunds',
        active: [{ state: 'Suspended', count: 2 }],
        lastRuns: [
          {
            name: 'one',
            uid: 'u',
            state: 'Failed',
            createdAt: '2026-11-20T12:00:00Z',
            beganAt: '2026-11-20T12:00:00Z',
          },
        ],
      },
    ],
    restricted: true,
    incomplete: [{ cluster: 'embedded', namespace: 'b', message: 'forbidden' }],
  };
  await renderPages('/pipelines', {
    ...INVENTORY,
    pipelines: [...INVENTORY.pipelines, aPipeline('c', 'hidden')],
    answers: new Map([['/pipelines/activity', activity]]),
  });
  expect(
    await screen.findByRole('link', { name: '2 waiting' }),
  ).toHaveAttribute(
    'href',
    expect.stringContaining('pipeline=refunds&state=Suspended'),
  );
  expect(screen.getByRole('link', { name: /^Failed/ })).toHaveAttribute(
    'href',
    '/agent-workloads/embedded/a/one?uid=u',
  );
  expect(screen.getByRole('row', { name: /broken/ })).toHaveTextContent(
    'Can’t be read',
  );
  expect(screen.getByRole('row', { name: /hidden/ })).toHaveTextContent(
    'None that you can see',
  );
  expect(await screen.findAllByText('Health unknown')).toHaveLength(3);
});

it('loads the activity of one page of 1,000 pipelines in one request', async () => {
  const pipelines = Array.from({ length: 1000 }, (_, n) =>
    aPipeline('a', `p${n}`),
  );
  const { api } = await renderPages('/pipelines?cursor=0-990', {
    ...INVENTORY,
    pipelines,
  });
  expect(await screen.findAllByText('No finished runs')).toHaveLength(10);
  expect(
    api.asked
      .filter(({ path }) => path === '/pipelines/activity')
      .map(({ query }) => query.get('pipelines')?.split(',').length),
  ).toEqual([10]);
});

it.each([true, false])(
  'offers the forms of environments only with permission: %s',
  async may => {
    const entities = [
      'pipeline-environment',
      'new-pipeline',
      'remove-environment',
    ].map(name => ({ apiVersion: 'v1', kind: 'Template', metadata: { name } }));
    const items = [
      {
        ...anEnvironment('a'),
        bucket: 'files',
        mayChange: may,
        mayRemove: may,
        mayAddPipeline: true,
      },
    ];
    await renderPages('/pipelines', {
      entities,
      pipelines: [],
      answers: new Map([
        ['/environments', { items, mayCreate: may, incomplete: [] }],
      ]),
    });
    await screen.findByText('Add a pipeline');
    expect(
      screen.queryAllByText(/^(New environment|Test|Change|Remove)$/),
    ).toHaveLength(may ? 4 : 0);
  },
);

it('shows the runs of a removed pipeline, and offers nothing', async () => {
  const { api } = await renderPages(
    '/pipelines/embedded/a/removed/runs',
    INVENTORY,
  );
  expect(await screen.findByText(/wasn’t found/)).toBeVisible();
  expect(await screen.findByRole('table')).toBeVisible();
  expect(api.queries).toContainEqual(
    expect.objectContaining({ pipeline: 'removed', archived: 'true' }),
  );
  expect(screen.queryByText(/^(Launch|Change|Remove)$/)).toBeNull();
});

it('shows a pipeline’s image, command and approvers', async () => {
  const items = [{ step: 'Propose', image: 'agent:2', command: 'agent run' }];
  const terms = { mode: 'Manual' as const, approvers: ['group:default/board'] };
  const { container } = await renderPages(
    '/pipelines/embedded/a/refunds/runs',
    {
      ...INVENTORY,
      pipelines: [{ ...aPipeline('a', 'refunds'), terms }],
      answers: new Map([
        ['/pipelines/embedded/a/refunds/containers', { items, hasMore: false }],
      ]),
    },
  );
  expect(await screen.findByText('agent run')).toBeVisible();
  expect(screen.getByText('agent:2')).toBeVisible();
  expect(container).toHaveTextContent(/Needs 1 approval from .*board/);
});

describe('an open pipeline page', () => {
  const client = AgentWorkloadsClient.prototype;
  const open = async () => {
    await renderPages('/pipelines/embedded/a/refunds/runs', {
      ...INVENTORY,
      pipelines: [{ ...aPipeline('a', 'refunds'), mayRemove: true }],
    });
    return screen.findByText('Remove');
  };
  afterEach(() => jest.restoreAllMocks());

  it('notices that somebody else removed the pipeline', async () => {
    await open();
    jest
      .spyOn(client, 'listPipelines')
      .mockResolvedValue({ items: [], incomplete: [] });
    fireEvent(window, new Event('visibilitychange'));
    expect(await screen.findByText(/may have been removed/)).toBeVisible();
    expect(screen.queryByText(/^(Launch|Change|Remove)$/)).toBeNull();
  });

  it('confirms that the user removed it', async () => {
    const none = { items: [], hasMore: false };
    jest.spyOn(client, 'deletePipeline').mockResolvedValue({
      state: 'Planned',
      uid: 'seen',
      problems: [],
      runs: none,
      schedules: none,
    });
    await userEvent.click(await open());
    await userEvent.click(
      await screen.findByText('Remove pipeline', {
        selector: 'button:enabled *',
      }),
    );
    expect(await screen.findByText(/^The pipeline was removed/)).toBeVisible();
    expect(screen.queryByText(/^(Launch|Change|Remove)$/)).toBeNull();
  });
});
