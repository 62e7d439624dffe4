import {
  AgentWorkloadsClient,
  ApiError,
  type ArtifactView,
  type AttemptView,
  type ClusterView,
  type CronWorkflowView,
  type DecisionRequest,
  type EntityWorkloads,
  type EnvironmentList,
  type EnvironmentView,
  type Gap,
  type GateDossier,
  type JobView,
  type LaunchRequest,
  type ManifestRequest,
  type ManifestResult,
  type PipelinePolicy,
  type PipelineRules,
  type PipelineView,
  type PolicyTrial,
  type Proposal,
  type RuleOffer,
  type RuleSuggestions,
  type ScheduleChange,
  type ScheduleRequest,
  type ScheduleView,
  type StepResult,
  type SetupReport,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { createPageFetch } from '../src/shared/createPageFetch';
import {
  allWorkloads,
  answerOf,
  ANSWERS,
  aDossier,
  aSchedule,
  aWorkload,
  DONE,
  RITA,
  WAITING,
} from './examples';
import { RUN_PREVIEW } from './backfills';
import { foldCronRuns } from './jobRuns';
import { hasProblem, toCronJob, toScheduleJob } from './jobs';
import type { OutsideRun } from './outsideRun';
import { queryEnvironments, queryPipelines } from './queryPipelines';

/** What is different from the recorded answers. */
export type Changes = {
  workloads?: WorkloadDetail[];
  /** Listed after the other workloads. */
  outsideRun?: OutsideRun;
  /** The steps of workloads by their names, instead of the recorded ones. */
  attempts?: ReadonlyMap<string, AttemptView>;
  /** A workload as an earlier attempt ran it. */
  earlier?: WorkloadDetail;
  /** What the steps of each attempt did. */
  results?: StepResult[];
  clusters?: ClusterView[];
  environments?: EnvironmentView[];
  pipelines?: PipelineView[];
  schedules?: ScheduleView[];
  cronWorkflows?: CronWorkflowView[];
  /** They replace the jobs that the schedules and CronWorkflows of the same names would be. */
  jobs?: JobView[];
  /** What the backend finds for an entity. */
  entity?: Partial<EntityWorkloads>;
  /** What the lists of environments and pipelines may miss. */
  gaps?: Gap[];
  artifacts?: ArtifactView[];
  proposal?: Proposal;
  /** What the portal knows of each proposed action. */
  judged?: ReadonlyArray<Partial<GateDossier['actions'][number]>>;
  policy?: Partial<PipelinePolicy>;
  rules?: Partial<PipelineRules>;
  /** What the portal offers after an approval. */
  offer?: RuleOffer;
  suggestions?: RuleSuggestions;
  trial?: PolicyTrial;
  setup?: SetupReport;
  /** What the review of a launch warns of. */
  warnings?: string[];
  /** Other answers by path, or by `POST PATH` for changes. */
  answers?: ReadonlyMap<string, object>;
  /** Errors by the name of the file that can't be read. */
  unreadable?: ReadonlyMap<string, Error>;
  plan?: (request: ManifestRequest) => ManifestResult;
};

/** A request as the portal got it. */
export type Asked = {
  method: string;
  path: string;
  query: URLSearchParams;
  body?: unknown;
  idempotencyKey?: string;
};

type File = { type: string; text: string };

const CHANGED = { changed: true, message: 'It happens in a moment' };
const NONE = { items: [], hasMore: false };
const PAGE = 25;
const ACTIVITY_QUERY = {
  pipelines: 'embedded/agent-workloads-demo/visual-analysis-template',
};
const PLATFORM_RULE: PipelineRules['rules'][number] = {
  source: 'platform',
  codes: ['confidence-low'],
  title: 'People decide if the agent is not sure enough.',
  mayOverrule: false,
};

const notFound = (path: string) => new ApiError(404, `There is no ${path}.`);

/** Finds what the last parts of a path name. */
const named = <T extends { name: string }>(all: readonly T[], path: string) => {
  const found = all.find(({ name }) => path.split('/').at(-1) === name);
  if (!found) throw notFound(path);
  return found;
};

/** Answers requests like the portal did when its answers were recorded. Remembers what people create and decide. */
class Answers {
  readonly asked: Asked[] = [];
  failNext?: Error;
  readonly #changes: Changes;
  #workloads: WorkloadDetail[];
  #schedules: ScheduleView[];
  #policy: PipelinePolicy;
  #rules: PipelineRules;

  constructor(changes: Changes) {
    this.#changes = changes;
    this.#workloads = changes.workloads ?? allWorkloads(Date.now());
    if (changes.outsideRun)
      this.#workloads = [...this.#workloads, changes.outsideRun.workload];
    this.#schedules = changes.schedules ?? [aSchedule(Date.now())];
    this.#policy = {
      ...answerOf<PipelinePolicy>(
        'GET /pipelines/embedded/agent-workloads-demo/visual-analysis-template/policy',
      ),
      ...changes.policy,
    };
    this.#rules = {
      rules: [PLATFORM_RULE],
      teamRules: [],
      problems: [],
      mayEdit: this.#policy.mayEdit,
      ...changes.rules,
    };
  }

  readonly fetch = async (input: unknown, init?: RequestInit) => {
    const url = new URL(String(input));
    const asked: Asked = {
      method: init?.method ?? 'GET',
      path: decodeURIComponent(url.pathname),
      query: url.searchParams,
      body: init?.body ? JSON.parse(String(init.body)) : undefined,
      idempotencyKey:
        new Headers(init?.headers).get('Idempotency-Key') ?? undefined,
    };
    this.asked.push(asked);
    try {
      const error = this.failNext;
      this.failNext = undefined;
      if (error) throw error;
      const answer = this.#answer(asked);
      return answer instanceof Response ? answer : Response.json(answer);
    } catch (error) {
      const status = error instanceof ApiError ? error.status : 500;
      const { name, message } = error as Error;
      return Response.json({ error: { name, message } }, { status });
    }
  };

  #answer(asked: Asked): unknown {
    const { method, path, query } = asked;
    const [, subject = '', , , , part] = path.split('/');
    const { clusters, environments, pipelines, gaps } = this.#changes;
    if (method !== 'GET') return this.#change(asked);
    const answer = this.#changes.answers?.get(path);
    if (answer) return answer;
    const uid = query.get('uid');
    // The recorded answers are those of the only run of a name.
    query.delete('uid');
    query.delete('masked');
    if (path === '/clusters' && clusters) return { items: clusters };
    if (path === '/pipelines' || path === '/environments') {
      const all =
        pipelines ??
        answerOf<{ items: PipelineView[] }>('GET /pipelines').items;
      const recorded = answerOf<EnvironmentList>('GET /environments');
      const listed = environments ?? recorded.items;
      return {
        ...(path === '/pipelines'
          ? queryPipelines(all, query, listed)
          : { ...recorded, ...queryEnvironments(listed, query, all) }),
        incomplete: gaps ?? [],
      };
    }
    if (path === '/pipelines/activity')
      return this.#recorded(path, new URLSearchParams(ACTIVITY_QUERY));
    if (path === '/signing-keys')
      return { items: [{ keyId: 'id', publicKey: 'PEM', retired: false }] };
    if (path === '/pull-requests') return { items: [] };
    if (path === '/emergency-stops')
      return { items: [], problems: [], canStop: false };
    if (path === '/setup') return this.#changes.setup ?? { sections: [] };
    if (path.endsWith('/run-preview')) return RUN_PREVIEW;
    if (path.endsWith('/backfills')) return { items: [] };
    if (path.endsWith('/containers')) return NONE;
    if (path.endsWith('/run-again')) return { approverProblems: [] };
    if (path.endsWith('/policy')) return this.#policy;
    if (path.endsWith('/rules')) return this.#rules;
    const { offer, suggestions = { kinds: [] } } = this.#changes;
    if (path.endsWith('/rules/suggestions')) return suggestions;
    if (path.endsWith('/rules/offer'))
      return { isKnown: true, offer, actionIds: offer && [offer.actionId] };
    if (path === '/workloads') return this.#list(query);
    if (path === '/workloads/by-entity') {
      const { items, nextCursor } = pageOf(this.#workloads, query);
      return {
        items,
        hasMore: nextCursor !== undefined,
        hasPipelines: query.has('pipeline'),
        mayLaunch: true,
        ...this.#changes.entity,
      };
    }
    if (path === '/gates/previews')
      return {
        items: query
          .get('workloads')
          ?.split(',')
          .map(ref => this.#preview(ref)),
      };
    const { cronWorkflows = [] } = this.#changes;
    if (subject === 'jobs') return this.#jobs(path, query);
    if (subject === 'cron-workflows') return named(cronWorkflows, path);
    if (subject === 'schedules') return named(this.#schedules, path);
    if (part === 'attempts') return this.#ofAttempt(path, query);
    if (subject === 'workloads' && part === undefined && path.split('/')[3])
      return (
        (query.has('attempt') && this.#changes.earlier) ||
        named(
          this.#workloads.filter(each => [null, each.uid].includes(uid)),
          path,
        )
      );
    return this.#recorded(path, query);
  }

  #recorded(path: string, query: URLSearchParams): unknown {
    const whole = query.size > 0 ? `${path}?${query}` : path;
    const operation = [whole, path].find(each => ANSWERS.has(`GET ${each}`));
    if (operation === undefined) throw notFound(path);
    return answerOf(`GET ${operation}`, Date.now());
  }

  #jobs(path: string, query: URLSearchParams): unknown {
    const { jobs = [], cronWorkflows = [] } = this.#changes;
    const others = [
      ...this.#schedules.map(toScheduleJob),
      ...cronWorkflows.map(toCronJob),
    ].filter(job => jobs.every(({ name }) => name !== job.name));
    const all = [...jobs, ...others];
    if (path.endsWith('/times')) return { items: [] };
    if (path !== '/jobs')
      return named(
        all.filter(({ kind }) => kind === path.split('/')[4]),
        path,
      );
    const listed = all.filter(
      ({ kind }) => kind !== 'Template' || query.has('includeTemplates'),
    );
    const problemCount = listed.filter(hasProblem).length;
    return { ...pageOf(listed, query), problemCount };
  }

  #list(query: URLSearchParams): unknown {
    const { counts } = answerOf<{ counts: object }>('GET /workloads');
    const isMine = ({ gates }: WorkloadDetail) =>
      gates.some(gate => gate.waitingForMe);
    const archived = query.get('archived') === 'true';
    const mine = query.get('waitingForMe');
    const schedule = query.get('schedule');
    const cron = query.get('cronWorkflow');
    const states = query.getAll('state');
    // Most examples are runs of one pipeline, and stand in for those of any other.
    const ofPipeline = this.#workloads.filter(
      each => each.pipeline.name === query.get('pipeline'),
    );
    const found = (ofPipeline.length > 0 ? ofPipeline : this.#workloads).filter(
      each =>
        each.archived === archived &&
        (states.length === 0 || states.includes(each.state)) &&
        (!query.has('gateless') ||
          Boolean(each.external && each.gateHistory.length === 0)) &&
        (cron === null || each.external?.cronWorkflow === cron) &&
        (schedule === null || each.name.startsWith(`${schedule}-`)) &&
        (mine === null || String(isMine(each)) === mine),
    );
    const waitingForMe = this.#workloads.filter(isMine).length;
    const isFolded = query.has('groupCronWorkflows') && !archived;
    return {
      ...pageOf(isFolded ? foldCronRuns(found) : found, query),
      total: found.length,
      counts: { ...counts, waitingForMe },
    };
  }

  #preview(ref: string): unknown {
    const { uid, attempt, gates } = named(this.#workloads, ref);
    const read = (part: string) =>
      this.#ofAttempt(
        `/workloads/${ref}/attempts/${attempt}/${part}`,
        new URLSearchParams(),
      );
    return {
      uid,
      dossiers: gates.map(({ nodeId }) => read(`gates/${nodeId}`)),
      artifacts: (read('artifacts') as { items: ArtifactView[] }).items,
    };
  }

  /** Runs without recorded steps have those of the run that waits. */
  #ofAttempt(path: string, query: URLSearchParams): unknown {
    const [run = '', rest = ''] = path.split('/attempts/');
    const { name, phase, gateHistory, uid } = named(this.#workloads, run);
    const { artifacts, results = [], unreadable } = this.#changes;
    const [, kind, nodeId, last, artifact = ''] = rest.split('/');
    const { outsideRun } = this.#changes;
    const outside = outsideRun?.workload.uid === uid ? outsideRun : undefined;
    const steps = outside?.attempt ?? this.#changes.attempts?.get(name);
    if (steps && !kind) return steps;
    if (outside && kind === 'artifacts') return { items: [] };
    if (kind === 'results') return { items: results };
    if (last === 'attestation')
      return { mediaType: 'application/vnd.dev.sigstore.bundle.v0.3+json' };
    if (kind === 'gates') {
      const { proposal, judged } = this.#changes;
      const gate = gateHistory.find(one => one.nodeId === nodeId);
      if (!gate) throw notFound(path);
      if (outside) return { ...outside.dossier, gate };
      return {
        ...aDossier(gate, proposal, judged),
        warnings: this.#changes.warnings,
      };
    }
    if (kind === 'artifacts' && artifacts) return { items: artifacts };
    if (kind === 'artifacts' && !['Completed', 'Suspended'].includes(phase))
      return { items: [] };
    const example = run === DONE ? DONE : WAITING;
    const attempt = run === DONE ? rest : rest.replace(/^\d+/, '1');
    if (kind !== 'nodes')
      return this.#recorded(`${example}/attempts/${attempt}`, query);
    const problem = unreadable?.get(query.get('file') ?? artifact);
    if (problem) throw problem;
    const { type, text } = this.#recorded(
      `${example}/attempts/${attempt}`,
      query,
    ) as File;
    const isPicture = type.startsWith('image/');
    const content = isPicture
      ? Uint8Array.from(atob(text), letter => letter.charCodeAt(0))
      : text;
    return new Response(content, { headers: { 'Content-Type': type } });
  }

  #change({ path, query, body, idempotencyKey, method }: Asked): unknown {
    const last = path.split('/').at(-1);
    const answer = this.#changes.answers?.get(`POST ${path}`);
    if (answer || /^\/(batches|emergency-stops)/.test(path)) return answer;
    if (last === 'decisions')
      return this.#decide(path, body as DecisionRequest, idempotencyKey ?? '');
    if (last === 'trials')
      return this.#changes.trial ?? answerOf(`POST ${path}`);
    if (last === 'policy') return this.#savePolicy(body as PipelinePolicy);
    if (last === 'confirmations')
      return { ...this.#policy, upgradeReview: undefined };
    if (path.endsWith('/form/previews'))
      return { runs: NONE, schedules: NONE, hasSchedules: false };
    if (last === 'previews') return this.#changes.offer;
    if (last === 'rules') return this.#takeOffer();
    if (path.endsWith('/rules/changes'))
      return this.#changeRule(body as { rule: string; change: string });
    if (last === 'plan') {
      const request = body as ManifestRequest;
      const objects = request.manifests.map(({ apiVersion, kind }) => ({
        apiVersion: String(apiVersion),
        kind: String(kind),
        name: 'new',
        outcome: 'created' as const,
      }));
      return this.#changes.plan?.(request) ?? { complete: true, objects };
    }
    if (path === '/workloads')
      return this.#launch(body as LaunchRequest, query.has('dryRun'));
    if (path === '/schedules') {
      const { launch, timing } = body as ScheduleRequest;
      const { name = 'new', objective } = launch;
      const created = aSchedule(Date.now(), { name, objective, timing });
      this.#schedules = [created, ...this.#schedules];
      return created;
    }
    if (last === 'runs') {
      const { name, objective } = named(
        this.#schedules,
        path.replace(/\/runs$/, ''),
      );
      const run = { name: `${name}-29923560`, objective };
      return this.#launch(run, false);
    }
    if (path.startsWith('/schedules/')) {
      const before = named(this.#schedules, path);
      const { timing = before.timing, launch } = (body ??
        {}) as Partial<ScheduleChange>;
      const { objective } = launch ?? before;
      const nextRuns = timing.suspend ? [] : aSchedule(Date.now()).nextRuns;
      const after = {
        ...before,
        objective,
        timing,
        nextRuns,
        requester: RITA,
      };
      this.#schedules = this.#schedules.flatMap(each => {
        if (each !== before) return [each];
        return method === 'DELETE' ? [] : [after];
      });
      return method === 'DELETE' ? CHANGED : after;
    }
    return CHANGED;
  }

  #launch(
    request: Pick<LaunchRequest, 'name' | 'objective'>,
    dryRun: boolean,
  ): unknown {
    const { name = 'prices', objective } = request;
    const preview = answerOf<object>('POST /workloads?dryRun=true');
    const isTaken = this.#workloads.some(each => each.name === name);
    const message = `AgentWorkload "${name}" exists already`;
    const problems = isTaken ? [{ field: 'name', message }] : [];
    const { warnings = [] } = this.#changes;
    if (dryRun) return { ...preview, name, problems, warnings };
    const created = aWorkload(Date.now(), {
      name,
      objective,
      uid: name,
      phase: 'Pending',
      gates: [],
      gateHistory: [],
    });
    this.#workloads = [created, ...this.#workloads];
    return created;
  }

  /** An approval or a rejection ends the gate. */
  #decide(path: string, request: DecisionRequest, id: string): unknown {
    const [run = '', rest = ''] = path.split('/gates/');
    const workload = named(this.#workloads, run);
    const { evidenceDigest: _digest, onPage: _onPage, ...chosen } = request;
    const { decision, assignee } = chosen;
    const made = { id, by: RITA, ...chosen, at: new Date().toISOString() };
    const states = new Map([
      ['approve', 'Approved' as const],
      ['reject', 'Rejected' as const],
      ['sendBack', 'Rejected' as const],
    ]);
    const state = states.get(decision);
    const nodeId = rest.split('/')[0];
    const gateHistory = workload.gateHistory.map(gate =>
      gate.nodeId === nodeId
        ? {
            ...gate,
            decisions: [...gate.decisions, made],
            ...(decision === 'claim' && { claimedBy: assignee ?? RITA }),
            ...(state && { state, viewer: { mayDecide: false } }),
            ...(workload.connection &&
              chosen.selection?.answers && {
                state: 'Answered' as const,
                outcome: {
                  state: 'Answered' as const,
                  by: [RITA],
                  selection: chosen.selection,
                },
              }),
          }
        : gate,
    );
    const gates = workload.gates.filter(
      gate => !state || gate.nodeId !== nodeId,
    );
    const after = { ...workload, gates, gateHistory };
    this.#workloads = this.#workloads.map(each =>
      each === workload ? after : each,
    );
    return made;
  }

  #takeOffer(): unknown {
    if (this.#changes.offer?.mayTake) return {};
    const { cluster, namespace } = aWorkload(Date.now());
    const workload = { cluster, namespace, name: 'new-rule', uid: 'new-rule' };
    return { request: { id: 'new-rule', url: 'http://portal.test', workload } };
  }

  /** The text only gets a comment, because nothing here reads Rego. */
  #changeRule({ rule, change }: { rule: string; change: string }): unknown {
    const text = `${this.#policy.text}# ${change} ${rule}\n`;
    this.#savePolicy({ ...this.#policy, text });
    const teamRules = this.#rules.teamRules.flatMap(each => {
      if (each.name !== rule) return [each];
      const changed = { ...each, state: 'counts' as const, needsReview: false };
      return change === 'remove' ? [] : [changed];
    });
    this.#rules = { ...this.#rules, teamRules };
    return this.#rules;
  }

  #savePolicy({ text, tests, version }: PipelinePolicy): PipelinePolicy {
    const { changes } = this.#policy;
    if (version !== this.#policy.version)
      throw new ApiError(409, 'Somebody changed this policy.');
    const teamRules = this.#rules.teamRules.map(each =>
      each.state === 'unknownAuthor'
        ? { ...each, state: 'counts' as const }
        : each,
    );
    this.#rules = { ...this.#rules, teamRules };
    const revision = `sha256:${changes.length + 1}`;
    const at = new Date().toISOString();
    this.#policy = {
      ...this.#policy,
      text,
      tests,
      revision,
      version: `${version}+`,
      changes: [
        { at, author: RITA, revision, policy: text, tests },
        ...changes,
      ],
    };
    return this.#policy;
  }
}

