import type { CronWorkflowView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { allCronWorkflows } from '../../../dev/jobs';
import { RecordedPortal } from '../../../dev/RecordedPortal';
import { expectNoA11yProblems, renderPages } from '../../__testUtils__';

async function renderCron(change: Partial<CronWorkflowView>) {
  const cronWorkflows = allCronWorkflows().map(cron => ({
    ...cron,
    refusals: {},
    ...change,
  }));
  const set = jest
    .spyOn(RecordedPortal.prototype, 'setCronWorkflowSuspension')
    .mockImplementation(async (_, { suspend }) => {
      const state = suspend ? 'Suspended' : 'Active';
      cronWorkflows.splice(
        0,
        Infinity,
        ...cronWorkflows.map(cron => ({ ...cron, state }) as const),
      );
      return { changed: true, message: '' };
    });
  await renderPages('/cron-workflows/embedded/infra/cleanup', {
    cronWorkflows,
  });
  return set;
}

const findButton = (name: string) => screen.findByRole('button', { name });

async function openDialog(name: string) {
  await userEvent.click(await findButton(name));
  return screen.getByRole('dialog');
}

afterEach(() => jest.restoreAllMocks());

it('suspends a CronWorkflow, after a warning that Git may undo it', async () => {
  const set = await renderCron({ managedBy: 'the Helm release “etl”' });
  const dialog = await openDialog('Suspend');
  expect(screen.queryByText(/argo cron suspend/)).toBeNull();
  expect(dialog).toHaveTextContent(/Git may undo this.*Helm release “etl”/);
  await expectNoA11yProblems(dialog);
  await userEvent.click(
    within(dialog).getByRole('button', { name: 'Suspend' }),
  );
  expect(await findButton('Resume')).toBeEnabled();
  expect(set.mock.calls).toMatchObject([
    [{ name: 'cleanup' }, { suspend: true }],
  ]);
});

it('names who suspended it, and warns that resuming may start a missed time', async () => {
  const set = await renderCron({
    state: 'Suspended',
    suspendedBy: 'user:default/rita',
    startingDeadlineSeconds: 600,
  });
  const note = await screen.findByText(/^Suspended by/);
  expect(within(note).getByRole('link')).toHaveAttribute(
    'href',
    expect.stringContaining('/user/rita'),
  );
  const dialog = await openDialog('Resume');
  expect(dialog).toHaveTextContent(/last 10 min, Argo may start that run/);
  expect(dialog).not.toHaveTextContent('Git');
  await userEvent.click(within(dialog).getByRole('button', { name: 'Resume' }));
  await waitFor(() =>
    expect(set.mock.calls[0]?.[1]).toEqual({ suspend: false }),
  );
  expect(await findButton('Suspend')).toBeEnabled();
});

it('says why it is refused, with Argo’s command', async () => {
  const suspend = 'It was suspended outside Backstage';
  await renderCron({ state: 'Suspended', refusals: { suspend } });
  const button = await findButton('Resume');
  expect(button).toBeDisabled();
  expect(button).toHaveAccessibleDescription(new RegExp(suspend));
  expect(screen.getByText('argo cron resume cleanup -n infra')).toBeVisible();
});

it('gives a reason that also refuses Run now only once', async () => {
  const reason = 'Only the operators of infra can do this';
  await renderCron({ refusals: { run: reason, suspend: reason } });
  expect(await findButton('Suspend')).toBeDisabled();
  expect(screen.getAllByText(new RegExp(reason))).toHaveLength(1);
});
