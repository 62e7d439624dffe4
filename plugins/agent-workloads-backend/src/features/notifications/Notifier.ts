import type { LoggerService } from '@backstage/backend-plugin-api';
import {
  LABELS,
  type AgentWorkload,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ServiceUnavailableError, stringifyError } from '@backstage/errors';
import type { NotificationService } from '@backstage/plugin-notifications-node';
import {
  buildDossier,
  Controller,
  createWorkloadSeals,
  isOverdue,
  parseQueueKey,
  RunFiles,
  toArchivedRun,
  toQueueKey,
  truncate,
  type ArtifactStores,
  type AttemptKey,
  type AttemptRecord,
  type Clock,
  type ClusterStore,
  type Dossier,
  type ExecutionServices,
  type GateActions,
  type GroupMembership,
  type History,
  type ObjectRef,
  type Sealer,
  type StepReport,
  type StoredRun,
  readAuthors,
} from '../../core';
import { buildContinueNotification } from './buildContinueNotification';
import type { BatchReader, BatchRecord } from '../batches';
import { BATCH_NAME_PREFIX } from './batchNotifications';
import { BatchNotifier } from './BatchNotifier';
import {
  listContinueRecipients,
  listEligibleApprovers,
  canApproverDecide,
} from './recipients';
import type { NotificationStore, SentNotification } from './NotificationStore';
import {
  buildApproverNotification,
  buildAssigneeNotification,
  buildOutdatedNotifications,
  buildNoApproverNotification,
  buildNotificationScope,
  getGateNotificationScope,
  getReminderTime,
  listMentionedUsers,
  type NotificationDraft,
} from './gateNotifications';
import { neutralizeMarkup } from './neutralizeMarkup';
import { buildResultNotification } from './buildResultNotification';
import { findPreviousScheduledRun } from './findPreviousScheduledRun';
import {
  listNotifiableResults,
  buildStepNotification,
  findStepsAfterApproval,
} from './buildStepNotification';

export interface NotifierOptions {
  members: Pick<GroupMembership, 'expandToUsers' | 'loadDisplayNames'>;
  notifications: NotificationService;
  log: Pick<
    NotificationStore,
    'listForWorkload' | 'put' | 'listOpenWorkloads' | 'prune'
  >;
  history: Pick<History, 'get' | 'list'>;
  sealer: Sealer;
  clock: Clock;
  logger: LoggerService;
  artifactTimeoutMs: number;
  artifactStores: Pick<ArtifactStores, 'forNamespace'>;
  execution: Pick<ExecutionServices, 'requests' | 'actionStore'>;
  batches: BatchReader;
}

/** Pages throughout Backstage wait on its notifications backend, so few are sent at a time. */
const CONCURRENCY = 2;
const RESYNC_RETRY_MS = 1_000;
const RECONCILE_TIMEOUT_MS = 60_000;
/** Older events are not notified, e.g. after an upgrade of Backstage. */
const MAX_EVENT_AGE_MS = 24 * 60 * 60_000;
/** An empty group may gain members. */
const RETRY_INTERVAL_MS = 5 * 60_000;
/** The limits of Backstage's notifications table and of a Slack block. */
const MAX_TITLE_LENGTH = 255;
const MAX_DESCRIPTION_LENGTH = 3000;

/**
 * Sends notifications about the gates and runs of one cluster while this replica is the leader. It compares the archive
 * with the sent notifications, so none is lost when the process exits. It has its own queue, so it never delays a gate.
 */
export class Notifier {
  readonly #store: ClusterStore;
  readonly #options: NotifierOptions;
  #controller: Controller | undefined;
  #unsubscribe = () => {};
  #failing = false;
  #cancelResync = () => {};

  constructor(store: ClusterStore, options: NotifierOptions) {
    this.#store = store;
    this.#options = options;
  }

