import type { GateDecision } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aDecision, aGate } from '../../../testUtils';
import {
  acceptsDecisions,
  evaluateGate as judge,
  listPendingApprovers,
  type GateWithEvidence,
  type PolicyEvaluationResult,
} from './evaluateGate';

/** By default, the evidence has not changed. */
const judgeGate = (
  gate: Omit<GateWithEvidence, 'evidence'> & Partial<GateWithEvidence>,
  ...rest: [PolicyEvaluationResult | undefined, Date]
) => judge({ evidence: 'same', ...gate }, ...rest);

const IN_TIME = new Date('2026-11-23T12:20:00Z');
const LATE = new Date('2026-11-23T12:35:00Z');

const said = (
  verdict: 'allow' | 'deny' | 'review',
): PolicyEvaluationResult => ({
  kind: 'verdict',
  report: {
    verdict,
    engine: 'test',
    evaluatedAt: '2026-11-23T12:06:00Z',
    inputDigest: 'sha256:0',
    reasons: [{ code: 'r', message: `because ${verdict}` }],
  },
});
const SILENT: PolicyEvaluationResult = {
  kind: 'failed',
  report: {
    verdict: 'review',
    engine: 'test',
    evaluatedAt: '2026-11-23T12:06:00Z',
    inputDigest: 'sha256:0',
  },
};

type Terms = NonNullable<Parameters<typeof aGate>[0]>['terms'];
type Overrides = Partial<Omit<GateDecision, 'mac'>>;
const approve = (by: string, rest: Overrides = {}): Overrides => ({
  by,
  ...rest,
});
const reject = (by: string): Overrides => ({
  by,
  decision: 'reject',
  comment: 'no',
});
const ADA = 'user:default/ada';
const GRACE = 'user:default/grace';
const LINUS = 'user:default/linus';
const LEGAL = 'group:default/legal';
const BOARD = 'group:default/board';
const withdraw = (by: string): Overrides => ({ by, decision: 'withdraw' });

interface Row {
  why: string;
  terms?: Terms;
  decisions?: Overrides[];
  verdict?: PolicyEvaluationResult;
  evidence?: GateWithEvidence['evidence'];
  now?: Date;
  want: string;
}

