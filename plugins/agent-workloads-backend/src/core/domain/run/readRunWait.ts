import { readNodes } from '../argo/nodes/nodes';
import {
  listLockHolders,
  readLocks,
  toLockName,
  type LockHolder,
} from '../argo/readLocks';
import type { ArgoNode, Workflow } from '../argo/types';
import { isHeldBeforeStart } from './start/suspension';
import type { Connection } from '../pipeline/connected/Connection';
import { RUN_KINDS } from './runKind';
import { describeSuspendNodes } from './suspend/describeSuspendNodes';

/** Why Argo holds a run back. */
export interface RunWait {
  state: 'Queued' | 'Paused';
  reason?: 'Lock' | 'Parallelism';
  lock?: string;
  holders?: LockHolder[];
}

const LOCK_MESSAGE = /^Waiting for (\S+) lock\b/;
/** Argo says the same for the limit of the controller and for that of a namespace. */
const POSTPONED_MESSAGE = /^Workflow processing has been postponed/;
const GROUP_TYPES = ['DAG', 'Steps', 'StepGroup', 'TaskGroup', 'Retry'];

export function readRunWait(
  workflow: Workflow,
  connection?: Connection,
): RunWait | undefined {
  const { spec, status } = workflow;
  if (status?.finishedAt || spec.shutdown) return undefined;
  if (spec.suspend && !isHeldBeforeStart(workflow)) return { state: 'Paused' };
  if (connection && waitsOnlyForResume(workflow, connection))
    return { state: 'Paused' };
  if (
    status?.phase === 'Pending' &&
    POSTPONED_MESSAGE.test(status.message ?? '')
  )
    return { state: 'Queued', reason: 'Parallelism' };
  const key = findAwaitedLock(workflow);
  if (!key) return undefined;
  return {
    state: 'Queued',
    reason: 'Lock',
    lock: toLockName(key),
    holders: listLockHolders(workflow, key),
  };
}

/** True if all that is left of the run are `suspend` steps that are no gates, and have no duration. */
function waitsOnlyForResume(
  workflow: Workflow,
  connection: Connection,
): boolean {
  // Elsewhere, each such step is a gate.
  if (!connection.readOnly && connection.excludedSteps.length === 0)
    return false;
  const reading = readNodes(workflow.status);
  if ('problem' in reading) return false;
  const active = Object.values(reading.nodes).filter(
    node => isActive(node) && !GROUP_TYPES.includes(node.type),
  );
  if (active.length === 0 || active.some(({ type }) => type !== 'Suspend'))
    return false;
  const suspends = describeSuspendNodes(workflow, reading.nodes, {
    kind: RUN_KINDS.external,
    connection,
  });
  return active.every(({ id }) => {
    const { isGate, continuesAt } = suspends.get(id) ?? {};
    return !isGate && !continuesAt;
  });
}

function isActive({ phase, daemoned }: ArgoNode): boolean {
  return ['Pending', 'Running'].includes(phase) && !daemoned;
}

/** Argo leaves a lock under `status.synchronization.*.waiting` after the run has got it, so only the message and the nodes tell. */
function findAwaitedLock(workflow: Workflow): string | undefined {
  const { status } = workflow;
  const [, own] = LOCK_MESSAGE.exec(status?.message ?? '') ?? [];
  // Spares the runs without locks from being unpacked.
  if (!own && !status?.synchronization) return undefined;
  const reading = readNodes(status);
  if ('problem' in reading) return undefined;
  const awaited = Object.values(reading.nodes)
    .filter(isActive)
    .filter(node => readNodeLock(node) || !GROUP_TYPES.includes(node.type))
    .map(readNodeLock);
  if (awaited.length > 0)
    return awaited.every(Boolean) ? awaited[0] : undefined;
  return own && !readLocks(workflow).holding.includes(toLockName(own))
    ? own
    : undefined;
}

function readNodeLock({ synchronizationStatus }: ArgoNode): string | undefined {
  const { waiting } = Object(synchronizationStatus);
  return typeof waiting === 'string' ? waiting : undefined;
}
