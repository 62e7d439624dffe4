import {
  ANNOTATIONS,
  type AgentWorkloadSpec,
  type ObjectMeta,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { computeDigest } from '../../digest';
import { withPipelineDefaults } from '../spec';

/**
 * The specs that an earlier call with the same key has stored, if it asked for the same. The pipeline's defaults may have
 * changed since, so the stored values also stand in for them. The digest tells a default from a value that the earlier call
 * set. Objects from 0.3.0 and earlier have none.
 */
export function listRepeatedSpecs(
  {
    requestedSpec,
    workload,
  }: {
    requestedSpec: AgentWorkloadSpec;
    workload: { spec: AgentWorkloadSpec };
  },
  stored: {
    metadata: Pick<ObjectMeta, 'annotations'>;
    spec: AgentWorkloadSpec;
  },
): AgentWorkloadSpec[] {
  const digest = stored.metadata.annotations?.[ANNOTATIONS.launchDigest];
  if (digest !== undefined && digest !== computeDigest(requestedSpec))
    return [workload.spec];
  const { autoApproveThreshold: threshold, opaPolicy, timeouts } = stored.spec;
  const { allowSelfApproval: _, ...approval } = stored.spec.approval ?? {};
  const defaults = { ...approval, threshold, opaPolicy };
  return [
    workload.spec,
    withPipelineDefaults(requestedSpec, defaults, timeouts),
  ];
}
