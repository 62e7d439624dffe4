import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  ApiError,
  type GateView,
  type PortalResult,
  type RuleOffer,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ADAM, aGate, aWorkload, RITA } from '../../../dev/examples';
import type { Changes } from '../../../dev/RecordedPortal';
import { renderPages } from '../../__testUtils__';

const GATE = '/embedded/agent-workloads-demo/competitor-analysis/gate';
const NOW = Date.now();

type Facts = NonNullable<Changes['judged']>[number];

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
  const actions = judged.map((_, place) => ({
    id: `r${place}`,
    title: `Refund ${place}`,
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

describe('the offer of a rule', () => {
  const offer: RuleOffer = {
    ...{ id: 'first', kind: 'Refund …', text: 'rule', until: '2027-03-26' },
    ...{ approved: 23, people: 2, days: 30, gates: 40, spared: 21 },
    limit: { value: '100', currency: 'EUR' },
    amountPerDay: [{ value: '500', currency: 'EUR' }],
    mayTake: true,
  };
  const approvedBy = (by: string): Partial<GateView> => ({
    state: 'Approved',
    viewer: { mayDecide: false },
    decisions: [
      { id: 'd', by, decision: 'approve', at: new Date(NOW).toISOString() },
    ],
  });

  it('comes when the portal knows the end of the gate, and takes one click', async () => {
    const { api } = await renderGate([REVIEW], {}, { offer });
    jest.spyOn(api, 'getOffer').mockResolvedValueOnce({ isKnown: false });
    await press('Approve');
    await screen.findByText(
      'All 23 “Refund …” actions up to 100.00 EUR in the last 30 days were approved. Auto-approve them?',
      {},
      { timeout: 5_000 },
    );
    expect(
      screen.getByText(
        'That would have saved 21 of 40 reviews. At most 500.00 EUR a day, until March 26, 2027.',
      ),
    ).toBeVisible();
    await press('Add auto-approval rule');
    expect(
      await screen.findByText('The rule was added to the policy.'),
    ).toHaveFocus();
    const { workflowUid, nodeId } = aGate(NOW);
    expect(api.sent('/rules')).toEqual([{ workflowUid, nodeId, id: 'first' }]);
    expect(api.sent('/decisions')).toMatchObject([{ onPage: true }]);
  });

  it('is there after a reload, loads again after a conflict, and becomes a request', async () => {
    const asked = { ...offer, mayTake: false };
    const { api } = await renderGate([REVIEW], approvedBy(RITA), {
      offer: asked,
    });
    await screen.findByRole('button', { name: 'Request this rule' });
    jest
      .spyOn(api, 'takeOffer')
      .mockRejectedValueOnce(new ApiError(409, 'Old.'));
    jest
      .spyOn(api, 'getOffer')
      .mockResolvedValue({ isKnown: true, offer: { ...asked, id: 'second' } });
    await press('Request this rule');
    await screen.findByText(/The suggestion has changed/);
    await press('Request this rule');
    expect(
      await screen.findByRole('link', { name: 'Open the request' }),
    ).toHaveAttribute('href', expect.stringContaining('/new-rule/gate'));
    expect(api.sent('/rules')).toMatchObject([{ id: 'second' }]);
  });

  it('is only for those who approved', async () => {
    const { api } = await renderGate([REVIEW], approvedBy(ADAM), { offer });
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
      /1 auto-approved action \(10.00 EUR\) is done\..*Refund 0/,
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
