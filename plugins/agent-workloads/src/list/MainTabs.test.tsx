import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { renderPages } from '../__testUtils__';

const aPipeline = (more: object) => ({
  cluster: 'embedded',
  namespace: 'team',
  name: 'deploy',
  title: 'Deploy',
  kind: 'WorkflowTemplate' as const,
  parameters: [],
  gates: [],
  problems: [],
  ...more,
});
const REFUSED = aPipeline({
  targetParameter: 'component',
  problems: ['You need the permission agentworkload.create'],
});

it.each([
  [
    'a team that only connects Argo',
    { pipelines: [aPipeline({ connected: true })] },
    ['Jobs', 'Pipelines'],
  ],
  ["a user who can't launch", { pipelines: [REFUSED] }, ['Pipelines']],
  [
    "a user whose schedules can't be read",
    {
      pipelines: [REFUSED],
      answers: new Map([['/jobs', { items: [], incomplete: [{}] }]]),
    },
    ['Jobs', 'Pipelines'],
  ],
])('shows the tabs for %s', async (_, changes, tabs) => {
  await renderPages('', { workloads: [], schedules: [], ...changes });
  await screen.findByRole('tab', { name: 'Pipelines' });
  expect(
    screen.getAllByRole('tab').map(tab => tab.textContent?.trim()),
  ).toEqual(['Runs', 'Approvals', ...tabs, 'Insights']);
});

it("opens a pipeline's runs at an unknown tab", async () => {
  await renderPages('/pipelines/embedded/team/deploy/other', {
    pipelines: [REFUSED],
  });
  expect(
    await screen.findByRole('tab', { name: 'Runs', selected: true }),
  ).toBeVisible();
});

it('offers no launch where there are only runs to look at', async () => {
  await renderPages('', { pipelines: [], environments: [] });
  await screen.findByRole('tab', { name: 'Insights' });
  await waitFor(() => expect(screen.queryByText('Launch a run')).toBeNull());
});

it.each([
  ['has never had a gate', [], ['Runs', 'Jobs']],
  ['has had one', [{}], ['Runs', 'Approvals', 'Jobs', 'Insights']],
])(
  'shows the tabs for a read-only installation that %s',
  async (_, items, tabs) => {
    await renderPages('/schedules', {
      clusters: [
        { name: 'embedded', namespaces: [], healthy: true, readOnly: true },
      ],
      pipelines: [],
      environments: [],
      workloads: [],
      answers: new Map([['/gates/decided', { items }]]),
    });
    await waitFor(() => expect(screen.queryByText('Launch a run')).toBeNull());
    await waitFor(() =>
      expect(
        screen.getAllByRole('tab').map(tab => tab.textContent?.trim()),
      ).toEqual(tabs),
    );
  },
);

it('explains an unknown address', async () => {
  await renderPages('/policies');
  expect(await screen.findByText('This page doesn’t exist')).toBeVisible();
});

it('has Setup in its menu', async () => {
  await renderPages();
  await userEvent.click(await screen.findByRole('button', { name: 'More' }));
  await userEvent.click(screen.getByRole('menuitem', { name: 'Setup' }));
  expect(await screen.findByRole('heading', { name: 'Setup' })).toBeVisible();
});
