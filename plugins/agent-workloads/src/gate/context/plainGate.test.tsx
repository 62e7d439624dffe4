import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  ApiError,
  type GateView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  anOutsideRun,
  answeredBy,
  EMPTY_CONTEXT,
  OUTSIDE_RUN,
  QUESTIONS,
  ROLLBACK,
} from '../../../dev/outsideRun';
import { RecordedPortal } from '../../../dev/RecordedPortal';
import { expectNoA11yProblems, renderPages } from '../../__testUtils__';
import { getRejectionUnderStop } from './plainGate';

const LATER = '2099-06-15T12:00:00Z';
const NO_CONFIDENCE = {
  code: 'confidence-unknown',
  message: 'No confidence was reported.',
};

const renderRun = (change?: Parameters<typeof anOutsideRun>[0], tab = 'gate') =>
  renderPages(`${OUTSIDE_RUN}/${tab}`, { outsideRun: anOutsideRun(change) });
const findButton = (name: string | RegExp) =>
  screen.findByRole('button', { name });
const getPart = (name: string) => screen.getByRole('group', { name });

const aPolicy = (
  verdict: 'review' | 'deny',
  reason: typeof NO_CONFIDENCE,
): GateView['policy'] => ({
  verdict,
  engine: 'opa',
  evaluatedAt: LATER,
  inputDigest: '',
  reasons: [NO_CONFIDENCE, reason],
});

afterEach(() => {
  jest.restoreAllMocks();
  localStorage.clear();
});