  start(): void {
    const { workloads } = this.#store;
    const controller = new Controller({
      clock: this.#options.clock,
      concurrency: CONCURRENCY,
      timeoutMs: RECONCILE_TIMEOUT_MS,
      onError: (_key, error) => this.#logFailureOnce(error),
      reconcile: (key, signal) => this.#reconcile(key, signal),
    });
    this.#controller = controller;
    const enqueue = ({ metadata }: AgentWorkload) => {
      controller.enqueue(toQueueKey(metadata));
      const batch = metadata.labels?.[LABELS.batch];
      const name = `${BATCH_NAME_PREFIX}${batch}`;
      if (batch) controller.enqueue(toQueueKey({ ...metadata, name }));
    };
    this.#unsubscribe = workloads.onChange(enqueue);
    for (const workload of workloads.list())
      if (
        listAttemptsToNotify(workload, [], this.#options.clock.now()).length > 0
      )
        enqueue(workload);
    controller.start();
    void this.#resync(controller);
  }

  async stop(): Promise<void> {
    this.#unsubscribe();
    this.#cancelResync();
    await this.#controller?.stop();
  }

  /** Workloads may have been deleted while there was no leader. */
  async #resync(controller: Controller): Promise<void> {
    const { log, clock } = this.#options;
    try {
      // This throws if the Lease was won before the cluster's identity was read.
      const { clusterUid } = this.#store;
      for (const ref of await log.listOpenWorkloads(clusterUid))
        controller.enqueue(toQueueKey(ref));
      // Keeps them twice as long as needed, to allow for clock skew.
      await log.prune(
        clusterUid,
        subtractMs(clock.now(), 2 * MAX_EVENT_AGE_MS),
      );
    } catch (error) {
      if (!(error instanceof ServiceUnavailableError))
        this.#logFailureOnce(error);
      else
        this.#cancelResync = clock.schedule(
          () => void this.#resync(controller),
          RESYNC_RETRY_MS,
        );
    }
  }

  /** Logs once per outage, not for each gate. */
  #logFailureOnce(error: unknown): void {
    if (this.#failing) return;
    this.#failing = true;
    this.#options.logger.warn(
      `Failed to send notifications about gates, will retry. Is @backstage/plugin-notifications-backend installed? ${stringifyError(
        error,
      )}`,
      { cluster: this.#store.name },
    );
  }

  async #reconcile(
    key: string,
    signal: AbortSignal,
  ): Promise<{ requeueAt?: Date }> {
    const ref = parseQueueKey(key);
    const times = ref.name.startsWith(BATCH_NAME_PREFIX)
      ? await this.#notifyForBatch(ref, signal)
      : await this.#notifyForWorkload(ref, signal);
    return times.length > 0 ? { requeueAt: new Date(Math.min(...times)) } : {};
  }

  async #notifyForBatch(
    ref: ObjectRef,
    signal: AbortSignal,
  ): Promise<number[]> {
    const { batches, clock, notifications } = this.#options;
    const { name: cluster, clusterUid } = this.#store;
    const id = ref.name.slice(BATCH_NAME_PREFIX.length);
    const batch = await batches.store.get(id);
    // A copied label can name a batch that another key or leader is responsible for.
    const isHere =
      batch?.launch.cluster === cluster &&
      batch.launch.namespace === ref.namespace;
    if (!batches || !isHere) return [];
    return new BatchNotifier(batch, {
      ...this.#options,
      batches,
      clusterUid,
      endedSince: subtractMs(clock.now(), MAX_EVENT_AGE_MS),
      send: async (entityRef, payload) => {
        const recipients = { type: 'entity', entityRef } as const;
        const sending = notifications.send({ recipients, payload });
        await Promise.race([sending, rejectOnAbort(signal)]);
      },
    }).reconcile();
  }

  async #notifyForWorkload(
    ref: ObjectRef,
    signal: AbortSignal,
  ): Promise<number[]> {
    const { batches, log, history, clock } = this.#options;
    const { clusterUid, workloads } = this.#store;
    const workload = workloads.get(ref);
    const member = workload && (await batches.findMembership(workload));
    const sent = await log.listForWorkload(clusterUid, ref);
    const times: number[] = [];
    for (const attempt of listAttemptsToNotify(workload, sent, clock.now())) {
      const run = await history.get({ clusterUid, ...attempt });
      if (!run) continue;
      const batch = this.#workloadExists(run) ? member?.batch : undefined;
      times.push(...(await this.#notifyForAttempt(run, batch, sent, signal)));
    }
    return times;
  }

  /** Returns the times at which to reconcile again. */
  async #notifyForAttempt(
    run: AttemptRecord,
    batch: BatchRecord | undefined,
    sent: readonly SentNotification[],
    signal: AbortSignal,
  ): Promise<number[]> {
    const gates = this.#getVerifiedGates(run);
    const times: number[] = [];
    for (const gate of gates) {
      const last = sent.find(
        ({ scope }) => scope === getGateNotificationScope(gate, run),
      );
      // The archive only learns a little later that a workload was force-deleted.
      if (gate.state === 'Waiting' && !this.#workloadExists(run))
        times.push(this.#options.clock.now().getTime() + RETRY_INTERVAL_MS);
      else if (gate.state === 'Waiting')
        times.push(
          ...(await this.#notifyApprovers(run, gate, { batch, last }, signal)),
        );
      // No follow-up is needed: the UI marks the approval notification as read.
      else if (last && last.people.length > 0)
        await this.#recordSent(run, { ...last, content: 'over', people: [] });
    }
    await this.#notifyIndividuals(run, sent, signal);
    const { history, execution } = this.#options;
    const approved = gates.filter(({ state }) => state === 'Approved');
    // Early actions have run, however the gate ended.
    const ended =
      gates.find(
        ({ state, proposalDigest }) => state !== 'Waiting' && proposalDigest,
      ) ?? approved[0];
    const gateActions =
      (ended && (await execution.actionStore.listByRun(ended.workflowUid))) ??
      [];
    if (!run.ended)
      await this.#notifyPausedActions(run, approved, gateActions, sent, signal);
    const result = buildResultNotification(
      { ...run, gateActions },
      gates,
      await findPreviousScheduledRun(run, history),
    );
    const last = sent.find(({ scope }) => scope === result?.scope);
    const { requester } = run;
    // The creator of a batch gets one notification for all its results.
    if (requester && requester !== batch?.createdBy)
      if (result && last?.content !== result.content)
        await this.#send(run, result, [requester], [], signal);
    times.push(
      ...(await this.#sendStepNotifications(run, gates, sent, signal)),
    );
    return times;
  }

  /** Sends the notifications in the result files of an ended run, and reads those files only once. Returns when to retry. */
  async #sendStepNotifications(
    run: AttemptRecord,
    gates: readonly WorkloadGate[],
    sent: readonly SentNotification[],
    signal: AbortSignal,
  ): Promise<number[]> {
    const { clock, logger } = this.#options;
    const { workflow, finishedAt = '' } = run;
    const recipient = (run.owner ?? run.requester)?.toLowerCase();
    if (!workflow || !recipient) return [];
    const scope = buildNotificationScope('results', workflow.uid);
    const state = sent.find(entry => entry.scope === scope)?.content;
    if (state === 'read') return [];
    // An entry with people stays open, so the run is not forgotten if its workload is deleted or runs again.
    const pending = { scope, content: 'pending', people: [recipient] };
    if (!run.ended) {
      if (!state && findStepsAfterApproval(run, gates).size > 0)
        await this.#recordSent(run, pending);
      return [];
    }
    const now = clock.now();
    const isRecent =
      Date.parse(finishedAt) > subtractMs(now, MAX_EVENT_AGE_MS).getTime();
    const artifacts = isRecent ? listNotifiableResults(run, gates) : [];
    if (!state && artifacts.length === 0) return [];
    if (!state) await this.#recordSent(run, pending);
    const stored = { ...toArchivedRun(run, workflow.uid), artifacts };
    let reports: StepReport[];
    try {
      reports = await this.#openRunFiles(run, stored, signal).readResults();
    } catch (error) {
      logger.warn(
        `Failed to read the results of the workload ${
          run.name
        } for notifications, will retry: ${stringifyError(error)}`,
        { cluster: run.cluster, namespace: run.namespace },
      );
      return [now.getTime() + RETRY_INTERVAL_MS];
    }
    for (const draft of reports.flatMap(
      report => buildStepNotification(run, report) ?? [],
    ))
      if (sent.every(entry => entry.scope !== draft.scope))
        await this.#send(run, draft, [recipient], [], signal);
    await this.#recordSent(run, { scope, content: 'read', people: [] });
    return [];
  }

  #getVerifiedGates({
    clusterUid,
    namespace,
    workloadUid: uid,
    status,
  }: AttemptRecord) {
    const workload = { metadata: { namespace, uid } };
    const seals = createWorkloadSeals(
      this.#options.sealer,
      clusterUid,
      workload,
    );
    return (status.gates ?? []).flatMap(
      gate => seals.getTrustedGate(gate) ?? [],
    );
  }

  #workloadExists({ workloadUid, ...ref }: AttemptRecord): boolean {
    return this.#store.workloads.get(ref)?.metadata.uid === workloadUid;
  }

  async #notifyApprovers(
    run: AttemptRecord,
    gate: WorkloadGate,
    { batch, last }: { batch?: BatchRecord; last?: SentNotification },
    signal: AbortSignal,
  ): Promise<number[]> {
    const { clock } = this.#options;
    const now = clock.now();
    // At a deadline, the workload's reconciler acts first, and its update triggers another reconcile here.
    if (isOverdue(gate, now)) return [];
    const buildDraft = buildApproverNotification(run, gate, {
      content: last?.content,
      now,
    });
    if (buildDraft) {
      const people = await listEligibleApprovers(
        gate,
        this.#options.members,
        now,
        readAuthors(this.#store.workloads.get(run)?.metadata ?? {}),
      );
      if (people.length === 0) {
        const unmet = buildNoApproverNotification(run, gate, now);
        const { requester } = run;
        if (requester && last?.content !== unmet.content)
          await this.#send(run, unmet, [requester], [requester], signal);
        return [now.getTime() + RETRY_INTERVAL_MS];
      }
      if (batch) return [];
      const dossier = await this.#loadDossier(run, gate, signal);
      await this.#send(run, buildDraft(dossier), people, people, signal);
    }
    const reminder = getReminderTime(gate);
    return reminder && reminder > now ? [reminder.getTime()] : [];
  }

  /**
   * Notifies assignees, and approvers who must approve again. Reads the live workload, because neither affects the run,
   * so the archive may not have it yet.
   */
  async #notifyIndividuals(
    run: AttemptRecord,
    sent: readonly SentNotification[],
    signal: AbortSignal,
  ): Promise<void> {
    const { clock } = this.#options;
    const now = clock.now();
    const { status } = this.#store.workloads.get(run) ?? {};
    if (!status || !this.#workloadExists(run) || status.attempt !== run.attempt)
      return;
    const current = { ...run, status };
    for (const gate of this.#getVerifiedGates(current)) {
      const drafts = [
        buildAssigneeNotification(current, gate, now),
        ...buildOutdatedNotifications(current, gate, now),
      ];
      for (const draft of drafts)
        if (
          draft &&
          Date.parse(draft.at) > subtractMs(now, MAX_EVENT_AGE_MS).getTime() &&
          canApproverDecide(gate, draft.person, now) &&
          sent.every(({ content }) => content !== draft.content)
        )
          await this.#send(current, draft, [draft.person], [], signal);
    }
  }

  async #notifyPausedActions(
    run: AttemptRecord,
    gates: readonly WorkloadGate[],
    gateActions: readonly GateActions[],
    sent: readonly SentNotification[],
    signal: AbortSignal,
  ): Promise<void> {
    for (const gate of gates) {
      const { items = [] } =
        gateActions.find(actions => actions.nodeId === gate.nodeId) ?? {};
      const draft = buildContinueNotification(run, gate, items);
      const last = sent.find(({ scope }) => scope === draft?.scope);
      if (!draft || last?.content === draft.content) continue;
      const people = await listContinueRecipients(gate, this.#options.members);
      const all = [...people, ...(run.requester ? [run.requester] : [])];
      if (all.length > 0) await this.#send(run, draft, all, [], signal);
    }
  }

  /** Falls back to a dossier without the proposal, because the notification is still useful. */
  async #loadDossier(
    run: AttemptRecord,
    gate: WorkloadGate,
    signal: AbortSignal,
  ): Promise<Dossier> {
    const stored = toArchivedRun(run, gate.workflowUid);
    const files = this.#openRunFiles(run, stored, signal);
    return files.loadDossier(gate).catch(() => buildDossier(gate, undefined));
  }

  #openRunFiles(
    run: AttemptRecord,
    stored: StoredRun,
    signal: AbortSignal,
  ): RunFiles {
    const { artifactStores, execution } = this.#options;
    const { artifactTimeoutMs: timeoutMs } = this.#options;
    const store = artifactStores.forNamespace(this.#store, run.namespace);
    return new RunFiles(store, stored, { timeoutMs, signal, execution });
  }

  /**
   * After a crash between sending and recording, the notification is sent again, and Backstage replaces it by its
   * scope.
   */
  async #send(
    run: AttemptRecord,
    { scope, content, payload }: NotificationDraft,
    entityRef: string[],
    people: string[],
    signal: AbortSignal,
  ): Promise<void> {
    const { members, notifications } = this.#options;
    const {
      title,
      description = '',
      ...rest
    } = payload(await members.loadDisplayNames(listMentionedUsers(run)));
    const sending = notifications.send({
      recipients: { type: 'entity', entityRef },
      payload: {
        ...rest,
        scope,
        title: truncate(neutralizeMarkup(title), MAX_TITLE_LENGTH),
        description: truncate(
          neutralizeMarkup(description),
          MAX_DESCRIPTION_LENGTH,
        ),
      },
    });
    await Promise.race([sending, rejectOnAbort(signal)]);
    this.#failing = false;
    await this.#recordSent(run, { scope, content, people });
  }

  async #recordSent(
    { workloadUid, attempt, namespace, name }: AttemptRecord,
    sent: Pick<SentNotification, 'scope' | 'content' | 'people'>,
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

