import type {
  PolicyInput,
  PolicyVerdict,
  TeamFrame,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  toLocalTime,
  toPolicyActions,
} from '../../../core/domain/workload/gates/buildPolicyInput';
import type { GateEvaluation } from '../../../core/policy/GateEvaluationStore';
import type { RegoEngine } from '../../../core/policy/RegoEngine';
import type { RuleOrigins } from '../../../core/domain/rules/origins';
import { EMPTY_POLICY } from '../domain/editRules';
import type { RuleHistory } from '../ruleHistory';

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
    workflowUid: name,
    nodeId: 'gate',
    openedAt: at,
    at,
    by: [by],
    input,
    platform,
    objected,
    rule: 'confidence-low',
    byPolicy: false,
    forPeople: [],
    outcome: isRejected ? 'Rejected' : 'Approved',
    actionVerdicts: 'r'.repeat(actions.length),
    approvals: isRejected ? [] : [{ id: name, by }],
  };
}

/** A pipeline with these gates, newest first, as somebody sees it who may read them all. */
export async function aHistory(
  rego: RegoEngine,
  gates: readonly GateEvaluation[],
  {
    today = '2026-12-01',
    policy: draft = EMPTY_POLICY,
    frame = FRAME as TeamFrame,
    origins = {} as RuleOrigins,
  } = {},
): Promise<RuleHistory> {
  const { signal } = new AbortController();
  const policy = { ...draft, name: 'pipeline.rego' };
  const rules = (await rego.evaluateTeamRules(policy, {}, signal)).map(
    rule => ({
      ...rule,
      origin: (rule.until ?? today) >= today ? origins[rule.name] : undefined,
    }),
  );
  const active = rules.flatMap(({ name, origin }) =>
    origin ? [[name, origin]] : [],
  );
  return {
    rego,
    signal,
    today,
    policy,
    rules,
    author: 'user:default/petra',
    team: {
      frame,
      origins: Object.fromEntries(active),
      allowUnknownRequester: false,
    },
    paused: new Set(),
    isReadable: () => true,
    listUiApprovalIds: async () => new Set(),
    async *listGates() {
      yield gates;
    },
  };
}
