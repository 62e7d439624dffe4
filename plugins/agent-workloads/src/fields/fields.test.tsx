import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { launchForm } from '@agent-workloads/backstage-plugin-agent-workloads-common';
// eslint-disable-next-line @backstage/no-relative-monorepo-imports
import { templateEntity } from '../../../catalog-backend-module-agent-workloads/src/entities/templateEntity';
import { anEnvironment, aPipeline } from '../../dev/examples';
import { expectNoA11yProblems } from '../__testUtils__';
import { page, renderForm } from '../__testUtils__/renderForm';

const PAGE = page(
  {
    cluster: { type: 'string', 'ui:field': 'AgentWorkloadClusterPicker' },
    namespace: { type: 'string', 'ui:field': 'AgentWorkloadEnvironmentPicker' },
    pipeline: { type: 'string', 'ui:field': 'AgentWorkloadPipelinePicker' },
    parameters: { type: 'object', 'ui:field': 'AgentWorkloadParameters' },
  },
  ['cluster', 'namespace', 'pipeline'],
);
const DATA = {
  clusters: [
    { name: 'embedded', namespaces: [], healthy: true },
    { name: 'far', namespaces: [], healthy: false, message: 'It timed out.' },
  ],
  environments: [
    anEnvironment(),
    anEnvironment({ cluster: 'far', namespace: 'team-far', title: 'Far away' }),
  ],
  pipelines: [
    aPipeline({
      parameters: [
        { name: 'depth', type: 'integer', required: false, preselected: '3' },
        { name: 'width', required: false, preselected: '7' },
      ],
    }),
    aPipeline({ name: 'broken', title: 'Broken', problems: ['No gate.'] }),
  ],
};

const button = (name: RegExp | string) => screen.findByRole('button', { name });
const press = async (name: string) => userEvent.click(await button(name));
async function choose(field: RegExp, option: RegExp) {
  await userEvent.click(await button(field));
  const list = await screen.findByRole('listbox');
  await userEvent.click(within(list).getByRole('option', { name: option }));
}

describe('the fields of a launching template', () => {
  it('follow each other from the cluster to the parameters', async () => {
    const { created, container } = await renderForm([PAGE], DATA);
    expect(await screen.findByText('Choose a cluster first.')).toBeVisible();
    await choose(/^Cluster/, /far not connected/);
    expect(await screen.findByText(/It timed out\./)).toBeVisible();
    expect(await button(/^Environment/)).toHaveTextContent('Far away');
    await choose(/^Cluster/, /embedded connected/);
    expect(await button(/^Environment/)).toHaveTextContent('Market research');
    expect(await button(/^Pipeline/)).toHaveTextContent('Visual analysis');
    const depth = await screen.findByRole('textbox', { name: 'depth' });
    await userEvent.type(depth, 'deep');
    await press('Review');
    expect(
      await screen.findAllByText(/depth: Enter a whole number\./),
    ).not.toHaveLength(0);
    await userEvent.clear(depth);
    await userEvent.type(depth, '1 250');
    await expectNoA11yProblems(container);
    await press('Review');
    await press('Create');
    expect(created).toHaveBeenCalledWith({
      cluster: 'embedded',
      namespace: 'agent-workloads-demo',
      pipeline: 'visual-analysis-template',
      parameters: { depth: '1250', width: '7' },
    });
  });

  it('name the values that another pipeline lacks, and bring them back @exhaustive', async () => {
    const initial = {
      cluster: 'embedded',
      namespace: 'agent-workloads-demo',
      pipeline: 'old',
      parameters: { repo: 'api' },
    };
    const pipelines = [
      aPipeline({
        name: 'old',
        title: 'Old',
        parameters: [{ name: 'repo', required: false }],
      }),
      aPipeline({ name: 'new', title: 'New', parameters: [] }),
    ];
    const { created } = await renderForm([PAGE], {
      ...DATA,
      pipelines,
      initial,
    });
    await choose(/^Pipeline/, /^New/);
    expect(await screen.findByText('repo: api')).toBeVisible();
    await choose(/^Pipeline/, /^Old/);
    await press('Review');
    await press('Create');
    expect(created).toHaveBeenCalledWith(initial);
  });

  it('refuse a broken pipeline that a link asks for', async () => {
    const place = { cluster: 'embedded', namespace: 'agent-workloads-demo' };
    const initial = { ...place, pipeline: 'broken' };
    await renderForm([PAGE], { ...DATA, initial });
    expect(await button(/^Pipeline/)).toHaveTextContent('Broken');
    await press('Review');
    expect(
      await screen.findAllByText(/You can’t launch “broken”: No gate\./),
    ).not.toHaveLength(0);
  });

  it.each([
    ['0', /depth: Enter at least 1\./],
    ['6', /depth: Enter at most 5\./],
  ])('refuse %s outside the range of a parameter', async (depth, problem) => {
    const parameters = [
      {
        name: 'depth',
        type: 'integer' as const,
        required: false,
        minimum: 1,
        maximum: 5,
      },
    ];
    await renderForm([PAGE], {
      ...DATA,
      pipelines: [aPipeline({ parameters })],
      initial: { cluster: 'embedded' },
    });
    await userEvent.type(
      await screen.findByRole('textbox', { name: 'depth' }),
      depth,
    );
    await press('Review');
    expect(await screen.findAllByText(problem)).not.toHaveLength(0);
  });

  it('say that their environment was removed, and choose no other one', async () => {
    const initial = { cluster: 'embedded', namespace: 'team-gone' };
    await renderForm([PAGE], { ...DATA, initial });
    expect(await screen.findByText(/“team-gone” was removed/)).toBeVisible();
    expect(await button(/^Environment/)).not.toHaveTextContent('Market');
  });

  it.each([
    [[], /^Ask your platform team for one/],
    [[anEnvironment({ mayLaunch: false })], /^Ask an environment’s owner/],
  ])(
    'tell nobody to create an environment who may not',
    async (items, advice) => {
      const { cluster, namespace } = PAGE.schema.properties;
      const restricted = {
        ...namespace,
        'ui:options': { requires: 'mayLaunch' },
      };
      await renderForm(
        [page({ cluster: { ...cluster }, namespace: restricted })],
        {
          answers: new Map([
            ['/environments', { items, incomplete: [], mayCreate: false }],
          ]),
        },
      );
      expect(await screen.findByText(advice)).toBeVisible();
    },
  );

  it('say who may not launch in an environment', async () => {
    const launchRefusal = 'Only its owner can launch here';
    const environments = [anEnvironment({ mayLaunch: false, launchRefusal })];
    await renderForm([PAGE], { environments });
    expect(await screen.findByText(launchRefusal)).toBeVisible();
  });
});

