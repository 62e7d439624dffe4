import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import type {
  GateView,
  PortalAction,
  ProposedAction,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  ADAM,
  aDossier,
  aGate,
  aWorkload,
  RITA,
  WAITING,
} from '../../../dev/examples';
import type { Changes } from '../../../dev/RecordedPortal';
import { expectNoA11yProblems, renderPages } from '../../__testUtils__';

const GATE = '/embedded/agent-workloads-demo/competitor-analysis/gate';
const NOW = Date.now();
const at = new Date(NOW).toISOString();
const CLOSED = { viewer: { mayDecide: false } };

const refund = (id: string, amount = 10): ProposedAction => ({
  id,
  title: `Refund ${id}`,
  parameters: { amount },
  schema: { type: 'object', properties: { amount: { type: 'number' } } },
});
const refunds = (length: number) =>
  Array.from({ length }, (_, index) => refund(String(index)));
const DATABASE = { id: 'db', title: 'New database', use: 'db:create' };

function renderGate(
  actions: ProposedAction[],
  change: Partial<GateView> = {},
  others: Changes = {},
) {
  const gate = aGate(NOW, { policy: undefined, ...change });
  return renderPages(GATE, {
    workloads: [aWorkload(NOW, { gateHistory: [gate] })],
    proposal: { actions, questions: [] },
    artifacts: [],
    ...others,
  });
}

async function findAction(title: string) {
  const section = await screen.findByRole('region', { name: /proposed act/ });
  const item = (await within(section).findByText(title)).closest('li');
  if (!item) throw new Error(`${title} is in no list`);
  return item;
}

const press = async (name: string) =>
  userEvent.click(await screen.findByRole('button', { name }));

beforeEach(() => {
  sessionStorage.clear();
  localStorage.clear();
});

describe('Send back', () => {
  const selection = { excluded: ['b'], edited: { a: { amount: 60 } } };
  const sentBack = (changes = selection): Partial<GateView> => ({
    ...CLOSED,
    state: 'Rejected',
    outcome: {
      state: 'Rejected',
      by: [ADAM],
      sentBack: true,
      selection: changes,
    },
    decisions: [
      { id: 'd', by: ADAM, decision: 'sendBack', at, selection: changes },
    ],
  });

  it('carries edits, exclusions and only the answers that were given', async () => {
    const actions = [refund('a', 120), refund('b')];
    const { api } = await renderGate(
      actions,
      {},
      {
        proposal: {
          actions,
          questions: [
            { id: 'days', text: 'How many days?', type: 'number' },
            { id: 'tell', text: 'Tell them?', type: 'boolean' },
            { id: 'tone', text: 'How?', type: 'string', default: 'friendly' },
          ],
        },
      },
    );
    await press('Edit: Refund a');
    const amount = await screen.findByRole('textbox', { name: 'amount' });
    expect(screen.queryByText(/passes your changes/)).toBeNull();
    await userEvent.clear(amount);
    await userEvent.paste('60');
    await press('Apply');
    await userEvent.click(
      await screen.findByRole('checkbox', { name: 'Refund b' }),
    );
    expect(
      screen.getByText('Send back passes your changes to the agent.'),
    ).toBeVisible();
    await userEvent.type(
      screen.getByRole('textbox', { name: 'Comment' }),
      'No',
    );
    const days = screen.getByRole('textbox', { name: /How many days/ });
    await userEvent.type(days, 'x');
    await press('Send back');
    expect(days).toHaveFocus();
    await userEvent.keyboard('{Backspace}3');
    await press('Send back');
    await screen.findByText('You sent it back.');
    expect(api.sent('/decisions')).toEqual([
      expect.objectContaining({
        decision: 'sendBack',
        selection: { ...selection, answers: { days: 3 } },
      }),
    ]);
  });

  it('leaves the changes on the closed gate, as a request', async () => {
    await renderGate([refund('a', 120), refund('b')], sentBack());
    expect(await findAction('Refund a')).toHaveTextContent('120 → 60');
    expect(await findAction('Refund b')).toHaveTextContent('Excluded');
    expect(
      screen.getByText('Requested: 1 action excluded, 1 action edited'),
    ).toBeVisible();
    expect(screen.queryByRole('region', { name: 'Outputs' })).toBeNull();
  });

  it('shows them at the next gate, beside the new proposal', async () => {
    const amount = { amount: 60 };
    const edited = { a: amount, c: amount, gone: amount };
    const gate = aGate(NOW, {
      attempt: 1,
      ...sentBack({ excluded: ['b'], edited }),
    });
    const ids = ['a', 'b', 'c', 'gone'];
    const before = aDossier(
      gate,
      { actions: ids.map(id => refund(id, 120)) },
      ids.map(id => ({ runs: refund(id, 60) })),
    );
    await renderGate(
      [refund('a', 80), refund('b', 120), refund('c', 60)],
      { attempt: 2 },
      {
        earlier: aWorkload(NOW, { gateHistory: [gate] }),
        answers: new Map([
          [`${WAITING}/attempts/1/gates/${gate.nodeId}`, before],
        ]),
      },
    );
    await screen.findByText('Changed as requested');
    expect(await findAction('Refund a')).toHaveTextContent(
      /80 \(120 in the last attempt\)Requested instead:Amount60/,
    );
    expect(await findAction('Refund b')).toHaveTextContent(
      'asked to leave this out',
    );
    expect(await findAction('Refund c')).toHaveTextContent('as requested');
    expect(
      screen.getByRole('region', { name: 'What will happen' }),
    ).toHaveTextContent(/Refund goneAmount120 → 60/);
  });
});

