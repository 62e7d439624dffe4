import { screen, waitFor } from '@testing-library/react';
import type { GateView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aGate, aWorkload, RITA } from '../../dev/examples';
import { renderPages } from '../__testUtils__';

const RUN = '/embedded/agent-workloads-demo/competitor-analysis';
const NOW = Date.now();
const ADAM = 'user:default/adam';
const BARRED = { mayDecide: false, code: 'self-approval' } as const;

const gateWith = (change: Partial<GateView>) => ({
  workloads: [aWorkload(NOW, { gateHistory: [aGate(NOW, change)] })],
});

it.each([
  ['SentBack', 'Rejected', 'Sent back'],
  ['NothingApproved', 'Approved', 'No action approved'],
  ['Revoked', 'Approved', 'Revoked'],
] as const)(
  'has %s in the header, in place of the state',
  async (standing, state, label) => {
    const gate = aGate(NOW, {
      state,
      standing,
      outcome: { state, by: [ADAM] },
    });
    const attempt = {
      attempt: 1,
      phase: state === 'Rejected' ? 'Failed' : 'Completed',
      state: state === 'Rejected' ? state : 'Completed',
      gateOutcome: standing,
    } as const;
    await renderPages(`${RUN}/gate`, {
      workloads: [
        aWorkload(NOW, {
          ...attempt,
          attempts: [attempt],
          gates: [],
          gateHistory: [gate],
        }),
      ],
    });
    const header = (await screen.findAllByText(label))[0]?.closest('header');
    expect(header).not.toHaveTextContent(/Completed|Rejected|approved by/);
  },
);

it.each(['gate', 'overview'])(
  'says on the tab %s that nobody is left to approve, and what to do',
  async tab => {
    const nobodyLeft = 'Add another person to the group.';
    await renderPages(
      `${RUN}/${tab}`,
      gateWith({ nobodyLeft, viewer: BARRED }),
    );
    expect(
      await screen.findByText('Nobody is left to approve this gate'),
    ).toBeVisible();
    expect(screen.getByText(nobodyLeft)).toBeVisible();
    expect(screen.queryByText(/^Waiting for 1 approval/)).toBeNull();
    expect(
      screen.queryByRole('button', { name: 'Remind approvers' }),
    ).toBeNull();
  },
);

it.each([
  [RITA, /^You can’t approve your own request\.$/],
  [ADAM, /^You can’t approve this run, because you chose its values/],
])('gives Rita the true reason if %s asks', async (requester, reason) => {
  const terms = { ...aGate(NOW).terms, requester };
  await renderPages(`${RUN}/gate`, gateWith({ terms, viewer: BARRED }));
  await waitFor(() => expect(screen.getByText(reason)).toBeVisible());
});