function pageOf<T>(items: readonly T[], query: URLSearchParams) {
  const from = Number(query.get('cursor') ?? 0);
  const next = from + Number(query.get('limit') ?? PAGE);
  return {
    items: items.slice(from, next),
    total: items.length,
    ...(next < items.length && { nextCursor: String(next) }),
  };
}

/** The real client on recorded answers, for tests and for the development mode. */
export class RecordedPortal extends AgentWorkloadsClient {
  readonly #answers: Answers;

  constructor(changes: Changes = {}) {
    const answers = new Answers(changes);
    super({
      discoveryApi: { getBaseUrl: async () => 'http://portal.test' },
      fetchApi: createPageFetch(answers),
    });
    this.#answers = answers;
  }

  /** All requests, oldest first. */
  get asked(): readonly Asked[] {
    return this.#answers.asked;
  }

  /** What pages sent to paths with this end. */
  sent(end: string): unknown[] {
    return this.asked
      .filter(({ method, path }) => method !== 'GET' && path.endsWith(end))
      .map(({ body }) => body);
  }

  /** The queries for the list of workloads. */
  get queries(): Array<Record<string, string>> {
    return this.asked
      .filter(({ method, path }) => method === 'GET' && path === '/workloads')
      .map(({ query }) => Object.fromEntries(query));
  }

  /** If set, the portal answers the next request with this error. */
  set failNext(error: Error) {
    this.#answers.failNext = error;
  }
}
