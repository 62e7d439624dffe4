import {
  act,
  fireEvent,
  screen,
  waitFor,
  within,
} from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  ApiError,
  type ArtifactRef,
  type ArtifactView,
  type GateView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  aGate,
  anAttempt,
  artifactsOf,
  aWorkload,
  WAITING,
} from '../../dev/examples';
import { RecordedPortal } from '../../dev/RecordedPortal';
import { renderPages } from '../__testUtils__';
import { AgentWorkloadsRouter } from '../AgentWorkloadsRouter';
import { AgentApprovalsSidebarItem } from '../approvals/AgentApprovalsSidebarItem';
import { OutcomeUnknownError } from '../shared/format/errors';

const WORKLOAD = {
  cluster: 'embedded',
  namespace: 'agent-workloads-demo',
  name: 'competitor-analysis',
};
const GATE = '/embedded/agent-workloads-demo/competitor-analysis/gate';
const NOW = Date.now();
const APPROVE = 'Approve 2 actions';

/** Files that an agent wrote for its approvers, in place of the recorded ones. */
function ownEvidence(): ArtifactView[] {
  const files = [
    ['why.md', 'markdown', 'The carrier confirms **two** late parcels.'],
    ['orders.csv', 'csv', 'order,customer\nT-2,"Kim, Lee"\n'],
    ['restart.sh', 'download', 'kubectl rollout restart deployment/shop\n'],
    ['model.bin', 'download', '\0\x01model'],
    ['terms.diff', 'diff', '-Within 14 days\n+Refunds within 30 days\n'],
  ] as const;
  const read = ({ file }: ArtifactRef) =>
    files.find(([name]) => name === file)?.[2] ?? '';
  jest
    .spyOn(RecordedPortal.prototype, 'readArtifact')
    .mockImplementation(async ref => new Blob([read(ref)]));
  const from = { nodeId: 'n', step: 'propose', artifact: 'evidence' };
  return files.map(([file, view]) => ({
    ...from,
    file,
    view,
    contentType: 'text/plain',
  }));
}

const gateWith = (change: Parameters<typeof aGate>[1]) => ({
  workloads: [aWorkload(NOW, { gateHistory: [aGate(NOW, change)] })],
});

/** The recorded pictures are all alike, so the page would show only one. */
const artifacts = artifactsOf(WAITING).map(({ sha256: _, ...file }) => file);

