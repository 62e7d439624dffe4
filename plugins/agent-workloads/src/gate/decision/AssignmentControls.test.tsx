import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { ApiError } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aGate, aWorkload } from '../../../dev/examples';
import { expectNoA11yProblems, renderPages } from '../../__testUtils__';

const GATE = '/embedded/agent-workloads-demo/competitor-analysis/gate';
const NOW = Date.now();
const GRACE = 'user:default/grace';

async function open(change: Parameters<typeof aGate>[1] = {}) {
  const { terms } = aGate(NOW);
  const approvers = ['group:default/risk'];
  const gate = aGate(NOW, { terms: { ...terms, approvers }, ...change });
  const workloads = [aWorkload(NOW, { gateHistory: [gate] })];
  return renderPages(GATE, { workloads });
}
const press = async (name: string) =>
  userEvent.click(await screen.findByRole('button', { name }));

async function assignTo(person: string) {
  await press('Assign someone else');
  const found = await screen.findByRole('option', { name: person });
  const listed = within(screen.getByRole('listbox')).getAllByRole('option');
  expect(listed).toEqual([found]);
  await expectNoA11yProblems(document.body);
  await userEvent.click(found);
}

it('says why somebody can’t decide', async () => {
  const { api } = await open();
  await screen.findByRole('button', { name: 'Assign someone else' });
  const why = `${GRACE} can't decide at this gate`;
  jest.spyOn(api, 'decide').mockRejectedValueOnce(new ApiError(400, why));
  await assignTo(GRACE);
  expect(await screen.findByText(why)).toBeInTheDocument();
});

it('says whose approval no longer counts', async () => {
  await open({ outdated: [GRACE] });
  expect(
    await screen.findByText(/that approval no longer counts/),
  ).toHaveTextContent(/grace/i);
});
