import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { Link } from 'react-router-dom';
import {
  type AgentWorkloadsApi,
  ApiError,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { anEnvironment, aPipeline, aWorkload } from '../../dev/examples';
import { expectNoA11yProblems, renderPages } from '../__testUtils__';
import { AgentWorkloadsRouter } from '../AgentWorkloadsRouter';

const field = (name: RegExp) => screen.findByRole('textbox', { name });
const press = async (name: string | RegExp) =>
  userEvent.click(await screen.findByRole('button', { name }));

const LAUNCH =
  '/launch?pipeline=embedded/agent-workloads-demo/WorkflowTemplate';
const VISUAL = `${LAUNCH}/visual-analysis-template`;
const LIKE = 'like=embedded/agent-workloads-demo/competitor-analysis';

describe('LaunchPage', () => {
  beforeEach(() => sessionStorage.clear());

  it('says what is wrong, and moves the focus there', async () => {
    const { container } = await renderPages(VISUAL);
    await userEvent.type(await field(/^Page 1/), 'ftp://example.com/');
    await press('Review');
    expect(await screen.findByText('Enter a value.')).toBeInTheDocument();
    expect(await field(/^Page 1/)).toBeInvalid();
    expect(await field(/^Objective/)).toHaveFocus();
    await expectNoA11yProblems(container);
  });

  it('says that a floor has replaced a value', async () => {
    await renderPages(
      `${VISUAL}&objective=Look&url=https://a.example/&threshold=0.10`,
    );
    await press('Review');
    expect(
      await screen.findByText(/you entered 0.10, but 0.\d\d counts/),
    ).toBeVisible();
  });

  it('takes typed pages apart, but only after the user has left the field', async () => {
    await renderPages(VISUAL);
    const first = await field(/^Page 1/);
    await userEvent.type(first, 'a.example,b.example');
    expect(first).toHaveValue('a.example,b.example');
    await userEvent.tab();
    expect(first).toHaveValue('a.example');
    expect(await field(/^Page 2/)).toHaveValue('b.example');
  });

  it('launches another pipeline once, although the one before should repeat', async () => {
    await renderPages(VISUAL);
    const repeat = () => screen.findByRole('checkbox', { name: /^Repeat/ });
    await userEvent.click(await repeat());
    expect(await repeat()).toBeChecked();
    await press('Back');
    await press(/Visual analysis/);
    expect(await repeat()).not.toBeChecked();
  });

  it.each([
    { gates: ['review'], rules: 1 },
    { gates: [], rules: 0 },
  ])('reviews the rules of the gates $gates', async ({ gates, rules }) => {
    const pipelines = [aPipeline({ gates })];
    await renderPages(`${VISUAL}&${LIKE}&repeat=true`, { pipelines });
    await press('Review');
    const next = await screen.findByRole('region', { name: 'Next runs' });
    const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
    expect(next.textContent?.split(timeZone)).toEqual([
      expect.stringMatching(/Every day at 6:00 AM, $/),
      expect.any(String),
    ]);
    await screen.findByRole('region', { name: 'What each launch creates' });
    expect(screen.queryAllByText('Who must approve')).toHaveLength(rules);
    expect(screen.queryAllByText(/People have .* to decide/)).toHaveLength(
      rules,
    );
  });

  it('warns of what the cluster lacks, instead of saying that it accepts the workload', async () => {
    const warnings = ['The Secret crm-login does not exist'];
    await renderPages(`${VISUAL}&${LIKE}`, { warnings });
    await press('Review');
    expect(await screen.findByText(/The Secret crm-login/)).toBeInTheDocument();
    expect(screen.queryByText(/The cluster accepts/)).toBeNull();
    expect(screen.getByRole('button', { name: 'Launch' })).toBeEnabled();
  });

  it('finds a pipeline among many, with the keyboard', async () => {
    const pipelines = Array.from({ length: 9 }, (_, i) =>
      aPipeline({ name: `p-${i}`, title: `Pipeline ${i}` }),
    );
    await renderPages('/launch', { pipelines });
    const search = await field(/^Search pipelines/);
    await userEvent.type(search, 'pipeline 7');
    await waitFor(() =>
      expect(screen.getAllByRole('listitem')).toHaveLength(1),
    );
    await userEvent.tab();
    await userEvent.tab();
    await userEvent.keyboard('{Enter}');
    expect(
      await screen.findByRole('heading', { name: 'Pipeline 7' }),
    ).toBeInTheDocument();
    expect(await field(/^Objective/)).toBeInTheDocument();
  });

  it('keeps the input over a reload, and clears it when asked', async () => {
    const first = await renderPages(VISUAL);
    await userEvent.type(await field(/^Objective/), 'Compare');
    first.unmount();
    await renderPages(VISUAL);
    expect(await field(/^Objective/)).toHaveValue('Compare');
    await press('Reset form');
    expect(await field(/^Objective/)).toHaveValue('');
    expect(screen.queryByRole('button', { name: 'Reset form' })).toBeNull();
  });

  it('starts a new form for a link, also after input', async () => {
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
      await screen.findByText(/The pipeline “old-template” does not exist/),
    ).toBeInTheDocument();
    await press(/Visual analysis/);
    expect(await field(/^Objective/)).toHaveValue(
      'Compare the prices of both outdoor shops.',
    );
    expect(await field(/^Name/)).toHaveValue('');
  });

  it('copies who may approve, and a text that is empty on purpose', async () => {
    const workload = aWorkload(Date.now());
    const spec = {
      ...workload.spec,
      orchestration: { parameters: { greeting: '', place: '' } },
      approval: { approvers: ['user:default/petra'], allowSelfApproval: true },
      timeouts: { suspendGate: 1800 },
      resources: { limits: { cpu: '2' } },
    };
    const text = (name: string) => ({
      ...{ name, default: 'Hello', required: false },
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
    expect(await screen.findByText(/copy does not have the CPU/)).toBeVisible();
    expect(screen.getByText(/petra/)).toBeInTheDocument();
    expect(screen.getAllByText('Stays empty')).toHaveLength(2);
    await userEvent.type(await field(/^Place/), 'x{Backspace}');
    expect(screen.getAllByText('Stays empty')).toHaveLength(1);
    await press('Review');
    await press('Launch');
    await waitFor(() => expect(api.sent('/workloads')).not.toEqual([]));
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
        await press('Review');
        await press(button);
        await screen.findByText('The answer was lost.');
        await press('Change details');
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
      await screen.findByText('You may not launch workloads.'),
    ).toBeInTheDocument();
    expect(screen.queryByRole('link', { name: 'Launch workload' })).toBeNull();
  });
});