it('names the action that an objection was about, if that is another one', async () => {
  const objection = { kind: 'rejected' as const, at };
  const otherAction = { title: 'Delete logs & <traces>', isSameKind: false };
  await renderGate(
    refunds(2),
    {},
    {
      judged: [
        { objection: { ...objection, by: ADAM, otherAction } },
        { objection: { ...objection, otherAction: { isSameKind: false } } },
      ],
    },
  );
  expect(await findAction('Refund 0')).toHaveTextContent(
    `${ADAM} rejected “Delete logs & <traces>”, which had the same parameters`,
  );
  expect(await findAction('Refund 1')).toHaveTextContent(
    'Someone rejected another action, which had the same parameters',
  );
});

it('shows an earlier objection, with as much as the user may read', async () => {
  const comment = '<b>Fraud</b>, see [this](http://evil.example)';
  const gate = { workload: 'old', uid: 'u', attempt: 2, nodeId: 'n', at };
  const parameters = { amount: 5 };
  const { container } = await renderGate(
    refunds(2),
    {},
    {
      judged: [
        {
          objection: {
            kind: 'edited',
            at,
            by: ADAM,
            comment,
            parameters,
            gate,
          },
        },
        { objection: { kind: 'rejected', at } },
      ],
    },
  );
  const full = await findAction('Refund 0');
  expect(full).toHaveTextContent(`${ADAM} edited this before`);
  expect(full).toHaveTextContent(`${comment}Requested instead:Amount5`);
  expect(full.querySelector('time')?.closest('a')).toHaveAttribute(
    'href',
    '/agent-workloads/embedded/agent-workloads-demo/old/gate?uid=u&attempt=2&gate=n',
  );
  const bare = await findAction('Refund 1');
  expect(bare).toHaveTextContent('Someone rejected this before');
  expect(bare.querySelector('time')).toHaveAttribute('datetime', at);
  expect(within(bare).queryByRole('link')).toBeNull();
  await expectNoA11yProblems(container);
});

