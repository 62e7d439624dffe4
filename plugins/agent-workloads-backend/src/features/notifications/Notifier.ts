import type { LoggerService } from '@backstage/backend-plugin-api';
import type {
  AgentWorkload,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { stringifyError } from '@backstage/errors';
import type { NotificationService } from '@backstage/plugin-notifications-node';
import type { Members } from '../../core/api/gates/Members';
import type { ArtifactStores } from '../../core/storage/artifacts/ArtifactStores';
import type { Clock } from '../../core/runtime/Clock';
import { Controller } from '../../core/runtime/Controller';
import { isOverdue } from '../../core/domain/gate/deadlines';
import { dossierOf, type Dossier } from '../../core/domain/gate/dossier';
import { sealsOf } from '../../core/domain/seals/WorkloadSeals';
import { fit } from '../../core/domain/text';
import type { StepReport } from '../../core/domain/workload/resultProblems';
import type {
  AttemptKey,
  AttemptRecord,
  History,
} from '../../core/storage/history/History';
import type { Sealer } from '../../core/domain/seals/Sealer';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import type { Portal } from '../../core/execution/Portal';
import { continueNotice } from './continueNotice';
import type { GateWork } from '../../core/domain/portalActions/work';
import { keyOf, refOf } from '../../core/reconciler/keys';
import { RunFiles, type StoredRun } from '../../core/storage/runFiles/RunFiles';
import { archivedRunOf } from '../../core/storage/runFiles/storedRun';
import { continuersAt, decidersAt, mayDecide } from './deciders';
import type { NoticeLog, SentNotice } from './NoticeLog';
import {
  askNotice,
  gateScope,
  nobodyNotice,
  peopleOf,
  personalNotice,
  remindAt,
  scopeOf,
  type Notice,
} from './notices';
import { plainText } from './plainText';
import { resultNotice } from './resultNotice';
import { seriesOf } from './seriesOf';
import { notifyingResults, stepNotice, stepsAfterApproval } from './stepNotice';

export interface NotifierOptions {
  members: Pick<Members, 'usersBehind' | 'namesOf'>;
  notifications: NotificationService;
  log: Pick<NoticeLog, 'about' | 'put' | 'open' | 'prune'>;
  history: Pick<History, 'get' | 'list'>;
  sealer: Sealer;
  clock: Clock;
  logger: LoggerService;
  timeZone: string;
  artifactTimeoutMs: number;
  artifactStores: Pick<ArtifactStores, 'of'>;
  portal?: Pick<Portal, 'requests' | 'work'>;
}

/** The pages of the whole portal wait for its notifications, so few are sent at a time. */
const CONCURRENCY = 2;
const TIMEOUT_MS = 60_000;
/** Older ends are no news, e.g. after an update of the portal. */
const NEWS_MS = 24 * 60 * 60_000;
/** A group without members can get some. */
const LATER_MS = 5 * 60_000;
/** The limits of Backstage's table and of a block in Slack. */
const MAX_TITLE = 255;
const MAX_DESCRIPTION = 3000;

/**
 * Tells people about the gates and runs of one cluster while this replica leads. It compares the archive with what people were
 * told, so nothing gets lost when the process ends. It has its own queue, so no gate waits for it.
 */
export class Notifier {
  readonly #store: ClusterStore;
  readonly #options: NotifierOptions;
  #controller: Controller | undefined;
  #unsubscribe = () => {};
  #failing = false;

  constructor(store: ClusterStore, options: NotifierOptions) {
    this.#store = store;
    this.#options = options;
  }

  start(): void {
    const { workloads } = this.#store;
    const controller = new Controller({
      clock: this.#options.clock,
      concurrency: CONCURRENCY,
      timeoutMs: TIMEOUT_MS,
      isConflict: () => false,
      onError: (_key, error) => this.#complain(error),
      reconcile: (key, signal) => this.#pass(key, signal),
    });
    this.#controller = controller;
    this.#unsubscribe = workloads.onChange(({ metadata }) =>
      controller.enqueue(keyOf(metadata)),
    );
    for (const one of workloads.list())
      if (attemptsWithNews(one, [], this.#options.clock.now()).length > 0)
        controller.enqueue(keyOf(one.metadata));
    controller.start();
    void this.#catchUp(controller);
  }

  async stop(): Promise<void> {
    this.#unsubscribe();
    await this.#controller?.stop();
  }

  /** Workloads can have been deleted while no replica led. */
  async #catchUp(controller: Controller): Promise<void> {
    const { log, clock } = this.#options;
    const { clusterUid } = this.#store;
    try {
      for (const ref of await log.open(clusterUid))
        controller.enqueue(keyOf(ref));
      // Twice as long as needed, because clocks differ.
      await log.prune(clusterUid, before(clock.now(), 2 * NEWS_MS));
    } catch (error) {
      this.#complain(error);
    }
  }

  /** Once, and not for each gate. */
  #complain(error: unknown): void {
    if (this.#failing) return;
    this.#failing = true;
    this.#options.logger.warn(
      `People get no notifications about gates. The portal tries again. Is @backstage/plugin-notifications-backend installed? ${stringifyError(
        error,
      )}`,
      { cluster: this.#store.name },
    );
  }

  async #pass(key: string, signal: AbortSignal): Promise<{ recheckAt?: Date }> {
    const { log, history, clock } = this.#options;
    const { clusterUid, workloads } = this.#store;
    const ref = refOf(key);
    const workload = workloads.get(ref);
    const sent = await log.about(clusterUid, ref);
    const times: number[] = [];
    for (const attempt of attemptsWithNews(workload, sent, clock.now())) {
      const run = await history.get({ clusterUid, ...attempt });
      if (run) times.push(...(await this.#tell(run, sent, signal)));
    }
    return times.length > 0 ? { recheckAt: new Date(Math.min(...times)) } : {};
  }

  /** Returns when to look again. */
  async #tell(
    run: AttemptRecord,
    sent: readonly SentNotice[],
    signal: AbortSignal,
  ): Promise<number[]> {
    const gates = this.#gatesOf(run);
    const times: number[] = [];
    for (const gate of gates) {
      const last = sent.find(({ scope }) => scope === gateScope(gate));
      // The archive learns a little later that somebody removed a workload by force.
      if (gate.state === 'Waiting' && !this.#isThere(run))
        times.push(this.#options.clock.now().getTime() + LATER_MS);
      else if (gate.state === 'Waiting')
        times.push(...(await this.#ask(run, gate, last, signal)));
      // Nobody needs news about it: the pages mark what asked people as read.
      else if (last && last.people.length > 0)
        await this.#remember(run, { ...last, content: 'over', people: [] });
    }
    await this.#askPeople(run, sent, signal);
    const { history, timeZone, portal } = this.#options;
    const approved = gates.filter(({ state }) => state === 'Approved');
    // Early actions have run, however the gate ended.
    const ended =
      gates.find(
        ({ state, proposalDigest }) => state !== 'Waiting' && proposalDigest,
      ) ?? approved[0];
    const work = (ended && (await portal?.work.ofRun(ended.workflowUid))) ?? [];
    if (!run.ended)
      await this.#askToContinue(run, approved, work, sent, signal);
    const result = resultNotice(
      { ...run, work },
      gates,
      timeZone,
      await seriesOf(run, history),
    );
    const last = sent.find(({ scope }) => scope === result?.scope);
    if (result && run.requester && last?.content !== result.content)
      await this.#send(run, result, [run.requester], [], signal);
    times.push(...(await this.#sendStepNotices(run, gates, sent, signal)));
    return times;
  }

  /** Sends the notifications in the result files of an ended run, and reads those files only once. Returns when to retry. */
  async #sendStepNotices(
    run: AttemptRecord,
    gates: readonly WorkloadGate[],
    sent: readonly SentNotice[],
    signal: AbortSignal,
  ): Promise<number[]> {
    const { clock, logger } = this.#options;
    const { workflow, finishedAt = '' } = run;
    const recipient = (run.owner ?? run.requester)?.toLowerCase();
    if (!workflow || !recipient) return [];
    const scope = scopeOf('results', workflow.uid);
    const state = sent.find(one => one.scope === scope)?.content;
    if (state === 'read') return [];
    // An entry with people stays open, so the run is not forgotten if its workload is deleted or runs again.
    const pending = { scope, content: 'pending', people: [recipient] };
    if (!run.ended) {
      if (!state && stepsAfterApproval(run, gates).size > 0)
        await this.#remember(run, pending);
      return [];
    }
    const now = clock.now();
    const isNews = Date.parse(finishedAt) > before(now, NEWS_MS).getTime();
    const artifacts = isNews ? notifyingResults(run, gates) : [];
    if (!state && artifacts.length === 0) return [];
    if (!state) await this.#remember(run, pending);
    const stored = { ...archivedRunOf(run, workflow.uid), artifacts };
    let reports: StepReport[];
    try {
      reports = await this.#filesOf(run, stored, signal).results();
    } catch (error) {
      logger.warn(
        `Failed to read the results of the workload ${
          run.name
        } for notifications, will retry: ${stringifyError(error)}`,
        { cluster: run.cluster, namespace: run.namespace },
      );
      return [now.getTime() + LATER_MS];
    }
    for (const notice of reports.flatMap(one => stepNotice(run, one) ?? []))
      if (sent.every(one => one.scope !== notice.scope))
        await this.#send(run, notice, [recipient], [], signal);
    await this.#remember(run, { scope, content: 'read', people: [] });
    return [];
  }

  #gatesOf({ clusterUid, namespace, workloadUid: uid, status }: AttemptRecord) {
    const workload = { metadata: { namespace, uid } };
    const seals = sealsOf(this.#options.sealer, clusterUid, workload);
    return (status.gates ?? []).flatMap(gate => seals.provenGate(gate) ?? []);
  }

  #isThere({ workloadUid, ...ref }: AttemptRecord): boolean {
    return this.#store.workloads.get(ref)?.metadata.uid === workloadUid;
  }

  async #ask(
    run: AttemptRecord,
    gate: WorkloadGate,
    last: SentNotice | undefined,
    signal: AbortSignal,
  ): Promise<number[]> {
    const { clock, timeZone } = this.#options;
    const now = clock.now();
    // At a deadline, the reconciler acts first. Its change brings another pass.
    if (isOverdue(gate, now)) return [];
    const notice = askNotice(run, gate, {
      content: last?.content,
      now,
      timeZone,
    });
    if (notice) {
      const people = await decidersAt(gate, this.#options.members, now);
      if (people.length === 0) {
        const unmet = nobodyNotice(run, gate, timeZone);
        const { requester } = run;
        if (requester && last?.content !== unmet.content)
          await this.#send(run, unmet, [requester], [requester], signal);
        return [now.getTime() + LATER_MS];
      }
      const dossier = await this.#dossierOf(run, gate, signal);
      await this.#send(run, notice(dossier), people, people, signal);
    }
    const reminder = remindAt(gate);
    return reminder && reminder > now ? [reminder.getTime()] : [];
  }

  /** Tells those on whom somebody counts. The archive does not know it yet, because it changes nothing for the run. */
  async #askPeople(
    run: AttemptRecord,
    sent: readonly SentNotice[],
    signal: AbortSignal,
  ): Promise<void> {
    const { clock, timeZone } = this.#options;
    const now = clock.now();
    const { status } = this.#store.workloads.get(run) ?? {};
    if (!status || !this.#isThere(run) || status.attempt !== run.attempt)
      return;
    const current = { ...run, status };
    for (const gate of this.#gatesOf(current)) {
      const notice = personalNotice(current, gate, timeZone);
      if (
        notice &&
        Date.parse(notice.at) > before(now, NEWS_MS).getTime() &&
        mayDecide(gate, notice.person, now) &&
        sent.every(({ content }) => content !== notice.content)
      )
        await this.#send(current, notice, [notice.person], [], signal);
    }
  }

  async #askToContinue(
    run: AttemptRecord,
    gates: readonly WorkloadGate[],
    work: readonly GateWork[],
    sent: readonly SentNotice[],
    signal: AbortSignal,
  ): Promise<void> {
    for (const gate of gates) {
      const { items = [] } = work.find(one => one.nodeId === gate.nodeId) ?? {};
      const notice = continueNotice(run, gate, items);
      const last = sent.find(({ scope }) => scope === notice?.scope);
      if (!notice || last?.content === notice.content) continue;
      const people = await continuersAt(gate, this.#options.members);
      const all = [...people, ...(run.requester ? [run.requester] : [])];
      if (all.length > 0) await this.#send(run, notice, all, [], signal);
    }
  }

  /** The text is also useful without its proposal. */
  async #dossierOf(
    run: AttemptRecord,
    gate: WorkloadGate,
    signal: AbortSignal,
  ): Promise<Dossier> {
    const stored = archivedRunOf(run, gate.workflowUid);
    const files = this.#filesOf(run, stored, signal);
    return files.dossierOf(gate).catch(() => dossierOf(gate, undefined));
  }

  #filesOf(
    run: AttemptRecord,
    stored: StoredRun,
    signal: AbortSignal,
  ): RunFiles {
    const { artifactStores, portal } = this.#options;
    const { artifactTimeoutMs: timeoutMs } = this.#options;
    const store = artifactStores.of(this.#store, run.namespace);
    return new RunFiles(store, stored, { timeoutMs, signal, portal });
  }

  /** After a crash between the two steps, Backstage gets the notification again, and replaces it because of its scope. */
  async #send(
    run: AttemptRecord,
    { scope, content, payload }: Notice,
    entityRef: string[],
    people: string[],
    signal: AbortSignal,
  ): Promise<void> {
    const { members, notifications } = this.#options;
    const {
      title,
      description = '',
      ...rest
    } = payload(await members.namesOf(peopleOf(run)));
    const sending = notifications.send({
      recipients: { type: 'entity', entityRef },
      payload: {
        ...rest,
        scope,
        title: fit(plainText(title), MAX_TITLE),
        description: fit(plainText(description), MAX_DESCRIPTION),
      },
    });
    await Promise.race([sending, aborted(signal)]);
    this.#failing = false;
    await this.#remember(run, { scope, content, people });
  }

  async #remember(
    { workloadUid, attempt, namespace, name }: AttemptRecord,
    sent: Pick<SentNotice, 'scope' | 'content' | 'people'>,
  ): Promise<void> {
    const { log, clock } = this.#options;
    await log.put(
      this.#store.clusterUid,
      { namespace, name },
      { ...sent, workloadUid, attempt },
      clock.now(),
    );
  }
}

/** The current attempt, if something happened lately, and those whose gates had not ended before. */
function attemptsWithNews(
  workload: AgentWorkload | undefined,
  sent: readonly SentNotice[],
  now: Date,
): Array<Omit<AttemptKey, 'clusterUid'>> {
  const { gates = [], finishedAt, attempt = 1 } = workload?.status ?? {};
  const recent = before(now, NEWS_MS).getTime();
  const isNews = (time: string | undefined) =>
    time !== undefined && Date.parse(time) > recent;
  const current =
    workload &&
    (isNews(finishedAt) ||
      gates.some(gate => gate.state === 'Waiting' || isNews(gate.resolvedAt)))
      ? [{ workloadUid: workload.metadata.uid, attempt }]
      : [];
  const open = sent
    .filter(({ people }) => people.length > 0)
    .map(one => ({ workloadUid: one.workloadUid, attempt: one.attempt }));
  const all = [...current, ...open].map(
    one => [`${one.workloadUid} ${one.attempt}`, one] as const,
  );
  return [...new Map(all).values()];
}

function before(now: Date, ms: number): Date {
  return new Date(now.getTime() - ms);
}

function aborted(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => {
    const abort = () => reject(signal.reason);
    if (signal.aborted) abort();
    signal.addEventListener('abort', abort, { once: true });
  });
}
