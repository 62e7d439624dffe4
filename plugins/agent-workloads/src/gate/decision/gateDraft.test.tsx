import { act, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import type { GateView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aGate, ADAM, aWorkload, RITA } from '../../../dev/examples';
import { renderPages } from '../../__testUtils__';
import { listStoredKeys } from '../../shared/browserStorage';

const GATE = '/embedded/agent-workloads-demo/competitor-analysis/gate';
const NOW = Date.now();
const refund = (customer: string) => ({
  id: customer,
  title: `Refund ${customer}`,
  schema: { type: 'object', properties: { amount: { type: 'number' } } },
  parameters: { amount: 20, currency: 'EUR' },
});
const PROPOSAL = {
  actions: [refund('Noor'), refund('Sam'), refund('Kim')],
  questions: [{ id: 'tone', text: 'How?', type: 'string' as const }],
};

const runWith = (gate: Partial<GateView> = {}) =>
  aWorkload(NOW, { gateHistory: [aGate(NOW, { policy: undefined, ...gate })] });

/** Opens the gate like after a reload. */
const open = (options: { user?: string; gate?: Partial<GateView> } = {}) => {
  const workloads = [runWith(options.gate)];
  const { user } = options;
  return renderPages(GATE, { workloads, proposal: PROPOSAL, user });
};

const findCheckbox = (name: string) => screen.findByRole('checkbox', { name });
const field = (name: string) => screen.findByRole('textbox', { name });

const exclude = async (name: string) => {
  await userEvent.click(await findCheckbox(name));
  expect(await findCheckbox(name)).not.toBeChecked();
};

describe('the draft of a decision', () => {
  it('is still there after a reload, until it is discarded', async () => {
    const first = await open();
    await exclude('Refund Sam');
    await userEvent.click(
      screen.getByRole('button', { name: 'Edit: Refund Kim' }),
    );
    const amount = await field('amount');
    await userEvent.clear(amount);
    await userEvent.type(amount, '30');
    await userEvent.click(screen.getByRole('button', { name: 'Apply' }));
    await userEvent.type(await field('How?'), 'friendly');
    await userEvent.type(await field('Comment'), 'Sam was late');
    expect(screen.queryByText(/Your draft/)).toBeNull();
    first.unmount();

    await open();
    expect(await findCheckbox('Refund Sam')).not.toBeChecked();
    expect(await field('How?')).toHaveValue('friendly');
    expect(await field('Comment')).toHaveValue('Sam was late');
    expect(
      screen.getByText('Total 50.00 EUR · 1 excluded · 1 edited'),
    ).toBeVisible();
    expect(screen.getByText(/^Your draft from \d/)).toBeVisible();

    await userEvent.click(screen.getByRole('button', { name: 'Discard' }));
    expect(await findCheckbox('Refund Sam')).toBeChecked();
    expect(await field('Comment')).toHaveValue('');
    expect(screen.queryByText(/Your draft/)).toBeNull();
  });

  it('ends with the decision', async () => {
    const first = await open();
    await exclude('Refund Sam');
    await userEvent.type(await field('Comment'), 'No');
    await userEvent.click(screen.getByRole('button', { name: 'Reject' }));
    expect(await screen.findByText('You rejected.')).toBeVisible();
    first.unmount();
    await open();
    expect(await findCheckbox('Refund Sam')).toBeChecked();
    expect(screen.queryByText(/Your draft/)).toBeNull();
  });

  it.each(['TimedOut', 'Rejected'] as const)(
    'can be copied from a gate that is %s meanwhile, until it is discarded @exhaustive',
    async state => {
      const viewer = { mayDecide: false };
      const closed = { state, viewer, resolvedAt: new Date().toISOString() };
      const workloads = [runWith()];
      const first = await renderPages(GATE, { workloads, proposal: PROPOSAL });
      await userEvent.type(await field('How?'), 'friendly');
      const comment = await field('Comment');
      await userEvent.type(comment, 'Sam was late');
      workloads[0] = runWith(closed);
      act(() => first.signals.send({ uid: workloads[0]?.uid ?? '' }));
      await waitFor(() => expect(comment).not.toBeInTheDocument());
      expect(screen.getByText('Sam was late')).toBeVisible();
      first.unmount();

      const second = await open({ gate: closed });
      expect(await screen.findByText('Sam was late')).toBeVisible();
      expect(await screen.findByText('friendly')).toBeVisible();
      await userEvent.click(screen.getByRole('button', { name: 'Discard' }));
      expect(screen.queryByText('Sam was late')).toBeNull();
      second.unmount();

      await open({ gate: closed });
      await screen.findByRole('region', { name: 'Decision' });
      expect(screen.queryByText('Sam was late')).toBeNull();
    },
  );

  it('says that a new attempt has a new proposal', async () => {
    const first = await open();
    await exclude('Refund Sam');
    first.unmount();
    const gate = { workflowUid: 'next', nodeId: 'next', attempt: 2 };
    const second = await open({ gate });
    expect(await findCheckbox('Refund Sam')).toBeChecked();
    expect(
      await screen.findByText(
        /new attempt, so your draft from .* no longer applies/,
      ),
    ).toBeVisible();
    await exclude('Refund Kim');
    await userEvent.click(screen.getByRole('button', { name: 'Close' }));
    expect(await findCheckbox('Refund Kim')).not.toBeChecked();
    await userEvent.click(await findCheckbox('Refund Kim'));
    second.unmount();
    await open({ gate });
    expect(await screen.findByText(/^Your draft from/)).toBeVisible();
    expect(screen.queryByText(/no longer applies/)).toBeNull();
  });

  it('belongs to one person', async () => {
    const first = await open({ user: RITA });
    await exclude('Refund Sam');
    first.unmount();
    await open({ user: ADAM });
    expect(await findCheckbox('Refund Sam')).toBeChecked();
    expect(screen.queryByText(/your draft/i)).toBeNull();
  });

  it('is the same in all tabs', async () => {
    await open();
    await exclude('Refund Sam');
    const [name = ''] = listStoredKeys('agent-workloads.gate/');
    const text = localStorage.getItem(name) ?? '';
    localStorage.setItem(name, text.replace('"Sam"', '"Sam","Noor"'));
    act(() => void window.dispatchEvent(new StorageEvent('storage')));
    expect(await findCheckbox('Refund Noor')).not.toBeChecked();
    await exclude('Refund Kim');
    expect(await findCheckbox('Refund Noor')).not.toBeChecked();
  });

  it('lasts until the page closes if the browser keeps nothing', async () => {
    const { setItem } = Storage.prototype;
    jest.spyOn(Storage.prototype, 'setItem').mockImplementation(function keep(
      this: Storage,
      name,
      text,
    ) {
      if (name.startsWith('agent-workloads')) throw new Error('It is full');
      setItem.call(this, name, text);
    });
    const first = await open();
    await exclude('Refund Sam');
    first.unmount();
    await open();
    expect(await findCheckbox('Refund Sam')).not.toBeChecked();
    await userEvent.click(screen.getByRole('button', { name: 'Discard' }));
    expect(await findCheckbox('Refund Sam')).toBeChecked();
  });
});
