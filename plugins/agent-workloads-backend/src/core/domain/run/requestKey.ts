import {
  REQUEST_PARAMETERS,
  requestInParts,
  type AgentWorkloadSpec,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { RunArtifact } from './RunArtifact';

/** Says where the content of a request is: in the backend's database, or in the parameters of its workload. */
export type RequestKey =
  { id: string; workloadUid: string; digest: string } | { text: string };

/** The step name under which the UI shows the files of a request. */
export const REQUEST_STEP_NAME = 'ask';

/** Undefined if the workload is not a request. */
export function getRequestKey({
  name,
  workloadUid,
  spec,
}: {
  name: string;
  workloadUid: string;
  spec: Pick<AgentWorkloadSpec, 'orchestration'>;
}): RequestKey | undefined {
  const { parameters } = spec.orchestration;
  const digest = parameters?.[REQUEST_PARAMETERS.digest];
  if (digest) return { id: name, workloadUid, digest };
  const text = requestInParts(parameters);
  return text === undefined ? undefined : { text };
}

/** The request of an archived attempt, if the backend holds its files. */
export function getArchivedRequestKey(
  record: Parameters<typeof getRequestKey>[0] & {
    artifacts: readonly RunArtifact[];
  },
): RequestKey | undefined {
  return record.artifacts.some(({ inPortal }) => inPortal)
    ? getRequestKey(record)
    : undefined;
}

/** The files of a request count as artifacts of its gate. So digests, pages and signed records treat them like those of a step. */
export function buildRequestArtifacts(
  nodeId: string,
  prefix: string,
): RunArtifact[] {
  return Object.entries({
    proposal: 'proposal.json',
    evidence: 'evidence',
  }).map(([artifact, path]) => ({
    nodeId,
    step: REQUEST_STEP_NAME,
    artifact,
    key: `${prefix}${REQUEST_STEP_NAME}/${path}`,
    inPortal: true,
  }));
}
