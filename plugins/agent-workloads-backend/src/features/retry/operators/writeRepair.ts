import type { RequestResult } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  ConflictError,
  ForwardedError,
  stringifyError,
} from '@backstage/errors';
import { assertAdmitted } from '../../../core/admission/admission';
import {
  findExclusiveCron,
  type RepairRequest,
} from '../../../core/api/control/findRepairRefusal';
import type { Workflow } from '../../../core/domain/argo/types';
import { computeDigest } from '../../../core/domain/digest';
import { withUserLabels } from '../../../core/domain/run/creatorLabels';
import { getExternalWorkloadName } from '../../../core/domain/workload/externalRun';
import type { Repair } from '../../../core/domain/workload/repairs/Repair';
import type { StopTarget } from '../../../core/domain/workload/storedStops';
import { hasErrorName } from '../../../core/runtime/hasErrorName';
import type { WorkflowKey } from '../../../core/storage/RepairStore';
import type { RepairServices } from '../services';
import { createExternalWorkload, getPipelineName } from '../../externalRuns';
import { formatUpgradeCommand } from '../../../core/runtime/installerCommands';

const SUFFIX_LENGTH = 8;
/** Argo puts a Workflow's name into a label. */
const MAX_NAME_LENGTH = 63;
/** By then, every replica's cache has the run of another request. */
const CACHE_DELAY_MS = 15_000;

/** Names a new Workflow by the request, so that repeating that starts no second run. */
export function withRequestName(
  workflow: Workflow,
  request: readonly string[],
): Workflow {
  const { generateName = '' } = workflow.metadata;
  const stem = generateName.slice(0, MAX_NAME_LENGTH - SUFFIX_LENGTH);
  const name =
    stem.replace(/\.$/, '') + computeDigest(request).slice(-SUFFIX_LENGTH);
  return { ...workflow, metadata: { ...workflow.metadata, name } };
}

/** The answer to a request that has already created its Workflow. */
export async function findEarlierResult(
  { repairs }: RepairServices,
  { store }: RepairRequest,
  { metadata }: Workflow,
): Promise<RequestResult | undefined> {
  const existing = await store.readWorkflow(metadata);
  const stored = await repairs.list({
    ...metadata,
    clusterUid: store.clusterUid,
  });
  if (!existing && !stored.some(({ isWritten }) => isWritten)) return undefined;
  return {
    changed: false,
    message: `No further run was started, because this request has already started ${metadata.name}`,
    ...(existing && { workload: getExternalWorkloadName(existing.metadata) }),
  };
}

export function toRepairTarget(
  { store }: RepairRequest,
  workflow: Workflow,
): StopTarget {
  const { namespace } = workflow.metadata;
  return {
    cluster: store.name,
    namespace,
    pipeline: getPipelineName(workflow),
    workflow,
  };
}

/** Stores the repair, and then creates or replaces its Workflow. `prepare` runs between the two. */
export async function writeRepair(
  context: RepairServices,
  request: RepairRequest,
  { workflow, repair }: { workflow: Workflow; repair: Repair },
  prepare?: () => Promise<void>,
): Promise<RequestResult> {
  const { repairs, clock, admit } = context;
  const { store, connection } = request;
  const isRetry = repair.operation === 'Retry';
  const admission = {
    operation: repair.operation === 'RunNow' ? 'launch' : 'runAgain',
    target: toRepairTarget(request, workflow),
  } as const;
  await assertAdmitted(admit, admission);
  const creator = await context.lookUpCreator(repair.by);
  const labeled = await context.findLabeledUsers(repair.authorLabels);
  const authors = [...new Set([...repair.authors, ...labeled])];
  const key = { ...workflow.metadata, clusterUid: store.clusterUid };
  const cronWorkflow = findExclusiveCron(store, workflow);
  const save = (isWritten: boolean) =>
    repairs.save(
      key,
      { ...repair, authors },
      { cronWorkflow, now: clock.now(), isWritten },
    );
  await (cronWorkflow
    ? claimOnlyRun(context, request, {
        key,
        repair: { ...repair, authors },
        cronWorkflow,
      })
    : save(false));
  await prepare?.();
  const manifest = withUserLabels(workflow, creator, isRetry);
  await assertAdmitted(admit, admission);
  const written = await (
    isRetry ? store.replaceWorkflow(manifest) : store.createWorkflow(manifest)
  ).catch(error => {
    throw explainRefusal(error, connection.namespace);
  });
  // The run has started, so neither may fail the request. The controller creates the workload too, only later.
  await Promise.all([
    save(true),
    createExternalWorkload(context, store, { workflow: written, connection }),
  ]).catch(error =>
    context.logger.warn(
      `Failed to record the run ${key.name}: ${stringifyError(error)}`,
    ),
  );
  return {
    changed: true,
    message: isRetry
      ? 'The retry starts in a moment'
      : `The run ${key.name} starts in a moment`,
    workload: getExternalWorkloadName(written.metadata),
  };
}

/** Stores the repair, unless another one's run is about to be written or just was. The cache may not have that yet. */
async function claimOnlyRun(
  { repairs, clock }: RepairServices,
  { store }: RepairRequest,
  claim: { key: WorkflowKey; repair: Repair; cronWorkflow: string },
): Promise<void> {
  const { key, repair, cronWorkflow } = claim;
  const now = clock.now();
  const since = new Date(now.getTime() - CACHE_DELAY_MS);
  const others = await repairs.listOtherRequests(key, cronWorkflow, since);
  const ended: string[] = [];
  for (const { name } of others.filter(({ isWritten }) => isWritten)) {
    const workflow = await store.readWorkflow({
      namespace: key.namespace,
      name,
    });
    if (!workflow || workflow.status?.finishedAt) ended.push(name);
  }
  const options = { cronWorkflow, now, since, ended };
  const other = await repairs.claim(key, repair, options);
  if (other)
    throw new ConflictError(
      `The CronWorkflow ${cronWorkflow} allows one run at a time, and somebody has just asked for ${other}. Try again in a moment`,
    );
}

/** Creates a Workflow, unless a simultaneous request with the same name was faster. */
export function createRepairWorkflow(
  context: RepairServices,
  request: RepairRequest,
  write: { workflow: Workflow; repair: Repair },
  prepare?: () => Promise<void>,
): Promise<RequestResult> {
  return writeRepair(context, request, write, prepare).catch(async error => {
    const earlier =
      hasErrorName(error, 'ConflictError') &&
      (await findEarlierResult(context, request, write.workflow));
    if (!earlier) throw error;
    return earlier;
  });
}

function explainRefusal(error: unknown, namespace: string): unknown {
  return error instanceof ForwardedError &&
    /cannot (create|update) resource|blockOwnerDeletion/.test(error.message)
    ? new ConflictError(
        `The backend may not write this Workflow. An administrator can allow it with ${formatUpgradeCommand()} --connect ${namespace}`,
        error,
      )
    : error;
}
