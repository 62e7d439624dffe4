import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { anAttempt, aWorkload } from '../../dev/examples';
import { RecordedPortal } from '../../dev/RecordedPortal';
import { renderPages } from '../__testUtils__';

const LOSS = 'The logs of 2 steps won’t be in History.';

async function openDialog(action: RegExp, change = {}) {
  const run = aWorkload(Date.now(), {
    phase: 'Running',
    state: 'Running',
    gates: [],
    gateHistory: [],
    ...change,
  });
  await renderPages(`/${run.cluster}/${run.namespace}/${run.name}/details`, {
    workloads: [run],
  });
  await userEvent.click(await screen.findByLabelText('More actions'));
  await userEvent.click(await screen.findByRole('menuitem', { name: action }));
  return screen.findByRole('dialog');
}

afterEach(() => jest.restoreAllMocks());

it('says before a deletion what is lost, and how long it waits for logs', async () => {
  jest
    .spyOn(RecordedPortal.prototype, 'getAttempt')
    .mockResolvedValue(anAttempt(Date.now(), { dataLoss: [LOSS] }));
  const dialog = await openDialog(/^Delete/);
  expect(await within(dialog).findByText(LOSS)).toBeVisible();
  expect(dialog).toHaveTextContent('waits up to 2 minutes for the logs');
});

it('says if it couldn’t check, and still lets the user delete', async () => {
  jest
    .spyOn(RecordedPortal.prototype, 'getAttempt')
    .mockRejectedValue(new Error('The database is down'));
  const dialog = within(await openDialog(/^Delete/));
  expect(await dialog.findByText(/Couldn’t check whether logs/)).toBeVisible();
  await waitFor(() =>
    expect(dialog.getByRole('button', { name: 'Delete' })).toBeEnabled(),
  );
});

it('says that deleting an approved request revokes it', async () => {
  const dialog = await openDialog(/^Delete/, {
    name: 'approval-0123456789abcdef',
    phase: 'Completed',
    state: 'Completed',
  });
  expect(await within(dialog).findByText(/revokes its approval/)).toBeVisible();
});

it('says that a terminated step may lose its log', async () => {
  expect(await openDialog(/^Terminate/)).toHaveTextContent(
    'its log may then be lost',
  );
});
