import { act, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { aWorkload, RITA } from '../../dev/examples';
import { anOutsideRun } from '../../dev/outsideRun';
import { expectNoA11yProblems, renderPages } from '../__testUtils__';
import { getDraftKey, saveDraft } from '../gate/decision/draftStorage';
import { toDraft } from '../gate/decision/selection';

const PATH = '/approvals';

const SMALL = { actions: [{ id: 'a', title: 'Refund', destructive: false }] };
const SIMPLE = { proposal: SMALL, artifacts: [] };
const TWO = ['first', 'second'].map(name =>
  aWorkload(Date.now(), { name, uid: name }),
);

describe('ApprovalsPage', () => {
  it('says that gates may be missing while a cluster is unread', async () => {
    const message = 'workloads: not listed yet';
    await renderPages(PATH, {
      workloads: [],
      clusters: [{ name: 'shared', namespaces: [], healthy: false, message }],
    });
    expect(await screen.findByText(message)).toBeVisible();
  });

  it('approves the chosen gates, and says what was saved', async () => {
    const { api } = await renderPages(PATH, SIMPLE);
    const gates = await screen.findByRole('list', { name: 'Approvals' });
    const [box] = await within(gates).findAllByRole('checkbox');
    await screen.findAllByText(/^1 action/);
    await userEvent.click(box as HTMLElement);
    await userEvent.click(screen.getByRole('button', { name: 'Approve 1' }));
    expect(await screen.findByText(/Decision saved/)).toBeVisible();
    expect(api.sent('/decisions')).toMatchObject([{ decision: 'approve' }]);
  });

  it('shows what one click pays, and approves nothing else', async () => {
    const pay = (customer: string, amount: number) => ({
      id: customer,
      destructive: false,
      title: `Refund ${customer}`,
      parameters: { amount, currency: 'EUR', reason: 'The tent leaks' },
    });
    const { api } = await renderPages(PATH, {
      workloads: TWO,
      artifacts: [],
      proposal: { actions: [pay('Lee', 4800), pay('Kim', 0.5)] },
    });
    await waitFor(() =>
      expect(screen.getAllByText('Refund Lee')).toHaveLength(2),
    );
    const [row] = screen.getAllByRole('listitem');
    expect(row).toHaveTextContent(
      /2 actions · 4,800.50 EUR.*Refund Lee.*4800.*The tent leaks.*Refund Kim/,
    );
    for (const box of screen.getAllByRole('checkbox', { name: /\)$/ }))
      await userEvent.click(box);
    await userEvent.click(
      screen.getByRole('button', { name: 'Approve 2 · 9,601.00 EUR' }),
    );
    await screen.findAllByText(/Decision saved/);
    const [gate] = TWO[0]?.gateHistory ?? [];
    expect(api.sent('/decisions')).toMatchObject([
      { evidenceDigest: gate?.evidenceDigest },
      { evidenceDigest: gate?.evidenceDigest },
    ]);
  });

  it('has a row for each gate of a run, with its name', async () => {
    const workload = aWorkload(Date.now());
    const [first] = workload.gates;
    const [view] = workload.gateHistory;
    if (!first || !view) throw new Error('The recorded run has no gate');
    const europe = { nodeId: 'europe', name: 'approve-europe' };
    const { api } = await renderPages(PATH, {
      workloads: [
        {
          ...workload,
          gates: [first, { ...first, ...europe }],
          gateHistory: [view, { ...view, ...europe }],
        },
      ],
      ...SIMPLE,
    });
    await waitFor(() =>
      expect(screen.getAllByText(/^1 action/)).toHaveLength(2),
    );
    await userEvent.click(
      screen.getByRole('checkbox', { name: /approve-europe”\)$/ }),
    );
    await userEvent.click(screen.getByRole('button', { name: 'Approve 1' }));
    expect(await screen.findByText(/\(Gate “approve-europe”\):/)).toBeVisible();
    expect(api.sent('/gates/europe/decisions')).toHaveLength(1);
  });

  it('never says that a waiting gate needs no approval', async () => {
    const workload = aWorkload(Date.now());
    const gateHistory = workload.gateHistory.map(gate => ({
      ...gate,
      terms: { ...gate.terms, mode: 'Manual' as const },
      policy: gate.policy && {
        ...gate.policy,
        verdict: 'allow' as const,
        reasons: [{ code: 'confidence', message: 'Can be auto-approved.' }],
      },
    }));
    await renderPages(PATH, {
      workloads: [{ ...workload, gateHistory }],
      ...SIMPLE,
    });
    expect(
      await screen.findByText('Approval is always required here.'),
    ).toBeVisible();
    expect(screen.queryByText(/auto-approved/)).toBeNull();
  });

  it('sends people to the gate if the agent asks a question', async () => {
    await renderPages(PATH, {
      proposal: {
        actions: [{ id: 'a', title: 'Refund' }],
        questions: [{ id: 'q', text: 'Why?', type: 'string' }],
      },
    });
    const [why] = await screen.findAllByText(/Open to answer a question/);
    expect(why).toBeVisible();
    expect(screen.queryByRole('checkbox')).toBeNull();
    expect(screen.queryByText('Refund')).toBeNull();
  });

  it('sends people to the gate if they have a draft there', async () => {
    const [first] = TWO;
    const gate = first?.gateHistory[0];
    if (!first || !gate) throw new Error('The recorded run has no gate');
    const draft = { ...toDraft(), excluded: new Set(['a']) };
    saveDraft(getDraftKey(RITA, first, gate), draft);
    await renderPages(PATH, { workloads: TWO, ...SIMPLE });
    const why = await screen.findAllByText(/Open to continue your draft/);
    expect(why).toHaveLength(1);
    expect(await screen.findByRole('checkbox')).toHaveAccessibleName(
      /\(second\)$/,
    );
  });

  it('sends people to the gate if it has evidence', async () => {
    await renderPages(PATH, { proposal: SMALL });
    expect(
      await screen.findByText(/Open to review the evidence/),
    ).toBeVisible();
    expect(screen.queryByRole('checkbox')).toBeNull();
  });

  it('stays in Approvals while a gate is open', async () => {
    await renderPages(`${PATH}?q=compare`);
    const gates = await screen.findByRole('list', { name: 'Approvals' });
    await userEvent.click(within(gates).getByRole('link'));
    expect(await screen.findByRole('tab', { name: 'Details' })).toHaveAttribute(
      'href',
      '/agent-workloads/approvals/embedded/agent-workloads-demo/competitor-analysis/details',
    );
    expect(
      screen.getByRole('link', { name: 'Back to approvals' }),
    ).toHaveAttribute('href', '/agent-workloads/approvals?q=compare');
  });

  it('loads the details of all rows with one request, before it shows them', async () => {
    const workloads = Array.from({ length: 25 }, (_, index) =>
      aWorkload(Date.now(), { name: `run-${index}`, uid: `run-${index}` }),
    );
    const { api, signals } = await renderPages(PATH, { workloads, ...SIMPLE });
    await screen.findByRole('list', { name: 'Approvals' });
    expect(screen.getAllByText('Refund')).toHaveLength(25);
    const lists = api.queries.length;
    act(() => signals.send({ uid: 'another' }));
    await waitFor(() => expect(api.queries.length).toBeGreaterThan(lists));
    expect(
      api.asked
        .map(({ path }) => path)
        .filter(path => /gates|attempts/.test(path)),
    ).toEqual(['/gates/previews']);
  });

  it("names details that can't be read, and offers no approval until they can", async () => {
    const items = TWO.map(() => ({ dossiers: [], problem: 'S3 is down' }));
    const answers = new Map([['/gates/previews', { items }]]);
    const { signals } = await renderPages(PATH, {
      workloads: TWO,
      answers,
      ...SIMPLE,
    });
    expect(await screen.findAllByText(/S3 is down/)).toHaveLength(2);
    expect(screen.queryByRole('checkbox')).toBeNull();
    answers.clear();
    const now = Date.now;
    jest.spyOn(Date, 'now').mockImplementation(() => now() + 60_000);
    act(() => signals.send({ uid: 'another' }));
    expect(await screen.findAllByRole('checkbox')).toHaveLength(2);
  });

  it('asks for the next decided gates only in their own list', async () => {
    const { api } = await renderPages(`${PATH}?view=decided&cursor=next`);
    await screen.findAllByText('Approved');
    await waitFor(() => expect(api.queries).not.toEqual([]));
    expect(api.queries).not.toContainEqual(
      expect.objectContaining({ cursor: 'next' }),
    );
  });

  it('has its filters in the address, and keeps them in the other view @exhaustive', async () => {
    const { api } = await renderPages(`${PATH}?pipeline=refunds&q=x`, {
      workloads: [],
    });
    await userEvent.click(
      await screen.findByRole('tab', { name: 'Waiting for others' }),
    );
    await waitFor(() =>
      expect(api.queries).toContainEqual(
        expect.objectContaining({
          pipeline: 'refunds',
          q: 'x',
          waitingForMe: 'false',
          sort: 'deadline',
        }),
      ),
    );
    const [clear] = await screen.findAllByRole('button', {
      name: 'Clear filters',
    });
    await userEvent.click(clear as HTMLElement);
    await waitFor(() => expect(api.queries.at(-1)).not.toHaveProperty('q'));
  });

  it('works with the keyboard while the list has the focus @exhaustive', async () => {
    const { api, container } = await renderPages(PATH, {
      workloads: TWO,
      ...SIMPLE,
    });
    await screen.findAllByText(/^1 action/);
    const gates = screen.getByRole('list', { name: 'Approvals' });
    await userEvent.keyboard('jx');
    expect(screen.queryByRole('button', { name: /Approve/ })).toBeNull();

    await userEvent.click(gates);
    await userEvent.keyboard('?jjx');
    expect(screen.getByText(/j and k: move/)).toBeVisible();
    expect(screen.getByRole('checkbox', { name: /\(second\)$/ })).toBeChecked();
    await expectNoA11yProblems(container);
    await userEvent.keyboard('a');
    expect(api.sent('/decisions')).toEqual([]);
    expect(screen.getByRole('button', { name: 'Approve 1' })).toHaveFocus();
    await userEvent.keyboard('{Enter}');
    expect(await screen.findByText(/Decision saved/)).toBeVisible();
    await waitFor(() => expect(gates).toHaveFocus());
  });

  it('decides only at gates that are still on the page', async () => {
    const { api, signals } = await renderPages(PATH, {
      workloads: TWO,
      ...SIMPLE,
    });
    await screen.findAllByText(/^1 action/);
    await userEvent.click(screen.getByRole('checkbox', { name: /\(first\)$/ }));
    const [first] = TWO;
    const gate = first?.gateHistory[0];
    if (!first || !gate) throw new Error('The recorded run has no gate');
    const { nodeId, evidenceDigest } = gate;
    await api.decide(
      first,
      nodeId,
      { decision: 'approve', evidenceDigest },
      { idempotencyKey: 'of-somebody-else' },
    );
    act(() => signals.send({ uid: first.uid }));
    await waitFor(() =>
      expect(screen.queryByRole('button', { name: /^Approve/ })).toBeNull(),
    );
  });

  it('keeps the comment, and the gates whose decision failed', async () => {
    const { api } = await renderPages(PATH, { workloads: TWO, ...SIMPLE });
    await waitFor(() =>
      expect(screen.getAllByText(/^1 action/)).toHaveLength(2),
    );
    for (const name of [/\(first\)$/, /\(second\)$/])
      await userEvent.click(screen.getByRole('checkbox', { name }));
    await userEvent.type(
      screen.getByRole('textbox', { name: 'Comment' }),
      'Fine.',
    );
    jest.spyOn(api, 'decide').mockRejectedValueOnce(new Error('Not now.'));
    await userEvent.click(screen.getByRole('button', { name: 'Approve 2' }));
    await screen.findByText(/Decision saved/);
    expect(screen.getByText(/Not now/)).toBeVisible();
    const approve = await screen.findByRole('button', { name: 'Approve 1' });
    await waitFor(() => expect(approve).toBeEnabled());
    await userEvent.click(approve);
    await waitFor(() =>
      expect(api.sent('/decisions')).toMatchObject([
        { comment: 'Fine.' },
        { comment: 'Fine.' },
      ]),
    );
  });

  it.each([
    ['agent-workloads-demo', true],
    ['another', false],
  ])(
    'approves nothing that a stop of %s covers',
    async (namespace, isCovered) => {
      const stop = {
        id: 's1',
        scope: { cluster: 'embedded', namespace },
        reason: 'It refunds twice',
        by: RITA,
        at: new Date().toISOString(),
        state: 'Stopped',
        notStopped: [],
      };
      const answers = new Map([
        ['/emergency-stops', { items: [stop], problems: [] }],
      ]);
      await renderPages(PATH, { workloads: TWO, answers, ...SIMPLE });
      await screen.findAllByText(/^1 action/);
      await screen.findByText(/It refunds twice/);
      await userEvent.click(
        screen.getByRole('checkbox', { name: /\(first\)$/ }),
      );
      expect(screen.getByRole('button', { name: 'Approve 1' })).toHaveProperty(
        'disabled',
        isCovered,
      );
      expect(
        screen.queryAllByText(/An emergency stop covers 1 selected gate/),
      ).toHaveLength(Number(isCovered));
      expect(screen.getByRole('button', { name: 'Reject 1' })).toBeEnabled();
    },
  );

  it('asks for a comment before it rejects', async () => {
    const { api } = await renderPages(PATH, {
      workloads: TWO,
      ...SIMPLE,
    });
    await screen.findAllByText(/^1 action/);
    await userEvent.click(screen.getByRole('list', { name: 'Approvals' }));
    await userEvent.keyboard('jxr{Enter}');
    expect(api.sent('/decisions')).toEqual([]);
    expect(screen.getByRole('textbox', { name: 'Comment' })).toHaveFocus();
  });

  it('only rejects a connected gate, after showing what that starts now', async () => {
    const outsideRun = anOutsideRun({ suspend: { next: undefined } });
    const { api } = await renderPages(PATH, { outsideRun, ...SIMPLE });
    const box = await screen.findByRole('checkbox', { name: /terraform/ });
    await waitFor(() =>
      expect(box.closest('li')).toHaveTextContent(
        /region: eu-west-1 · workspace: prod-database.*opened \d+m ago/,
      ),
    );
    await userEvent.click(box);
    await userEvent.click(
      await screen.findByRole('checkbox', { name: /Compare the prices/ }),
    );
    expect(screen.getByRole('button', { name: 'Approve 2' })).toBeDisabled();

    outsideRun.dossier = anOutsideRun().dossier;
    await userEvent.type(
      screen.getByRole('textbox', { name: 'Comment' }),
      'Old',
    );
    await userEvent.click(screen.getByRole('button', { name: 'Reject 2' }));
    const dialog = await screen.findByRole('dialog');
    await waitFor(() =>
      expect(dialog).toHaveTextContent(/rollback.*unlock-state/),
    );
    await expectNoA11yProblems(dialog);
    expect(api.sent('/decisions')).toEqual([]);
    await userEvent.click(within(dialog).getByText('Reject 2'));
    const rejection = { decision: 'reject', comment: 'Old' };
    await waitFor(() =>
      expect(api.sent('/decisions')).toMatchObject([rejection, rejection]),
    );
  });

  it('keeps the lines of a comment, and says if it is too long @exhaustive', async () => {
    const { api } = await renderPages(PATH, {
      workloads: TWO,
      ...SIMPLE,
    });
    await screen.findAllByText(/^1 action/);
    await userEvent.click(screen.getByRole('list', { name: 'Approvals' }));
    await userEvent.keyboard('jx');
    const field = screen.getByRole('textbox', { name: 'Comment' });
    await userEvent.click(field);
    await userEvent.paste('é'.repeat(513));
    await userEvent.click(screen.getByRole('button', { name: /^Approve/ }));
    expect(field).toBeInvalid();
    expect(api.sent('/decisions')).toEqual([]);
    await userEvent.clear(field);
    await userEvent.paste('Approved:\n- invoice 17\n- invoice 18');
    await userEvent.click(screen.getByRole('button', { name: /^Approve/ }));
    await screen.findByText('Decision saved.');
    expect(JSON.stringify(api.sent('/decisions'))).toContain(
      'Approved:\\n- invoice 17',
    );
  });
});
