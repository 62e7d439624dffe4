import { WorkloadSeals } from '../../domain/workload/seals/WorkloadSeals';
import { aGate, TEST_PLACE, TEST_SEALER } from '../../../testUtils';
import { toGateView } from './toGateView';

it('says how the portal ended a gate, and not what somebody else wrote', () => {
  const seals = new WorkloadSeals(TEST_SEALER, TEST_PLACE);
  const gate = aGate({ state: 'Approved' });
  const resolution = seals.sealResolution(gate, {
    state: 'Approved',
    by: ['user:default/grace'],
    selection: '{"excluded":["a"]}',
    actionVerdicts: 'ad',
    at: '2026-11-23T12:10:00Z',
  });
  const outcomeOf = (written: typeof resolution) => {
    const ended = { ...gate, resolution: written };
    return toGateView(
      { gate: ended, trusted: seals.getTrustedGate(ended) },
      { viewer: undefined, now: new Date('2026-11-23T13:00:00Z') },
    ).outcome;
  };
  expect(outcomeOf(resolution)).toEqual({
    state: 'Approved',
    by: ['user:default/grace'],
    selection: { excluded: ['a'] },
    actionVerdicts: 'ad',
  });
  expect(outcomeOf({ ...resolution, by: ['policy'] })).toBeUndefined();
});

it.each([
  [
    { reasons: [{ code: 'engine-unavailable', message: 'opa is down' }] },
    [
      'an answer from the policy engine opa',
      '1 approval from group:default/risk',
    ],
  ],
  [
    { deniedEdit: 'The policy denies the edited action a' },
    ['another selection. The policy denies the edited action a'],
  ],
])('says what a gate with the policy’s report %o waits for', (report, want) => {
  const policy = {
    engine: 'opa',
    verdict: 'review' as const,
    evaluatedAt: '2026-11-23T12:05:00Z',
    inputDigest: 'sha256:1',
    ...report,
  };
  const view = toGateView(
    { gate: aGate({ policy }), trusted: aGate({ policy }) },
    { viewer: undefined, now: new Date('2026-11-23T12:10:00Z') },
  );
  expect(view.missing).toEqual(want);
});
