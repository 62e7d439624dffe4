import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aDecision, aGate } from '../../../../testUtils';
import { restoreDecisions } from './restoreDecisions';

const GATE = aGate();
const OTHER = aGate({ nodeId: 'other', name: 'release' });
const GRACE = aDecision(GATE, { by: 'user:default/grace' });
const LINUS = aDecision(GATE, { by: 'user:default/linus' });
const everything = () => true;
const withVotes = (...decisions: WorkloadGate['decisions'] & object) => ({
  ...GATE,
  decisions,
});

describe('decisions that the status lacks', () => {
  it('come back to their gate, behind those that are there', () => {
    const { gates, restored } = restoreDecisions(
      [OTHER, withVotes(LINUS)],
      [withVotes(GRACE, LINUS)],
      everything,
    );
    expect(gates).toEqual([OTHER, withVotes(LINUS, GRACE)]);
    expect(restored).toEqual([
      expect.stringContaining('user:default/grace at gate suspend-gate'),
    ]);
  });

  it('come back with their gate, without its outcome', () => {
    const ended = {
      ...withVotes(GRACE),
      state: 'Approved' as const,
      reason: 'Approved by user:default/grace',
      resolvedAt: '2026-11-23T12:11:00Z',
      resolution: {
        state: 'Approved' as const,
        by: [],
        at: '2026-11-23T12:11:00Z',
        mac: '',
      },
    };
    expect(restoreDecisions([], [ended], everything).gates).toEqual([
      withVotes(GRACE),
    ]);
  });

  it('stay away when the portal did not record them', () => {
    const { gates, restored } = restoreDecisions(
      [GATE],
      [withVotes(GRACE, LINUS)],
      (_gate, { by }) => by === LINUS.by,
    );
    expect(gates).toEqual([withVotes(LINUS)]);
    expect(restored).toHaveLength(1);
  });

  it('are none where the archive knows only a gate', () => {
    const { gates, restored } = restoreDecisions([], [GATE], everything);
    expect([gates, restored]).toEqual([[], []]);
  });
});

it.each<[string, WorkloadGate[], boolean]>([
  ['has all decisions', [withVotes(GRACE)], false],
  ['lacks a decision', [GATE], true],
  ['lacks the gate', [OTHER], true],
  ['knows another run’s gate', [{ ...GATE, workflowUid: 'x' }], true],
])('tells whether the archive %s', (_what, archived, behind) => {
  const gates = [withVotes(GRACE)];
  expect(restoreDecisions(gates, archived, everything).archiveIsBehind).toBe(
    behind,
  );
  expect(restoreDecisions(gates, archived, () => false).archiveIsBehind).toBe(
    false,
  );
});
