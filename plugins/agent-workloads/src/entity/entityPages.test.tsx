import { ApiError } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Entity } from '@backstage/catalog-model';
import { EntityProvider } from '@backstage/plugin-catalog-react';
import { act, screen, waitFor, within } from '@testing-library/react';
import type { ReactNode } from 'react';
import { aWorkload, anEnvironment, minutes } from '../../dev/examples';
import { RecordedPortal } from '../../dev/RecordedPortal';
import { expectNoA11yProblems, renderPages } from '../__testUtils__';
import { isAgentWorkloadsAvailable } from './entityAnnotations';
import { EntityEnvironmentCard } from './EntityEnvironmentCard';
import { EntityRunsCard } from './EntityRunsCard';
import { EntityRunsContent } from './EntityRunsContent';

const PIPELINE: Entity = {
  apiVersion: 'backstage.io/v1alpha1',
  kind: 'Resource',
  metadata: {
    name: 'embedded.agent-workloads-demo.visual-analysis-template',
    annotations: {
      'agent-workloads.io/cluster': 'embedded',
      'agent-workloads.io/namespace': 'agent-workloads-demo',
      'agent-workloads.io/pipeline': 'visual-analysis-template',
    },
  },
  spec: { type: 'agent-pipeline' },
};
const COMPONENT: Entity = {
  apiVersion: 'backstage.io/v1alpha1',
  kind: 'Component',
  metadata: { name: 'shop' },
};

const CHANGE = {
  cluster: 'embedded',
  namespace: 'team-a',
  name: 'change',
  kind: 'WorkflowTemplate',
  targetParameter: 'component',
  acceptsEntity: true,
} as const;

const now = Date.now();
const run = (name: string, ago: number, change = {}) =>
  aWorkload(now, {
    name,
    uid: name,
    objective: name,
    phase: 'Completed',
    gates: [],
    createdAt: minutes(now, -ago),
    ...change,
  });
const gate = (waitingForMe: boolean) => ({
  phase: 'Suspended' as const,
  gates: [
    { nodeId: 'n', name: 'gate', deadline: minutes(now, 30), waitingForMe },
  ],
});
const workloads = [
  run('waits-for-me', 60, gate(true)),
  run('waits-for-others', 50, gate(false)),
  run('newest', 1),
  run('failed-one', 2, { phase: 'Failed' }),
  ...[3, 4, 5, 6].map(n => run(`old-${n}`, n * 10)),
];

const withEntity = (entity: Entity, page: ReactNode) => (
  <EntityProvider entity={entity}>{page}</EntityProvider>
);

describe('the card of an environment', () => {
  const ENVIRONMENT: Entity = {
    ...PIPELINE,
    metadata: {
      name: 'embedded.team-a',
      annotations: {
        'agent-workloads.io/cluster': 'embedded',
        'agent-workloads.io/namespace': 'team-a',
      },
    },
  };
  const detail = (more: object) =>
    new Map([
      [
        '/environments/embedded/team-a',
        {
          ...anEnvironment({ namespace: 'team-a', pipelines: ['refunds'] }),
          limits: { cpu: { limit: '16', used: '3' }, pods: { limit: '40' } },
          version: 'older',
          checks: [{ what: 'Secrets', healthy: false }],
          ...more,
        },
      ],
    ]);

  it('shows limits, pipelines, state and version, and leads to its form', async () => {
    const { container } = await renderPages('', {
      answers: detail({ form: {} }),
      pages: withEntity(ENVIRONMENT, <EntityEnvironmentCard />),
    });
    expect(await screen.findByText('3 of 16')).toBeVisible();
    expect(screen.getByText('40')).toBeVisible();
    expect(screen.getByText('1 check failed')).toBeVisible();
    expect(screen.getByText(/^Outdated/)).toBeVisible();
    expect(screen.getByRole('link', { name: 'refunds' })).toHaveAttribute(
      'href',
      expect.stringContaining('/pipelines/embedded/team-a/refunds'),
    );
    expect(
      screen.getByRole('link', { name: 'Change this environment' }),
    ).toHaveAttribute(
      'href',
      expect.stringMatching(/change\?cluster=embedded&namespace=team-a$/),
    );
    await expectNoA11yProblems(container);
  });

  it('offers no form to people who may not change it', async () => {
    await renderPages('', {
      answers: detail({ checks: [] }),
      pages: withEntity(ENVIRONMENT, <EntityEnvironmentCard />),
    });
    expect(await screen.findByText('All checks passed')).toBeVisible();
    expect(screen.queryByRole('link', { name: /^Change/ })).toBeNull();
  });
});

