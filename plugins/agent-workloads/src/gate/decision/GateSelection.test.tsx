import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import type {
  GateView,
  Proposal,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ADAM, aDossier, aGate, aWorkload, RITA } from '../../../dev/examples';
import { renderPages } from '../../__testUtils__';

const GATE = '/embedded/agent-workloads-demo/competitor-analysis/gate';
const NOW = Date.now();

const amounts = {
  type: 'object',
  properties: {
    customer: { type: 'string' },
    amount: {
      type: 'number',
      minimum: 0,
      maximum: 100,
      description: 'At most ![](http://evil.example/100) EUR',
    },
  },
};

const refund = (customer: string, amount: number) => ({
  id: customer,
  title: `Refund ${customer}`,
  parameters: { customer, amount, currency: 'EUR' },
  schema: amounts,
});

const PROPOSAL: Proposal = {
  actions: [refund('Noor', 20), refund('Sam', 45.5), refund('Kim', 90)],
  questions: [
    { id: 'tell', text: 'Shall I write to them?', type: 'boolean' },
    { id: 'tone', text: 'How?', type: 'string', default: 'friendly' },
  ],
};

const renderGate = (
  change: Partial<GateView> = {},
  proposal = PROPOSAL,
  judged: Parameters<typeof aDossier>[2] = [],
) => {
  const gate = aGate(NOW, { policy: undefined, ...change });
  const workloads = [aWorkload(NOW, { gateHistory: [gate] })];
  return renderPages(GATE, { workloads, proposal, judged });
};

const row = async (name: string) => {
  const checkbox = await screen.findByRole('checkbox', { name });
  const item = checkbox.closest('li');
  if (!item) throw new Error(`${name} is in no list`);
  return item;
};

const edit = async (name: string, amount: string) => {
  await userEvent.click(
    within(await row(name)).getByRole('button', { name: `Edit: ${name}` }),
  );
  const field = await screen.findByRole('textbox', { name: 'amount' });
  await userEvent.clear(field);
  await userEvent.type(field, amount);
};

const apply = () =>
  userEvent.click(screen.getByRole('button', { name: 'Apply' }));

it('asks for an answer before it sends an approval', async () => {
  const { api } = await renderGate();
  await userEvent.click(
    await screen.findByRole('button', { name: 'Approve 3 actions' }),
  );
  expect(screen.getByRole('button', { name: /Shall I write/ })).toHaveFocus();
  expect(screen.getByText('Enter a value.')).toBeInTheDocument();
  expect(api.sent('/decisions')).toEqual([]);
});

it('says what is wrong with an edit, next to what the agent proposed', async () => {
  await renderGate();
  await edit('Refund Sam', '500');
  const form = screen.getByRole('dialog');
  expect(
    await within(form).findByText('Enter 100 or less.'),
  ).toBeInTheDocument();
  expect(within(form).getByText('Proposed: 45.5')).toBeInTheDocument();
  await apply();
  expect(form).toBeInTheDocument();
  await userEvent.click(screen.getByRole('button', { name: 'Cancel' }));
  await waitFor(() => expect(form).not.toBeInTheDocument());
  expect(await row('Refund Sam')).not.toHaveTextContent('→');
});

it('explains why a required action cannot be excluded or edited', async () => {
  await renderGate({}, PROPOSAL, [{ isRequired: true }]);
  const required = within(await row('Refund Noor'));
  expect(required.getByRole('checkbox')).toBeDisabled();
  expect(required.getByText('Required')).toBeInTheDocument();
  expect(required.queryByText('Edit')).not.toBeInTheDocument();
  expect(screen.getByText(/required actions as proposed/)).toBeInTheDocument();
  expect(within(await row('Refund Sam')).getByRole('checkbox')).toBeEnabled();
});

it('warns that the task fails if the policy denies a required action', async () => {
  await renderGate({}, PROPOSAL, [{ isRequired: true, verdict: 'deny' }]);
  expect(
    await screen.findByText(/“Refund Noor”, and the template can’t skip it/),
  ).toBeInTheDocument();
});

it('adds up what an approval would pay', async () => {
  await renderGate();
  const proposal = screen.findByRole('region', { name: '3 proposed actions' });
  expect(await proposal).toHaveTextContent('Total 155.50 EUR');
  await userEvent.click(
    await screen.findByRole('checkbox', { name: 'Refund Sam' }),
  );
  expect(await proposal).toHaveTextContent('Total 110.00 EUR');
});

it('has a total only of readable amounts', async () => {
  const price = { amount: '9000.00', currency: 'EUR' };
  const large = { id: 'Lee', title: 'Refund Lee', parameters: price };
  const unread = { ...large, id: 'Max', title: 'Refund Max' };
  const actions = [
    refund('Sam', 45.5),
    large,
    { ...unread, parameters: { ...price, amount: null } },
  ];
  await renderGate({}, { actions });
  const proposal = screen.findByRole('region', { name: '3 proposed actions' });
  expect(await proposal).toHaveTextContent('No total: 1 amount is unreadable');
  await userEvent.click(
    await screen.findByRole('checkbox', { name: 'Refund Max' }),
  );
  expect(await proposal).toHaveTextContent('Total 9,045.50 EUR');
});

