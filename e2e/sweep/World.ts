import {
  type AgentWorkload,
  ANNOTATIONS,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { NotificationService } from '@backstage/plugin-notifications-node';
import {
  aConnectedNamespace,
  aConnection,
  advanceWorkflow,
  connectByPattern,
  type ConnectionPattern,
  FakeClock,
  InMemoryArtifactStore,
  InMemoryClusterStore,
  READ_ONLY,
  type TestBackendOptions,
  type Workflow,
} from './backend';
import {
  ACTIONS,
  APPROVERS,
  AUTHORS,
  CONNECTED,
  OPERATOR,
  SETTINGS,
  START_RULE,
} from './backstage';
import { Database } from './Database';
import type { Event, Happening, Vote } from './events';
import { getAttempt, Jobs } from './Jobs';
import { NAMESPACE, NEIGHBOR, toRunName } from './namespaces';
import { Network } from './Network';
import {
  aPipeline,
  listEnvironmentManifests,
  listTasks,
  PIPELINES,
  VERSION,
} from './manifests';
import { ProvisionedObjects } from './ProvisionedObjects';
import { Replica } from './Replica';
import type { Story } from './stories';
import { Team } from './Team';

const START = '2026-11-23T12:00:00Z';
const START_MS = Date.parse(START);
/** How long a slow step and a scaffolder task take. */
const WORK_MS = 1_500;

/** What a story calls a run: the name of a team's Workflow, the target in a batch, and otherwise the objective up to a colon. */
export const getRunName = ({ spec }: AgentWorkload): string =>
  (spec.orchestration.workflowRef &&
    toRunName(spec.orchestration.workflowRef.name)) ??
  spec.orchestration.parameters?.component?.replace(/.*\//, '') ??
  spec.objective.replace(/:.*/, '');

export interface ConnectionChange {
  approvers?: string[];
  approvalRules?: [];
}

interface DecidedGate {
  name: string;
  attempt: number;
  decisions?: ReadonlyArray<Pick<Vote, 'by' | 'decision' | 'comment'>>;
}

export const listVotes = (
  workload: AgentWorkload,
  gates: readonly DecidedGate[] = workload.status?.gates ?? [],
): Vote[] =>
  gates.flatMap(({ name: gate, attempt, decisions = [] }) =>
    decisions.map(({ by, decision, comment }) => ({
      run: getRunName(workload),
      gate,
      attempt,
      decision,
      comment,
      by: by.replace(/.*\//, ''),
    })),
  );

/** Everything that outlives a replica. It records what happens there, and knows nothing of the backend's insides. */
export class World {
  readonly events: Event[] = [];
  /** Only for the person who reads a replay. */
  readonly notes: Array<{
    call: number;
    time: number;
    what: string | Happening;
  }> = [];
  readonly replicas: Replica[] = [];
  readonly backups: Array<{ call: number; time: number; content: Buffer }> = [];
  readonly network: Network = new Network({
    time: () => this.time,
    length: () => this.events.length,
  });
  /** Called at the moment when the cluster stores a stop. */
  onStopped: (() => Promise<void>) | undefined;
  /** Set once a fault has struck. It ends when the backend has had the time to recover. */
  recovery: Promise<void> | undefined;
  readonly database: Database;
  readonly clock = new FakeClock(START);
  readonly cluster = new InMemoryClusterStore({ now: () => this.clock.now() });
  readonly connection = aConnection(this.cluster);
  readonly objects = new ProvisionedObjects(this.cluster, this.clock);
  /** The last state of each workload by its uid, also after its deletion. */
  readonly workloads = new Map<string, AgentWorkload>();
  /** What the next replica starts with. */
  settings: TestBackendOptions = SETTINGS;
  readonly bucket = new InMemoryArtifactStore();
  readonly team = new Team(this);
  readonly jobs = new Jobs(this);
  readonly notifications: NotificationService = {
    send: async ({ recipients, payload: { title, scope } }) =>
      this.record({
        kind: 'notified',
        title,
        scope,
        recipients:
          'entityRef' in recipients ? [recipients.entityRef].flat() : [],
      }),
  };
  readonly scaffolder = {
    list: async () => ({ actions: ACTIONS }),
    invoke: async ({
      input,
    }: {
      input: { key?: string; amount?: number; values?: { key: string } };
    }) => {
      const [run = '', action = ''] =
        (input.values ?? input).key?.split('/') ?? [];
      this.record({ kind: 'executed', run, action, amount: input.amount });
      if (action === this.story.unclearAction)
        throw new Error('The connection was reset');
      return { output: { taskId: `${this.time + WORK_MS}` } };
    },
    getTask: async ({ taskId: end }: { taskId: string }) => ({
      status: this.time < Number(end) ? 'processing' : 'completed',
    }),
  };

  constructor(
    readonly story: Story,
    content: Buffer,
  ) {
    this.database = new Database(this.network, content);
    if (story.isConnected) this.#connect();
    else this.#install(NAMESPACE);
    if (story.hasAdmin) {
      this.cluster.namespaces.push(NEIGHBOR);
      this.#install(NEIGHBOR);
    }
    this.#recordChanges();
    this.#receiveWebhooks();
    void this.#runArgo();
  }

  get time(): number {
    return this.clock.now().getTime() - START_MS;
  }

  /** Resuming is a read and a conditional write of the Workflow, so it is on its way from the read on. */
  get resumeSentAt(): number | undefined {
    const cause = this.network.current?.call?.cause;
    return cause?.label.startsWith('cluster readWorkflow')
      ? cause.sentAt
      : undefined;
  }

  record(
    happening: Happening,
    sentAt = this.network.current?.call?.sentAt,
  ): void {
    const { events, time } = this;
    const replica = this.network.current?.host.name;
    events.push({
      ...happening,
      time,
      replica,
      sentAt: sentAt ?? events.length,
    });
    this.note(happening);
    if (happening.kind === 'stopped') void this.onStopped?.();
  }

  note(what: string | Happening): void {
    this.notes.push({ call: this.network.calls.length, time: this.time, what });
  }

  sleep(ms: number): Promise<void> {
    return new Promise(resolve => this.clock.schedule(resolve, ms));
  }

  /** A stop of another pipeline is no event, so it excuses nothing. */
  isCoveredBy({ pipeline }: { pipeline?: string }): boolean {
    return [undefined, this.story.pipeline, this.story.calls].includes(
      pipeline,
    );
  }

  isDeleted({ metadata }: AgentWorkload): boolean {
    return !this.cluster.workloads.get(metadata);
  }

  restore(backup: number): void {
    const { content, time = 0 } = this.backups[backup] ?? {};
    if (!content) throw new Error('The story has not taken this backup yet');
    this.database.restore(content);
    this.record({ kind: 'restored', isEmpty: backup === 0, backupTime: time });
  }

  startReplica(): Replica {
    const replica = new Replica('ABCDEF'.charAt(this.replicas.length), this);
    this.replicas.push(replica);
    return replica;
  }

  /** Lets time pass until `work` ends. Returns undefined if that takes longer than `limitMs`. */
  async run<T>(work: Promise<T>, limitMs: number): Promise<T | undefined> {
    let isOver = false;
    const result = Promise.race([
      work,
      this.sleep(limitMs).then(() => undefined),
    ]);
    void result.catch(() => {}).then(() => (isOver = true));
    for (;;) {
      await this.network.drain();
      if (isOver) return result;
      await this.clock.advance(this.clock.pending()[0] ?? 0);
    }
  }

  /** Sets the entry of `connectedNamespaces`, or its pattern, with these changes to the story's. Undefined removes it. */
  setConnection(changed: ConnectionChange | undefined): void {
    const { cluster, story } = this;
    const { pipeline, variant, hasOperators } = story;
    const parameters = variant ? [VERSION.name] : [];
    const withAuthors = <T extends { approvers: string[] }>(terms: T): T =>
      variant || hasOperators
        ? { ...terms, approvers: [...terms.approvers, ...AUTHORS] }
        : terms;
    const connection = withAuthors({
      ...CONNECTED,
      ...(variant && {
        unknownRequester: 'twoApprovers' as const,
        showAllRuns: true,
      }),
      templates: pipeline ? [{ name: pipeline, parameters }] : [],
      requiredApprovals: story.approvals ?? 1,
      approvalRules: story.job?.hasStartRule ? [withAuthors(START_RULE)] : [],
      ...(story.hasReadOnlyTime && { showAllRuns: true }),
      ...(hasOperators && {
        showAllRuns: true,
        operators: [`user:default/${OPERATOR}`],
      }),
      ...changed,
    });
    const [pattern] = cluster.patterns;
    if (pattern && changed) {
      const { namespace } = pattern;
      cluster.patterns[0] = { ...pattern, ...connection, namespace };
      this.setNamespaceOwner(CONNECTED.owner);
      return;
    }
    this.settings = {
      ...SETTINGS,
      config: { connectedNamespaces: changed ? [connection] : [] },
    };
    if (changed)
      cluster.connections.set(NAMESPACE, aConnectedNamespace(connection));
    else cluster.connections.delete(NAMESPACE);
  }

  setReadOnly(): void {
    const entry = {
      namespace: NAMESPACE,
      owner: CONNECTED.owner,
      readOnly: true,
    };
    this.settings = { ...SETTINGS, config: { connectedNamespaces: [entry] } };
    this.cluster.connections.set(
      NAMESPACE,
      aConnectedNamespace({ ...entry, ...READ_ONLY }),
    );
  }

  /** Edits the Namespace that the story's pattern matches. Without an owner, it loses its label. */
  setNamespaceOwner(owner: string | undefined): void {
    const { cluster } = this;
    const [pattern] = cluster.patterns;
    const connection =
      pattern &&
      connectByPattern(pattern, {
        name: NAMESPACE,
        ...(owner && {
          labels: { [LABELS.connected]: 'true' },
          annotations: { [ANNOTATIONS.owner]: owner },
        }),
      });
    if (connection) cluster.connect(connection);
    else cluster.disconnect(NAMESPACE);
  }

  #addPattern(): void {
    const { cluster, story } = this;
    const pattern: ConnectionPattern = {
      ...aConnectedNamespace(CONNECTED),
      namespace: `${NAMESPACE}*`,
      label: { key: LABELS.connected },
      excludedNamespaces: [],
      approvers: ['{owner}'],
      requiredApprovals: story.approvals ?? 1,
      templates: [{ name: '*', parameters: [] }],
    };
    cluster.patterns.push(pattern);
    this.settings = { ...SETTINGS, config: {} };
    this.setNamespaceOwner(APPROVERS);
  }

  #connect(): void {
    const { objects, story } = this;
    if (story.hasPattern) this.#addPattern();
    if (!story.hasPattern || story.job) this.setConnection({});
    for (const name of [story.pipeline, story.calls])
      if (name) objects.put(aPipeline(story, { namespace: NAMESPACE, name }));
  }

  #install(namespace: string): void {
    const { objects, story } = this;
    for (const manifest of listEnvironmentManifests(namespace))
      objects.put(manifest);
    for (const name of PIPELINES)
      objects.put(aPipeline(story, { namespace, name }));
  }

  /** Once a second, between the backend's polls. */
  async #runArgo(): Promise<void> {
    for (await this.sleep(500); ; await this.sleep(1000)) {
      this.team.advance();
      // Kubernetes collects the Workflows of a deleted workload.
      for (const workflow of this.cluster.workflows.list())
        if (this.isDeleted(this.#getOwner(workflow)))
          this.cluster.remove('Workflow', workflow.metadata);
        else if (!workflow.status?.finishedAt) this.#advance(workflow);
    }
  }

  #advance(workflow: Workflow): void {
    const { cluster, bucket, story, clock } = this;
    const owner = this.#getOwner(workflow);
    if (story.job) {
      const next = this.jobs.advance(workflow, getRunName(owner));
      if (JSON.stringify(next) !== JSON.stringify(workflow)) cluster.put(next);
      return;
    }
    const { name: pipeline } = owner.spec.orchestration.workflowTemplateRef;
    const { namespace } = owner.metadata;
    const slow = story.tasks.filter(({ name, isSlow }) => {
      const node =
        workflow.status?.nodes?.[`${workflow.metadata.name}-${name}`];
      return (
        isSlow &&
        clock.now().getTime() - Date.parse(node?.startedAt ?? '') > WORK_MS
      );
    });
    const next = advanceWorkflow(workflow, {
      tasks: listTasks(story, pipeline),
      spec:
        workflow.status?.storedWorkflowTemplateSpec ??
        cluster.templates.get({ namespace, name: pipeline })?.spec ??
        {},
      now: clock.now().toISOString().replace(/\.\d+/, ''),
      ends: Object.fromEntries(slow.map(({ name }) => [name, 'Succeeded'])),
      proposalKey(step) {
        const { uid, name } = owner.metadata;
        const key = `runs/${namespace}/${uid}/${name}/${workflow.metadata.uid}/${step}/proposal.json`;
        const actions = story.propose?.(getRunName(owner)) ?? [];
        bucket.put('artifacts', key, JSON.stringify({ actions }));
        return key;
      },
    });
    // The backend finds a duration through the node's template.
    for (const node of Object.values(next.status?.nodes ?? {}))
      if (node.type === 'Suspend') node.templateName = 'gate';
    if (JSON.stringify(next) !== JSON.stringify(workflow)) cluster.put(next);
  }

  #getOwner({ metadata }: Workflow): AgentWorkload {
    const owner = this.workloads.get(metadata.ownerReferences?.[0]?.uid ?? '');
    if (!owner) throw new Error(`${metadata.name} has no workload`);
    return owner;
  }

  /** Compares stored objects, so it doesn't matter which call has changed them. */
  #recordChanges(): void {
    const { cluster, connection } = this;
    const seen = new Set<string>();
    const once = (id: unknown, happening: Happening, sentAt?: number) => {
      const key = JSON.stringify([id, happening]);
      if (!seen.has(key)) this.record(happening, sentAt);
      seen.add(key);
    };
    cluster.workloads.onChange((workload, isDeleted) => {
      this.workloads.set(workload.metadata.uid, workload);
      if (isDeleted)
        this.record({ kind: 'removed', run: getRunName(workload) });
      once(workload.metadata.uid, {
        kind: workload.spec.orchestration.workflowRef ? 'recorded' : 'launched',
        run: getRunName(workload),
      });
      // An emergency stop makes such a request too, in Linus's name.
      if (workload.status?.stopRequest?.by === 'user:default/ada')
        once(workload.metadata.uid, {
          kind: 'runStopped',
          run: getRunName(workload),
        });
      listVotes(workload).forEach((vote, index, all) => {
        const place = all
          .slice(0, index)
          .filter(
            ({ gate, attempt }) =>
              gate === vote.gate && attempt === vote.attempt,
          ).length;
        once(place, { kind: 'voted', ...vote });
      });
    });
    cluster.workflows.onChange(workflow => {
      const { metadata, status } = workflow;
      const run = getRunName(this.#getOwner(workflow));
      const attempt = getAttempt(workflow);
      once(metadata.uid, { kind: 'started', run, attempt });
      this.jobs.recordLift(workflow, run);
      for (const { type, phase, displayName: gate = '' } of Object.values(
        status?.nodes ?? {},
      ))
        if (type === 'Suspend' && phase === 'Succeeded')
          once(metadata.uid, { kind: 'resumed', run, gate }, this.resumeSentAt);
      if (status?.finishedAt)
        once([metadata.uid, attempt], { kind: 'finished', run });
    });
    const { stopNote } = connection;
    const write = stopNote.write.bind(stopNote);
    stopNote.write = async (text, version) => {
      const isWritten = await write(text, version);
      for (const { id, scope, releasedAt } of isWritten
        ? JSON.parse(text).stops
        : [])
        if (this.isCoveredBy(scope))
          once(id, { kind: releasedAt ? 'released' : 'stopped' });
      return isWritten;
    };
  }

  /** The backend sends webhooks with the global `fetch`, right after a reply from the database. */
  #receiveWebhooks(): void {
    const { network } = this;
    globalThis.fetch = async (_url, init) => {
      const { host } = network.current ?? {};
      if (!host) throw new Error("The sweep can't tell who sends this webhook");
      const { data: approval } = JSON.parse(`${init?.body}`);
      return network.call(host, { label: 'webhook', kind: 'write' }, () => {
        this.record({ kind: 'webhook', run: approval.title, approval });
        return new Response(null, { status: 204 });
      });
    };
  }
}