describe('a gate without a proposal', () => {
  it('shows what is being approved, and what follows', async () => {
    const { container } = await renderRun();
    expect(await findButton('Approve')).toBeEnabled();
    expect(
      screen.getByRole('region', { name: 'Gate “eu / approve”' }),
    ).toHaveTextContent('Review the plan');
    expect(getPart('Values of this gate')).toHaveTextContent('eu-west-1');
    expect(getPart('Outputs of plan')).toHaveTextContent('changes9');
    expect(getPart('Values')).toHaveTextContent('prod-database');
    expect(getPart('After Approve')).toHaveTextContent(
      'announce if {{workflow.parameters.announce}} == true',
    );
    expect(getPart('After Reject')).toHaveTextContent(
      /rollback.*Any parallel branches continue/,
    );
    expect(getPart('Files not shown')).toHaveTextContent(
      /state.*outside the configured bucket.*Open in Argo/,
    );
    expect(screen.getByText('Open the log of plan')).toHaveAttribute(
      'href',
      `/agent-workloads${OUTSIDE_RUN}?node=plan&attempt=1`,
    );
    expect(container).toHaveTextContent(/opened \d+m ago/);
    expect(container).not.toHaveTextContent('Send back');
    await expectNoA11yProblems(container);

    expect(getPart('Files')).toHaveTextContent(
      'Plan: 0 to add, 0 to change, 9 to destroy.',
    );
    expect(getPart('Files')).not.toHaveTextContent('orders-4');
    fireEvent.click(await findButton('Show all 48 lines'));
    expect(getPart('Files')).toHaveTextContent('orders-4');
  });

  it('shows the inputs of its groups, and where a value comes from', async () => {
    const groups = [
      {
        nodeId: 'a',
        step: 'promote',
        parameters: [{ name: 'env', value: 'production' }],
      },
    ];
    const parameters = [
      { name: 'env', value: 'staging' },
      { name: 'version', source: 'the ConfigMap release (key version)' },
    ];
    await renderRun({ context: { ...EMPTY_CONTEXT, groups, parameters } });
    await findButton('Approve');
    expect(getPart('Values of promote')).toHaveTextContent('envproduction');
    expect(getPart('Values')).toHaveTextContent(
      /promote, which has its own env.*From the ConfigMap release.*doesn’t cover it/,
    );
  });

  it('starts with the values that a rule matched, and marks changed ones', async () => {
    const parameters = Array.from({ length: 100 }, (_, index) => ({
      name: `p${index}`,
      value: 'staging',
    }));
    await renderRun({
      context: {
        ...EMPTY_CONTEXT,
        parameters,
        groups: [
          {
            nodeId: 'a',
            step: 'promote',
            parameters: [{ name: 'p99', value: 'production' }],
          },
        ],
        ruleParameters: ['p99'],
        replacedDefaults: [{ name: 'p98', value: 'dev' }],
      },
    });
    await findButton('Approve');
    const [first] = screen.getAllByRole('heading', { level: 3 });
    expect(first).toHaveTextContent('Values that need approval');
    expect(getPart('Values that need approval')).toHaveTextContent(
      'p99stagingp99 in promoteproduction',
    );
    expect(getPart('Values')).toHaveTextContent(
      'Valuesp98stagingChanged from the default devp0',
    );
  });

  it.each([
    [0, 8],
    [10, 10],
  ])(
    'with %i other values, shows %i before it folds defaults',
    async (others, shown) => {
      const names = Array.from({ length: 20 }, (_, index) => `p${index}`);
      await renderRun({
        context: {
          ...EMPTY_CONTEXT,
          parameters: names.map(name => ({ name, value: 'x' })),
          routineDefaults: names.slice(0, names.length - others),
        },
      });
      const fold = await screen.findByText(
        `${20 - shown} more values at their defaults`,
      );
      expect(screen.getAllByText(/^p\d+$/)).toHaveLength(shown);
      expect(screen.queryAllByText(/^p1\d$/)).toHaveLength(others);
      await userEvent.click(fold);
      await waitFor(() =>
        expect(screen.getAllByText(/^p\d+$/)).toHaveLength(20),
      );
    },
  );

  it('leaves out empty parts and unsafe links, and folds long lists', async () => {
    const parameters = Array.from({ length: 1000 }, (_, index) => ({
      name: `p${index}`,
    }));
    const files = [
      {
        nodeId: 'plan',
        step: 'plan',
        artifact: 'state',
        argoUrl: 'data:text/html,x',
      },
    ];
    await renderRun({
      context: { ...EMPTY_CONTEXT, inputs: parameters, files },
      suspend: { next: { ...ROLLBACK, afterReject: [], rejectStopsRun: true } },
    });
    await findButton('Show more (990 left)');
    expect(
      screen
        .getAllByRole('heading', { level: 3 })
        .map(each => each.textContent),
    ).toEqual([
      'Values of this gate',
      'After Approve',
      'After Reject',
      'Files not shown',
    ]);
    expect(getPart('After Reject')).toHaveTextContent('The run stops.');
    expect(within(getPart('Files not shown')).queryByRole('link')).toBeNull();
  });

  it('does not speak of agents in an environment either, but shows policy errors', async () => {
    const outsideRun = anOutsideRun({
      gate: {
        policy: aPolicy('review', {
          code: 'policy-error',
          message: 'Division by zero',
        }),
      },
    });
    delete outsideRun.workload.connection;
    delete outsideRun.workload.external;
    await renderPages(`${OUTSIDE_RUN}/gate`, { outsideRun });
    expect(await findButton('Approve')).toBeEnabled();
    expect(screen.getByText('Division by zero')).toBeVisible();
    await userEvent.click(screen.getByText('Rules and details'));
    await screen.findByText('Policy evaluation');
    const card = screen.getByRole('region', { name: /^Gate “/ });
    expect(card).toHaveTextContent('prod-database');
    expect(card).not.toHaveTextContent(/agent|propos|confidence|9999/i);
    expect(await findButton('Send back')).toHaveAttribute(
      'title',
      'The run starts again with your comment.',
    );
  });

  it('asks for a confirmation if a part is missing', async () => {
    await renderRun({ context: { problem: 'The files timed out.' } });
    expect(await findButton('Approve')).toBeDisabled();
    fireEvent.click(
      screen.getByLabelText('I have seen this evidence elsewhere'),
    );
    expect(await findButton('Approve')).toBeEnabled();
  });

  it('disables only Approve after a denial', async () => {
    await renderRun({
      gate: {
        policy: aPolicy('deny', {
          code: 'freeze',
          message: 'Changes are frozen.',
        }),
      },
    });
    expect(await findButton('Approve')).toBeDisabled();
    expect(await findButton('Reject')).toBeEnabled();
    expect(screen.getByText('Changes are frozen.')).toBeVisible();
  });

  it.each([
    [403, /^Refused$/],
    [409, /Couldn’t load the gate’s values and files/],
  ])('can only be rejected after the answer %i', async (status, text) => {
    jest
      .spyOn(RecordedPortal.prototype, 'getGate')
      .mockRejectedValue(new ApiError(status, 'Refused'));
    await renderRun();
    await screen.findByText(text);
    expect(await findButton('Approve')).toBeDisabled();
    expect(await findButton('Reject')).toBeEnabled();
    expect(await screen.findByText('rollback')).toBeVisible();
    expect(screen.queryByRole('checkbox')).toBeNull();
  });

  it.each([
    [LATER, /If nobody decides by .*2099.*Argo continues/],
    [undefined, /Argo fails this run .*2099/],
    ['2100-06-15T12:00:00Z', /Argo fails this run .*2099/],
  ])(
    'says what Argo does at the deadline, with continuesAt %s',
    async (continuesAt, text) => {
      await renderRun({ gate: { deadline: LATER }, suspend: { continuesAt } });
      expect(await screen.findByText(text)).toBeVisible();
    },
  );

  it('knows what Reject does during an emergency stop', () => {
    const next = { ...ROLLBACK, afterReject: [] };
    expect(
      [
        {},
        { next },
        { next: { ...next, rejectStopsRun: true } },
        { next: ROLLBACK },
        { next: ROLLBACK, continuesAt: LATER },
      ].map(getRejectionUnderStop),
    ).toEqual(['unknown', 'failsStep', 'stops', 'waits', 'stopsInstead']);
  });
});

