import {
  isFinalPhase,
  type WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { LockHolder } from '../../domain/argo/readLocks';
import type { Workflow } from '../../domain/argo/types';
import { listSecretValues } from '../../domain/run/masking/listSecretValues';
import type { Disclosure } from '../../domain/run/masking/redactText';
import { readRunWait, type RunWait } from '../../domain/run/readRunWait';
import { listRunParameters } from '../../domain/run/runParameters';
import { createRunMask } from '../masking/createRunMask';
import type { Caller } from '../callers/CallerResolver';
import type { WorkloadSnapshot } from './WorkloadSnapshot';

export type WorkflowLookup = (
  cluster: string,
  ref: LockHolder,
) => WorkloadSnapshot | undefined;
type WaitView = NonNullable<WorkloadSummary['wait']>;

const MAX_HOLDERS = 5;

/** Cached Workflows are immutable, so each version's nodes are unpacked once. */
const waits = new WeakMap<Workflow, RunWait | undefined>();

function findWait({
  workflow,
  state,
  stopping,
  connection,
}: WorkloadSnapshot): RunWait | undefined {
  if (!workflow || stopping || !['Pending', 'Running'].includes(state))
    return undefined;
  if (!waits.has(workflow))
    waits.set(workflow, readMaskedWait(workflow, connection));
  return waits.get(workflow);
}

/** Argo fills parameters into the name of a lock. */
function readMaskedWait(
  workflow: Workflow,
  connection: WorkloadSnapshot['connection'],
): RunWait | undefined {
  const wait = readRunWait(workflow, connection);
  if (!wait?.lock) return wait;
  const mask = createRunMask(
    [],
    listRunParameters(workflow) ?? [],
    listSecretValues(workflow),
  );
  return { ...wait, lock: mask(wait.lock) };
}

/** The part of a run's wait that everybody who may read the run may see. */
export function summarizeRunWait(
  snapshot: WorkloadSnapshot,
): WaitView | undefined {
  const wait = findWait(snapshot);
  return (
    wait && { state: wait.state, ...(wait.reason && { reason: wait.reason }) }
  );
}

/** Why Argo holds a run back, with the lock and its holders as far as the caller may see them. */
export function showRunWait(
  snapshot: WorkloadSnapshot,
  {
    caller,
    disclosure,
    findByWorkflow,
  }: {
    caller: Caller;
    disclosure: Disclosure;
    findByWorkflow?: WorkflowLookup;
  },
): WaitView | undefined {
  const summary = summarizeRunWait(snapshot);
  const { lock, holders = [] } = findWait(snapshot) ?? {};
  if (!summary || !lock) return summary;
  const { cluster, namespace } = snapshot.resource;
  const current = holders
    .map(holder => ({ holder, run: findByWorkflow?.(cluster, holder) }))
    // Argo updates only the first run in the queue when the lock changes hands.
    .filter(({ run }) => !isFinalPhase(run?.status.phase));
  const shown = current
    // A Workflow without a workload has no permissions of its own, so its name counts as a value of this run.
    .filter(({ holder, run }) =>
      run
        ? caller.readable.includes(run.resource)
        : disclosure.values && holder.namespace === namespace,
    )
    .slice(0, MAX_HOLDERS)
    .map(({ holder, run }) => ({
      namespace: holder.namespace,
      workflowName: holder.name,
      ...(run && { name: run.resource.name }),
    }));
  const otherHolders = current.length - shown.length;
  return {
    ...summary,
    ...(disclosure.values && { lock }),
    ...(shown.length > 0 && { holders: shown }),
    ...(otherHolders > 0 && { otherHolders }),
  };
}