describe('actions that are never folded away', () => {
  const allow = { verdict: 'allow' } as const;
  const portal = { title: 'Create' };
  const DROP = { id: 'drop', title: 'Drop the table', destructive: true };

  it('stay visible although the policy allows them, and say why', async () => {
    const others = refunds(12);
    await renderGate(
      [DATABASE, DROP, ...others],
      {},
      {
        judged: [
          {
            ...allow,
            portal: { ...portal, readsUser: true, otherGates: ['legal'] },
          },
          allow,
          { ...allow, objection: { kind: 'excluded', at } },
          { verdict: 'review' },
          ...others.map(() => allow),
        ],
      },
    );
    await screen.findByText('10 allowed by policy');
    expect(await findAction('New database')).toHaveTextContent(
      /Runs with your permissions.*Its user will be the last approver, not the requester. It runs once, and only if the gate legal approves the same values./,
    );
    const section = screen.getByRole('region', { name: /proposed act/ });
    expect(section.querySelector('li')).toHaveTextContent('New database');
    expect(
      screen.getByRole('region', { name: 'Your decision' }),
    ).toHaveTextContent('“Create” runs with your permissions');
    expect(await findAction('Drop the table')).toHaveTextContent(
      'Can’t be undone',
    );
    expect(await findAction('Refund 0')).toBeVisible();
  });

  it.each([
    ['Outputs', 'Approved'],
    ['What ran before the gate closed', 'Rejected'],
  ] as const)('stay visible at the end of “%s”', async (name, state) => {
    const actions = [...refunds(12), DROP];
    const result = { state: 'done' } as const;
    await renderGate(
      actions,
      { ...CLOSED, state },
      {
        judged: actions.map(() => ({
          portal: { ...portal, isEarly: true, result },
        })),
        results: [{ nodeId: 'n', step: 'portal', done: [] }],
      },
    );
    const section = await screen.findByRole('region', { name });
    expect(section).toHaveTextContent('Drop the table');
    expect(section).not.toHaveTextContent('Refund 11');
  });
});

it.each<[string, PortalAction['result'], string]>([
  [
    'waits for it',
    undefined,
    'WaitingNew databaseAlso needs approval at the gate finance',
  ],
  [
    'was excluded there',
    { state: 'notDone', message: 'finance excluded it' },
    'Not runNew databasefinance excluded it',
  ],
])(
  'says that an action that another gate shows %s',
  async (_, result, says) => {
    await renderGate(
      [DATABASE],
      { ...CLOSED, state: 'Approved' },
      {
        judged: [
          { portal: { title: 'Create', otherGates: ['finance'], result } },
        ],
      },
    );
    expect(
      await screen.findByRole('region', { name: 'Outputs' }),
    ).toHaveTextContent(says);
    expect(screen.queryByRole('button', { name: 'Continue' })).toBeNull();
  },
);

it('says that an earlier gate has already run an action', async () => {
  const result = { state: 'done' } as const;
  await renderGate(
    [DATABASE],
    {},
    {
      judged: [{ portal: { title: 'Create', otherGates: ['legal'], result } }],
    },
  );
  const item = await findAction('New database');
  expect(item).toHaveTextContent('Completed');
  expect(item).not.toHaveTextContent(/permissions|It runs once/);
});

it('shows the comment of every approver', async () => {
  const approval = (by: string, comment: string) =>
    ({ id: comment, by, decision: 'approve', at, comment }) as const;
  await renderGate([refund('a')], {
    ...CLOSED,
    state: 'Approved',
    outcome: { state: 'Approved', by: [ADAM, RITA], comment: 'In May' },
    decisions: [
      approval(ADAM, 'Replaced'),
      approval(ADAM, 'In May'),
      approval(RITA, 'Only in Europe'),
    ],
  });
  expect(
    await screen.findByRole('region', { name: 'Decision' }),
  ).toHaveTextContent(/adam approved.*In May.*rita approved.*Only in Europe/);
  expect(
    screen.getByRole('region', { name: 'What was proposed' }),
  ).not.toHaveTextContent('In May');
});

it('shows approvers the warnings about a template', async () => {
  const warning = 'Action db: the form does not show host';
  await renderGate([DATABASE], {}, { warnings: [warning] });
  expect(await screen.findByText(warning)).toBeVisible();
});
