import type {
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aGate, aWorkload, anAttempt } from '../../dev/examples';
import {
  getDecisionEffect,
  getByteLength,
  chooseGate,
  getCommentProblem,
  readPageCounts,
  findNextGate,
} from './gates';

const NOW = Date.now();
const no = { mayDecide: false } as const;

describe('chooseGate', () => {
  const mine = aGate(NOW, { nodeId: 'mine' });
  const others = aGate(NOW, { nodeId: 'others', viewer: no });
  const closed = aGate(NOW, {
    nodeId: 'closed',
    state: 'Approved',
    viewer: no,
  });

  it.each([
    { why: 'the one asked for', asked: 'closed', want: 'closed' },
    { why: 'mine before that of others', asked: undefined, want: 'mine' },
    { why: 'mine when the one asked for is gone', asked: 'x', want: 'mine' },
  ])('shows $why', ({ asked, want }) => {
    expect(chooseGate([closed, others, mine], asked)?.nodeId).toBe(want);
  });

  it('shows a waiting one before a closed one, and else the newest', () => {
    expect(chooseGate([closed, others], null)?.nodeId).toBe('others');
    expect(chooseGate([closed], null)?.nodeId).toBe('closed');
    expect(chooseGate([], null)).toBeUndefined();
  });
});

describe('getCommentProblem', () => {
  it.each([
    { decision: 'approve', comment: '', want: undefined },
    { decision: 'reject', comment: ' ', want: 'required' },
    { decision: 'reject', comment: 'no', want: undefined },
    { decision: 'approve', comment: 'é'.repeat(512), want: undefined },
    { decision: 'approve', comment: 'é'.repeat(513), want: 'tooLong' },
    { decision: 'sendBack', comment: 'é'.repeat(4096), want: undefined },
    { decision: 'sendBack', comment: 'é'.repeat(4097), want: 'tooLong' },
  ] as const)('$decision with $comment.length characters is $want', row => {
    expect(getCommentProblem(row.decision, row.comment)).toBe(row.want);
  });

  it('counts bytes as the server does', () => {
    expect(getByteLength('é')).toBe(2);
  });
});

describe('readPageCounts', () => {
  it('reads what the steps report', () => {
    expect(readPageCounts(anAttempt(NOW).nodes)).toEqual({
      pagesTotal: '8',
      pagesFailed: '0',
    });
  });
  it('invents nothing', () => {
    expect(readPageCounts([])).toEqual({});
  });
});

describe('getDecisionEffect', () => {
  const waiting = { ...aGate(NOW), viewer: no };
  const closed = aGate(NOW, { state: 'Approved', viewer: no });

  it.each<
    [string, 'approve' | 'reject', GateView, WorkloadDetail['phase'], string]
  >([
    [
      'recorded',
      'approve',
      aGate(NOW),
      'Suspended',
      'the page is a moment behind',
    ],
    [
      'needsMore',
      'approve',
      waiting,
      'Suspended',
      'others have to approve too',
    ],
    [
      'recorded',
      'approve',
      { ...waiting, missing: [] },
      'Suspended',
      'nobody else has to',
    ],
    ['recorded', 'reject', waiting, 'Suspended', 'one rejection is enough'],
    ['waits', 'approve', closed, 'Suspended', 'the next gate is open'],
    ['goesOn', 'approve', closed, 'Running', 'steps run again'],
    ['complete', 'approve', closed, 'Completed', 'all is done'],
    ['ended', 'reject', closed, 'Failed', 'the run was stopped'],
  ])('says %s after a decision to %s', (said, decision, gate, phase) => {
    expect(getDecisionEffect(decision, gate, phase)).toBe(said);
  });
});

describe('findNextGate', () => {
  const gate = (nodeId: string, left: number, waitingForMe = true) => ({
    nodeId,
    name: nodeId,
    deadline: new Date(NOW + left).toISOString(),
    waitingForMe,
  });
  const workloads = [
    aWorkload(NOW, { uid: 'a', gates: [gate('decided', 1), gate('late', 9)] }),
    aWorkload(NOW, {
      uid: 'b',
      gates: [gate('decided', 5), gate('others', 2, false)],
    }),
  ];

  it('is the one with the least time left that waits for this person', () => {
    const next = findNextGate(workloads, { uid: 'a', nodeId: 'decided' });
    expect([next?.workload.uid, next?.gate.nodeId]).toEqual(['b', 'decided']);
  });

  it('is none when no other gate waits', () => {
    const only = [aWorkload(NOW, { uid: 'a', gates: [gate('decided', 1)] })];
    expect(findNextGate(only, { uid: 'a', nodeId: 'decided' })).toBeUndefined();
  });
});