describe('the card on an entity page', () => {
  it("shows nothing for a component without runs, and asks twice a minute while others' runs change", async () => {
    jest.useFakeTimers();
    try {
      const { api, signals } = await renderPages('', {
        workloads: [],
        entity: { changePipeline: { ...CHANGE, acceptsEntity: false } },
        pages: withEntity(COMPONENT, <EntityRunsCard />),
      });
      const passSeconds = async (seconds: number) => {
        for (let second = 0; second < seconds; second += 1) {
          act(() => signals.send({ uid: 'unrelated' }));
          await act(() => jest.advanceTimersByTimeAsync(1000));
        }
      };
      await passSeconds(25);
      expect(api.asked.map(({ path }) => path)).toEqual([
        '/workloads/by-entity',
      ]);
      await passSeconds(10);
      expect(api.asked).toHaveLength(2);
      expect(screen.queryByText('Agent workloads')).toBeNull();
    } finally {
      jest.useRealTimers();
    }
  });

  it('reloads when one of its own runs changes', async () => {
    const { api, signals } = await renderPages('', {
      workloads,
      pages: withEntity(COMPONENT, <EntityRunsCard />),
    });
    await screen.findByRole('list', { name: 'Runs' });
    act(() => signals.send({ uid: 'newest' }));
    await waitFor(() =>
      expect(
        api.asked.filter(({ path }) => path === '/workloads/by-entity'),
      ).toHaveLength(2),
    );
  });

  it("follows the annotations of Backstage's Kubernetes plugin", async () => {
    const annotations = {
      'backstage.io/kubernetes-id': 'Store',
      'backstage.io/kubernetes-namespace': 'retail',
    };
    const { api } = await renderPages('', {
      pages: withEntity(
        { ...COMPONENT, metadata: { name: 'Shop', annotations } },
        <EntityRunsCard />,
      ),
    });
    await screen.findByRole('list', { name: 'Runs' });
    expect(Object.fromEntries(api.asked[0]?.query ?? [])).toEqual({
      entityRef: 'component:default/shop',
      kubernetesId: 'Store',
      kubernetesNamespace: 'retail',
      limit: '5',
    });
  });

  it('shows the latest runs of a pipeline', async () => {
    const { container } = await renderPages('', {
      workloads,
      pages: withEntity(PIPELINE, <EntityRunsCard />),
    });
    const list = await screen.findByRole('list', { name: 'Runs' });
    const names = within(list)
      .getAllByRole('listitem')
      .map(item => within(item).getAllByRole('link')[0]?.textContent);
    expect(names).toEqual([
      'waits-for-me',
      'waits-for-others',
      'newest',
      'failed-one',
      'old-3',
    ]);
    expect(screen.getByText(/Waiting for you/).closest('a')).toHaveAttribute(
      'href',
      expect.stringMatching(/waits-for-me\/gate\?gate=n$/),
    );
    await expectNoA11yProblems(container);
  });

  it('leads to the launch of this pipeline, and to all runs', async () => {
    await renderPages('', { pages: withEntity(PIPELINE, <EntityRunsCard />) });
    expect(
      await screen.findByRole('link', { name: 'Launch a run' }),
    ).toHaveAttribute(
      'href',
      expect.stringContaining(
        'launch?pipeline=embedded%2Fagent-workloads-demo%2FWorkflowTemplate%2Fvisual-analysis-template',
      ),
    );
    expect(screen.getByRole('link', { name: 'All runs' })).toHaveAttribute(
      'href',
      expect.stringMatching(
        /^\/catalog\/default\/resource\/.*\/agent-workloads$/,
      ),
    );
  });

  it('offers no launch and no change to those who may not', async () => {
    await renderPages('', {
      entity: { mayLaunch: false },
      pages: withEntity(COMPONENT, <EntityRunsCard />),
    });
    await screen.findByRole('link', { name: 'All runs' });
    expect(screen.queryByText('Launch a run')).toBeNull();
    expect(screen.queryByText('Change with an agent')).toBeNull();
  });

  it('leads to the first change of a component, with one request', async () => {
    const { api } = await renderPages('', {
      workloads: [],
      entity: { changePipeline: CHANGE },
      pages: withEntity(COMPONENT, <EntityRunsCard />),
    });
    expect(
      await screen.findByRole('link', { name: 'Change with an agent' }),
    ).toHaveAttribute(
      'href',
      expect.stringMatching(
        /%2Fchange&parameters.component=component%3Adefault%2Fshop$/,
      ),
    );
    expect(api.asked).toHaveLength(1);
  });

  it('says that nothing has run', async () => {
    await renderPages('', {
      workloads: [],
      pages: withEntity(PIPELINE, <EntityRunsCard />),
    });
    expect(
      await screen.findByText('This entity has no runs yet.'),
    ).toBeVisible();
  });

  it('leaves it to the tab to say that the backend plugin is off', async () => {
    const reason = 'Agent Workloads is off: the integrity key is missing';
    const list = jest
      .spyOn(RecordedPortal.prototype, 'listEntityWorkloads')
      .mockRejectedValue(new ApiError(503, reason));
    await renderPages('', {
      pages: withEntity(
        COMPONENT,
        <>
          <div data-testid="card">
            <EntityRunsCard />
          </div>
          <EntityRunsContent />
        </>,
      ),
    });
    await screen.findAllByText(reason);
    expect(screen.getByTestId('card')).toBeEmptyDOMElement();
    list.mockRestore();
  });

  it('says why it could not look', async () => {
    const list = jest
      .spyOn(RecordedPortal.prototype, 'listEntityWorkloads')
      .mockRejectedValue(new Error('The portal is away.'));
    await renderPages('', { pages: withEntity(COMPONENT, <EntityRunsCard />) });
    expect(await screen.findByText('The portal is away.')).toBeVisible();
    list.mockRestore();
  });
});