describe('supplied outputs', () => {
  const suspend = { questions: QUESTIONS };

  it('submits a default and an empty text, and never calls that approved', async () => {
    const { api, container } = await renderRun({
      suspend,
      context: { inputs: [{ name: 'apply', value: 'no' }] },
    });
    fireEvent.click(await findButton('Submit'));
    await screen.findByText('You answered apply: no · ticket: (empty).');
    expect(api.sent('/decisions')).toMatchObject([
      {
        decision: 'approve',
        selection: { answers: { apply: 'no', ticket: '' } },
      },
    ]);
    await findButton('Download signed record');
    expect(container).toHaveTextContent('Apply this plan? no');
    expect(container).not.toHaveTextContent(/approved|Inputs/i);
  });

  it('needs a choice if an enum has no default', async () => {
    const { api } = await renderRun({
      suspend: {
        questions: QUESTIONS.map(each => ({ ...each, default: undefined })),
      },
    });
    fireEvent.click(await findButton('Submit'));
    expect(await findButton(/Apply this plan/)).toHaveAttribute(
      'aria-invalid',
      'true',
    );
    expect(api.sent('/decisions')).toEqual([]);
  });

  it('starts the second approver from the answers of the first', async () => {
    const { api } = await renderRun({
      suspend,
      gate: answeredBy({ apply: 'yes', ticket: 'OPS-1' }, 'Waiting'),
    });
    const ticket = await screen.findByDisplayValue('OPS-1');
    expect(screen.getByText(/Submit to confirm/)).toHaveTextContent(
      'Apply this plan? yes',
    );
    fireEvent.change(ticket, { target: { value: '' } });
    await screen.findByText(/Your answers are different/);
    fireEvent.click(await findButton('Submit'));
    await waitFor(() =>
      expect(api.sent('/decisions')).toMatchObject([
        { selection: { answers: { apply: 'yes', ticket: '' } } },
      ]),
    );
  });

  it('shows the answer above the tabs’ content and in the timeline', async () => {
    await renderRun(
      { suspend, gate: answeredBy({ apply: 'no' }, 'Answered') },
      'timeline',
    );
    expect(
      await screen.findByRole('row', { name: /^approve/ }),
    ).toHaveTextContent(/Answered.*apply: no/);
    expect(screen.getByText(/Answered by/)).toHaveTextContent('apply: no');
  });

  it('shows the answer in the list of decided gates', async () => {
    const outsideRun = anOutsideRun({
      gate: answeredBy({ apply: 'no' }, 'Answered'),
    });
    jest.spyOn(RecordedPortal.prototype, 'listDecidedGates').mockResolvedValue({
      items: [
        {
          ...outsideRun.workload,
          pipeline: 'terraform',
          nodeId: 'approve',
          outcome: 'Answered',
          standing: undefined,
          answers: { apply: 'no' },
          by: [],
          at: LATER,
        },
      ],
    });
    await renderPages('/approvals?view=decided', { outsideRun });
    expect(
      (await screen.findByText('apply: no')).closest('li'),
    ).toHaveTextContent('Answered');
  });

  it('can’t be approved from the inbox', async () => {
    await renderPages('/approvals', {
      workloads: [],
      outsideRun: anOutsideRun({ suspend }),
    });
    const row = (await screen.findByText('Open to answer a question')).closest(
      'li',
    );
    expect(row).toHaveTextContent('Gate “eu / approve”');
    fireEvent.click(await screen.findByRole('checkbox'));
    expect(await findButton('Approve 1')).toBeDisabled();
  });
});