it.each<Row>([
  { why: 'nobody has decided', want: 'waiting' },
  {
    why: 'one approver is enough',
    decisions: [approve(GRACE)],
    want: 'approved',
  },
  {
    why: 'a requester can’t approve their own gate',
    decisions: [approve(ADA)],
    want: 'waiting',
  },
  {
    why: 'the terms may allow it',
    terms: { allowSelfApproval: true },
    decisions: [approve(ADA)],
    want: 'approved',
  },
  {
    why: 'a requester may reject their own gate',
    decisions: [reject(ADA)],
    want: 'rejected',
  },
  {
    why: 'one veto outweighs any approvals',
    decisions: [approve(GRACE), reject(LINUS)],
    want: 'rejected',
  },
  {
    why: 'a veto counts before the quorum',
    terms: { requiredApprovals: 2 },
    decisions: [reject(LINUS)],
    want: 'rejected',
  },
  {
    why: 'two approvals need two people',
    terms: { requiredApprovals: 2 },
    decisions: [approve(GRACE), approve(GRACE, { id: 'again' })],
    want: 'waiting',
  },
  {
    why: 'two people are two',
    terms: { requiredApprovals: 2 },
    decisions: [approve(GRACE), approve(LINUS)],
    want: 'approved',
  },
  {
    why: 'a required number of none is still one',
    terms: { requiredApprovals: 0 },
    want: 'waiting',
  },
  {
    why: 'a group that must take part is missing',
    terms: { mustInclude: [LEGAL, BOARD] },
    decisions: [approve(GRACE, { groups: [LEGAL] })],
    want: 'waiting',
  },
  {
    why: 'all groups take part that must',
    terms: { mustInclude: [LEGAL, BOARD] },
    decisions: [
      approve(GRACE, { groups: [LEGAL] }),
      approve(LINUS, { groups: [BOARD] }),
    ],
    want: 'approved',
  },
  {
    why: 'a withdrawn approval does not count',
    terms: { requiredApprovals: 2 },
    decisions: [approve(GRACE), withdraw(GRACE), approve(LINUS)],
    want: 'waiting',
  },
  {
    why: 'people can approve again after they withdrew',
    decisions: [approve(GRACE), withdraw(GRACE), approve(GRACE)],
    want: 'approved',
  },
  {
    why: 'a withdrawn selection still replaced the one before',
    terms: { requiredApprovals: 1 },
    decisions: [
      approve(GRACE),
      approve(LINUS, { selection: '{"excluded":["T-1"]}' }),
      withdraw(LINUS),
    ],
    want: 'waiting',
  },
  {
    why: 'a claim decides nothing',
    decisions: [{ by: GRACE, decision: 'claim' }],
    want: 'waiting',
  },
  {
    why: 'an approver sends it back',
    decisions: [{ by: GRACE, decision: 'sendBack', comment: 'Smaller' }],
    want: 'rejected',
  },
  {
    why: 'a decision on other evidence does not count',
    decisions: [approve(GRACE, { evidenceDigest: `sha256:${'b'.repeat(64)}` })],
    want: 'waiting',
  },
  {
    why: 'a decision without evidence does not count',
    decisions: [approve(GRACE, { evidenceDigest: undefined })],
    want: 'waiting',
  },
  { why: 'silence past the deadline is a no', now: LATE, want: 'timedOut' },
  {
    why: 'what was decided in time counts, though seen late',
    decisions: [approve(GRACE)],
    now: LATE,
    want: 'approved',
  },
  {
    why: 'what was decided late does not count',
    decisions: [approve(GRACE, { at: '2026-11-23T12:35:00Z' })],
    now: LATE,
    want: 'timedOut',
  },
  {
    why: 'a held gate goes on waiting',
    terms: { onTimeout: 'Hold' },
    now: LATE,
    want: 'waiting',
  },
  {
    why: 'a gate that should escalate goes on waiting',
    terms: { onTimeout: 'Escalate' },
    now: LATE,
    want: 'waiting',
  },
  {
    why: 'a held gate takes late decisions',
    terms: { onTimeout: 'Hold' },
    decisions: [approve(GRACE, { at: '2026-11-23T13:00:00Z' })],
    now: LATE,
    want: 'approved',
  },
  {
    why: 'the policy approves alone',
    verdict: said('allow'),
    want: 'approved',
  },
  { why: 'the policy rejects alone', verdict: said('deny'), want: 'rejected' },
  { why: 'review means people', verdict: said('review'), want: 'waiting' },
  {
    why: 'an engine that is down never approves',
    verdict: SILENT,
    want: 'waiting',
  },
  {
    why: 'an engine that is down does not stop the clock',
    verdict: SILENT,
    now: LATE,
    want: 'timedOut',
  },
  {
    why: 'time that is over outweighs the policy',
    verdict: said('allow'),
    now: LATE,
    want: 'timedOut',
  },
  {
    why: 'the first human decision freezes the policy',
    terms: { requiredApprovals: 2 },
    decisions: [approve(GRACE)],
    verdict: said('allow'),
    want: 'waiting',
  },
  {
    why: 'in Manual mode the policy only advises',
    terms: { mode: 'Manual' },
    verdict: said('allow'),
    want: 'waiting',
  },
  {
    why: 'in Manual mode the policy can’t reject either',
    terms: { mode: 'Manual' },
    verdict: said('deny'),
    want: 'waiting',
  },
  {
    why: 'in Manual mode people can’t approve what the policy denies',
    terms: { mode: 'Manual' },
    decisions: [approve(GRACE)],
    verdict: said('deny'),
    want: 'waiting',
  },
  {
    why: 'people can’t approve while the policy does not answer',
    decisions: [approve(GRACE)],
    verdict: SILENT,
    want: 'waiting',
  },
  {
    why: 'an approval in time outlasts a policy that does not answer',
    decisions: [approve(GRACE)],
    verdict: SILENT,
    now: LATE,
    want: 'waiting',
  },
  {
    why: 'two selections are not the same',
    terms: { requiredApprovals: 2 },
    decisions: [approve(GRACE), approve(LINUS, { selection: '{}' })],
    want: 'waiting',
  },
  {
    why: 'who wanted another selection before can join the last one',
    terms: { requiredApprovals: 2 },
    decisions: [
      approve(GRACE),
      approve(LINUS, { selection: '{}' }),
      approve(GRACE, { id: 'again', selection: '{}' }),
    ],
    want: 'approved',
  },
  {
    why: 'the requester does not replace a selection',
    decisions: [approve(GRACE), approve(ADA, { selection: '{}' })],
    want: 'approved',
  },
  {
    why: 'in Policy mode people are not asked',
    terms: { mode: 'Policy' },
    decisions: [approve(GRACE)],
    want: 'waiting',
  },
  {
    why: 'in Policy mode the policy decides',
    terms: { mode: 'Policy' },
    verdict: said('allow'),
    want: 'approved',
  },
  {
    why: 'in Policy mode review is no yes',
    terms: { mode: 'Policy' },
    verdict: said('review'),
    want: 'waiting',
  },
  {
    why: 'in Policy mode silence ends with the deadline',
    terms: { mode: 'Policy' },
    verdict: SILENT,
    now: LATE,
    want: 'timedOut',
  },
  {
    why: 'an approval of what is not there any more opens nothing',
    decisions: [approve(GRACE)],
    evidence: 'changed',
    want: 'waiting',
  },
  {
    why: 'an approval of what nobody can read now opens nothing',
    decisions: [approve(GRACE)],
    evidence: 'unreadable',
    want: 'waiting',
  },
  {
    why: 'a policy that allows what is not there any more opens nothing',
    verdict: said('allow'),
    evidence: 'changed',
    want: 'waiting',
  },
  {
    why: 'evidence that was changed can be rejected',
    decisions: [approve(GRACE), reject(LINUS)],
    evidence: 'changed',
    want: 'rejected',
  },
  {
    why: 'evidence that nobody can read can be rejected',
    decisions: [reject(LINUS)],
    evidence: 'unreadable',
    want: 'rejected',
  },
  {
    why: 'an approval of evidence that was changed is none at the deadline',
    decisions: [approve(GRACE)],
    evidence: 'changed',
    now: LATE,
    want: 'timedOut',
  },
  {
    why: 'an approval in time outlasts a store that is down',
    decisions: [approve(GRACE)],
    evidence: 'unreadable',
    now: LATE,
    want: 'waiting',
  },
  {
    why: 'a store that is down does not stop the clock of an undecided gate',
    evidence: 'unreadable',
    now: LATE,
    want: 'timedOut',
  },
])('$want: $why', row => {
  const { terms, decisions = [], now = IN_TIME, want } = row;
  const { verdict = said('review') } = row;
  const gate = {
    ...aGate({ terms }),
    ...(row.evidence && { evidence: row.evidence }),
  };
  const sealed = decisions.map(decision => aDecision(gate, decision));
  expect(judgeGate({ ...gate, decisions: sealed }, verdict, now).kind).toBe(
    want,
  );
});