describe('the tab on an entity page', () => {
  it('shows the runs as a table', async () => {
    await renderPages('', {
      workloads,
      pages: withEntity(PIPELINE, <EntityRunsContent />),
    });
    const table = await screen.findByRole('table', { name: 'Runs' });
    await within(table).findByRole('link', { name: 'waits-for-me' });
    expect(within(table).getAllByRole('row')).toHaveLength(9);
  });

  it('says how many it shows of many', async () => {
    await renderPages('', {
      workloads: Array.from({ length: 60 }, (_, i) => run(`run-${i}`, i)),
      pages: withEntity(PIPELINE, <EntityRunsContent />),
    });
    expect(await screen.findByText(/^Showing the latest 50\./)).toBeVisible();
  });

  it('leads to a first launch when nothing has run', async () => {
    await renderPages('', {
      workloads: [],
      pages: withEntity(PIPELINE, <EntityRunsContent />),
    });
    expect(await screen.findByText('No runs yet')).toBeVisible();
    expect(screen.getByRole('link', { name: 'Launch a run' })).toBeVisible();
  });

  it('says where somebody may not launch, though they may elsewhere', async () => {
    await renderPages('', {
      environments: [
        anEnvironment({
          mayLaunch: false,
          launchRefusal: 'Only its owner can',
        }),
        anEnvironment({ namespace: 'team-b' }),
      ],
      entity: { mayLaunch: false },
      pages: withEntity(PIPELINE, <EntityRunsContent />),
    });
    expect(await screen.findByText('Only its owner can')).toBeVisible();
  });
});

it.each([
  ['card', <EntityRunsCard />],
  ['tab', <EntityRunsContent />],
])(
  'says on the %s that a cluster is unreadable, and not that nothing has run',
  async (_, page) => {
    await renderPages('', {
      workloads: [],
      entity: { incomplete: [{ cluster: 'east', message: 'Timeout' }] },
      pages: withEntity(COMPONENT, page),
    });
    expect(await screen.findByText(/can’t read east right now/)).toBeVisible();
    expect(screen.queryByText(/^This entity has no runs/)).toBeNull();
  },
);

it.each([
  ['Component', {}, true],
  ['System', {}, true],
  ['Group', {}, true],
  ['User', {}, true],
  ['Resource', {}, false],
  ['Resource', PIPELINE.metadata.annotations, true],
  ['API', {}, false],
])('offers workloads for a %s with %j: %s', (kind, annotations, want) => {
  const metadata = { name: 'x', annotations };
  expect(isAgentWorkloadsAvailable({ ...COMPONENT, kind, metadata })).toBe(
    want,
  );
});
