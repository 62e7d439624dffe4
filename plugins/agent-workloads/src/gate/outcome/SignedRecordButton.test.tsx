import { act, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  ApiError,
  type GateView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aGate, aWorkload } from '../../../dev/examples';
import { RecordedPortal } from '../../../dev/RecordedPortal';
import { renderPages } from '../../__testUtils__';

const RUN = '/embedded/agent-workloads-demo/competitor-analysis';
const NOW = Date.now();
const NAME = 'Download signed record';

afterEach(() => jest.restoreAllMocks());

async function open(state: GateView['state']) {
  const gate = aGate(NOW, { state, viewer: { mayDecide: false } });
  const workloads = [aWorkload(NOW, { gateHistory: [gate] })];
  const { api } = await renderPages(`${RUN}/gate`, { workloads });
  await screen.findByRole('region', { name: 'Decision' });
  await screen.findByRole('region', { name: 'Evidence' });
  return { api, gate };
}

it('downloads the signed record of a decided gate', async () => {
  URL.createObjectURL = () => 'blob:test/1';
  const { api, gate } = await open('Approved');
  await userEvent.click(await screen.findByRole('button', { name: NAME }));
  expect(api.asked.at(-1)?.path).toBe(
    `/workloads${RUN}/attempts/1/gates/${gate.nodeId}/attestation`,
  );
});

it.each(['Waiting', 'Bypassed'] as const)(
  'offers no record of a gate that is %s',
  async state => {
    await open(state);
    expect(screen.queryByRole('button', { name: NAME })).toBeNull();
  },
);

it('offers no record if the portal signs none', async () => {
  const keys = jest
    .spyOn(RecordedPortal.prototype, 'listSigningKeys')
    .mockResolvedValue([]);
  await open('Approved');
  await act(async () => keys.mock.results[0]?.value);
  expect(keys).toHaveBeenCalled();
  expect(screen.queryByRole('button', { name: NAME })).toBeNull();
});

it('offers no record to a user who may not read the gate', async () => {
  jest
    .spyOn(RecordedPortal.prototype, 'getGate')
    .mockRejectedValue(new ApiError(403, 'Refused'));
  const gate = aGate(NOW, { state: 'Approved', viewer: { mayDecide: false } });
  const workloads = [aWorkload(NOW, { gateHistory: [gate] })];
  await renderPages(`${RUN}/gate`, { workloads });
  await screen.findByRole('region', { name: 'Decision' });
  await screen.findAllByText(/Refused/);
  expect(screen.queryByRole('button', { name: NAME })).toBeNull();
});
