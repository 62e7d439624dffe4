import { readNodes } from '../argo/nodes/nodes';
import {
  listLockHolders,
  readLocks,
  toLockName,
  type LockHolder,
} from '../argo/readLocks';
import type { ArgoNode, Workflow } from '../argo/types';
import { isHeldBeforeStart } from './start/suspension';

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

export function readRunWait(workflow: Workflow): RunWait | undefined {
  const { spec, status } = workflow;
  if (status?.finishedAt || spec.shutdown) return undefined;
  if (spec.suspend && !isHeldBeforeStart(workflow)) return { state: 'Paused' };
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

/** Argo leaves a lock under `status.synchronization.*.waiting` after the run has got it, so only the message and the nodes tell. */
function findAwaitedLock(workflow: Workflow): string | undefined {
  const { status } = workflow;
  const [, own] = LOCK_MESSAGE.exec(status?.message ?? '') ?? [];
  // Spares the runs without locks from being unpacked.
  if (!own && !status?.synchronization) return undefined;
  const reading = readNodes(status);
  if ('problem' in reading) return undefined;
  const awaited = Object.values(reading.nodes)
    .filter(
      ({ phase, daemoned }) =>
        ['Pending', 'Running'].includes(phase) && !daemoned,
    )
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
