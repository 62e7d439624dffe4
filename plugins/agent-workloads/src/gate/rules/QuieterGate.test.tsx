import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  type GateView,
  type PortalResult,
  type ProposedAction,
  SPOT_CHECK_REASON_CODE,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ADAM, aGate, anOffer, aWorkload, RITA } from '../../../dev/examples';
import type { Changes } from '../../../dev/RecordedPortal';
import { renderPages } from '../../__testUtils__';

const GATE = '/embedded/agent-workloads-demo/competitor-analysis/gate';
const NOW = Date.now();

type Facts = NonNullable<Changes['judged']>[number] &
  Pick<ProposedAction, 'kind' | 'destructive'>;

const REVIEW: Facts = {
  verdict: 'review',
  reason: { code: 'large', message: 'It is large.' },
};
const ALLOW: Facts = { verdict: 'allow' };
const early = (state: PortalResult['state']): Facts => ({
  ...ALLOW,
  portal: { title: 'Refund', isEarly: true, result: { state } },
});
const times = (length: number, facts: Facts) =>
  Array.from({ length }, () => facts);

/** A gate with one refund of 10 EUR for each of `judged`. */
function renderGate(
  judged: Facts[],
  change: Partial<GateView> = {},
  others: Changes = {},
) {
  const actions = judged.map(({ kind = 'refund', destructive }, place) => ({
    id: `r${place}`,
    title: `Refund ${place}`,
    kind,
    destructive,
    ...(judged[place]?.portal && { use: 'shop:refund' }),
    parameters: { amount: 10, currency: 'EUR' },
  }));
  const gate = aGate(NOW, { policy: undefined, ...change });
  const workloads = [aWorkload(NOW, { gateHistory: [gate] })];
  return renderPages(GATE, {
    workloads,
    proposal: { actions, questions: [] },
    judged,
    ...others,
  });
}

const press = async (name: string) =>
  userEvent.click(await screen.findByRole('button', { name }));

beforeEach(() => {
  sessionStorage.clear();
  localStorage.clear();
});

it('loads the rules when somebody opens them, and begins with those that stopped something', async () => {
  const rule = { source: 'platform', mayOverrule: false } as const;
  const rules = [
    { ...rule, codes: ['other'], title: 'Be sure.' },
    { ...rule, codes: ['large'], title: 'People see large refunds.' },
  ];
  const { api } = await renderGate([ALLOW, REVIEW], {}, { rules: { rules } });
  await screen.findByRole('checkbox', { name: 'Refund 1' });
  expect(api.asked.filter(({ path }) => path.endsWith('/rules'))).toEqual([]);
  await userEvent.click(screen.getByText('Rules and details'));
  await screen.findByText('Be sure.');
  expect(
    screen.getByRole('region', { name: 'What will happen' }),
  ).toHaveTextContent(
    /People see large refunds.*It stopped “Refund 1”.*Be sure/,
  );
});

it('shows a kind that the title doesn’t state, unless Backstage runs the action', async () => {
  await renderGate([early('done'), { ...REVIEW, kind: 'delete' }, REVIEW]);
  const claim = await screen.findByText(/^Kind: /);
  expect(claim.closest('li')).toHaveTextContent(/Refund 1.*Kind: delete/);
});

it('says once that an action can’t be undone', async () => {
  const reason = {
    code: 'destructive-action',
    message: "This can't be undone. Be sure.",
  };
  await renderGate([ALLOW, { verdict: 'review', destructive: true, reason }]);
  const row = (await screen.findByText('Be sure.')).closest('li');
  expect(row?.textContent?.match(/be undone/g)).toHaveLength(1);
});

it('says once that a gate is a spot check', async () => {
  const reason = { code: SPOT_CHECK_REASON_CODE, message: 'Drawn.' };
  const policy = {
    inputDigest: 'sha256:1',
    engine: 'opa',
    evaluatedAt: new Date(NOW).toISOString(),
    verdict: 'review' as const,
    reasons: [reason],
  };
  await renderGate([{ verdict: 'review', reason }], { policy });
  await screen.findByRole('checkbox', { name: 'Refund 0' });
  expect(screen.getByText(/^Spot check: a rule would have/)).toBeVisible();
  expect(screen.queryByText('Drawn.')).toBeNull();
});

