import { randomUUID } from 'node:crypto';
import { ConflictError, InputError } from '@backstage/errors';
import {
  agentWorkloadCreatePermission,
  type BatchRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { computeDigest } from '../../core/domain/digest';
import { getClusterOrThrow } from '../../core/kube/Clusters';
import { requireEnvironment } from '../../core/kube/namespaces/requireNamespace';
import { createTemplateLookup } from '../../core/kube/templates';
import { hasEnded } from '../pullRequests';
import { readVisibleBatch } from './access';
import { listBatchAuthors } from './authors';
import type { BatchRecord } from './BatchStore';
import { startTargets } from './commands';
import { defineBatch } from './defineBatch';
import type { UserContext } from './queries';

/** Returns the batch's id. A repeated request launches and withdraws what the first one didn't get to. */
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
    [{ cluster, namespace, template: pipeline }],
    `launch ${pipeline.name}`,
  );
  requireEnvironment(store, namespace, 'launch batches');
  const createdBy = context.credentials.principal.userEntityRef;
  const id = computeDigest({ createdBy, key }).slice(-20);
  const requestDigest = computeDigest(request);
  const template = createTemplateLookup(store, namespace)(
    pipeline.name,
    pipeline.kind === 'ClusterWorkflowTemplate',
  );
  const batch =
    (await reader.store.get(id)) ??
    (await reader.store.add(
      await linkToOriginal(context, request.copiedFrom, {
        id,
        createdBy,
        requestDigest,
        createdAt: clock.now().toISOString(),
        ...defineBatch(id, request, template),
      }),
    ));
  if (batch.requestDigest !== requestDigest)
    throw new ConflictError(
      `This Idempotency-Key has already created the batch ${id} with other content. Use a new key for another batch`,
    );
  const all = await reader.readTargets(await reader.withReplacements(batch));
  const first = request.tryFirst ? all.slice(0, 1) : all;
  await startTargets(
    context,
    batch,
    first.filter(
      ({ state, target }) => state === 'NotLaunched' && !target.continuedIn,
    ),
  );
  return id;
}

/** A copy replaces the commits of the original's pull requests, so others need the permission to run its targets again. */
async function linkToOriginal(
  context: UserContext,
  id: string | undefined,
  copy: BatchRecord,
): Promise<BatchRecord> {
  if (id === undefined) return copy;
  const refusal = new InputError(
    `There is no batch ${id}, or you don't have permission to run its targets again. Remove copiedFrom`,
  );
  const { batch, targets, isCreator } = await readVisibleBatch(
    context,
    id,
  ).catch(error => {
    throw error.name === 'NotFoundError' ? refusal : error;
  });
  const permitted = targets.filter(({ may }) => may.copy);
  return {
    ...copy,
    // The newer batch replaces the older one, and the clocks of replicas can differ.
    createdAt: new Date(
      Math.max(Date.parse(copy.createdAt), Date.parse(batch.createdAt) + 1),
    ).toISOString(),
    firstBatch: batch.firstBatch ?? id,
    earlierAuthors: listBatchAuthors(batch),
    targets: copy.targets.map(target => {
      const original = permitted.find(
        one => one.target.entityRef === target.entityRef,
      );
      if (!original && !isCreator && permitted.length < batch.targets.length)
        throw refusal;
      const { state, run, tracked, unapproved } = original ?? {};
      // The tracker learns of a pull request a little after its run has ended.
      if (state === 'Done' && run && !tracked && !unapproved)
        return { ...target, otherUids: [run.uid] };
      return tracked && !hasEnded(tracked.pullRequest.state)
        ? { ...target, otherUids: [tracked.uid] }
        : target;
    }),
  };
}