describe('a run that started outside Backstage', () => {
  it('names its creator, can’t be run again, and says what Delete removes', async () => {
    await renderRun();
    expect(await screen.findByText('Started outside Backstage')).toBeVisible();
    expect(screen.getByText('by ci-bot, as reported by Argo')).toBeVisible();
    fireEvent.click(await findButton('More actions'));
    expect(screen.queryByText(/Run again/)).toBeNull();
    fireEvent.click(screen.getByText('Delete'));
    expect(await screen.findByRole('dialog')).toHaveTextContent(
      'removes only Backstage’s record',
    );
  });

  it.each(['Bypassed', 'Cancelled'] as const)(
    'shows why a gate was %s, with its record',
    async state => {
      await renderRun({ gate: { state, reason: 'It happened in Argo' } });
      expect(await screen.findByText(/It happened in Argo/)).toHaveTextContent(
        state,
      );
      expect(await findButton('Download signed record')).toBeEnabled();
    },
  );

  it('shows a delay as a wait', async () => {
    await renderRun(
      { suspend: { isGate: false, continuesAt: LATER } },
      'overview?node=approve',
    );
    expect(
      await screen.findByText(/needs no approval. Argo continues on .*2099/),
    ).toBeVisible();
    expect(screen.queryByText('Open the gate')).toBeNull();
  });
});

it.each([
  [false, 'Nothing has run yet'],
  [true, 'may have done part of their work'],
])(
  'says what a start gate holds (retry: %s), and that only its lock limits the wait',
  async (isRetry, text) => {
    const { container } = await renderRun({
      gate: { beforeStart: true, deadline: LATER },
      suspend: { beforeStart: true, isRetry },
    });
    await screen.findByText('Values');
    expect(
      screen.getByRole('region', { name: 'Start gate' }),
    ).toHaveTextContent(text);
    expect(getPart('After Reject')).toHaveTextContent(
      'without running any step or exit handler',
    );
    expect(container).toHaveTextContent(/blocks others.*expires after an hour/);
    expect(container).not.toHaveTextContent(/Argo (fails|continues)/);
  },
);
