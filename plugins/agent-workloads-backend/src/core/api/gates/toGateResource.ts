import {
  readGateAccess,
  type GateEvaluation,
} from '../../policy/GateEvaluationStore';
import type { WorkloadResource } from '../permissions/resource';

/** The run of an ended gate, for permission checks. The gate can outlive the run's own record. */
export function toGateResource(
  { cluster, pipeline }: { cluster: string; pipeline: string },
  gate: GateEvaluation,
): WorkloadResource {
  const { namespace, name } = gate.input.workload;
  return {
    cluster,
    namespace,
    name,
    pipeline,
    createdAt: gate.openedAt,
    ...readGateAccess(gate),
  };
}
