import type { GateTerms } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aDecision, aGate } from '../../../testUtils';
import { describeNobodyLeft } from './describeNobodyLeft';

const PETRA = 'user:default/petra';
const RITA = 'user:default/rita';
const ADAM = 'user:default/adam';
const MANAGERS = 'group:default/managers';
const SECURITY = 'group:default/security';
const USERS = new Map([
  [MANAGERS, new Set([PETRA, RITA, ADAM])],
  [SECURITY, new Set([RITA])],
  [RITA, new Set([RITA])],
]);

function describeGate(
  terms: Partial<GateTerms>,
  { approvedBy = [ADAM], authors = [PETRA] } = {},
): string | undefined {
  const gate = aGate({
    terms: {
      approvers: [MANAGERS],
      requester: RITA,
      requiredApprovals: 2,
      ...terms,
    },
  });
  const decisions = approvedBy.map(by => aDecision(gate, { by }));
  return describeNobodyLeft({ ...gate, decisions }, USERS, authors);
}

it('says what to do once everybody has approved or is barred', () => {
  expect(describeGate({})).toBe(
    `The gate still needs an approval from ${MANAGERS}. Each person approves only once, and whoever requested the run or chose its values can't approve it. Add another person to ${MANAGERS} in the catalog, or stop the run and have somebody else launch a new one.`,
  );
});

it('says nothing while somebody can give the missing approval', () => {
  expect(describeGate({}, { approvedBy: [] })).toBeUndefined();
  expect(describeGate({}, { authors: [] })).toBeUndefined();
  expect(describeGate({ allowSelfApproval: true })).toBeUndefined();
  expect(describeGate({ mode: 'Policy' })).toBeUndefined();
});

it.each<Partial<GateTerms>>([
  { mustInclude: [SECURITY] },
  {
    rules: [
      {
        name: 'prod',
        reason: 'env',
        approvers: [SECURITY],
        requiredApprovals: 1,
      },
    ],
  },
])(
  'names the group that has nobody left, although others can approve: %j',
  terms => {
    expect(describeGate(terms, { approvedBy: [] })).toContain(
      `needs an approval from ${SECURITY}.`,
    );
  },
);

it('names no group if there is none, and names an escalation to come', () => {
  const text = describeGate(
    { approvers: [RITA], onTimeout: 'Escalate', escalateTo: [MANAGERS] },
    { approvedBy: [] },
  );
  expect(text).not.toContain('catalog');
  expect(text).toContain(`the gate escalates to ${MANAGERS}.`);
});