it('a generated template reviews people by their names, and a text with its lines', async () => {
  const { spec } = templateEntity(
    aPipeline({
      parameters: [{ name: 'command', type: 'text', required: true }],
    }),
  );
  const pages = spec.parameters.map(schema => ({ title: 'Page', schema }));
  await renderForm(pages as Array<ReturnType<typeof page>>, {
    initial: {
      objective: 'Upgrade',
      owner: 'group:default/board',
      parameters: { command: 'one\ntwo' },
      onTimeout: 'Escalate',
      escalateTo: ['group:default/board'],
    },
  });
  for (const _ of pages.slice(1)) await press('Next');
  await press('Review');
  await button('Create');
  const rows = screen.getAllByRole('row').map(row => row.textContent);
  expect(rows).toEqual(
    expect.arrayContaining([
      'OwnerThe Board',
      'Escalate toThe Board',
      'commandonetwo',
    ]),
  );
  expect(rows.join()).not.toContain('group:');
});

it('an environment gets an allowed name from its title, until people change it', async () => {
  const clusters = DATA.clusters
    .filter(({ healthy }) => healthy)
    .map(one => ({ ...one, newNamespaces: ['team-*'] }));
  await renderForm(
    [
      page({
        cluster: { type: 'string', 'ui:field': 'AgentWorkloadClusterPicker' },
        namespace: { type: 'string', 'ui:field': 'AgentWorkloadNamespaceName' },
      }),
    ],
    { clusters, initial: { title: 'Prices' } },
  );
  const field = await screen.findByRole('textbox', { name: /^Namespace/ });
  await waitFor(() => expect(field).toHaveValue('team-prices'));
  expect(screen.getByText(/Allowed names: team-\*/)).toBeVisible();
  await userEvent.clear(field);
  expect(field).toHaveValue('');
});

it('the pages to look at become rows, and only valid ones pass', async () => {
  const { created } = await renderForm([
    page({
      targetUrls: {
        type: 'array',
        minItems: 1,
        items: { type: 'string' },
        'ui:field': 'AgentWorkloadUrls',
      },
    }),
  ]);
  await userEvent.click(await screen.findByRole('textbox', { name: 'URL 1' }));
  await userEvent.paste('https://a.test/ https://b.test/');
  const second = screen.getByRole('textbox', { name: 'URL 2' });
  await userEvent.type(second, '%2e%2e');
  expect(second).toBeInvalid();
  await press('Review');
  await press('Remove URL 2');
  await press('Review');
  await press('Create');
  expect(created).toHaveBeenCalledWith({ targetUrls: ['https://a.test/'] });
});

it('only pipelines that take pages ask for them', async () => {
  const place = { cluster: 'embedded', namespace: 'agent-workloads-demo' };
  const { created } = await renderForm(
    [
      page({
        pipeline: { type: 'string', 'ui:field': 'AgentWorkloadPipelinePicker' },
        targetUrls: {
          type: 'array',
          items: { type: 'string' },
          'ui:field': 'AgentWorkloadUrls',
        },
      }),
    ],
    {
      pipelines: [
        aPipeline(),
        aPipeline({ name: 'refunds', title: 'Refunds', parameters: [] }),
      ],
      initial: { ...place, pipeline: 'visual-analysis-template' },
    },
  );
  const url = await screen.findByRole('textbox', { name: 'URL 1' });
  await press('Review');
  expect(await screen.findAllByText('Add at least one URL.')).not.toHaveLength(
    0,
  );
  await userEvent.type(url, 'https://a.test/');
  await choose(/^Pipeline/, /Refunds/);
  expect(
    await screen.findByText('This pipeline doesn’t take URLs.'),
  ).toBeVisible();
  expect(screen.getByText('URL 1: https://a.test/')).toBeVisible();
  await press('Review');
  await press('Create');
  expect(created).toHaveBeenCalledWith({
    ...place,
    pipeline: 'refunds',
    targetUrls: [],
  });
});

it('a generated template asks who else can decide if others are asked', async () => {
  const { title, ...approval } = launchForm({ parameters: [] }).approval;
  const schema = { ...page({}).schema, ...approval, title };
  const { created } = await renderForm([{ title, schema }]);
  await choose(/^On timeout/, /^Escalate$/);
  await press('Review');
  expect(
    await screen.findAllByText(/Choose at least one person or group\./),
  ).not.toHaveLength(0);
  await press('Escalate to: []');
  await press('Review');
  await press('Create');
  expect(created).toHaveBeenCalledWith({
    mustInclude: [],
    onTimeout: 'Escalate',
    escalateTo: ['group:default/board'],
  });
});
