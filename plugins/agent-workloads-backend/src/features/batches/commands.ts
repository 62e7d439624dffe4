import { randomUUID } from 'node:crypto';
import { ConflictError, InputError, NotFoundError } from '@backstage/errors';
import {
  agentWorkloadCreatePermission,
  agentWorkloadReadPermission,
  agentWorkloadStopPermission,
  LABELS,
  type BatchRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  launchWorkload,
  runWorkloadAgain,
  stopWorkload,
  assertCacheSynced,
  computeDigest,
  computeSpecDigest,
  createTemplateLookup,
  getClusterOrThrow,
  getErrorMessage,
  mapLimited,
  truncate,
} from '../../core';
import type { TargetStatus } from './BatchReader';
import type { BatchRecord, TargetRecord } from './BatchStore';
import { defineBatch } from './defineBatch';
import { isUnfinished } from './getRunState';
import type { UserContext } from './queries';

type TargetChange = Partial<TargetRecord>;

const WRITE_CONCURRENCY = 8;
const MAX_ERROR_LENGTH = 1024;

// Creates batches, and launches, retries and stops their targets. Each of these needs the caller's own permission.

/** Returns the batch's id. A repeated request launches what the first one didn't get to. */
export async function createBatch(
  context: UserContext,
  request: BatchRequest,
  key: string = randomUUID(),
): Promise<string> {
  const { clock, clusters, namespacePermissions, reader } = context;
  const { cluster, namespace, pipeline } = request.launch;
  const store = getClusterOrThrow(clusters, cluster);
  await namespacePermissions.assertAllowed(
    context.credentials,
    agentWorkloadCreatePermission,
    [request.launch],
  );
  assertCacheSynced(store, namespace);
  const createdBy = context.credentials.principal.userEntityRef;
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
      firstBatch: await findFirstBatch(context, request.copiedFrom),
      ...defineBatch(id, request, template, context.gateSeconds),
    }));
  if (batch.requestDigest !== requestDigest)
    throw new ConflictError(
      `This Idempotency-Key has already created the batch ${id} with other content. Use a new key for another batch`,
    );
  const all = await reader.readTargets(batch);
  await launchTargets(context, batch, request.tryFirst ? all.slice(0, 1) : all);
  return id;
}

/** Only its creator can copy a batch, because the copy replaces the commits of its pull requests. */
async function findFirstBatch(
  { reader, credentials }: UserContext,
  id: string | undefined,
): Promise<string | undefined> {
  if (id === undefined) return undefined;
  const source = await reader.store.get(id);
  if (source?.createdBy !== credentials.principal.userEntityRef)
    throw new InputError(
      `There is no batch ${id}, or somebody else created it. Remove copiedFrom`,
    );
  return source.firstBatch ?? id;
}

export async function controlBatch(
  context: UserContext,
  id: string,
  action: string,
): Promise<void> {
  const { reader } = context;
  const batch = await reader.store.get(id);
  if (batch?.createdBy !== context.credentials.principal.userEntityRef)
    throw new NotFoundError(
      `There is no batch ${id}, or somebody else created it. Only its creator can launch, retry or stop its targets`,
    );
  const all = await reader.readTargets(batch);
  if (action === 'launch') await launchTargets(context, batch, all);
  else if (action === 'retry') await retryTargets(context, batch, all);
  else await stopTargets(context, batch, all);
}

function launchTargets(
  context: UserContext,
  batch: BatchRecord,
  all: TargetStatus[],
) {
  const targets = all.filter(({ state }) => state === 'NotLaunched');
  return applyToTargets(context, batch, targets, ({ target }) =>
    launchTarget(context, batch, target),
  );
}

async function launchTarget(
  context: UserContext,
  { id, firstBatch, launch, targetParameter }: BatchRecord,
  { entityRef, name }: TargetRecord,
): Promise<TargetChange> {
  const parameters = { ...launch.parameters, [targetParameter]: entityRef };
  const { workload } = await launchWorkload(
    context,
    { ...launch, name, parameters },

    `${id} ${entityRef}`,
    {
      [LABELS.batch]: id,
      ...(firstBatch && { [LABELS.firstBatch]: firstBatch }),
    },
  );
  return { uid: workload.metadata.uid, ...markRequested(context, 1) };
}

function retryTargets(
  context: UserContext,
  batch: BatchRecord,
  all: TargetStatus[],
) {
  const { reader } = context;
  const targets = all.filter(
    ({ state }) => state === 'Failed' || state === 'Refused',
  );
  return applyToTargets(
    context,
    batch,
    targets,
    async ({ target, state, attempt }) => {
      if (state === 'Refused') return launchTarget(context, batch, target);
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
      await runWorkloadAgain(context, ref, { attempt, specDigest });
      return markRequested(context, attempt + 1);
    },
  );
}

async function stopTargets(
  context: UserContext,
  batch: BatchRecord,
  all: TargetStatus[],
) {
  const { permissions, reader } = context;
  const { cluster, namespace, owner } = batch.launch;
  const allowed = await permissions.authorize(context.credentials, {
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
  await applyToTargets(context, batch, targets, async status => {
    const { name, uid = status.run?.uid } = status.target;
    const request = { attempt: status.attempt, strategy: 'Stop' } as const;
    try {
      await stopWorkload(context, { cluster, namespace, name, uid }, request);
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
async function applyToTargets(
  context: UserContext,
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
  await context.reader.store.update(batch, changes);
}

function markRequested(context: UserContext, attempt: number): TargetChange {
  const at = context.clock.now().toISOString();
  return { requested: { attempt, at } };
}

function toErrorChange(
  { attempt, state }: TargetStatus,
  error: unknown,
): TargetChange {
  const message = truncate(getErrorMessage(error), MAX_ERROR_LENGTH);
  return { error: { attempt, state, message } };
}
