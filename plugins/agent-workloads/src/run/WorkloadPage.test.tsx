import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { ApiError } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { anAttempt, aPipeline, aWorkload } from '../../dev/examples';
import { RecordedPortal } from '../../dev/RecordedPortal';
import { renderPages } from '../__testUtils__';

const RUN = '/embedded/agent-workloads-demo';

describe('WorkloadPage', () => {
  it('opens on the gate that waits for the user, and stays there after the decision', async () => {
    await renderPages(`${RUN}/competitor-analysis`);
    await userEvent.click(
      await screen.findByRole('button', { name: 'Approve 2 actions' }),
    );
    await screen.findByText('What was proposed');
    await userEvent.click(screen.getByRole('tab', { name: 'Overview' }));
    expect(await screen.findByRole('region', { name: 'Steps' })).toBeVisible();
  });

  it('says who revoked an approval', async () => {
    const revocation = { by: 'user:default/grace' };
    const workloads = [aWorkload(Date.now(), { revocation })];
    await renderPages(`${RUN}/competitor-analysis/details`, { workloads });
    expect(await screen.findByText(/Revoked by/)).toHaveTextContent(/grace/i);
  });

  it('says that the Workflow was deleted, and where Argo may still have it', async () => {
    const workload = {
      ...aWorkload(Date.now()),
      connection: { argoUrl: 'https://argo.example.com/workflows/demo/a' },
      external: { workflowName: 'a', workflowDeleted: true },
    };
    await renderPages(`${RUN}/competitor-analysis/details`, {
      workloads: [workload],
    });
    expect(await screen.findByText('Workflow deleted')).toBeVisible();
    expect(await screen.findAllByText('Look in Argo’s archive')).toHaveLength(
      2,
    );
    expect(screen.queryByText('Open in Argo')).toBeNull();
  });

  it('hides the tabs that have nothing to show', async () => {
    const noSteps = jest
      .spyOn(RecordedPortal.prototype, 'getAttempt')
      .mockResolvedValue(anAttempt(Date.now(), { nodes: [] }));
    await renderPages(`${RUN}/unknown-template`);
    await waitFor(() =>
      expect(screen.getAllByRole('tab').map(tab => tab.textContent)).toEqual([
        'Overview',
        'Details',
      ]),
    );
    noSteps.mockRestore();
  });

  it('leads from the overview to the gate that waits', async () => {
    await renderPages(`${RUN}/competitor-analysis/overview`);
    expect(
      await screen.findByText('This run is waiting for your decision.'),
    ).toBeInTheDocument();
    await userEvent.click(screen.getByRole('link', { name: 'Open the gate' }));
    expect(
      await screen.findByRole('button', { name: /^Approve/ }),
    ).toBeEnabled();
    expect(screen.getByRole('tab', { name: 'Gate' })).toHaveAttribute(
      'aria-selected',
      'true',
    );
  });

  it('leads back to the list with its search and page @exhaustive', async () => {
    const { api } = await renderPages('?q=shoes&cursor=1');
    const [run] = await screen.findAllByRole('link', {
      name: /^Compare the prices/,
    });
    await userEvent.click(run as HTMLElement);
    await userEvent.click(await screen.findByRole('tab', { name: 'Details' }));
    await userEvent.click(screen.getByRole('link', { name: 'Back to runs' }));
    expect(await screen.findByDisplayValue('shoes')).toBeVisible();
    expect(api.queries.at(-1)).toMatchObject({ q: 'shoes', cursor: '1' });
  });

  it('leads back to the approvals with their filters', async () => {
    await renderPages('/approvals?q=prices');
    const [run] = await screen.findAllByRole('link', {
      name: /^Compare the prices/,
    });
    await userEvent.click(run as HTMLElement);
    expect(
      await screen.findByRole('link', { name: 'Back to approvals' }),
    ).toHaveAttribute('href', '/agent-workloads/approvals?q=prices');
  });

  it('leads to the whole list if the user came from elsewhere', async () => {
    await renderPages(`${RUN}/competitor-analysis?attempt=1`);
    expect(
      await screen.findByRole('link', { name: 'Back to runs' }),
    ).toHaveAttribute('href', '/agent-workloads');
  });

  it('stays at the run of its URL, and says when that is gone', async () => {
    await renderPages(`${RUN}/competitor-analysis?uid=gone`);
    expect(
      await screen.findByText(
        'This run of “competitor-analysis” no longer exists',
      ),
    ).toBeVisible();
  });

  it('says why a run failed', async () => {
    await renderPages(`${RUN}/unknown-template`);
    expect(
      (await screen.findAllByText(/"no-such-template" was not found/)).length,
    ).toBeGreaterThan(0);
  });

  it('says why nobody can approve at the gate', async () => {
    const problem = 'The file proposal.json is not valid JSON';
    const workload = aWorkload(Date.now());
    const gateHistory = workload.gateHistory.map(gate => ({
      ...gate,
      problem,
    }));
    await renderPages(`${RUN}/competitor-analysis`, {
      workloads: [{ ...workload, gateHistory }],
    });
    expect(await screen.findByRole('alert')).toHaveTextContent(problem);
  });

  it('says that a step did what nobody approved', async () => {
    const message = 'The step pay did what nobody approved: T-9. Undo it';
    await renderPages(`${RUN}/competitor-analysis`, {
      workloads: [
        aWorkload(Date.now(), {
          phase: 'Completed',
          state: 'Completed',
          gates: [],
          conditions: [
            {
              type: 'ResultDiffers',
              status: 'True',
              reason: 'ResultDiffers',
              message,
              lastTransitionTime: '2026-11-23T12:00:00Z',
            },
          ],
        }),
      ],
    });
    expect(await screen.findByRole('alert')).toHaveTextContent(message);
  });

  it('says that a run found nothing, and why', async () => {
    const message = 'The site answered 404: 1 page (shop.example)';
    await renderPages(`${RUN}/competitor-analysis`, {
      workloads: [
        aWorkload(Date.now(), {
          phase: 'Completed',
          state: 'Completed',
          standing: 'NothingFound',
          gates: [],
          message,
        }),
      ],
    });
    expect(await screen.findByRole('alert')).toHaveTextContent(message);
    expect(
      screen.getByText('Nothing found').closest('header'),
    ).not.toHaveTextContent('Completed');
  });

  it('stays at an earlier attempt from tab to tab', async () => {
    const { api } = await renderPages(`${RUN}/harbor-goods-weekly?attempt=1`);
    const files = jest.spyOn(api, 'listArtifacts');
    await userEvent.click(await screen.findByRole('tab', { name: 'Outputs' }));
    expect(await screen.findByText('Attempt 1 (Failed)')).toBeInTheDocument();
    await waitFor(() =>
      expect(files).toHaveBeenCalledWith(
        expect.anything(),
        1,
        expect.anything(),
      ),
    );
  });

  it('can only copy an earlier attempt', async () => {
    const attempts = (['Failed', 'Running'] as const).map((phase, index) => ({
      attempt: index + 1,
      phase,
      state: phase,
    }));
    const controls = { specDigest: 'd', specChanges: {}, refusals: {} };
    const workload = { ...aWorkload(Date.now()), attempt: 2 };
    await renderPages(`${RUN}/competitor-analysis?attempt=1`, {
      workloads: [{ ...workload, attempts, controls }],
    });
    const copy = await screen.findByRole('link', {
      name: 'Edit and run again',
    });
    expect(copy).toHaveAttribute('href', expect.stringMatching(/%2F1$/));
    expect(screen.queryByRole('button', { name: 'Stop' })).toBeNull();
    expect(screen.queryByRole('button', { name: 'Run again' })).toBeNull();
  });

  it('leads from an old gate to where the matter is now', async () => {
    const [gate] = aWorkload(Date.now()).gateHistory;
    const [first, second] = [1, 2].map(attempt => ({
      attempt,
      phase: 'Suspended' as const,
      state: 'Suspended' as const,
    }));
    await renderPages(`${RUN}/competitor-analysis/gate?attempt=1`, {
      workloads: [
        aWorkload(Date.now(), {
          attempt: 2,
          attempts: first && second ? [second, first] : [],
        }),
      ],
      earlier: aWorkload(Date.now(), {
        gateHistory: gate && [
          {
            ...gate,
            state: 'Rejected',
            standing: 'SentBack',
            outcome: {
              state: 'Rejected',
              by: ['user:default/ada'],
              comment: 'Shorter:\n- one page',
              sentBack: true,
            },
          },
        ],
      }),
    });
    expect(await screen.findByText(/^Sent back by/)).toHaveTextContent(
      'Shorter: - one page',
    );
    await userEvent.click(
      screen.getByRole('link', {
        name: 'Attempt 2 is waiting for your decision',
      }),
    );
    expect(
      await screen.findByRole('button', { name: /^Approve/ }),
    ).toBeEnabled();
  });

  it('says why an earlier attempt ended', async () => {
    const message = 'Step scraper: The site answered 404';
    await renderPages(`${RUN}/harbor-goods-weekly?attempt=1`, {
      earlier: aWorkload(Date.now(), {
        phase: 'Failed',
        message,
        gates: [],
        conditions: [
          {
            type: 'Succeeded',
            status: 'False',
            reason: 'RunFailed',
            message,
            lastTransitionTime: '2026-11-20T12:30:00Z',
          },
        ],
      }),
    });
    expect(await screen.findByText(message)).toBeVisible();
    expect(screen.getByRole('link', { name: /^Attempt 2 is/ })).toBeVisible();
    await userEvent.click(screen.getByRole('tab', { name: 'Details' }));
    expect(
      await screen.findByRole('region', { name: 'Conditions' }),
    ).toHaveTextContent(/RunFailedSucceeded=False.*answered 404/);
  });

  it('shows the whole comment of a rejection, in its lines', async () => {
    const workload = aWorkload(Date.now());
    const comment = `Missing:\n- the tents\n${'- more\n'.repeat(100)}- the end`;
    await renderPages(`${RUN}/competitor-analysis`, {
      workloads: [
        {
          ...workload,
          phase: 'Failed',
          state: 'Rejected',
          gates: [],
          message: 'The gate was rejected: Missing: …',
          gateHistory: workload.gateHistory.map(gate => ({
            ...gate,
            state: 'Rejected' as const,
            outcome: { state: 'Rejected' as const, by: [], comment },
          })),
        },
      ],
    });
    const notice = await screen.findByRole('alert');
    expect(notice.textContent).toContain(comment);
  });

  it('keeps what people rarely need in Details, and links the pipeline', async () => {
    await renderPages(`${RUN}/harbor-goods-weekly`);
    expect(
      await screen.findByRole('link', { name: 'Visual analysis' }),
    ).toHaveAttribute(
      'href',
      '/agent-workloads/pipelines/embedded/agent-workloads-demo/visual-analysis-template/runs',
    );
    expect(screen.queryByText('Owner')).toBeNull();
    await userEvent.click(screen.getByRole('tab', { name: 'Details' }));
    expect(screen.getByText('Owner')).toBeInTheDocument();
  });

  it('says what happened when there is no such workload, and tries again', async () => {
    const { api } = await renderPages(`${RUN}/not-there`);
    expect(
      await screen.findByText('There is no run “not-there” here'),
    ).toBeInTheDocument();
    expect(screen.getByRole('link', { name: 'Back to runs' })).toHaveAttribute(
      'href',
      '/agent-workloads',
    );
    await api.launch(
      {
        cluster: 'embedded',
        namespace: 'agent-workloads-demo',
        name: 'not-there',
        objective: 'x',
        pipeline: { name: 'p' },
      },
      { idempotencyKey: 'of-somebody-else' },
    );
    await userEvent.click(screen.getByRole('button', { name: 'Try again' }));
    expect(
      await screen.findByRole('heading', { name: 'x' }),
    ).toBeInTheDocument();
  });

  it('says in the tab how the run stands, until the page is left', async () => {
    const { unmount } = await renderPages(`${RUN}/competitor-analysis`);
    await waitFor(() =>
      expect(document.title).toBe(
        'Waiting for you · Compare the prices of both outdoor shops. · Agent Workloads',
      ),
    );
    unmount();
    expect(document.title).toBe('');
  });

  it('offers a new workload with the same inputs', async () => {
    await renderPages(`${RUN}/harbor-goods-weekly`);
    await userEvent.click(
      await screen.findByRole('button', { name: 'More actions' }),
    );
    expect(
      await screen.findByRole('menuitem', { name: /^Edit and run again/ }),
    ).toHaveAttribute(
      'href',
      '/agent-workloads/launch?pipeline=embedded%2Fagent-workloads-demo%2FWorkflowTemplate%2Fvisual-analysis-template&like=embedded%2Fagent-workloads-demo%2Fharbor-goods-weekly',
    );
  });

  it('shows the spec as YAML', async () => {
    const { container } = await renderPages(
      `${RUN}/competitor-analysis/details`,
    );
    await userEvent.click(await screen.findByText('YAML'));
    await waitFor(() =>
      expect(container).toHaveTextContent('kind: AgentWorkload'),
    );
  });

  it('stops a run after it has explained what happens', async () => {
    const { api } = await renderPages(`${RUN}/competitor-analysis`);
    await userEvent.click(
      await screen.findByRole('button', { name: 'More actions' }),
    );
    await userEvent.click(screen.getByRole('menuitem', { name: /^Stop/ }));
    const dialog = await screen.findByRole('dialog', {
      name: /^Stop: Compare /,
    });
    expect(dialog).toHaveTextContent('closes its gates');
    await userEvent.click(within(dialog).getByRole('button', { name: 'Stop' }));
    await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
    expect(api.sent('/stop')).toEqual([{ attempt: 1, strategy: 'Stop' }]);
  });

  it('runs an ended workload again with other inputs', async () => {
    const { api } = await renderPages(`${RUN}/competitor-analysis`, {
      workloads: [
        aWorkload(Date.now(), {
          phase: 'Failed',
          gates: [],
          controls: { specDigest: 'd', specChanges: {}, refusals: {} },
        }),
      ],
    });
    await userEvent.click(
      await screen.findByRole('button', { name: 'Run again' }),
    );
    const dialog = await screen.findByRole('dialog');
    await userEvent.click(
      await within(dialog).findByRole('button', { name: 'Change the values' }),
    );
    const objective = within(dialog).getByRole('textbox', {
      name: /^Objective/,
    });
    await userEvent.clear(objective);
    await userEvent.type(objective, 'One shop');
    await userEvent.click(
      within(dialog).getByRole('button', { name: 'Run again' }),
    );
    await waitFor(() =>
      expect(api.sent('/run-again')).toMatchObject([
        { attempt: 1, changes: { objective: 'One shop' } },
      ]),
    );
  });

  it.each([
    ['leaves a repeated value to the backend', undefined, {}],
    ['sends today’s default if the user enters it', 'live', { stage: 'live' }],
  ])('names changed parameters, and %s', async (_, typed, sent) => {
    const parameters = Object.entries({ stage: 'live', repository: 'web' }).map(
      ([name, value]) => ({ name, default: value, required: false }),
    );
    const { api } = await renderPages(`${RUN}/competitor-analysis`, {
      pipelines: [aPipeline({ parameters })],
      workloads: [
        aWorkload(Date.now(), {
          phase: 'Failed',
          gates: [],
          spec: {
            objective: 'Archive',
            orchestration: { parameters: { repo: 'api' } },
          },
          controls: {
            specDigest: 'd',
            specChanges: {},
            refusals: {},
            parameterChanges: [
              {
                name: 'stage',
                effect: 'kept',
                lastValue: 'test',
                default: 'live',
              },
              { name: 'repository', effect: 'added' },
            ],
          },
        }),
      ],
    });
    await userEvent.click(
      await screen.findByRole('button', { name: 'Run again' }),
    );
    const dialog = within(await screen.findByRole('dialog'));
    expect(await dialog.findByText(/^repo is left out/)).toHaveTextContent(
      'Last value: api.',
    );
    expect(dialog.getByText(/^stage keeps/)).toHaveTextContent(
      'Last value: test. Today’s default: live.',
    );
    const stage = dialog.getByRole('textbox', { name: 'stage' });
    expect(stage).toHaveValue('test');
    if (typed) {
      await userEvent.clear(stage);
      await userEvent.type(stage, typed);
    }
    await userEvent.click(dialog.getByRole('button', { name: 'Run again' }));
    const repository = dialog.getByRole('textbox', { name: /^repository/ });
    expect(repository).toBeInvalid();
    await userEvent.type(repository, 'api');
    await userEvent.click(dialog.getByRole('button', { name: 'Run again' }));
    const changes = { parameters: { repository: 'api', ...sent } };
    await waitFor(() =>
      expect(api.sent('/run-again')).toEqual([
        { attempt: 1, specDigest: 'd', changes },
      ]),
    );
  });

  it('runs nothing again with a wrong input, and keeps what was typed if the portal refuses', async () => {
    const { api } = await renderPages(`${RUN}/competitor-analysis`, {
      pipelines: [
        aPipeline({
          parameters: [{ name: 'depth', type: 'integer', required: false }],
        }),
      ],
      workloads: [
        aWorkload(Date.now(), {
          phase: 'Failed',
          gates: [],
          controls: { specDigest: 'd', specChanges: {}, refusals: {} },
        }),
      ],
    });
    await userEvent.click(
      await screen.findByRole('button', { name: 'Run again' }),
    );
    const dialog = within(await screen.findByRole('dialog'));
    await userEvent.click(
      await dialog.findByRole('button', { name: 'Change the values' }),
    );
    const depth = dialog.getByRole('textbox', { name: 'depth' });
    const again = dialog.getByRole('button', { name: 'Run again' });
    await userEvent.type(depth, 'three');
    expect(depth).toBeValid();
    await userEvent.click(again);
    expect(depth).toBeInvalid();
    expect(depth).toHaveFocus();
    expect(dialog.getByText('Enter a whole number.')).toBeVisible();
    expect(api.sent('/run-again')).toEqual([]);
    await userEvent.clear(depth);
    await userEvent.type(depth, '3');
    api.failNext = new ApiError(409, 'The environment is being removed');
    await userEvent.click(again);
    await dialog.findByText(/The environment is being removed/);
    expect(depth).toHaveValue('3');
    await userEvent.click(again);
    await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
  });

  it('links to the target and the batch, and keeps the target when it runs again', async () => {
    const target = 'component:default/shop';
    const parameters = ['component', 'command'].map(name => ({
      name,
      type: 'string' as const,
      required: false,
    }));
    const ended = {
      phase: 'Completed',
      state: 'Completed',
      standing: 'NothingFound',
    } as const;
    await renderPages(`${RUN}/competitor-analysis`, {
      pipelines: [aPipeline({ parameters, targetParameter: 'component' })],
      workloads: [
        aWorkload(Date.now(), {
          ...ended,
          target,
          batch: 'b1',
          attempts: [{ attempt: 1, ...ended }],
          gates: [],
          controls: { specDigest: 'd', specChanges: {}, refusals: {} },
        }),
      ],
    });
    expect(await screen.findByText('Nothing to change')).toBeVisible();
    expect(screen.getByRole('link', { name: target })).toHaveAttribute(
      'href',
      '/catalog/default/component/shop',
    );
    expect(
      screen.getByRole('link', { name: 'part of a batch' }),
    ).toHaveAttribute('href', '/agent-workloads/batches/b1');
    await userEvent.click(screen.getByRole('button', { name: 'Run again' }));
    const dialog = within(await screen.findByRole('dialog'));
    await userEvent.click(
      await dialog.findByRole('button', { name: 'Change the values' }),
    );
    expect(dialog.getByLabelText('command')).toBeInTheDocument();
    expect(dialog.queryByLabelText('component')).toBeNull();
  });

  it('says why an action is not possible', async () => {
    const { api } = await renderPages(`${RUN}/competitor-analysis`);
    await userEvent.click(
      await screen.findByRole('button', { name: 'More actions' }),
    );
    const item = await screen.findByRole('menuitem', { name: /^Run again/ });
    expect(item).toHaveTextContent('Attempt 1 has not ended');
    await userEvent.click(item);
    expect(screen.queryByRole('dialog')).toBeNull();
    expect(api.sent('/run-again')).toEqual([]);
  });
});
