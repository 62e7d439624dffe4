import type {
  ArtifactView,
  AttemptView,
  EnvironmentView,
  GateView,
  PipelineView,
  PolicyTrial,
  GateDossier,
  Proposal,
  RuleOffer,
  ScheduleView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import recorded from './recordedAnswers.json';

/** What the API answered in a test of the backend, by method and path. */
export const ANSWERS = new Map<string, unknown>(Object.entries(recorded));

const RECORDED_AT = Date.parse('2026-11-23T12:10:00Z');
const TIME = /(?<=")\d{4}-\d\d-\d\dT[\d:.]+Z(?=")/g;
const MINUTE = 60_000;

export const RITA = 'user:default/rita';
export const ADAM = 'user:default/adam';

export const HOME = '/workloads/embedded/agent-workloads-demo';
export const WAITING = `${HOME}/competitor-analysis`;
export const DONE = `${HOME}/harbor-goods-weekly`;

/** The time some minutes from `now`. */
export const minutes = (now: number, offset: number) =>
  new Date(now + offset * MINUTE).toISOString();

/** The answer as if the portal had given it at `now`. */
export function answerOf<T>(operation: string, now = RECORDED_AT): T {
  const text = JSON.stringify(ANSWERS.get(operation));
  const shifted = text.replace(TIME, at =>
    new Date(Date.parse(at) + now - RECORDED_AT).toISOString(),
  );
  return JSON.parse(shifted);
}

const firstOf = <T>(operation: string): T => {
  const [first] = answerOf<{ items: T[] }>(operation).items;
  if (!first) throw new Error(`The answer to ${operation} is empty`);
  return first;
};

/** A run that waits at its gate for the user. */
export const aWorkload = (
  now: number,
  change: Partial<WorkloadDetail> = {},
): WorkloadDetail => ({
  ...answerOf<WorkloadDetail>(`GET ${WAITING}`, now),
  ...(change.phase && { state: change.phase }),
  ...change,
});

export function aGate(now: number, change: Partial<GateView> = {}): GateView {
  const [gate] = aWorkload(now).gateHistory;
  if (!gate) throw new Error('The recorded workload has no gate');
  return { ...gate, ...change };
}

/** The steps of that run. */
export const anAttempt = (
  now: number,
  change: Partial<AttemptView> = {},
): AttemptView => ({
  ...answerOf<AttemptView>(`GET ${WAITING}/attempts/1`, now),
  ...change,
});

/** A gate with what the agent proposes there. */
export function aDossier(
  gate: GateView,
  proposal?: Proposal,
  facts: ReadonlyArray<Partial<GateDossier['actions'][number]>> = [],
): GateDossier {
  const answer = answerOf<GateDossier>(
    `GET ${WAITING}/attempts/1/gates/${aGate(0).nodeId}`,
  );
  if (!gate.proposalDigest)
    return { gate, isReadable: false, questions: [], actions: [] };
  const { actions, ...others } = proposal ?? {
    ...answer,
    actions: answer.actions.map(({ proposed }) => proposed),
  };
  return {
    ...answer,
    ...others,
    gate,
    actions: actions.map((proposed, place) => ({
      proposed,
      runs: proposed,
      ...facts[place],
    })),
  };
}

/** The files of a run that waits, or of one that ended. */
export const artifactsOf = (run: string): ArtifactView[] =>
  answerOf<{ items: ArtifactView[] }>(
    `GET ${run}/attempts/${run === DONE ? 2 : 1}/artifacts`,
  ).items;

export const aPipeline = (
  change: Partial<PipelineView> = {},
): PipelineView => ({
  ...firstOf<PipelineView>('GET /pipelines'),
  ...change,
});

export const anEnvironment = (
  change: Partial<EnvironmentView> = {},
): EnvironmentView => ({
  ...firstOf<EnvironmentView>('GET /environments'),
  ...change,
});

export const aSchedule = (
  _now: number,
  change: Partial<ScheduleView> = {},
): ScheduleView => ({
  ...answerOf<ScheduleView>(
    'GET /schedules/embedded/agent-workloads-demo/weekly-prices',
  ),
  ...(change.name && { uid: change.name }),
  ...change,
});

const POLICY =
  '/pipelines/embedded/agent-workloads-demo/visual-analysis-template/policy';

export const aTrial = (change: Partial<PolicyTrial> = {}): PolicyTrial => ({
  ...answerOf<PolicyTrial>(`POST ${POLICY}/trials`),
  ...change,
});

/** Runs in the states that a list can show. */
export function allWorkloads(now: number): WorkloadDetail[] {
  const other = (name: string, change: Partial<WorkloadDetail>) =>
    aWorkload(now, { name, uid: name, gates: [], gateHistory: [], ...change });
  const image =
    'The image ghcr.io/acme/shop-reader:2 does not exist, or the cluster may not read it';
  return [
    aWorkload(now),
    other('spring-catalogue-check-with-a-name-that-is-rather-long-2', {
      phase: 'Running',
    }),
    other('autumn-shoes', {
      phase: 'Running',
      blocked: `Step screenshot can’t start: ${image}. Check its name and tag`,
    }),
    answerOf<WorkloadDetail>(`GET ${DONE}`, now),
    other('unknown-template', {
      phase: 'Failed',
      message: 'WorkflowTemplate "no-such-template" was not found.',
      startedAt: undefined,
    }),
  ];
}

/** A rule for refunds like the action `r0`. */
export const anOffer = (change: Partial<RuleOffer> = {}): RuleOffer => ({
  id: 'first',
  actionId: 'r0',
  kind: 'refund',
  kindSource: 'kind',
  overDailyLimit: 0,
  approved: 94,
  rejected: 3,
  fromList: 60,
  people: 1,
  rejections: [],
  days: 90,
  gates: 40,
  spared: 21,
  until: '2027-03-26',
  text: 'rule',
  sums: [{ value: '2140', currency: 'EUR' }],
  limit: { value: '100', currency: 'EUR' },
  dailyLimit: 500,
  amountPerDay: [{ value: '500', currency: 'EUR' }],
  parameters: [],
  combinations: [],
  mayTake: true,
  ...change,
});
