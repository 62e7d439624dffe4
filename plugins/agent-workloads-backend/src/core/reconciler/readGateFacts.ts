import { stringifyError } from '@backstage/errors';
import type { GateFacts, JudgedGate } from '../domain/gate/GateFacts';
import { checkIsolation } from './checkIsolation';
import type { ReconcilerPorts } from './ports';
import { findObjectedActions } from './trackObjections';

type Ports = Pick<
  ReconcilerPorts,
  'store' | 'trials' | 'gateEvaluations' | 'objections' | 'logger'
>;

/** Reads what counts at a gate and can change at any time. An auto-approval that waited is judged by the same facts. */
export async function readGateFacts(
  ports: Ports,
  gate: JudgedGate,
): Promise<GateFacts> {
  const { input, namespace, isolated } = gate;
  const approvedBefore = await wasPipelineApproved(ports, gate);
  const isolationProblem = await checkIsolation(ports, namespace, isolated);
  return {
    input: {
      ...input,
      pipeline: { ...input.pipeline, approvedBefore },
      ...(isolationProblem !== undefined && { modelReadsInternet: true }),
    },
    isolationProblem,
    objected: await findObjectedActions(ports, gate, input.gate, input.actions),
  };
}

/** True if people have approved a run with these steps before. */
async function wasPipelineApproved(
  { gateEvaluations, logger }: Ports,
  gate: JudgedGate,
): Promise<boolean> {
  const { clusterUid, pipelineDigest } = gate;
  if (pipelineDigest === undefined) return false;
  try {
    return await gateEvaluations.hasApproved(clusterUid, gate, pipelineDigest);
  } catch (error) {
    logger.warn('Failed to read past approvals', {
      error: stringifyError(error),
    });
    return false;
  }
}
