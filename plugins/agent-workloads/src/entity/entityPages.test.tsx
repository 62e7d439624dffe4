import type { Entity } from '@backstage/catalog-model';
import { EntityProvider } from '@backstage/plugin-catalog-react';
import { screen, waitFor, within } from '@testing-library/react';
import type { ReactNode } from 'react';
import type { LaunchPreview } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  aPipeline,
  aWorkload,
  anEnvironment,
  minutes,
} from '../../dev/examples';
import { listJobRuns } from '../../dev/jobRuns';
import { RecordedPortal } from '../../dev/RecordedPortal';
import { expectNoA11yProblems, renderPages } from '../__testUtils__';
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
  run('newest', 1),
  run('failed-one', 2, { phase: 'Failed' }),
  run('waits-for-others', 50, gate(false)),
  run('waits-for-me', 60, gate(true)),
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
  it("doesn't let a frequent CronWorkflow's history bury another's failure", async () => {
    const live = listJobRuns(now).map(each => ({
      ...each,
      target: 'component:default/shop',
    }));
    const past = live.map(each => ({ ...each, archived: true }));
    await renderPages('', {
      workloads: [...live, ...past],
      pages: withEntity(COMPONENT, <EntityRunsCard />),
    });
    expect(await screen.findByText('nightly-backup-400')).toBeVisible();
    expect(screen.getByText(/^25 failures since/)).toBeVisible();
  });

  it('shows the latest runs of a pipeline, those that wait first', async () => {
    const { container } = await renderPages('', {
      workloads,
      pages: withEntity(PIPELINE, <EntityRunsCard />),
    });
    const list = await screen.findByRole('list', { name: 'Workloads' });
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
      await screen.findByRole('link', { name: 'Launch workload' }),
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

  it('offers no launch to those who may not', async () => {
    await renderPages('', {
      environments: [anEnvironment({ mayLaunch: false })],
      pages: withEntity(COMPONENT, <EntityRunsCard />),
    });
    await screen.findByRole('link', { name: 'All runs' });
    await waitFor(() =>
      expect(
        screen.queryByRole('link', { name: 'Launch workload' }),
      ).toBeNull(),
    );
  });

  it('asks for the runs of the pipelines that work for a component', async () => {
    const { api } = await renderPages('', {
      pipelines: [
        aPipeline({ name: 'mine', dependencyOf: ['component:default/shop'] }),
        aPipeline(),
      ],
      pages: withEntity(COMPONENT, <EntityRunsCard />),
    });
    await waitFor(() =>
      expect(api.queries.map(({ pipeline }) => pipeline)).toContain('mine'),
    );
    expect(api.queries.map(({ pipeline }) => pipeline)).not.toContain(
      'visual-analysis-template',
    );
  });

  it('leads to a change of a component, and lists its live and archived changes', async () => {
    const target = 'component:default/shop';
    await renderPages('', {
      pipelines: [aPipeline({ name: 'change', targetParameter: 'component' })],
      workloads: [
        run('live', 1, { target }),
        run('earlier-attempt', 2, {
          target,
          uid: 'live',
          attempt: 0,
          archived: true,
        }),
        run('archived', 3, { target, archived: true }),
        run('unrelated', 4, { archived: true }),
      ],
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
    await screen.findByRole('link', { name: 'archived' });
    expect(screen.getByRole('link', { name: 'live' })).toBeVisible();
    expect(screen.getAllByRole('listitem')).toHaveLength(2);
  });

  it('prefers a pipeline that accepts the component', async () => {
    const preview = jest
      .spyOn(RecordedPortal.prototype, 'previewLaunch')
      .mockImplementation(async ({ pipeline }) => ({
        name: 'new',
        manifest: '',
        terms: {} as LaunchPreview['terms'],
        warnings: [],
        problems: pipeline.name === 'other' ? [{ message: 'Not allowed' }] : [],
      }));
    await renderPages('', {
      pipelines: ['other', 'fitting'].map(name =>
        aPipeline({ name, targetParameter: 'component' }),
      ),
      pages: withEntity(COMPONENT, <EntityRunsCard />),
    });
    const link = await screen.findByRole('link', {
      name: 'Change with an agent',
    });
    preview.mockRestore();
    expect(link).toHaveAttribute('href', expect.stringContaining('fitting'));
  });

  it('offers no change without a pipeline that has a target', async () => {
    await renderPages('', { pages: withEntity(COMPONENT, <EntityRunsCard />) });
    await screen.findByRole('list', { name: 'Workloads' });
    expect(screen.queryByText('Change with an agent')).toBeNull();
  });

  it('shows runs that the cluster has removed since', async () => {
    await renderPages('', {
      workloads: [run('long-gone', 9_999, { archived: true, gates: [] })],
      pages: withEntity(PIPELINE, <EntityRunsCard />),
    });
    expect(
      await screen.findByRole('link', { name: 'long-gone' }),
    ).toBeVisible();
  });

  it('says that nothing has run', async () => {
    await renderPages('', {
      workloads: [],
      pages: withEntity(PIPELINE, <EntityRunsCard />),
    });
    expect(
      await screen.findByText('No workloads have run for this entity yet.'),
    ).toBeVisible();
  });

  it('says why it could not look', async () => {
    const list = jest
      .spyOn(RecordedPortal.prototype, 'listWorkloads')
      .mockRejectedValue(new Error('The portal is away.'));
    await renderPages('', { pages: withEntity(PIPELINE, <EntityRunsCard />) });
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
    const table = await screen.findByRole('table', { name: 'Workloads' });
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
    expect(await screen.findByText('No workloads yet')).toBeVisible();
    expect(screen.getByRole('link', { name: 'Launch workload' })).toBeVisible();
  });

  it('says where somebody may not launch, though they may elsewhere', async () => {
    await renderPages('', {
      environments: [
        anEnvironment({ mayLaunch: false }),
        anEnvironment({ namespace: 'team-b' }),
      ],
      pages: withEntity(PIPELINE, <EntityRunsContent />),
    });
    expect(
      await screen.findByText(/permission to launch here. Ask the owner/),
    ).toBeVisible();
  });
});
