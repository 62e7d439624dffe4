import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  type AgentWorkloadsApi,
  ApiError,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aPipeline, aSchedule, aWorkload } from '../../dev/examples';
import { expectNoA11yProblems, renderPages } from '../__testUtils__';

const getPath = (name: string) =>
  `/schedules/embedded/agent-workloads-demo/${name}`;
const press = async (name: string) =>
  userEvent.click(await screen.findByRole('button', { name }));

describe('SchedulePage', () => {
  it('lists the next five runs in the time zone of the schedule', async () => {
    const { container } = await renderPages(getPath('weekly-prices'));
    const next = await screen.findByRole('region', { name: 'Next runs' });
    const times = within(next).getAllByRole('listitem');
    expect(times).toHaveLength(5);
    expect(times[0]).toHaveTextContent(/^Mon, .*06:00/);
    await screen.findByText('No recorded runs.');
    await expectNoA11yProblems(container);
  });

  it('runs now, once for two clicks, and lists its runs', async () => {
    const { api, unmount } = await renderPages(getPath('weekly-prices'));
    await press('Run now');
    const dialog = screen.getByRole('dialog', {
      name: 'Run now: Compare the prices of two shops',
    });
    const confirm = within(dialog).getByRole('button', { name: 'Run now' });
    api.failNext = new ApiError(503, 'The cluster didn’t answer.');
    await userEvent.click(confirm);
    await within(dialog).findByText('The cluster didn’t answer.');
    await userEvent.click(confirm);
    const run = 'weekly-prices-29923560';
    expect(await screen.findByRole('tab', { name: 'Overview' })).toBeVisible();
    const [first, second] = api.asked.filter(({ method }) => method === 'POST');
    expect(first?.idempotencyKey).toMatch(/.{8,}/);
    expect(second?.idempotencyKey).toBe(first?.idempotencyKey);
    unmount();
    await renderPages(getPath('weekly-prices'), {
      workloads: [aWorkload(0, { name: run }), aWorkload(0, { name: 'other' })],
    });
    const runs = await screen.findByRole('region', { name: 'Runs' });
    expect(await within(runs).findByText('1 run')).toBeVisible();
    expect(
      within(runs).getByRole('link', { name: /^Compare/ }),
    ).toHaveAttribute('href', expect.stringContaining(run));
  });

  it('says who is missing at the gates before it opens the run', async () => {
    const { api }: { api: AgentWorkloadsApi } = await renderPages(
      getPath('weekly-prices'),
    );
    const launch = api.runSchedule.bind(api);
    jest.spyOn(api, 'runSchedule').mockImplementation(async (...args) => ({
      ...(await launch(...args)),
      warnings: ['The gate needs 2 approvals, but only 1 person can approve'],
    }));
    await press('Run now');
    const dialog = within(screen.getByRole('dialog'));
    await userEvent.click(dialog.getByRole('button', { name: 'Run now' }));
    expect(await dialog.findByText(/only 1 person can approve/)).toBeVisible();
    await press('Open the run');
    expect(await screen.findByRole('tab', { name: 'Overview' })).toBeVisible();
  });

  it('sends back the values that the user may not see, and leaves them out of the dry run', async () => {
    const pipeline = aPipeline({
      connected: true,
      parameters: [
        { name: 'env', enum: ['dev', 'prod'], required: true },
        { name: 'limit', default: '5', required: false },
      ],
    });
    const parameters = { env: '***', limit: '***' };
    const spec = { objective: 'Archive', orchestration: { parameters } };
    const { api } = await renderPages(getPath('old'), {
      pipelines: [pipeline],
      schedules: [aSchedule(0, { name: 'old', spec })],
    });
    const preview = jest.spyOn<AgentWorkloadsApi, 'previewLaunch'>(
      api,
      'previewLaunch',
    );
    const values = await screen.findByRole('region', { name: 'Values' });
    expect(values).toHaveTextContent('env***limit***');
    expect(document.body).not.toHaveTextContent(/objective/i);
    await userEvent.click(
      await screen.findByRole('link', { name: 'Edit values' }),
    );
    await screen.findByText(/They stay as they are/);
    const limit = screen.getByRole('textbox', { name: /^limit/i });
    await userEvent.clear(limit);
    await userEvent.type(limit, '7');
    await press('Save schedule');
    await waitFor(() =>
      expect(api.sent('/old')).toMatchObject([
        { launch: { parameters: { env: '***', limit: '7' } } },
      ]),
    );
    expect(preview.mock.lastCall?.[0].parameters).toEqual({ limit: '7' });
  });

  it('can launch something else, with the old values in the form @exhaustive', async () => {
    const { api } = await renderPages(getPath('weekly-prices'));
    const old = aSchedule(0);
    await userEvent.click(
      await screen.findByRole('link', { name: 'Edit values' }),
    );
    const objective = await screen.findByRole('textbox', {
      name: /^Objective/,
    });
    expect(objective).toHaveValue(old.objective);
    expect(screen.queryByRole('textbox', { name: /^Name/ })).toBeNull();
    await userEvent.clear(objective);
    await userEvent.type(objective, 'Compare tents.');
    await press('Save schedule');
    expect(
      await screen.findByRole('heading', { name: 'Compare tents.' }),
    ).toBeVisible();
    expect(api.sent('/weekly-prices')).toMatchObject([
      {
        generation: old.generation,
        timing: old.timing,
        launch: {
          objective: 'Compare tents.',
          targetUrls: old.spec?.targetUrls,
        },
      },
    ]);
  });

  it('says where it differs from its pipeline, names a value that its form drops, and can give up its rules', async () => {
    const spec = {
      objective: 'Archive',
      orchestration: { parameters: { repo: 'api', limit: '5' } },
      approval: { mode: 'Manual', approvers: ['user:default/petra'] },
    };
    const parameters = [
      { name: 'repository', default: 'web', required: false },
      { name: 'limit', default: '5', required: false },
    ];
    const { api } = await renderPages(getPath('old'), {
      pipelines: [aPipeline({ parameters })],
      schedules: [
        aSchedule(0, {
          name: 'old',
          spec,
          differences: [
            { field: 'mode', schedule: 'Manual', pipeline: 'Policy' },
            { field: 'gateSeconds', schedule: '1800', pipeline: '259200' },
          ],
        }),
      ],
    });
    await screen.findByText(
      'Approval mode: Approvers only (pipeline: Policy only)',
    );
    await screen.findByText('Approval timeout: 30 min (pipeline: 3 days)');
    await userEvent.click(screen.getByRole('link', { name: 'Edit values' }));
    expect(await screen.findByText('repo: api')).toBeVisible();
    expect(screen.getByDisplayValue('web')).toBeVisible();
    await press('Use the pipeline’s rules');
    const save = jest.spyOn(api, 'changeSchedule');
    await press('Save schedule');
    await waitFor(() => expect(save).toHaveBeenCalled());
    const launch = save.mock.calls[0]?.[1].launch;
    expect(launch?.parameters).toEqual({ limit: '5' });
    expect(launch).not.toHaveProperty('approval');
    expect(launch).not.toHaveProperty('timeouts');
  });

  it('says why its runs have no requester, until somebody saves it', async () => {
    await renderPages(getPath('weekly-prices'));
    const unknown = 'The requester is unknown';
    expect(await screen.findByText(unknown)).toBeInTheDocument();
    await press('Edit timing');
    await press('Save');
    await waitFor(() => expect(screen.queryByText(unknown)).toBeNull());
  });

  it('names the authors of a schedule that somebody took over', async () => {
    const taken = { authors: ['user:default/rita'], hasUnknownAuthor: true };
    await renderPages(getPath('taken'), {
      schedules: [aSchedule(0, { name: 'taken', ...taken })],
    });
    expect(await screen.findByText('Values chosen by')).toBeInTheDocument();
    expect(screen.getByText(/Somebody outside Backstage/)).toBeInTheDocument();
  });

  it('refuses an expression that is not valid', async () => {
    await renderPages(getPath('often'), {
      schedules: [
        aSchedule(0, { name: 'often', timing: { schedule: '*/5 * * * *' } }),
      ],
    });
    await press('Edit timing');
    const expression = screen.getByRole('textbox', { name: 'Cron expression' });
    await userEvent.clear(expression);
    await userEvent.type(expression, '0 25 * * *');
    expect(screen.getByText(/The hour "25"/)).toBeInTheDocument();
    expect(screen.getByRole('button', { name: 'Save' })).toBeDisabled();
  });

  it('can be suspended and resumed', async () => {
    await renderPages(getPath('weekly-prices'));
    const confirm = async (name: string) => {
      await press(name);
      const dialog = screen.getByRole('dialog', {
        name: `${name}: Compare the prices of two shops`,
      });
      await userEvent.click(within(dialog).getByRole('button', { name }));
    };
    await confirm('Suspend');
    expect(
      await screen.findByText(/Nothing is launched until it’s resumed/),
    ).toBeInTheDocument();
    await confirm('Resume');
    expect(
      await screen.findByRole('button', { name: 'Suspend' }),
    ).toBeInTheDocument();
  });

  it('leads to the list after it is deleted', async () => {
    await renderPages(getPath('weekly-prices'));
    await press('Delete');
    const dialog = screen.getByRole('dialog');
    expect(dialog).toHaveTextContent('Past runs are kept');
    await userEvent.click(
      within(dialog).getByRole('button', { name: 'Delete' }),
    );
    expect(await screen.findByText('No jobs yet')).toBeInTheDocument();
    expect(screen.queryByText('weekly-prices')).toBeNull();
  });

  it('says why somebody may not change it', async () => {
    const change = 'You don’t have the permission';
    await renderPages(getPath('off'), {
      schedules: [
        aSchedule(0, {
          name: 'off',
          refusals: { change },
          timing: { schedule: '@daily', suspend: true },
        }),
      ],
    });
    const resume = await screen.findByRole('button', { name: 'Resume' });
    expect(resume).toBeDisabled();
    expect(resume).toHaveAccessibleDescription(
      /You can’t change this schedule: You don’t have the permission/,
    );
  });
});