describe('GateTab', () => {
  it('names failed steps, and says when an approval has no effect yet', async () => {
    const view = anAttempt(NOW);
    const [step, ...others] = view.nodes;
    if (!step) throw new Error('The recorded run has no steps');
    const failed = { ...step, displayName: 'page(1:2)', phase: 'Failed' };
    jest.spyOn(RecordedPortal.prototype, 'getAttempt').mockResolvedValue({
      ...view,
      nodes: [failed as typeof step, ...others],
    });
    const { policy } = aGate(NOW);
    if (!policy) throw new Error('The recorded gate has no verdict');
    const reasons = [{ code: 'engine-unavailable', message: 'Away' }];
    await renderPages(GATE, gateWith({ policy: { ...policy, reasons } }));
    expect(await screen.findByText(/1 step failed:/)).toHaveTextContent(
      '1 step failed: page(1:2)',
    );
    expect(screen.getByText(/nothing runs until it responds/)).toBeVisible();
  });

  it.each([
    ['policy-error', 'Policy', /This gate can’t pass/],
    ['policy-error-ignored', 'Manual', /Its verdict counted anyway/],
  ] as const)('shows a %s in the mode %s', async (code, mode, effect) => {
    const { policy, terms } = aGate(NOW);
    if (!policy) throw new Error('The recorded gate has no verdict');
    const reasons = [{ code, message: 'Error in own.rego, line 4.' }];
    await renderPages(
      GATE,
      gateWith({ policy: { ...policy, reasons }, terms: { ...terms, mode } }),
    );
    expect(await screen.findByText(effect)).toHaveTextContent(
      'own.rego, line 4',
    );
  });

  it('says who asks and why, and keeps terms and advice out of the way', async () => {
    const { container } = await renderPages(GATE, { artifacts });
    expect(
      await screen.findByText(/^Needs approval\. The confidence 0.91 is below/),
    ).toBeVisible();
    expect(screen.getByRole('heading', { level: 1 })).toHaveTextContent(
      'Compare the prices of both outdoor shops.',
    );
    expect(container.querySelector('header')).toHaveTextContent(
      /user:default\/ada asks.* left/,
    );
    const { evidenceDigest } = aGate(NOW);
    expect(screen.queryByText(evidenceDigest)).toBeNull();
    await userEvent.click(screen.getByText('Rules and details'));
    expect(await screen.findByText(evidenceDigest)).toBeVisible();
    expect(screen.getByText('91%')).toBeVisible();
    expect(container).not.toHaveTextContent('a confidence of 0.95 or more');
    const evidence = await screen.findByRole('region', { name: 'Evidence' });
    expect(
      within(evidence).getAllByRole('button', { name: /^Open http/ }),
    ).toHaveLength(2);
  });

  it('shows the values of the run below the evidence, and that its pipeline has changed', async () => {
    const { getAttempt } = RecordedPortal.prototype;
    jest
      .spyOn(RecordedPortal.prototype, 'getAttempt')
      .mockImplementation(async function read(this: RecordedPortal, ...args) {
        const parameters = [{ name: 'dry_run', value: 'false ' }];
        const attempt = await getAttempt.apply(this, args);
        return { ...attempt, parameters, pipelineChanged: true };
      });
    await renderPages(GATE, { artifacts });
    const values = await screen.findByRole('group', { name: 'Values' });
    expect(values).toHaveTextContent(/dry_runfalse<space>$/);
    const evidence = await screen.findByRole('region', { name: 'Evidence' });
    expect(evidence.compareDocumentPosition(values)).toBe(
      Node.DOCUMENT_POSITION_FOLLOWING,
    );
    expect(screen.getByText(/^The pipeline has changed since/)).toBeVisible();
  });

  it('calls the confidence completeness if the proposal says so', async () => {
    const { getGate } = RecordedPortal.prototype;
    jest
      .spyOn(RecordedPortal.prototype, 'getGate')
      .mockImplementation(async function read(this: RecordedPortal, ...args) {
        const dossier = await getGate.apply(this, args);
        return { ...dossier, confidenceBasis: 'completeness' };
      });
    await renderPages(GATE, { artifacts });
    const tile = await screen.findByText('Data completeness');
    expect(tile.nextElementSibling).toHaveTextContent('91%');
    expect(screen.getAllByText('Data 70% complete')[0]).toBeVisible();
  });

  it('asks only for the run, its steps and its files when the run changes', async () => {
    const { api, signals } = await renderPages(GATE, {
      pages: (
        <>
          <AgentApprovalsSidebarItem />
          <AgentWorkloadsRouter />
        </>
      ),
    });
    await waitFor(() =>
      expect(screen.getByRole('button', { name: APPROVE })).toBeEnabled(),
    );
    const before = api.asked.length;
    act(() => signals.send({ uid: aWorkload(NOW).uid }));
    await waitFor(() => expect(api.asked.length).toBeGreaterThan(before + 3));
    const run = `/workloads/embedded/agent-workloads-demo/${WORKLOAD.name}`;
    const paths = api.asked.slice(before).map(({ path }) => path);
    expect(paths.sort()).toEqual([
      run,
      `${run}/attempts/1`,
      `${run}/attempts/1/artifacts`,
      `${run}/attempts/1/gates/${aGate(NOW).nodeId}`,
    ]);
  });

  it('shows the files that an agent wrote for its approvers', async () => {
    await renderPages(GATE, { artifacts: ownEvidence() });
    const evidence = await screen.findByRole('region', { name: 'Evidence' });
    expect(await within(evidence).findByText('two')).toBeInTheDocument();
    await userEvent.click(
      within(evidence).getByRole('button', { name: 'orders.csv' }),
    );
    expect(
      await within(evidence).findByRole('cell', { name: 'Kim, Lee' }),
    ).toBeInTheDocument();
    for (const name of ['restart.sh', 'model.bin'])
      await userEvent.click(within(evidence).getByRole('button', { name }));
    // The content decides, not the name.
    expect(await within(evidence).findByText(/rollout restart/)).toBeVisible();
    expect(
      await within(evidence).findAllByText(/kind of file can’t be previewed/),
    ).toHaveLength(1);
    expect(
      await within(evidence).findByText(
        (_, element) => element?.textContent === 'Refunds within 30 days',
        { selector: 'td' },
      ),
    ).toBeInTheDocument();
  });

  it('says at once which evidence nobody can read', async () => {
    const [first, second] = ownEvidence();
    if (!first || !second) throw new Error('There is no evidence');
    const problem = 'The portal does not read files with such a name';
    const refused = {
      file: 'back\\slash.txt',
      view: 'download',
      problem,
    } as const;
    await renderPages(GATE, { artifacts: [first, { ...second, ...refused }] });
    const evidence = await screen.findByRole('region', { name: 'Evidence' });
    expect(await within(evidence).findByText(problem)).toBeVisible();
  });

  it('lets what an agent writes run in the direction of its letters', async () => {
    const [file] = ownEvidence();
    if (!file) throw new Error('There is no evidence');
    jest
      .spyOn(RecordedPortal.prototype, 'readArtifact')
      .mockResolvedValue(new Blob(['הקובץ.']));
    await renderPages(GATE, {
      ...gateWith({ policy: undefined }),
      artifacts: [{ ...file, file: 'why.txt', view: 'text' }],
      proposal: {
        actions: [{ id: 'T-1', title: 'Refund', description: 'הסיבה.' }],
        questions: [{ id: 'q', text: 'להוסיף?', type: 'string' }],
      },
    });
    const own = { 'unicode-bidi': 'plaintext' };
    expect(await screen.findByText('הקובץ.')).toHaveStyle(own);
    expect(await screen.findByText('להוסיף?')).toHaveStyle(own);
    expect(screen.getByText('הסיבה.')).toHaveAttribute('dir', 'auto');
  });

  it('shows the verdict on each action, and keeps denied ones out', async () => {
    const reason = {
      code: 'below-threshold',
      message: 'It is below',
      wouldPass: 'a confidence of 0.95 or more',
    };
    await renderPages(GATE, {
      ...gateWith({ proposalDigest: `sha256:${'0'.repeat(64)}` }),
      judged: [
        { verdict: 'allow' },
        { verdict: 'deny', reason, runs: undefined },
      ],
    });
    const section = await screen.findByRole('region', {
      name: '2 proposed actions',
    });
    const [first, last] = within(section)
      .getAllByRole('checkbox')
      .map(box => box.closest('li'));
    expect(first).toHaveTextContent('Rejected by policy');
    expect(first).toHaveTextContent('It is below');
    expect(
      screen.getByRole('checkbox', { name: 'Refund 900 EUR to Kim' }),
    ).toBeDisabled();
    expect(last).not.toHaveTextContent(/policy|approval/);
    expect(await screen.findByText('1 excluded')).toBeInTheDocument();
  });

  it('lets nobody approve an invalid proposal, and says why', async () => {
    const problem = 'actions[1].title is missing';
    await renderPages(GATE, gateWith({ problem, proposalDigest: undefined }));
    expect(await screen.findByText(problem)).toBeInTheDocument();
    await waitFor(() =>
      expect(screen.getByRole('button', { name: 'Approve' })).toBeDisabled(),
    );
    expect(screen.getByRole('button', { name: 'Reject' })).toBeEnabled();
    expect(
      screen.queryByRole('region', { name: /proposed action/ }),
    ).toBeNull();
  });

  it('links to the batch that has replaced the request', async () => {
    await renderPages(GATE, gateWith({ replacedByBatch: 'abc123' }));
    expect(await screen.findByText('View the new batch')).toHaveAttribute(
      'href',
      expect.stringMatching(/abc123$/),
    );
  });

  it('says which approvers are missing', async () => {
    const reason = 'user:default/gone is not in the catalog';
    await renderPages(GATE, gateWith({ approverProblems: [reason] }));
    const alert = await screen.findByText('Approvers are missing');
    expect(alert.closest('[role=alert]')).toHaveTextContent(reason);
  });

  it('shows pictures under Backstage’s default policy, which allows data: and no blob:', async () => {
    await renderPages(GATE, { artifacts });
    const evidence = await screen.findByRole('region', { name: 'Evidence' });
    await waitFor(() =>
      expect(evidence.querySelectorAll('img[src^="data:image/"]')).toHaveLength(
        2,
      ),
    );
  });

  it('sends an approval with the evidence it is about', async () => {
    const { api } = await renderPages(GATE);
    await userEvent.type(
      await screen.findByRole('textbox', { name: 'Comment' }),
      'Go on.',
    );
    await userEvent.click(screen.getByRole('button', { name: APPROVE }));
    expect(await screen.findByText('You approved.')).toHaveFocus();
    expect(api.sent('/decisions')).toEqual([
      {
        decision: 'approve',
        comment: 'Go on.',
        evidenceDigest: aGate(NOW).evidenceDigest,
        onPage: true,
      },
    ]);
    expect(await screen.findByText('What was proposed')).toBeInTheDocument();
    expect(screen.queryByRole('textbox', { name: 'Comment' })).toBeNull();
  });

  it('leads to the decision with the keyboard', async () => {
    await renderPages(GATE);
    const skip = { name: 'Go to the decision' };
    const button = await screen.findByRole('button', skip);
    act(() => button.focus());
    await userEvent.keyboard('{Enter}');
    expect(
      screen.getByRole('heading', { name: 'Your decision' }),
    ).toHaveFocus();
  });

  it.each(['listArtifacts', 'getAttempt'] as const)(
    'lets nobody approve before %s answers',
    async call => {
      const waiting = jest
        .spyOn(RecordedPortal.prototype, call)
        .mockReturnValue(new Promise<never>(() => {}));
      await renderPages(GATE);
      expect(
        await screen.findByRole('button', { name: 'Loading the evidence…' }),
      ).toBeDisabled();
      expect(screen.getByRole('button', { name: 'Reject' })).toBeEnabled();
      waiting.mockRestore();
    },
  );

  it.each([
    ['the same key when the same decision is sent again', 'Go on.', '', true],
    ['another key for another decision', 'Go on.', ' Or no.', false],
  ])('uses %s', async (_, comment, more, same) => {
    const { api } = await renderPages(GATE);
    const field = await screen.findByRole('textbox', { name: 'Comment' });
    await userEvent.type(field, comment);
    const approve = await screen.findByRole('button', { name: APPROVE });
    api.failNext = new ApiError(503, 'It does not answer.');
    await userEvent.click(approve);
    await screen.findByText('It does not answer.');
    await userEvent.type(field, `${more} `);
    await userEvent.click(screen.getByRole('button', { name: APPROVE }));
    await waitFor(() => expect(api.sent('/decisions')).toHaveLength(2));
    const [first, second] = api.asked.filter(({ method }) => method === 'POST');
    expect(first?.idempotencyKey === second?.idempotencyKey).toBe(same);
  });

  it('keeps the comment, and claims no failure, while the outcome is unknown', async () => {
    const { api } = await renderPages(GATE);
    const decide = jest
      .spyOn(api, 'decide')
      .mockRejectedValueOnce(new OutcomeUnknownError())
      .mockRejectedValueOnce(new ApiError(0, 'Offline'));
    const field = await screen.findByRole('textbox', { name: 'Comment' });
    await userEvent.type(field, 'Go on.');
    for (const tries of [1, 2]) {
      await userEvent.click(
        await screen.findByRole('button', { name: APPROVE }),
      );
      await waitFor(() => expect(decide).toHaveBeenCalledTimes(tries));
      expect(await screen.findByText('The outcome is unknown')).toBeVisible();
    }
    expect(field).toHaveValue('Go on.');
    expect(screen.queryByText(/wasn’t/)).toBeNull();
  });

  it('shows only the saved decision once the gate has it, also after a reload', async () => {
    const { api, unmount } = await renderPages(GATE);
    const decide = api.decide.bind(api);
    jest.spyOn(api, 'decide').mockImplementation(async (...request) => {
      await decide(...request);
      throw new OutcomeUnknownError();
    });
    const field = await screen.findByRole('textbox', { name: 'Comment' });
    await userEvent.type(field, 'Go on. ');
    await userEvent.click(await screen.findByRole('button', { name: APPROVE }));
    await waitFor(() => expect(field).not.toBeInTheDocument());
    expect(screen.getByText('Go on.')).toBeVisible();
    expect(screen.queryByText(/wasn’t|outcome is unknown/)).toBeNull();

    const workloads = [await api.getWorkload(WORKLOAD)];
    unmount();
    await renderPages(GATE, { workloads });
    await screen.findByText('Go on.');
    // The user's identity loads after the gate.
    await act(() => new Promise(resolve => setTimeout(resolve)));
    expect(screen.queryByText(/wasn’t/)).toBeNull();
  });

  it('lets people sign in again after a lost session, and keeps their comment', async () => {
    const { api } = await renderPages(GATE);
    jest.spyOn(api, 'decide').mockRejectedValueOnce(new ApiError(401, 'Token'));
    const field = await screen.findByRole('textbox', { name: 'Comment' });
    await userEvent.type(field, 'Go on.');
    await userEvent.click(await screen.findByRole('button', { name: APPROVE }));
    const link = await screen.findByRole('link', { name: 'Sign in again' });
    expect(link).toHaveAttribute('target', '_blank');
    expect(field).toHaveValue('Go on.');
  });

  it('takes no second decision while it sends one', async () => {
    const { api } = await renderPages(GATE);
    const sending = jest
      .spyOn(api, 'decide')
      .mockReturnValue(new Promise(() => {}));
    await userEvent.click(await screen.findByRole('button', { name: APPROVE }));
    expect(screen.getByRole('button', { name: 'Sending…' })).toBeDisabled();
    expect(screen.getByRole('button', { name: 'Reject' })).toBeDisabled();
    expect(sending).toHaveBeenCalledTimes(1);
  });

  it('shows what somebody else decided meanwhile when a decision comes too late', async () => {
    const { api } = await renderPages(GATE);
    const approve = await screen.findByRole('button', { name: APPROVE });
    const field = await screen.findByRole('textbox', { name: 'Comment' });
    await userEvent.type(field, 'Both are fine.');
    await api.decide(
      WORKLOAD,
      aGate(NOW).nodeId,
      {
        decision: 'reject',
        comment: 'One shop is missing.',
        evidenceDigest: aGate(NOW).evidenceDigest,
        onPage: true,
      },
      { idempotencyKey: 'of-somebody-else' },
    );
    api.failNext = new ApiError(409, 'Grace was faster.');
    await userEvent.click(approve);
    expect(await screen.findByText('One shop is missing.')).toBeInTheDocument();
    // The form is gone, but not what the user must know.
    expect(approve).not.toBeInTheDocument();
    expect(screen.getByText('Grace was faster.')).toBeInTheDocument();
    expect(screen.getByText('Both are fine.')).toBeInTheDocument();
  });

  it('is ready for the next gate after a decision, without the last comment', async () => {
    const gateHistory = ['first-gate', 'second-gate'].map(name =>
      aGate(NOW, { name, nodeId: name }),
    );
    const gates = gateHistory.map(({ nodeId, name, deadline }) => ({
      nodeId,
      name,
      deadline,
      waitingForMe: true,
    }));
    const { api } = await renderPages(GATE, {
      workloads: [aWorkload(NOW, { gates, gateHistory })],
    });
    const comment = () => screen.findByRole('textbox', { name: 'Comment' });
    await userEvent.type(await comment(), 'Only for the first.');
    await userEvent.click(screen.getByRole('button', { name: APPROVE }));
    await userEvent.click(
      await screen.findByRole('link', { name: 'Next approval' }),
    );
    expect(
      await screen.findByRole('button', { name: /second-gate · Waiting/ }),
    ).toBeInTheDocument();
    expect(await comment()).toHaveValue('');
    await userEvent.click(screen.getByRole('button', { name: APPROVE }));
    await waitFor(() => expect(api.sent('/decisions')).toHaveLength(2));
    expect(api.sent('/decisions')[1]).not.toHaveProperty('comment');
  });

  it('asks why before it sends a rejection', async () => {
    const { api } = await renderPages(GATE);
    const reject = await screen.findByRole('button', { name: 'Reject' });
    await userEvent.click(reject);
    const comment = screen.getByRole('textbox', { name: 'Comment' });
    expect(comment).toHaveFocus();
    expect(comment).toHaveAccessibleDescription(
      'Add a comment to explain why.',
    );
    expect(api.sent('/decisions')).toEqual([]);
    await userEvent.type(
      screen.getByRole('textbox', { name: 'Comment' }),
      'A shop is missing.',
    );
    await userEvent.click(reject);
    await waitFor(() =>
      expect(api.sent('/decisions')).toMatchObject([{ decision: 'reject' }]),
    );
  });

  it.each([
    ['not-approver', 'You are not an approver of this gate.'],
    ['policy-only', 'Only the policy decides at this gate.'],
    ['expired', 'The deadline has passed.'],
  ] as const)('says before the click: %s', async (code, words) => {
    await renderPages(GATE, gateWith({ viewer: { mayDecide: false, code } }));
    expect(await screen.findByText(words)).toBeInTheDocument();
    expect(
      screen.queryByRole('button', { name: /^Approve|Reject/ }),
    ).toBeNull();
  });

  it('shows the backend’s words for a code that it does not know', async () => {
    const viewer = { mayDecide: false, code: 'too-tired', reason: 'Sleep.' };
    await renderPages(GATE, gateWith({ viewer: viewer as GateView['viewer'] }));
    expect(await screen.findByText('Sleep.')).toBeInTheDocument();
  });

  it('names a problem with the cluster once', async () => {
    const writeProblem = 'The cluster can’t be read';
    const viewer = { mayDecide: false, reason: writeProblem };
    const gateHistory = [aGate(NOW, { viewer })];
    await renderPages(GATE, {
      workloads: [aWorkload(NOW, { gateHistory, writeProblem })],
    });
    await screen.findByRole('region', { name: 'Decision' });
    expect(screen.getAllByText(writeProblem)).toHaveLength(1);
  });

  describe('with evidence that can’t be shown', () => {
    const PICTURE = 'http://127.0.0.1:21006/harbor-goods/';
    const FILE = 'harbor-goods-1.png';
    const away = () =>
      new Map([[FILE, new ApiError(503, 'The object store is away.')]]);
    const SEEN = 'I have seen this evidence elsewhere';
    const confirmation = () => screen.findByRole('checkbox', { name: SEEN });

    it('says so in its place, and asks before an approval', async () => {
      const { api } = await renderPages(GATE, {
        artifacts,
        unreadable: away(),
      });
      const evidence = await screen.findByRole('region', { name: 'Evidence' });
      expect(
        await within(evidence).findByText('The object store is away.'),
      ).toBeInTheDocument();
      const decision = screen.getByRole('region', { name: 'Your decision' });
      expect(within(decision).getByText(PICTURE)).toBeInTheDocument();
      const approve = screen.getByRole('button', { name: APPROVE });
      expect(approve).toBeDisabled();
      await userEvent.click(await confirmation());
      await userEvent.click(approve);
      await waitFor(() =>
        expect(api.sent('/decisions')).toMatchObject([{ decision: 'approve' }]),
      );
    });

    it('lets a person reject without a confirmation', async () => {
      const { api } = await renderPages(GATE, {
        artifacts,
        unreadable: away(),
      });
      await confirmation();
      await userEvent.type(
        screen.getByRole('textbox', { name: 'Comment' }),
        'I can’t see it.',
      );
      await userEvent.click(screen.getByRole('button', { name: 'Reject' }));
      await waitFor(() =>
        expect(api.sent('/decisions')).toMatchObject([{ decision: 'reject' }]),
      );
    });

    it('asks no more once the picture is there', async () => {
      const unreadable = away();
      await renderPages(GATE, { artifacts, unreadable });
      await confirmation();
      unreadable.clear();
      const evidence = screen.getByRole('region', { name: 'Evidence' });
      await userEvent.click(
        within(evidence).getByRole('button', { name: 'Try again' }),
      );
      await waitFor(() =>
        expect(screen.getByRole('button', { name: APPROVE })).toBeEnabled(),
      );
      expect(screen.queryByRole('checkbox', { name: SEEN })).toBeNull();
    });

    it('asks again when something else goes missing', async () => {
      await renderPages(GATE, { artifacts, unreadable: away() });
      await userEvent.click(await confirmation());
      const evidence = screen.getByRole('region', { name: 'Evidence' });
      const pictures = await waitFor(() => {
        const found = evidence.querySelectorAll('img');
        expect(found).toHaveLength(1);
        return found;
      });
      pictures.forEach(picture => fireEvent.error(picture));
      expect(
        await within(evidence).findAllByText(/^The file is damaged/),
      ).toHaveLength(1);
      expect(await confirmation()).not.toBeChecked();
      expect(screen.getByRole('button', { name: APPROVE })).toBeDisabled();
    });

    it.each([
      ['listArtifacts', 'Couldn’t load the evidence', 'Files and screenshots'],
      ['getAttempt', /^Couldn’t load the step outputs/, 'Step outputs'],
    ] as const)('asks when %s fails', async (call, words, name) => {
      const failing = jest
        .spyOn(RecordedPortal.prototype, call)
        .mockRejectedValue(new ApiError(503, 'Not now.'));
      await renderPages(GATE);
      expect(await screen.findByText(words)).toBeInTheDocument();
      await confirmation();
      const decision = screen.getByRole('region', { name: 'Your decision' });
      expect(within(decision).getByText(name)).toBeInTheDocument();
      failing.mockRestore();
    });
  });
});
