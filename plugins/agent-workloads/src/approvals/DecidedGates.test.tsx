import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import type { DecidedGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aWorkload, RITA } from '../../dev/examples';
import { RecordedPortal } from '../../dev/RecordedPortal';
import { renderPages } from '../__testUtils__';

const PATH = '/approvals?view=decided';
const RUN = aWorkload(Date.now());

function answerWith(...gates: Array<Partial<DecidedGate>>) {
  const { cluster, namespace, name, uid, objective } = RUN;
  const items = gates.map((gate): DecidedGate => ({
    cluster,
    namespace,
    name,
    uid,
    objective,
    pipeline: 'release',
    nodeId: 'gate',
    attempt: 1,
    outcome: 'Approved',
    by: ['user:default/adam'],
    at: '2026-11-23T12:00:00Z',
    ...gate,
  }));
  return jest
    .spyOn(RecordedPortal.prototype, 'listDecidedGates')
    .mockResolvedValue({ items });
}

const getRow = async (outcome: string) =>
  (await screen.findByText(outcome)).closest('li');

afterEach(() => jest.restoreAllMocks());

it('tells outcomes and attempts apart, and names the requester', async () => {
  answerWith(
    { attempt: 2, standing: 'NothingApproved', requester: RITA },
    { outcome: 'Rejected', standing: 'SentBack' },
    { name: 'other', uid: 'other', standing: 'Revoked' },
  );
  await renderPages(PATH);
  expect(await getRow('No action approved')).toHaveTextContent(
    `Attempt 2 · requested by ${RITA}`,
  );
  expect(await getRow('Sent back')).toHaveTextContent('Attempt 1');
  expect(await getRow('Revoked')).not.toHaveTextContent(/Attempt|Approved/);
});

it('shows the values of a gate in place of those of its run', async () => {
  answerWith({
    parameters: [{ name: 'env', value: 'production' }],
    run: { ...RUN, parameters: [{ name: 'env', value: 'test' }] },
  });
  await renderPages(PATH);
  const row = await getRow('Approved');
  expect(row).toHaveTextContent('env: production');
  expect(row).not.toHaveTextContent('env: test');
});

it('has the server filter by person and outcome', async () => {
  const list = answerWith({ standing: 'Revoked' });
  await renderPages(`${PATH}&by=${RITA}`);
  await userEvent.click(
    await screen.findByRole('textbox', { name: 'Outcome' }),
  );
  await userEvent.click(
    await screen.findByRole('option', { name: 'Approved' }),
  );
  await waitFor(() =>
    expect(list.mock.lastCall?.[0]).toMatchObject({
      by: RITA,
      shown: ['Approved', 'Changed'],
    }),
  );
});
