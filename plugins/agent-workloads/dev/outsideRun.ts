import {
  NO_DEADLINE,
  type AttemptView,
  type GateDossier,
  type GateView,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

type Context = NonNullable<GateDossier['context']>;
type Suspend = NonNullable<Context['suspend']>;

/** What the API says about a run that started outside Backstage. The browser's tests of all pages use it too. */
export type OutsideRun = {
  workload: WorkloadDetail;
  attempt: AttemptView;
  dossier: GateDossier;
};

export const OUTSIDE_RUN = '/embedded/infra/terraform-x7k2p';
const ARGO_URL = 'https://argo.example.com/workflows/infra/terraform-x7k2p';
const IS_OUTSIDE =
  'This run started outside Backstage. Retry or resubmit it in Argo';
const ADAM = 'user:default/adam';
const STARTED_AT = new Date(Date.now() - 600_000).toISOString();
const OPENED_AT = new Date(Date.now() - 480_000).toISOString();
const DECIDED_AT = new Date(Date.now() - 60_000).toISOString();

const PLAN = [
  'Terraform will perform the following actions:',
  ...Array.from(
    { length: 9 },
    (_, index) =>
      `  # aws_db_instance.replica[${index}] will be destroyed\n  - resource "aws_db_instance" "replica" {\n      - identifier = "orders-${index}" -> null\n    }`,
  ),
  '\u001b[1mPlan:\u001b[0m 0 to add, 0 to change, 9 to destroy.',
].join('\n\n');

export const ROLLBACK: NonNullable<Suspend['next']> = {
  afterApprove: [
    { name: 'apply' },
    { name: 'announce', when: '{{workflow.parameters.announce}} == true' },
  ],
  afterReject: [{ name: 'rollback' }],
  handlers: ['unlock-state'],
  rejectStopsRun: false,
};

export const QUESTIONS: GateDossier['questions'] = [
  {
    id: 'apply',
    text: 'Apply this plan?',
    type: 'string',
    enum: ['yes', 'no'],
    default: 'no',
  },
  { id: 'ticket', text: 'ticket', type: 'string' },
];

export const NEWER_RUN: NonNullable<Context['newerRuns']>[number] = {
  state: 'Approved',
  createdAt: DECIDED_AT,
  name: 'terraform-m4q9z',
  uid: 'newer',
  attempt: 1,
  nodeId: 'approve',
  differences: [{ name: 'version', value: '1.1.0', ownValue: '1.0.0' }],
};

export const PREVIOUS_ATTEMPTS: GateDossier['previousAttempts'] = [
  {
    attempt: 2,
    state: 'Rejected',
    finishedAt: STARTED_AT,
    rejectedBy: ADAM,
    comment: 'Wrong version',
    changes: [
      { name: 'version', value: '1.0.0', previousValue: '0.9.0' },
      { name: 'token', value: '***', previousValue: '***' },
    ],
  },
  { attempt: 1, state: 'Completed', finishedAt: STARTED_AT, changes: [] },
];

export const EMPTY_CONTEXT: Context = {
  inputs: [],
  parameters: [],
  outputs: [],
  files: [],
  previousSteps: [],
};

const PLAN_STEP = { nodeId: 'plan', step: 'plan' };
const CONTEXT: Context = {
  inputs: [{ name: 'region', value: 'eu-west-1' }],
  parameters: [
    { name: 'workspace', value: 'prod-database' },
    { name: 'announce', value: 'true' },
  ],
  outputs: [{ ...PLAN_STEP, parameters: [{ name: 'changes', value: '9' }] }],
  files: [
    { ...PLAN_STEP, artifact: 'plan.txt', text: PLAN },
    {
      ...PLAN_STEP,
      artifact: 'state',
      problem: 'It is outside the configured bucket.',
      argoUrl: ARGO_URL,
    },
  ],
  previousSteps: [PLAN_STEP],
};

/** The part of a gate that says what Adam answered, as one of two approvers or as the only one. */
export function answeredBy(
  answers: Record<string, string>,
  state: 'Waiting' | 'Answered',
): Partial<GateView> {
  const selection = { answers };
  return {
    state,
    given: [ADAM],
    decisions: [
      { id: 'first', by: ADAM, decision: 'approve', at: DECIDED_AT, selection },
    ],
    ...(state === 'Answered' && { outcome: { state, by: [ADAM], selection } }),
  };
}

/** A plan, approve and apply workflow. It waits for the user, unless the gate has another state. */
export function anOutsideRun(
  change: {
    gate?: Partial<GateView>;
    suspend?: Partial<Suspend>;
    context?: Partial<Context>;
  } = {},
): OutsideRun {
  const { state = 'Waiting', given = [] } = change.gate ?? {};
  const isOpen = state === 'Waiting';
  const finishedAt = isOpen ? undefined : DECIDED_AT;
  const suspend: Suspend = {
    isGate: true,
    description: 'Review the plan before it is applied to production.',
    next: ROLLBACK,
    ...change.suspend,
  };
  const { questions = [] } = suspend;
  const gate: GateView = {
    nodeId: 'approve',
    workflowUid: 'workflow',
    name: 'approve',
    title: 'eu / approve',
    attempt: 1,
    state,
    openedAt: OPENED_AT,
    resolvedAt: finishedAt,
    deadline: NO_DEADLINE,
    terms: {
      mode: 'Manual',
      approvers: ['group:default/approvers'],
      requiredApprovals: isOpen ? given.length + 1 : 1,
      allowSelfApproval: false,
      onTimeout: 'Hold',
    },
    evidenceDigest: `sha256:${'a'.repeat(64)}`,
    decisions: [],
    given,
    missing: isOpen ? ['1 approval from group:default/approvers'] : [],
    viewer: { mayDecide: isOpen },
    ...change.gate,
  };
  const phase = isOpen ? 'Suspended' : 'Completed';
  const summary = {
    attempt: 1,
    phase,
    state: phase,
    startedAt: STARTED_AT,
    finishedAt,
  } as const;
  const { nodeId, name, title, deadline } = gate;
  const waiting = {
    nodeId,
    name,
    title,
    deadline,
    openedAt: gate.openedAt,
    waitingForMe: true,
    hasQuestions: questions.length > 0,
  };
  return {
    workload: {
      ...summary,
      cluster: 'embedded',
      namespace: 'infra',
      name: 'terraform-x7k2p',
      uid: 'terraform-x7k2p',
      objective: 'terraform-x7k2p',
      pipeline: { name: 'terraform', kind: 'WorkflowTemplate' },
      connection: { argoUrl: ARGO_URL },
      external: { workflowName: 'terraform-x7k2p', creator: 'ci-bot' },
      createdAt: OPENED_AT,
      beganAt: OPENED_AT,
      archived: false,
      spec: {},
      workflowArtifacts: {},
      conditions: [],
      attempts: [summary],
      controls: {
        refusals: {
          runAgain: IS_OUTSIDE,
          retry: IS_OUTSIDE,
          ...(!isOpen && { stop: 'The run has ended.' }),
        },
        specDigest: '',
        specChanges: {},
      },
      gates: isOpen && suspend.isGate ? [waiting] : [],
      gateHistory: suspend.isGate ? [gate] : [],
    },
    attempt: {
      ...summary,
      archived: false,
      nodes: [
        {
          id: 'plan',
          name: 'plan',
          displayName: 'plan',
          type: 'Pod',
          phase: 'Succeeded',
          startedAt: STARTED_AT,
          finishedAt: OPENED_AT,
          children: [nodeId],
        },
        {
          id: nodeId,
          name,
          displayName: name,
          type: 'Suspend',
          phase: isOpen ? 'Waiting' : 'Succeeded',
          startedAt: OPENED_AT,
          finishedAt,
          children: [],
          suspend,
        },
      ],
    },
    dossier: {
      gate,
      isReadable: false,
      actions: [],
      questions,
      context: { ...CONTEXT, suspend, ...change.context },
    },
  };
}