it.each<{ what: string; row: Omit<Row, 'why' | 'want'>; want: object }>([
  {
    what: 'an approval',
    row: { decisions: [approve(GRACE), approve(LINUS, { comment: 'fine' })] },
    want: { kind: 'approved', by: [GRACE, LINUS], comment: 'fine' },
  },
  {
    what: 'a rejection',
    row: { decisions: [approve(GRACE), reject(LINUS)] },
    want: { kind: 'rejected', by: [LINUS], comment: 'no' },
  },
  {
    what: 'a rejection by somebody who had approved',
    row: { decisions: [approve(GRACE), { ...reject(GRACE), id: 'later' }] },
    want: { kind: 'rejected', by: [GRACE], comment: 'no' },
  },
  {
    what: 'the policy’s allow',
    row: { verdict: said('allow') },
    want: { kind: 'approved', by: ['policy'], comment: 'because allow' },
  },
  {
    what: 'the policy’s deny',
    row: { verdict: said('deny') },
    want: { kind: 'rejected', by: ['policy'], comment: 'because deny' },
  },
  {
    what: 'silence',
    row: { now: LATE },
    want: {
      kind: 'timedOut',
      comment: expect.stringMatching(/^Nobody decided/),
    },
  },
  {
    what: 'an approval that was not enough',
    row: {
      now: LATE,
      decisions: [approve(GRACE)],
      terms: { requiredApprovals: 2 },
    },
    want: {
      kind: 'timedOut',
      comment: expect.stringMatching(
        /^At .*, the gate still needed 1 approval from group:default/,
      ),
    },
  },
  {
    what: 'changed evidence',
    row: { now: LATE, evidence: 'changed', decisions: [approve(GRACE)] },
    want: {
      kind: 'timedOut',
      comment: expect.stringContaining('evidence was changed'),
    },
  },
])('names who decided and why: $what', ({ row, want }) => {
  const { decisions = [], evidence = 'same', now = IN_TIME } = row;
  const { verdict = said('review') } = row;
  const gate = aGate({ terms: row.terms });
  const sealed = decisions.map(decision => aDecision(gate, decision));
  expect(
    judgeGate({ ...gate, decisions: sealed, evidence }, verdict, now),
  ).toEqual(want);
});

