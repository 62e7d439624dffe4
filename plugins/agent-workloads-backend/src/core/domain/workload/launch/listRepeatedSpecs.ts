import {
  ANNOTATIONS,
  type AgentWorkloadSpec,
  type ObjectMeta,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { computeDigest } from '../../digest';
import { withPipelineDefaults } from '../spec';

/** The spec as a client sent it. */
export type SentSpec = Omit<AgentWorkloadSpec, 'objective'> & {
  objective?: string;
};

/**
 * The specs that an earlier call with the same key has stored, if it sent the same. The title, the owner and the pipeline's
 * defaults may have changed since, so the stored values also stand in for them. The digest tells those from values that the
 * earlier call sent. Up to 0.7.0, it covered the title and the owner too. Objects from 0.3.0 and earlier have none.
 */
export function listRepeatedSpecs(
  {
    sentSpec,
    workload,
  }: {
    sentSpec: SentSpec;
    workload: { spec: AgentWorkloadSpec };
  },
  stored: {
    metadata: Pick<ObjectMeta, 'annotations'>;
    spec: AgentWorkloadSpec;
  },
): AgentWorkloadSpec[] {
  const digest = stored.metadata.annotations?.[ANNOTATIONS.launchDigest];
  const requestedSpec = completeSentSpec(sentSpec, stored.spec);
  const digests = [sentSpec, requestedSpec].map(spec => computeDigest(spec));
  if (digest !== undefined && !digests.includes(digest)) return [workload.spec];
  const { autoApproveThreshold: threshold, opaPolicy, timeouts } = stored.spec;
  const { allowSelfApproval: _, ...approval } = stored.spec.approval ?? {};
  const defaults = { ...approval, threshold, opaPolicy };
  return [
    workload.spec,
    withPipelineDefaults(requestedSpec, defaults, timeouts),
  ];
}

/** Takes the title and the owner that a client left out from the spec that an earlier call has stored. */
export function completeSentSpec(
  sent: SentSpec,
  stored: AgentWorkloadSpec,
): AgentWorkloadSpec {
  const { objective = stored.objective, owner = stored.owner } = sent;
  return { ...sent, objective, owner };
}