it('leads from many actions to the evidence', async () => {
  const names = [...'ABCDEFGHIJK'];
  await renderGate({}, { actions: names.map(name => refund(name, 1)) });
  await userEvent.click(
    await screen.findByRole('button', { name: 'Go to the evidence' }),
  );
  expect(screen.getByRole('heading', { name: 'Evidence' })).toHaveFocus();
});

it('shows the texts of a schema as they are, without pictures or links', async () => {
  await renderGate();
  await edit('Refund Sam', '30');
  const form = screen.getByRole('dialog');
  expect(form).toHaveTextContent('![](http://evil.example/100)');
  expect(form.querySelector('img, a')).toBeNull();
});

describe('after somebody approved', () => {
  const first: Partial<GateView> = {
    terms: { ...aGate(NOW).terms, requiredApprovals: 2 },
    given: [ADAM],
    decisions: [
      {
        id: 'd1',
        by: ADAM,
        decision: 'approve',
        at: new Date(NOW).toISOString(),
        selection: {
          excluded: ['Kim'],
          answers: { tell: true, tone: 'friendly' },
        },
      },
    ],
  };

  it('confirms the same selection with one click', async () => {
    const { api } = await renderGate(first);
    expect(
      await screen.findByText(
        /approved with changes: 1 action excluded, 2 questions answered. Approve to confirm/,
      ),
    ).toBeInTheDocument();
    await userEvent.click(
      await screen.findByRole('button', { name: 'Approve 2 actions' }),
    );
    await waitFor(() =>
      expect(api.sent('/decisions')).toMatchObject([
        { selection: first.decisions?.[0]?.selection },
      ]),
    );
  });

  it('shows the answer to a yes/no question as people gave it', async () => {
    await renderGate(first);
    const question = await screen.findByText('Shall I write to them?', {
      selector: 'li',
    });
    expect(question).toHaveTextContent('Shall I write to them? Yes');
  });

  it('says that another selection starts the count again', async () => {
    await renderGate(first);
    await userEvent.click(
      await screen.findByRole('checkbox', { name: 'Refund Kim' }),
    );
    expect(screen.getByText(/everyone must approve again/)).toHaveTextContent(
      'Your selection is different.',
    );
  });

  it('marks a replaced approval, and says that what it excluded is included again', async () => {
    const at = new Date(NOW).toISOString();
    const later = { id: 'd2', by: RITA, decision: 'approve', at } as const;
    const decisions = [...(first.decisions ?? []), later];
    await renderGate({ ...first, given: [RITA], decisions });
    const banner = await screen.findByText(/approved all actions/);
    expect(banner).toHaveTextContent(
      /replaces the approval from .*adam.* and includes 1 action that they excluded/i,
    );
    expect(screen.getByText('Replaced').closest('li')).toHaveTextContent(
      /adam/i,
    );
  });

  it('says why the run can’t continue although enough people approved', async () => {
    await renderGate({
      ...first,
      terms: aGate(NOW).terms,
      missing: ['another selection: 500 is too much'],
    });
    const alert = await screen.findByText(/Enough people approved/);
    expect(alert.closest('[role=alert]')).toHaveTextContent('500 is too much');
  });
});

it('leaves out what an earlier attempt did, until a person includes it', async () => {
  const { actions } = PROPOSAL;
  const { api } = await renderGate({ attempt: 2 }, { actions }, [
    {},
    { before: { attempt: 1, kind: 'done' } },
    { before: { attempt: 1, kind: 'unclear' } },
  ]);
  const done = await screen.findByRole('checkbox', { name: 'Refund Sam' });
  expect(done).not.toBeChecked();
  expect(await row('Refund Sam')).toHaveTextContent('Completed in attempt 1');
  expect(await row('Refund Kim')).toHaveTextContent(
    'Outcome unknown in attempt 1',
  );
  await userEvent.click(done);
  await userEvent.click(
    screen.getByRole('button', { name: 'Approve 2 actions' }),
  );
  await waitFor(() =>
    expect(api.sent('/decisions')).toMatchObject([
      { selection: { included: ['Sam'] } },
    ]),
  );
});

it('says with which values an earlier attempt did an action, and keeps its lines', async () => {
  const noor = { ...refund('Noor', 20), description: 'Before:\n  9-17' };
  await renderGate({ attempt: 2 }, { actions: [noor] }, [
    { runs: refund('Noor', 10), before: { attempt: 1, kind: 'done' } },
  ]);
  const item = await row('Refund Noor');
  expect(within(item).getByText('Completed in attempt 1')).toBeVisible();
  expect(
    await within(item).findByText('(10 in the last attempt)'),
  ).toBeVisible();
  expect(within(item).getByText(/Before:/)).toHaveStyle({
    whiteSpace: 'pre-wrap',
  });
});