/** The current attempt if it has recent activity, and attempts whose gates were last recorded as open. */
function listAttemptsToNotify(
  workload: AgentWorkload | undefined,
  sent: readonly SentNotification[],
  now: Date,
): Array<Omit<AttemptKey, 'clusterUid'>> {
  const { gates = [], finishedAt, attempt = 1 } = workload?.status ?? {};
  const recent = subtractMs(now, MAX_EVENT_AGE_MS).getTime();
  const isRecent = (time: string | undefined) =>
    time !== undefined && Date.parse(time) > recent;
  const current =
    workload &&
    (isRecent(finishedAt) ||
      gates.some(gate => gate.state === 'Waiting' || isRecent(gate.resolvedAt)))
      ? [{ workloadUid: workload.metadata.uid, attempt }]
      : [];
  const open = sent
    .filter(({ people }) => people.length > 0)
    .map(entry => ({ workloadUid: entry.workloadUid, attempt: entry.attempt }));
  const all = [...current, ...open].map(
    key => [`${key.workloadUid} ${key.attempt}`, key] as const,
  );
  return [...new Map(all).values()];
}

function subtractMs(now: Date, ms: number): Date {
  return new Date(now.getTime() - ms);
}

function rejectOnAbort(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => {
    const abort = () => reject(signal.reason);
    if (signal.aborted) abort();
    signal.addEventListener('abort', abort, { once: true });
  });
}