describe('a rule from a gate', () => {
  const decidedBy = (
    by: string,
    decision: 'approve' | 'reject',
  ): Partial<GateView> => ({
    state: decision === 'approve' ? 'Approved' : 'Rejected',
    viewer: { mayDecide: false },
    decisions: [{ id: 'd', by, decision, at: new Date(NOW).toISOString() }],
  });
  const { workflowUid, nodeId } = aGate(NOW);

  it('is offered with its rejections when the backend knows the end of the gate', async () => {
    const { api } = await renderGate([REVIEW], {}, { offer: anOffer() });
    jest.spyOn(api, 'getOffer').mockResolvedValueOnce({ isKnown: false });
    await press('Approve');
    await screen.findByText(
      'People approved 94 “refund” actions that a rule could auto-approve, and rejected 3.',
      {},
      { timeout: 5_000 },
    );
    await press('Review suggested rule');
    await press('Add auto-approval rule');
    const link = await screen.findByRole('link', { name: 'Open the policy' });
    expect(link.closest('[role=alert]')).toHaveFocus();
    expect(screen.queryByText('Review suggested rule')).toBeNull();
    expect(api.sent('/rules')).toEqual([
      {
        workflowUid,
        nodeId,
        actionId: 'r0',
        choices: { suggested: true },
        id: 'first',
      },
    ]);
    expect(api.sent('/decisions')).toMatchObject([{ onPage: true }]);
  });

  it('can be requested for each action that the backend lists, also after a rejection', async () => {
    const offer = anOffer({ actionId: 'r1', mayTake: false });
    const { api } = await renderGate(
      [REVIEW, REVIEW],
      decidedBy(ADAM, 'reject'),
      { offer },
    );
    await press('Auto-approve actions like this… Refund 1');
    expect(screen.getAllByText('Auto-approve actions like this…')).toHaveLength(
      1,
    );
    await press('Request this rule');
    expect(
      await screen.findByRole('link', { name: 'Open the request' }),
    ).toHaveAttribute('href', expect.stringContaining('/new-rule/gate'));
    expect(api.sent('/rules')).toEqual([
      { workflowUid, nodeId, actionId: 'r1', choices: {}, id: 'first' },
    ]);
    expect(
      api.asked.filter(({ path }) => path.endsWith('/offer')),
    ).toHaveLength(1);
  });

  it('is not asked for while the gate waits', async () => {
    const waiting = {
      ...decidedBy(RITA, 'approve'),
      state: 'Waiting' as const,
    };
    const { api } = await renderGate([REVIEW], waiting, { offer: anOffer() });
    await screen.findByRole('region', { name: '1 proposed action' });
    expect(api.asked.filter(({ path }) => path.endsWith('/offer'))).toEqual([]);
  });
});

describe('actions that the portal began early', () => {
  it('come first, and are no part of the decision', async () => {
    const selection = { excluded: ['r0'] };
    const at = new Date(NOW).toISOString();
    const { api } = await renderGate(
      [early('done'), early('running'), early('failed'), REVIEW],
      {
        decisions: [{ id: 'd', by: ADAM, decision: 'approve', at, selection }],
      },
    );
    const said =
      '2 auto-approved actions (20.00 EUR) are running. 1 action failed.';
    expect(await screen.findByText(`${said} 1 needs approval.`)).toBeVisible();
    expect(
      screen.getByText(
        `Reject and Send back don’t undo what has already run. ${said}`,
      ),
    ).toBeVisible();
    const box = screen.getByRole('checkbox', { name: 'Refund 0' });
    expect(box).toBeDisabled();
    expect(box).toBeChecked();
    await press('Approve 1 action');
    await screen.findByText('You approved.');
    expect(api.sent('/decisions')[0]).not.toHaveProperty('selection');
  });

  it('are still there after a rejection', async () => {
    await renderGate([early('done'), REVIEW], {
      state: 'Rejected',
      viewer: { mayDecide: false },
    });
    expect(
      await screen.findByRole('region', {
        name: 'What ran before the gate closed',
      }),
    ).toHaveTextContent(
      /1 auto-approved action \(10.00 EUR\) has completed\..*Refund 0/,
    );
  });
});

it('folds what needs no person, and keeps each row where it is', async () => {
  const { api } = await renderGate([
    ...times(53, ALLOW),
    ...times(2, { verdict: 'deny' }),
    ...times(5, REVIEW),
  ]);
  const line = await screen.findByText('53 allowed by policy · 530.00 EUR');
  expect(screen.getByText('2 rejected by policy · 20.00 EUR')).toBeVisible();
  expect(screen.getAllByLabelText(/^Refund \d+$/)).toHaveLength(5);
  await press('Exclude all flagged');
  await userEvent.click(line);
  const box = await screen.findByLabelText('Refund 0');
  await userEvent.click(box);
  expect(line).toHaveTextContent(
    '53 allowed by policy · 520.00 EUR · 1 excluded',
  );
  expect(line.closest('details')).toContainElement(box);
  await userEvent.click(await screen.findByText('Approve 52 actions'));
  const excluded = ['r0', 'r55', 'r56', 'r57', 'r58', 'r59'];
  await waitFor(() =>
    expect(api.sent('/decisions')).toMatchObject([{ selection: { excluded } }]),
  );
});
