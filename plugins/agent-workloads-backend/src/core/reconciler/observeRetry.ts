import type {
  AgentWorkload,
  AgentWorkloadStatus,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { stringifyError } from '@backstage/errors';
import type { Workflow } from '../domain/argo/types';
import type { ObservedGate } from '../domain/gate/gateStates';
import { readRetrierLabels } from '../domain/run/creatorLabels';
import type { Run } from '../domain/run/Run';
import { isFromBeforeRetry } from '../domain/workload/externalRun';
import { inheritGate } from '../domain/workload/gates/inheritGate';
import { createWorkloadSeals } from '../domain/workload/seals/WorkloadSeals';
import { getArchivedParameters } from '../storage/history/records';
import type { ReconcilerPorts } from './ports';
import { findPreviousAttempt } from './readArchive';

/** Gives the gates that a retry in Argo didn't reopen their outcomes from the attempt before it. */
export async function withInheritedGates(
  ports: ReconcilerPorts,
  current: { workload: AgentWorkload; run: Run; attempt: number },
  gates: ObservedGate[],
): Promise<ObservedGate[]> {
  const { workload, run, attempt } = current;
  const kept = new Set(run.gates.filter(node => isFromBeforeRetry(node, run)));
  if (kept.size === 0) return gates;
  const { namespace } = workload.metadata;
  const record = await findPreviousAttempt(ports, workload, attempt);
  const previous = record && {
    attempt: record.attempt,
    gates: record.status.gates ?? [],
    // The Workflow's values may have been edited between the approval and the rebuild.
    parameters: record.isRebuilt ? undefined : getArchivedParameters(record),
    seals: createWorkloadSeals(ports.sealer, ports.store.clusterUid, {
      metadata: { namespace, uid: record.workloadUid },
    }),
  };
  const parameters = run.listParameters() ?? [];
  return gates.map(gate =>
    'node' in gate && gate.node && kept.has(gate.node) && !gate.nodeResolution
      ? {
          ...gate,
          inherited: inheritGate(gate.node, { run, parameters }, previous),
        }
      : gate,
  );
}

/** Argo's next action overwrites the labels that name who retried a run, so the status keeps them. */
export async function findRetrier(
  { findLabeledUsers, logger }: ReconcilerPorts,
  { status }: AgentWorkload,
  workflow: Workflow,
  attempt: number,
): Promise<AgentWorkloadStatus['retriedBy']> {
  if (status?.attempt === attempt && status.retriedBy) return status.retriedBy;
  const labels = readRetrierLabels(workflow);
  if (labels.length === 0) return undefined;
  // Each approval is checked against the labels, so an outage of the catalog needn't hold up the gate.
  const users = await findLabeledUsers(labels).catch(error => {
    logger.warn('Failed to look up who retried the run', {
      error: stringifyError(error),
    });
    return [];
  });
  return { labels, users };
}
