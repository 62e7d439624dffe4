import type {
  PolicyInput,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  toLocalTime,
  toPolicyActions,
} from '../../../core/domain/gate/buildPolicyInput';
import type { GateEvaluation } from '../../../core/policy/GateEvaluationStore';

/** The example of the guide. */
export const FRAME = {
  reasons: ['confidence-low'],
  amountPerDay: { EUR: 500 },
  actionsPerDay: 50,
};

const said = (code: string) => [{ code, message: `It is ${code}.` }];

/** A gate that waited because the agent was not sure, and that one person decided. */
export function aPastGate(gate: {
  name: string;
  at: string;
  by: string;
  actions: PolicyInput['actions'];
  isRejected?: boolean;
  objected?: string[];
}): GateEvaluation {
  const { name, at, by, actions, isRejected, objected } = gate;
  const platform: PolicyVerdict = {
    verdict: 'review',
    reasons: said('confidence-low'),
    actions: actions
      .filter(({ destructive }) => destructive)
      .map(({ id }) => ({
        id,
        verdict: 'review',
        reasons: said('destructive-action'),
      })),
  };
  const input = {
    workload: { namespace: 'demo', name },
    gate: { name: 'gate', attempt: 1, terms: { mode: 'PolicyThenManual' } },
    actions: toPolicyActions(actions),
    requester: 'user:default/rita',
    modelReadsInternet: false,
    now: toLocalTime(new Date(at), 'UTC'),
  } as PolicyInput;
  return {
    ...{ workflowUid: name, nodeId: 'gate', openedAt: at, at, by: [by] },
    ...{ input, platform, objected, rule: 'confidence-low', byPolicy: false },
    forPeople: [],
    outcome: isRejected ? 'Rejected' : 'Approved',
    actionVerdicts: 'r'.repeat(actions.length),
    approvals: isRejected ? [] : [{ id: name, by }],
  };
}
