import { randomUUID } from 'node:crypto';
import { ConflictError, NotFoundError } from '@backstage/errors';
import {
  agentWorkloadCreatePermission,
  agentWorkloadReadPermission,
  agentWorkloadStopPermission,
  LABELS,
  type BatchRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  assertCacheSynced,
  computeDigest,
  computeSpecDigest,
  createTemplateLookup,
  getClusterOrThrow,
  getErrorMessage,
  mapLimited,
  truncate,
  type CallOptions,
  type CoreServices,
  type HttpCaller,
} from '../../core';
import type { BatchReader, TargetStatus } from './BatchReader';
import type { BatchRecord, TargetRecord } from './BatchStore';
import { defineBatch } from './defineBatch';
import { isUnfinished } from './getRunState';

type Options = Pick<
  CoreServices,
  | 'clock'
  | 'clusters'
  | 'control'
  | 'gateSeconds'
  | 'launcher'
  | 'namespacePermissions'
  | 'permissions'
> & { reader: BatchReader };

type UserCaller = Pick<HttpCaller<{ userEntityRef: string }>, 'credentials'>;
type TargetChange = Partial<TargetRecord>;

const WRITE_CONCURRENCY = 8;
const MAX_ERROR_LENGTH = 1024;

/** Creates batches, and launches, retries and stops their targets. Each of these needs the caller's own permission. */
export class BatchControl {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  /** Returns the batch's id. A repeated request launches what the first one didn't get to. */
  async create(
    request: BatchRequest,
    caller: UserCaller,
    key: string = randomUUID(),
  ): Promise<string> {
    const { clock, clusters, namespacePermissions, reader } = this.#options;
    const { cluster, namespace, pipeline } = request.launch;
    const store = getClusterOrThrow(clusters, cluster);
    await namespacePermissions.assertAllowed(
      caller.credentials,
      agentWorkloadCreatePermission,
      [request.launch],
    );
    assertCacheSynced(store, namespace);
    const createdBy = caller.credentials.principal.userEntityRef;
    const id = computeDigest({ createdBy, key }).slice(-20);
    const requestDigest = computeDigest(request);
    const template = createTemplateLookup(store, namespace)(
      pipeline.name,
      pipeline.kind === 'ClusterWorkflowTemplate',
    );
    const batch =
      (await reader.store.get(id)) ??
      (await reader.store.add({
        ...{ id, createdBy, requestDigest },
        createdAt: clock.now().toISOString(),
        ...defineBatch(id, request, template, this.#options.gateSeconds),
      }));
    if (batch.requestDigest !== requestDigest)
      throw new ConflictError(
        `This Idempotency-Key has already created the batch ${id} with other content. Use a new key for another batch`,
      );
    const all = await reader.readTargets(batch);
    await this.#launch(batch, request.tryFirst ? all.slice(0, 1) : all, caller);
    return id;
  }

  async act(id: string, action: string, caller: UserCaller): Promise<void> {
    const { reader } = this.#options;
    const batch = await reader.store.get(id);
    if (batch?.createdBy !== caller.credentials.principal.userEntityRef)
      throw new NotFoundError(
        `There is no batch ${id}, or somebody else created it. Only its creator can launch, retry or stop its targets`,
      );
    const all = await reader.readTargets(batch);
    if (action === 'launch') await this.#launch(batch, all, caller);
    else if (action === 'retry') await this.#retry(batch, all, caller);
    else await this.#stop(batch, all, caller);
  }

  #launch(batch: BatchRecord, all: TargetStatus[], caller: CallOptions) {
    const targets = all.filter(({ state }) => state === 'NotLaunched');
    return this.#apply(batch, targets, ({ target }) =>
      this.#launchTarget(batch, target, caller),
    );
  }

  async #launchTarget(
    { id, launch, targetParameter }: BatchRecord,
    { entityRef, name }: TargetRecord,
    { credentials }: CallOptions,
  ): Promise<TargetChange> {
    const parameters = { ...launch.parameters, [targetParameter]: entityRef };
    const { workload } = await this.#options.launcher.launch(
      { ...launch, name, parameters },
      credentials,
      `${id} ${entityRef}`,
      { [LABELS.batch]: id },
    );
    return { uid: workload.metadata.uid, ...this.#markRequested(1) };
  }

  #retry(batch: BatchRecord, all: TargetStatus[], caller: CallOptions) {
    const { control, reader } = this.#options;
    const targets = all.filter(
      ({ state }) => state === 'Failed' || state === 'Refused',
    );
    return this.#apply(batch, targets, async ({ target, state, attempt }) => {
      if (state === 'Refused') return this.#launchTarget(batch, target, caller);
      const live = reader.findLive(batch, target);
      if (!live)
        throw new ConflictError(
          "Can't retry, because the workload was deleted. Launch a new one",
        );
      // Otherwise the caller would become the requester of a spec that they never saw.
      if (!reader.isAsLaunched(batch, live))
        throw new ConflictError(
          "Can't retry, because somebody changed the workload. Review it, and run it again from its page",
        );
      const specDigest = computeSpecDigest(live.stored.spec);
      const ref = { ...live.resource, uid: live.uid };
      await control.runAgain(ref, { attempt, specDigest }, caller);
      return this.#markRequested(attempt + 1);
    });
  }

  async #stop(batch: BatchRecord, all: TargetStatus[], caller: CallOptions) {
    const { control, permissions, reader } = this.#options;
    const { cluster, namespace, owner } = batch.launch;
    const allowed = await permissions.authorize(caller.credentials, {
      read: agentWorkloadReadPermission,
      stop: agentWorkloadStopPermission,
    });
    const mayStop = ({ run, target: { name } }: TargetStatus) => {
      const resource = run?.resource ?? {
        cluster,
        namespace,
        name,
        owner,
        requester: batch.createdBy,
      };
      return allowed.read.includes(resource) && allowed.stop.includes(resource);
    };
    const targets = all.filter(
      ({ state, run, target }) =>
        isUnfinished(state) ||
        // It starts by itself once its problem is fixed, or an earlier stop didn't reach it.
        (run?.state === 'Pending' && !run.stopping) ||
        (state === 'Unknown' && target.uid && reader.findCacheProblem(batch)),
    );
    // Closes the queue first. Otherwise each run that ends would make room for a queued one.
    const closed = targets
      .filter(mayStop)
      .map(
        ({ target, attempt }) =>
          [target.entityRef, { stoppedAttempt: attempt }] as const,
      );
    await reader.store.update(batch, new Map(closed));
    await this.#apply(batch, targets, async status => {
      const { name, uid = status.run?.uid } = status.target;
      const request = { attempt: status.attempt, strategy: 'Stop' } as const;
      try {
        await control.stop({ cluster, namespace, name, uid }, request, caller);
        return {};
      } catch (error) {
        // If the queue holds it, it is as good as stopped.
        const isHeld = status.state === 'Queued' && mayStop(status);
        const state = isHeld ? 'Stopped' : status.state;
        return toErrorChange({ ...status, state }, error);
      }
    });
  }

  /** An error of one target is recorded for it, and doesn't affect the others. */
  async #apply(
    batch: BatchRecord,
    targets: readonly TargetStatus[],
    act: (status: TargetStatus) => Promise<TargetChange>,
  ): Promise<void> {
    const changes = new Map<string, TargetChange>();
    await mapLimited(targets, WRITE_CONCURRENCY, async status => {
      const change = await act(status).catch(error =>
        toErrorChange(status, error),
      );
      changes.set(status.target.entityRef, { error: undefined, ...change });
    });
    await this.#options.reader.store.update(batch, changes);
  }

  #markRequested(attempt: number): TargetChange {
    const at = this.#options.clock.now().toISOString();
    return { requested: { attempt, at } };
  }
}

function toErrorChange(
  { attempt, state }: TargetStatus,
  error: unknown,
): TargetChange {
  const message = truncate(getErrorMessage(error), MAX_ERROR_LENGTH);
  return { error: { attempt, state, message } };
}