it('keeps a rejection, whatever the same person says later', () => {
  const gate = aGate();
  const decisions = [
    aDecision(gate, reject(GRACE)),
    aDecision(gate, { by: GRACE, id: 'later' }),
  ];
  expect(judgeGate({ ...gate, decisions }, undefined, IN_TIME).kind).toBe(
    'rejected',
  );
});

it('waits for the policy alone in Policy mode', () => {
  const gate = aGate({ terms: { mode: 'Policy' } });
  expect(judgeGate({ ...gate, decisions: [] }, SILENT, IN_TIME)).toMatchObject({
    missing: ['an answer from the policy engine test', 'the policy’s approval'],
  });
});

it('says what is missing, and who gave', () => {
  const approvers = [GRACE, 'group:default/risk'];
  const gate = aGate({ terms: { requiredApprovals: 3, approvers } });
  const decisions = [aDecision(gate, { by: GRACE })];
  expect(listPendingApprovers({ ...gate, decisions })).toEqual([
    'group:default/risk',
  ]);
  expect(judgeGate({ ...gate, decisions }, SILENT, IN_TIME)).toEqual({
    kind: 'waiting',
    given: [GRACE],
    missing: [
      'an answer from the policy engine test',
      '2 approvals from group:default/risk',
    ],
    isOverdue: false,
  });
});

it.each([
  ['the requester', {}, [ADA.toUpperCase()]],
  ['a person', { requiredApprovals: 2 }, [GRACE, GRACE.toUpperCase()]],
])('knows %s however the ref is written', (_, terms, people) => {
  const gate = aGate({ terms });
  const decisions = people.map(by => aDecision(gate, { by }));
  expect(judgeGate({ ...gate, decisions }, SILENT, IN_TIME).kind).toBe(
    'waiting',
  );
});

it.each<[GateWithEvidence['evidence'], string]>([
  ['changed', 'its evidence as it was when it opened'],
  ['unreadable', 'readable evidence'],
])('says that evidence that is %s is missing', (evidence, missing) => {
  const gate = aGate();
  const decisions = [aDecision(gate, { by: GRACE })];
  expect(judgeGate({ ...gate, decisions, evidence }, SILENT, IN_TIME)).toEqual({
    kind: 'waiting',
    given: [GRACE],
    missing: [missing],
    isOverdue: false,
  });
});

it('says that nobody can approve where nobody is named', () => {
  const gate = aGate({ terms: { approvers: [] } });
  const judgement = judgeGate({ ...gate, decisions: [] }, undefined, IN_TIME);
  expect(judgement).toMatchObject({
    missing: ['1 approval (nobody is named as approver)'],
  });
});

it('takes decisions while they can count, and no longer', () => {
  expect(acceptsDecisions(aGate(), IN_TIME)).toBe(true);
  expect(acceptsDecisions(aGate(), LATE)).toBe(false);
  expect(acceptsDecisions(aGate({ terms: { onTimeout: 'Hold' } }), LATE)).toBe(
    true,
  );
  expect(acceptsDecisions(aGate({ terms: { mode: 'Policy' } }), IN_TIME)).toBe(
    false,
  );
  expect(acceptsDecisions(aGate({ state: 'Approved' }), IN_TIME)).toBe(false);
});
