import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { Link } from 'react-router-dom';
import {
  type AgentWorkloadsApi,
  ApiError,
  type ApprovalRules,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { anEnvironment, aPipeline, aWorkload } from '../../dev/examples';
import { expectNoA11yProblems, renderPages } from '../__testUtils__';
import { AgentWorkloadsRouter } from '../AgentWorkloadsRouter';

const field = (name: RegExp) => screen.findByRole('textbox', { name });
const press = async (name: string | RegExp) =>
  userEvent.click(await screen.findByRole('button', { name }));
async function choosePipeline(name: RegExp) {
  await userEvent.click(await field(/^Pipeline/));
  await userEvent.click(await screen.findByRole('option', { name }));
}

const LAUNCH =
  '/launch?pipeline=embedded/agent-workloads-demo/WorkflowTemplate';
const VISUAL = `${LAUNCH}/visual-analysis-template`;
const LIKE = 'like=embedded/agent-workloads-demo/competitor-analysis';

describe('LaunchPage', () => {
  beforeEach(() => sessionStorage.clear());

  it('says what is wrong, and moves the focus there', async () => {
    const { container } = await renderPages(`${VISUAL}&gateMinutes=soon`);
    await userEvent.type(await field(/^URL 1/), 'ftp://example.com/');
    await press('Launch');
    expect(await screen.findByText('Enter a value.')).toBeInTheDocument();
    expect(await field(/^URL 1/)).toBeInvalid();
    expect(await field(/^Objective/)).toHaveFocus();
    await expectNoA11yProblems(container);
  });

  it('shows what a link filled in and what is overruled, and launches nothing by itself', async () => {
    const { api } = await renderPages(
      `${VISUAL}&objective=Look&url=https://a.example/&threshold=0.10&parameters.max_pages=7`,
    );
    const launch = jest.spyOn(api, 'launch');
    expect(
      await screen.findByText(/“0.95” is enforced instead of your “0.10”/),
    ).toBeVisible();
    expect(await field(/^max_pages/)).toBeVisible();
    expect(await field(/^Confidence threshold/)).toBeVisible();
    expect(launch).not.toHaveBeenCalled();
  });

  it('has no words of agents, searches long choices, and launches broken JSON after a warning', async () => {
    const regions = Array.from({ length: 200 }, (_, i) => `region-${i}`);
    const parameters = [
      { name: 'region', default: 'region-0', enum: regions, required: false },
      { name: 'providers', default: '["a"]', required: false },
    ];
    const { api, container } = await renderPages('/launch?repeat=true', {
      pipelines: ['Imagery', 'Backup'].map(title =>
        aPipeline({
          name: title.toLowerCase(),
          connected: true,
          title,
          description: 'See [the runbook](https://wiki.example.com/).',
          parameters,
        }),
      ),
    });
    await field(/^Title/);
    expect(container).not.toHaveTextContent(
      /agent(?![- ]workloads)|objective|environment/i,
    );
    await choosePipeline(/^Imagery/);
    expect(
      await screen.findByRole('link', { name: 'the runbook' }),
    ).toBeVisible();
    await userEvent.click(screen.getByRole('checkbox'));
    await userEvent.type(await field(/^providers/), ',');
    const region = await field(/^region/);
    expect(region).toHaveValue('Default: region-0');
    await userEvent.tripleClick(region);
    await userEvent.paste('-137');
    await userEvent.click(screen.getByRole('option'));
    await screen.findByText(/isn’t valid JSON/, {}, { timeout: 5000 });
    await expectNoA11yProblems(container);
    const launch = jest.spyOn(api, 'launch');
    await press('Launch');
    await waitFor(() => expect(launch).toHaveBeenCalled());
    expect(launch.mock.lastCall?.[0].parameters).toEqual({
      region: 'region-137',
      providers: '["a"],',
    });
  });

  it('asks only for the parameters of a connected template', async () => {
    const parameters = [
      { name: 'prefix', default: 'scratch', required: false },
    ];
    const { api, container } = await renderPages(
      `${VISUAL}&runMinutes=5&prefix=runs`,
      {
        environments: [anEnvironment({ namespace: 'other', mayLaunch: false })],
        pipelines: [
          aPipeline({ connected: true, title: 'Clean up', parameters }),
        ],
      },
    );
    await userEvent.clear(await field(/^prefix/));
    await userEvent.type(await field(/^prefix/), 'old');
    expect(await field(/^Title/)).not.toBeRequired();
    expect(container).not.toHaveTextContent(
      /Objective|Approval rules|Owner|permission/,
    );
    expect(screen.getByText(/timeout/)).toHaveTextContent(
      'Run timeout (minutes): 5',
    );
    expect(screen.getByText('File prefix: runs')).toBeVisible();
    const launch = jest.spyOn(api, 'launch');
    await press('Launch');
    await waitFor(() => expect(launch).toHaveBeenCalled());
    expect(launch.mock.calls[0]?.[0]).toEqual({
      cluster: 'embedded',
      namespace: 'agent-workloads-demo',
      pipeline: { name: 'visual-analysis-template', kind: 'WorkflowTemplate' },
      objective: 'Clean up',
      parameters: { prefix: 'old' },
    });
  });

  it('sends a cleared text empty, and leaves out untouched texts and cleared numbers', async () => {
    const parameters = [
      { name: 'suffix', default: '-dev', required: false },
      { name: 'region', default: 'eu', required: false },
      {
        name: 'limit',
        default: '5',
        required: false,
        type: 'integer' as const,
      },
    ];
    const { api } = await renderPages(VISUAL, {
      pipelines: [aPipeline({ connected: true, parameters })],
    });
    expect(await field(/^suffix/)).toHaveValue('-dev');
    await userEvent.clear(await field(/^suffix/));
    await userEvent.type(await field(/^limit/), '1{Backspace}');
    const launch = jest.spyOn(api, 'launch');
    await press('Launch');
    await waitFor(() => expect(launch).toHaveBeenCalled());
    expect(launch.mock.calls[0]?.[0].parameters).toEqual({ suffix: '' });
  });

  it('links to the form of a pipeline only if the user may change it', async () => {
    const path = '/pipelines/embedded/agent-workloads-demo';
    const { api } = await renderPages(`${LAUNCH}/ours`, {
      pipelines: [
        aPipeline({ name: 'ours', title: 'Ours', mayChange: true }),
        aPipeline({ name: 'theirs', title: 'Theirs', mayChange: false }),
      ],
      answers: new Map([
        [`${path}/ours/form`, {}],
        [`${path}/theirs/form`, { locked: true }],
      ]),
    });
    await screen.findByRole('link', { name: 'Change this pipeline' });
    const getForm = jest.spyOn(api, 'getPipelineForm');
    await choosePipeline(/Theirs/);
    expect(screen.queryByText('Change this pipeline')).toBeNull();
    // Otherwise the link could still appear when the form has loaded.
    expect(getForm).not.toHaveBeenCalled();
  });

  it('folds parameters that have a default', async () => {
    const parameters = [
      { name: 'customer', required: true },
      { name: 'limit', default: '5', required: false },
    ];
    await renderPages(VISUAL, { pipelines: [aPipeline({ parameters })] });
    expect(await field(/^customer/)).toBeVisible();
    expect(screen.getByLabelText('limit')).not.toBeVisible();
  });

  it('takes typed pages apart, but only after the user has left the field @exhaustive', async () => {
    await renderPages(VISUAL);
    const first = await field(/^URL 1/);
    await userEvent.type(first, 'a.example,b.example');
    expect(first).toHaveValue('a.example,b.example');
    await userEvent.tab();
    expect(first).toHaveValue('a.example');
    expect(await field(/^URL 2/)).toHaveValue('b.example');
  });

  it('launches another pipeline once, although the one before should repeat @exhaustive', async () => {
    const refunds = aPipeline({ name: 'refunds', title: 'Refunds' });
    await renderPages(VISUAL, { pipelines: [aPipeline(), refunds] });
    const repeat = () => screen.findByRole('checkbox', { name: /^Repeat/ });
    await userEvent.click(await repeat());
    expect(await repeat()).toBeChecked();
    await choosePipeline(/^Refunds/);
    expect(await repeat()).not.toBeChecked();
  });

  it('does not carry a value over to a parameter of another pipeline @exhaustive', async () => {
    const parameters = [{ name: 'customer', required: true }];
    const refunds = aPipeline({
      name: 'refunds',
      title: 'Refunds',
      parameters,
    });
    await renderPages(`${VISUAL}&objective=Look&parameters.customer=acme`, {
      pipelines: [aPipeline({ parameters }), refunds],
    });
    expect(await field(/^customer/)).toHaveValue('acme');
    await choosePipeline(/^Refunds/);
    expect(await field(/^customer/)).toHaveValue('');
    expect(screen.getByText('customer: acme')).toBeVisible();
    expect(await field(/^Objective/)).toHaveValue('Look');
  });

  it.each([
    [{}, 1, /^Needs 1 approval from \S+, unless the policy auto-approves it.$/],
    [{ mode: 'Manual' }, 1, /^Needs 1 approval from \S+\.$/],
    [
      { mode: 'Manual', requiredApprovals: 2, mustInclude: ['legal'] },
      2,
      /^Needs 2 approvals from \S+ \(including someone from legal\) at each of its 2 gates.$/,
    ],
    [{ mode: 'Policy' }, 1, /^Only the policy can approve this run/],
    [{}, 0, /^Runs without approval.$/],
  ] satisfies Array<[ApprovalRules, number, RegExp]>)(
    'says who approves with %j and %d gates',
    async (change, count, line) => {
      const terms = { ...aPipeline().terms, approvers: ['team'], ...change };
      const gates = ['first', 'second'].slice(0, count);
      await renderPages(VISUAL, { pipelines: [aPipeline({ terms, gates })] });
      expect(await screen.findByText(line)).toBeVisible();
    },
  );

  it('holds the launch once for a warning that was not on the page', async () => {
    const { api } = await renderPages(`${VISUAL}&${LIKE}`);
    await waitFor(() => expect(api.sent('/workloads')).not.toEqual([]));
    const previewLaunch = api.previewLaunch.bind(api);
    jest.spyOn(api, 'previewLaunch').mockImplementation(async (...call) => ({
      ...(await previewLaunch(...call)),
      warnings: ['The Secret crm-login does not exist'],
    }));
    const launch = jest.spyOn(api, 'launch');
    await press('Launch');
    expect(await screen.findByText(/The Secret crm-login/)).toBeVisible();
    expect(launch).not.toHaveBeenCalled();
    await press('Launch');
    await waitFor(() => expect(launch).toHaveBeenCalled());
  });

  it('holds the launch and shows the new form if the pipeline has changed', async () => {
    const withLimit = (limit: string) => [
      aPipeline({
        parameters: [{ name: 'limit', default: limit, required: false }],
      }),
    ];
    const { api } = await renderPages(VISUAL, { pipelines: withLimit('5') });
    await userEvent.type(await field(/^Objective/), 'Look');
    const page = await api.listPipelines();
    jest
      .spyOn(api, 'listPipelines')
      .mockResolvedValue({ ...page, items: withLimit('50') });
    const launch = jest.spyOn(api, 'launch');
    await press('Launch');
    expect(await screen.findByText(/^The pipeline has changed/)).toBeVisible();
    expect(screen.getByDisplayValue('50')).toBeVisible();
    expect(await field(/^Objective/)).toHaveValue('Look');
    expect(launch).not.toHaveBeenCalled();
    await press('Launch');
    await waitFor(() => expect(launch).toHaveBeenCalled());
  });

  it('shows a problem of the dry run at its field, and does not launch', async () => {
    const { api } = await renderPages(
      `${VISUAL}&${LIKE}&name=competitor-analysis`,
    );
    const launch = jest.spyOn(api, 'launch');
    await press('Launch');
    const name = await field(/^Name/);
    await waitFor(() => expect(name).toHaveFocus());
    expect(name).toHaveAccessibleDescription(/exists already/);
    expect(launch).not.toHaveBeenCalled();
  });

  it('asks for a pipeline, and finds one among many with the keyboard @exhaustive', async () => {
    const pipelines = Array.from({ length: 9 }, (_, i) =>
      aPipeline({ name: `p-${i}`, title: `Pipeline ${i}` }),
    );
    await renderPages('/launch', { pipelines });
    await press('Launch');
    expect(await screen.findByText('Choose a pipeline.')).toBeVisible();
    await userEvent.keyboard('pipeline 7{Enter}');
    expect(await field(/^URL 1/)).toBeVisible();
    expect(await field(/^Pipeline/)).toHaveDisplayValue(/^Pipeline 7/);
  });

  it('keeps the input over a reload, and clears it when asked @exhaustive', async () => {
    const first = await renderPages(VISUAL);
    await userEvent.type(await field(/^Objective/), 'Compare');
    first.unmount();
    await renderPages(VISUAL);
    expect(await field(/^Objective/)).toHaveValue('Compare');
    await press('Reset form');
    expect(await field(/^Objective/)).toHaveValue('');
    expect(screen.queryByRole('button', { name: 'Reset form' })).toBeNull();
  });

  it('starts a new form for a link, also after input @exhaustive', async () => {
    const link = `/agent-workloads${VISUAL}&objective=`;
    const pages = (
      <>
        <Link to={`${link}Tents`}>Tents</Link>
        <Link to={`${link}Packs`}>Packs</Link>
        <AgentWorkloadsRouter />
      </>
    );
    await renderPages('/launch', { pages });
    for (const name of ['Tents', 'Packs', 'Tents']) {
      await userEvent.click(screen.getByRole('link', { name }));
      await waitFor(async () =>
        expect(await field(/^Objective/)).toHaveValue(name),
      );
      await userEvent.type(await field(/^Objective/), ' in green');
    }
  });

  it('starts with the values of an earlier run, also if its pipeline is gone', async () => {
    await renderPages(`${LAUNCH}/old-template&${LIKE}`);
    expect(
      await screen.findByText(/The pipeline “old-template” no longer exists/),
    ).toBeInTheDocument();
    await choosePipeline(/Visual analysis/);
    expect(await field(/^Objective/)).toHaveValue(
      'Compare the prices of both outdoor shops.',
    );
    expect(screen.getByLabelText('Name')).toHaveValue('');
  });

  it('copies who may approve, and a text that is empty on purpose @exhaustive', async () => {
    const workload = aWorkload(Date.now());
    const spec = {
      ...workload.spec,
      orchestration: { parameters: { greeting: '', place: '' } },
      approval: { approvers: ['user:default/petra'], allowSelfApproval: true },
      timeouts: { suspendGate: 1800 },
      resources: { limits: { cpu: '2' } },
    };
    const text = (name: string) => ({
      name,
      default: 'Hello',
      required: false,
    });
    const { api } = await renderPages(`${VISUAL}&${LIKE}`, {
      workloads: [{ ...workload, spec }],
      pipelines: [
        aPipeline({
          gateSeconds: 259_200,
          parameters: [
            ...aPipeline().parameters,
            text('greeting'),
            text('place'),
          ],
        }),
      ],
    });
    expect(
      await screen.findByText(/CPU and memory settings aren’t copied/),
    ).toBeVisible();
    expect(screen.getAllByPlaceholderText('Stays empty')).toHaveLength(2);
    await userEvent.type(await field(/^place/), 'Hello');
    expect(screen.getAllByPlaceholderText('Stays empty')).toHaveLength(1);
    const launch = jest.spyOn(api, 'launch');
    await press('Launch');
    await waitFor(() => expect(launch).toHaveBeenCalled());
    expect(api.sent('/workloads').at(-1)).toMatchObject({
      parameters: { greeting: '' },
      approval: spec.approval,
      timeouts: spec.timeouts,
    });
    expect(api.sent('/workloads').at(-1)).not.toHaveProperty(
      'parameters.place',
    );
  });

  it.each([
    { what: 'launch', query: '', button: 'Launch' },
    {
      what: 'createSchedule',
      query: '&repeat=true',
      button: 'Create schedule',
    },
  ] as const)(
    'repeats $what with the same key until the input changes',
    async ({ what, query, button }) => {
      const { api }: { api: AgentWorkloadsApi } = await renderPages(
        `${VISUAL}&${LIKE}${query}`,
      );
      const create = jest
        .spyOn(api, what)
        .mockRejectedValue(new ApiError(0, 'The answer was lost.'));
      const tryIt = async () => {
        const count = create.mock.calls.length;
        await press(button);
        await waitFor(() => expect(create).toHaveBeenCalledTimes(count + 1));
        await screen.findByText('The answer was lost.');
      };
      await tryIt();
      await tryIt();
      await userEvent.type(await field(/^Objective/), ' And the stock.');
      await tryIt();
      const [first, second, edited] = create.mock.calls.map(
        ([, options]) => options?.idempotencyKey,
      );
      expect(first).toMatch(/.{8,}/);
      expect(second).toBe(first);
      expect(edited).not.toBe(first);
    },
  );

  it('is not offered to those who may not launch', async () => {
    const environments = [anEnvironment({ mayLaunch: false })];
    await renderPages('', { environments });
    expect(
      await screen.findByText('You can’t launch any pipeline.'),
    ).toBeInTheDocument();
    expect(screen.queryByRole('link', { name: 'Launch a run' })).toBeNull();
  });
});
