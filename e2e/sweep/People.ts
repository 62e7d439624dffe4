import {
  isFinalPhase,
  type AgentWorkload,
  type Approval,
  type ApprovalReceipt,
  type Batch,
  type DecidedGate,
  type EmergencyStop,
  type GateDossier,
  type PipelinePolicy,
  type ProposedAction,
  type RequestResult,
  type RevocationResult,
  type RunAgainRequest,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { APPROVERS, AUTHOR, OPERATOR, WEBHOOKS } from './backstage';
import type { Ending, Vote } from './events';
import { getNamespace, NAMESPACE } from './namespaces';
import { toPolicyText, type Policy } from './policies';
import type { HttpRequest, HttpResponse, Replica } from './Replica';
import { getRunName, listVotes, type World } from './World';

const PLACE = { cluster: 'embedded', namespace: NAMESPACE };
const TIMEOUT_MS = 5_000;
const MAX_TRIES = 10;
const WEBHOOK_WAIT_SECONDS = 60;
const CLEANUP_WAIT_SECONDS = 40;

export const getPath = ({ metadata }: AgentWorkload) =>
  `/workloads/embedded/${metadata.namespace}/${metadata.name}`;

/** A workload that was stopped before its start stays Pending. One that was sent back is Failed until its next attempt. */
const hasEnded = ({ status }: AgentWorkload) =>
  (isFinalPhase(status?.phase) &&
    !status?.runRequests?.some(
      ({ attempt }) => attempt > (status.attempt ?? 1),
    )) ||
  (status?.phase === 'Pending' &&
    status.conditions?.some(({ reason }) => reason === 'Stopped'));

/** The users and clients of the stories. They act only through the API, and watch the cluster to know when. */
export class People {
  readonly #world: World;
  readonly #replica: Replica | undefined;
  readonly #submitted = new Map<string, { path: string; body: object }>();
  #lastStop: EmergencyStop | undefined;

  /** Without `replica`, or after its end, a load balancer picks the oldest one that runs. */
  constructor(world: World, replica?: Replica) {
    this.#world = world;
    this.#replica = replica;
  }

  wait(seconds: number): Promise<void> {
    return this.#world.sleep(seconds * 1000);
  }

  backUp(): void {
    const { backups, database, network, time } = this.#world;
    backups.push({
      call: network.calls.length,
      time,
      content: database.backUp(),
    });
  }

  async launch(
    run: string,
    approval: object = {},
    parameters?: Record<string, string>,
  ): Promise<void> {
    await this.#submit(run, '/workloads', {
      ...PLACE,
      namespace: getNamespace(run),
      name: run,
      objective: run,
      pipeline: { name: 'agent' },
      parameters,
      approval: { approvers: [APPROVERS], ...approval },
    });
  }

  /** Repeats the call until every target is launched. */
  async launchBatch(runs: string[]): Promise<void> {
    const body = {
      launch: { ...PLACE, objective: 'Upgrade', pipeline: { name: 'change' } },
      targets: runs.map(run => `component:default/${run}`),
    };
    const request = { method: 'POST', path: '/batches', by: 'ada' } as const;
    // Documented loss: after a restore, the batch is gone, even during this call.
    const launch = () =>
      this.send<Batch>({ ...request, key: 'the-batch', body }, [404]);
    let batch = await launch();
    while (runs.some(run => !this.#find(run))) {
      await this.wait(1);
      const path = `/batches/${batch.body.id}/retry`;
      if (batch.body.targets?.some(({ state }) => state === 'Refused'))
        await this.send({ ...request, path }, [404]);
      batch = await launch();
    }
  }

  /** Asks for approval, and returns the request's id. */
  async ask(
    run: string,
    actions: ProposedAction[],
    terms: object = { webhook: `${WEBHOOKS}/approvals` },
  ): Promise<string> {
    const { id } = await this.#submit<ApprovalReceipt>(run, '/approvals', {
      namespace: getNamespace(run),
      title: run,
      actions,
      approvers: [APPROVERS],
      ...terms,
    });
    return id;
  }

  /** Polls like the example clients, and then waits for the last webhook. */
  async awaitAnswer(run: string, id: string): Promise<void> {
    const world = this.#world;
    for (let isEnded = false; !isEnded;) {
      const sentAt = world.events.length;
      // A replica whose cache lags doesn't know the request yet.
      const { status, body } = await this.#get<Approval>(
        `/approvals/${id}?wait=3`,
        [404],
      );
      if (status === 200)
        world.record({ kind: 'answered', run, approval: body }, sentAt);
      else await this.wait(1);
      isEnded = body.isEnded;
    }
    const isDelivered = () =>
      world.events.some(
        event =>
          event.kind === 'webhook' &&
          event.run === run &&
          event.approval.isEnded,
      );
    for (
      let waited = 0;
      !isDelivered() && waited < WEBHOOK_WAIT_SECONDS;
      waited += 1
    )
      await this.wait(1);
  }

  /** Sends a launch or a request again, with its key. */
  async repeat(run: string): Promise<void> {
    const call = this.#submitted.get(run);
    if (!call) throw new Error(`Nobody has submitted ${run}`);
    // Documented loss: a restore forgets the keys of newer requests, and of launches that were removed since.
    const isLost = this.#world.events.some(
      event =>
        event.kind === 'restored' &&
        (event.isEmpty || call.path === '/workloads'),
    );
    if (!isLost) await this.#submit(run, call.path, call.body);
  }

  /** Waits for the cleanup. If it doesn't come, the checker says so. */
  async untilRemoved(): Promise<void> {
    const world = this.#world;
    const isLeft = (run: string) => !world.isDeleted(this.#require(run));
    for (
      let waited = 0;
      world.story.removable?.some(isLeft) && waited < CLEANUP_WAIT_SECONDS;
      waited += 1
    )
      await this.wait(1);
  }

  /** Reads the answer to a request once. */
  async readAnswer(run: string): Promise<void> {
    const sentAt = this.#world.events.length;
    const { name } = this.#require(run).metadata;
    const { status, body } = await this.#get<Approval>(
      `/approvals/${name}`,
      [404],
    );
    if (status === 200)
      this.#world.record({ kind: 'answered', run, approval: body }, sentAt);
  }

  async withdrawRequest(run: string): Promise<void> {
    const path = `/approvals/${this.#require(run).metadata.name}`;
    this.#world.record({ kind: 'revoking', run });
    const { body } = await this.send<Approval>({
      method: 'DELETE',
      path,
      by: 'ada',
    });
    if (body.state === 'Failed') this.#world.record({ kind: 'revoked', run });
  }

  /** Revokes approvals that the last stop holds. Somebody else may have released that stop. */
  async revoke(
    runs: string[],
    which: 'selected' | 'notReceived',
  ): Promise<void> {
    const ids = runs.map(run => this.#require(run).metadata.name);
    for (const run of runs) this.#world.record({ kind: 'revoking', run });
    const { body } = await this.send<RevocationResult>(
      {
        method: 'POST',
        path: `/emergency-stops/${this.#lastStop?.id}/revocations`,
        by: 'linus',
        body: which === 'selected' ? { ids } : { allNotReceived: true },
      },
      [409],
    );
    if (body.revoked >= runs.length)
      for (const run of runs) this.#world.record({ kind: 'revoked', run });
  }

  async savePolicy(policy: Policy): Promise<void> {
    const { pipeline = 'agent' } = this.#world.story;
    const path = `/pipelines/embedded/${NAMESPACE}/${pipeline}/policy`;
    const text = toPolicyText(policy);
    this.#world.record({ kind: 'savingPolicy', policy });
    for (let status = 0; status !== 200;) {
      const { version } = (await this.#get<PipelinePolicy>(path)).body;
      const body = { text, tests: '', version };
      ({ status } = await this.send(
        { method: 'PUT', path, by: 'linus', body },
        [409],
      ));
    }
    this.#world.record({ kind: 'policySaved', policy });
  }

  /** Waits until the gate needs a person. Returns undefined if it never will. */
  async untilOpen(run: string, name = 'gate', attempt = 1) {
    for (; ; await this.wait(1)) {
      const workload = this.#find(run);
      const gate = workload?.status?.gates?.find(
        one => one.name === name && one.attempt === attempt,
      );
      if ((workload?.status?.attempt ?? 1) > attempt) return undefined;
      if (workload && this.#isOver(workload)) return undefined;
      if (gate?.resolution || (gate && gate.state !== 'Waiting'))
        return undefined;
      const { verdict } = gate?.policy ?? {};
      const needsPerson =
        verdict === 'review' ||
        (verdict === 'allow' && gate?.terms.mode === 'Manual');
      if (workload && gate && needsPerson) return { workload, gate };
    }
  }

  /** Waits until the backend has had the time to see what has happened, also after a fault. */
  async untilCaughtUp(): Promise<void> {
    await this.wait(1);
    // A new leader may only just have taken over.
    await this.#world.recovery?.then(() => this.wait(3));
  }

  /** Votes once the gate is open, and tries again for as long as it stays open. */
  async vote(given: Vote): Promise<void> {
    const vote = { comment: 'Reviewed', ...given };
    const { run, by, decision, comment, excluded, edited } = vote;
    const selection = {
      excluded,
      edited: edited && this.#editAmounts(run, edited),
    };
    const mayBeBarred =
      this.#world.story.hasOperators &&
      run !== 'own' &&
      [AUTHOR, OPERATOR].includes(by);
    for (; ; await this.wait(1)) {
      const open = await this.untilOpen(run, vote.gate, vote.attempt);
      if (!open) return;
      const { nodeId, revision } = open.gate;
      const evidenceDigest =
        revision?.decisionDigest ?? open.gate.evidenceDigest;
      const { status } = await this.send(
        {
          method: 'POST',
          by,
          key: `${comment.replaceAll(' ', '-')}-by-${by}`,
          path: `${getPath(open.workload)}/gates/${nodeId}/decisions`,
          body: {
            decision,
            evidenceDigest,
            comment,
            selection: excluded || edited ? selection : undefined,
          },
        },
        mayBeBarred ? [403, 404, 409] : [404, 409],
      );
      this.#world.record({
        kind: status === 201 ? 'voteAccepted' : 'voteRefused',
        ...vote,
      });
      if (status === 201 || status === 403) return;
    }
  }

  /** Waits for the end of a run. Selects Continue whenever the page offers it. */
  async finish(run: string, attempt = 1): Promise<void> {
    for (let seconds = 1; ; seconds += 1, await this.wait(1)) {
      const workload = this.#find(run);
      if ((workload?.status?.attempt ?? 1) < attempt) continue;
      if (workload && this.#isOver(workload)) return;
      if (workload && seconds % 6 === 0) await this.continue(run);
    }
  }

  /** Selects Continue where the page offers it. */
  async continue(run: string): Promise<void> {
    for (const gate of await this.#listPausedGates(run)) {
      this.#world.record({ kind: 'continuing', run });
      const { body } = await this.send<{ error?: string }>(
        { method: 'POST', path: `${gate}/continuations`, by: 'grace' },
        [409],
      );
      // Documented loss: such an approval stays on hold, so its requester gives up.
      const isRestored = this.#world.events.some(
        ({ kind }) => kind === 'restored',
      );
      if (isRestored && body.error?.includes("lost the gate's input"))
        await this.stopRun(run);
    }
  }

  /** Waits until the page offers Continue, or the run ends. */
  async untilPaused(run: string): Promise<void> {
    do await this.wait(2);
    while (
      !this.#isOver(this.#require(run)) &&
      (await this.#listPausedGates(run)).length === 0
    );
  }

  /** Returns their paths. */
  async #listPausedGates(run: string): Promise<string[]> {
    const workload = this.#require(run);
    const paths = [];
    for (const { nodeId } of workload.status?.gates ?? []) {
      const { body } = await this.#readGate(workload, nodeId, [404]);
      if (body.mayContinue) paths.push(`${getPath(workload)}/gates/${nodeId}`);
    }
    return paths;
  }

  /** Selects Stop on the run's page. */
  async stopRun(run: string): Promise<void> {
    const workload = this.#require(run);
    await this.send({
      method: 'POST',
      path: `${getPath(workload)}/stop`,
      by: 'ada',
      body: { attempt: workload.status?.attempt, strategy: 'Stop' },
    });
  }

  /** Selects Retry, and again if that is refused, because a stop may be released. Returns whether the next attempt began. */
  async retry(
    run: string,
    { tries = MAX_TRIES, by = 'ada' } = {},
  ): Promise<boolean> {
    const world = this.#world;
    const path = `${getPath(this.#require(run))}/retry`;
    world.record({ kind: 'retrying', run });
    for (let left = tries; left > 0; left -= 1, await this.wait(1)) {
      const { status, body } = await this.send<{ error: string }>(
        { method: 'POST', path, by, body: { attempt: 1 } },
        [409],
      );
      if (status === 409) {
        world.record({ kind: 'retryRefused', run, error: body.error });
        continue;
      }
      world.record({ kind: 'retryAccepted', run });
      while (this.#require(run).status?.attempt !== 2) await this.wait(1);
      return true;
    }
    return false;
  }

  /** Selects Run again after the first attempt, and waits until the second begins. */
  async runAgain(
    run: string,
    by: string,
    changes: RunAgainRequest['changes'],
  ): Promise<void> {
    const path = getPath(this.#require(run));
    const { controls } = (await this.#get<WorkloadDetail>(path)).body;
    this.#world.record({ kind: 'runningAgain', run });
    await this.send({
      method: 'POST',
      path: `${path}/run-again`,
      by,
      body: { attempt: 1, specDigest: controls?.specDigest, changes },
    });
    while (this.#require(run).status?.attempt !== 2) await this.wait(1);
  }

  runNow(cronWorkflow: string): Promise<void> {
    return this.#startNewRun(`${cronWorkflow}-new`, {
      path: `/cron-workflows/embedded/${NAMESPACE}/${cronWorkflow}/runs`,
    });
  }

  /** Selects Run again on the page of a failed outside run. */
  resubmit(run: string): Promise<void> {
    return this.#startNewRun(`${run}-new`, {
      path: `${getPath(this.#require(run))}/run-again`,
      body: { attempt: 1, specDigest: '' },
    });
  }

  /** The operator tries again with the same key if that is refused, because a stop may be released. */
  async #startNewRun(
    run: string,
    request: Pick<HttpRequest, 'path' | 'body'>,
  ): Promise<void> {
    const world = this.#world;
    world.record({ kind: 'runningAgain', run });
    for (let left = MAX_TRIES; left > 0; left -= 1, await this.wait(1)) {
      const { status, body } = await this.send<
        RequestResult & { error?: string }
      >(
        { ...request, method: 'POST', by: OPERATOR, key: `start-${run}` },
        [409],
      );
      const kind = status === 409 ? 'launchRefused' : 'launchAccepted';
      world.record({ kind, run, id: body.workload, error: body.error });
      if (status !== 409) return;
    }
  }

  /** Stops a pipeline, or everything. Returns a function that releases the stop. */
  async stop(pipeline?: string): Promise<() => Promise<void>> {
    const request = {
      method: 'POST',
      path: '/emergency-stops',
      by: 'linus',
    } as const;
    const scope = pipeline ? { ...PLACE, pipeline } : {};
    const body = { scope, reason: 'Wrong amounts' };
    const sentAt = this.#world.time;
    const { status, body: stop } = await this.send<EmergencyStop>(
      { ...request, body },
      [400],
    );
    if (status === 400) {
      const ref = { ...PLACE, name: pipeline ?? '' };
      const isRemoved = pipeline && !this.#world.cluster.templates.get(ref);
      if (isRemoved) return async () => {};
      // An administrator has taken the namespace's label away for a moment.
      const { story } = this.#world;
      if (story.hasPattern && JSON.stringify(stop).includes("isn't connected"))
        return this.wait(1).then(() => this.stop(pipeline));
      throw new Error(`The stop was refused: ${JSON.stringify(stop)}`);
    }
    this.#lastStop = stop;
    if (this.#world.isCoveredBy(scope))
      this.#world.record({ kind: 'stopAnswered', stop });
    const wasRepeated = this.#world.time - sentAt >= TIMEOUT_MS;
    return async () => {
      await this.#release(stop);
      if (wasRepeated) void this.#releaseLateStops();
    };
  }

  /** A call that got no answer can still store its stop. The operator sees it on the page, and releases it too. */
  async #releaseLateStops(): Promise<void> {
    for (; ; await this.wait(1)) {
      const { body } = await this.send<{ items: EmergencyStop[] }>({
        method: 'GET',
        path: '/emergency-stops',
        by: 'linus',
      });
      for (const stop of body.items)
        if (stop.state !== 'Released') await this.#release(stop);
    }
  }

  async #release({ id }: EmergencyStop): Promise<void> {
    await this.send({
      method: 'POST',
      path: `/emergency-stops/${id}/release`,
      by: 'linus',
    });
  }

  /** What the API says about each workload now. */
  async readEndings(): Promise<Ending[]> {
    const endings: Ending[] = [];
    for (const workload of this.#world.workloads.values()) {
      const path = getPath(workload);
      const isDeleted = this.#world.isDeleted(workload);
      const { status, body: detail } = await this.#get<WorkloadDetail>(
        path,
        isDeleted ? [404] : [],
      );
      if (status === 404) continue;
      const results: Ending['results'] = [];
      for (const { nodeId } of detail.gateHistory.filter(
        ({ attempt }) => attempt === detail.attempt,
      ))
        for (const { proposed, portal } of (
          await this.#readGate(workload, nodeId)
        ).body.actions)
          if (portal?.result)
            results.push({ action: proposed.id, state: portal.result.state });
      const isRequest = detail.pipeline.name === 'approvals';
      endings.push({
        run: getRunName(workload),
        state: detail.standing === 'Stopped' ? 'Stopped' : detail.phase,
        standing: detail.standing,
        message: detail.message,
        votes: [
          ...(await this.#readEarlierVotes(workload)),
          ...listVotes(workload, isDeleted ? detail.gateHistory : undefined),
        ],
        gates: detail.gateHistory.map(({ attempt, state, outcome }) => ({
          attempt,
          state,
          outcome,
        })),
        results,
        isDeleted,
        ...(this.#world.story.hasRetry && {
          decided: await this.#readDecided(workload),
        }),
        ...(isRequest && {
          approval: (await this.#get<Approval>(`${path}/approval`)).body,
        }),
      });
    }
    return endings;
  }

  async #readDecided({ metadata }: AgentWorkload): Promise<string[]> {
    const { body } = await this.#get<{ items: DecidedGate[] }>(
      '/gates/decided',
    );
    return body.items
      .filter(({ name }) => name === metadata.name)
      .map(({ outcome }) => outcome);
  }

  /** Only the archive has the attempts that were sent back or retried. */
  async #readEarlierVotes(workload: AgentWorkload): Promise<Vote[]> {
    const votes = [];
    for (
      let attempt = 1;
      attempt < (workload.status?.attempt ?? 1);
      attempt += 1
    ) {
      const { body } = await this.#get<WorkloadDetail>(
        `${getPath(workload)}?attempt=${attempt}`,
        [404],
      );
      votes.push(...listVotes(workload, body.gateHistory ?? []));
    }
    return votes;
  }

  /** Tries again with the same key for as long as a stop refuses it. */
  async #submit<T>(run: string, path: string, body: object): Promise<T> {
    this.#submitted.set(run, { path, body });
    for (; ; await this.wait(1)) {
      const response = await this.send<T & { id?: string; uid?: string }>(
        { method: 'POST', path, by: 'ada', key: `launch-${run}`, body },
        [409],
      );
      const isAccepted = response.status === 201;
      this.#world.record({
        kind: isAccepted ? 'launchAccepted' : 'launchRefused',
        run,
        id: response.body.uid ?? response.body.id,
      });
      if (isAccepted) return response.body;
    }
  }

  #readGate(workload: AgentWorkload, nodeId: string, refusals?: number[]) {
    return this.#get<GateDossier>(
      `${getPath(workload)}/attempts/${
        workload.status?.attempt ?? 1
      }/gates/${nodeId}`,
      refusals,
    );
  }

  #get<T>(path: string, refusals?: number[]) {
    return this.send<T>({ method: 'GET', path, by: 'grace' }, refusals);
  }

  /** Repeats a request that gets no answer or a server error. Throws at a refusal that the story doesn't expect. */
  async send<T>(
    request: HttpRequest,
    refusals: number[] = [],
  ): Promise<HttpResponse<T>> {
    const world = this.#world;
    for (; ; await this.wait(1)) {
      const replica =
        this.#replica && this.#replica.state !== 'crashed'
          ? this.#replica
          : world.replicas.find(({ state }) => state === 'running');
      if (!replica) continue;
      const response = await Promise.race([
        replica.handle(request),
        world.sleep(TIMEOUT_MS),
      ]);
      const { status = 504, body } = response ?? {};
      const text = `${request.method} ${request.path}: ${status} ${
        status < 300 ? '' : JSON.stringify(body)
      }`;
      world.note(text);
      if (status < 300 || refusals.includes(status))
        return { status, body: body as T };
      if (status < 500) throw new Error(text);
    }
  }

  #editAmounts(run: string, amounts: Record<string, number>) {
    const proposed = this.#world.story.propose?.(run) ?? [];
    return Object.fromEntries(
      proposed
        .filter(({ id }) => id in amounts)
        .map(({ id, parameters }) => [
          id,
          { ...parameters, amount: amounts[id] },
        ]),
    );
  }

  #isOver(workload: AgentWorkload): boolean {
    return hasEnded(workload) || this.#world.isDeleted(workload);
  }

  #require(run: string): AgentWorkload {
    const workload = this.#find(run);
    if (!workload) throw new Error(`${run} has no workload`);
    return workload;
  }

  #find(run: string): AgentWorkload | undefined {
    return [...this.#world.workloads.values()].find(
      workload => getRunName(workload) === run,
    );
  }
}
