import type {
  GateDossier,
  WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { type Artifact, imagesOf, listArtifacts } from '../files/artifacts';
import { readPicture } from '../files/readPicture';
import type { WaitingGate } from '../list/GateChip';
import type { ListFilters } from '../list/listFilters';
import {
  type ServerQuery,
  useServerQuery,
} from '../shared/hooks/useServerQuery';

/** A list loads many pictures, and the portal has them only in full size. */
const MAX_BYTES = 2 * 1024 * 1024;

/** A page of the gates that ended. */
export function useDecidedGates({
  cursor,
  cluster,
  namespace,
  pipeline,
}: ListFilters) {
  const query = { cursor, cluster, namespace, pipeline };
  return useServerQuery(['decided gates', query], (api, options) =>
    api.listDecidedGates(query, options),
  );
}

/** Everything about a waiting gate, once it is wanted. */
export function useWaitingGate(
  workload: WorkloadSummary,
  { nodeId }: Pick<WaitingGate, 'nodeId'>,
  enabled: boolean,
): GateDossier | undefined {
  const { uid, attempt } = workload;
  return useServerQuery(
    ['waiting gate', uid, attempt, nodeId],
    (api, options) => api.getGate(workload, { attempt, nodeId }, options),
    { enabled },
  ).data;
}

/** The stored files of a waiting run, once they are wanted. */
export function useWaitingFiles(
  workload: WorkloadSummary,
  { nodeId }: Pick<WaitingGate, 'nodeId'>,
  enabled: boolean,
): ServerQuery<Artifact[]> {
  const { uid, attempt } = workload;
  return useServerQuery(
    // A later gate of the same attempt can have more files.
    ['waiting files', uid, attempt, nodeId],
    (api, options) => listArtifacts(api, workload, attempt, options),
    { enabled },
  );
}

/**
 * The first picture of a run as a `data:` URL. Undefined if there is none, also after an error: the
 * gate's page explains it.
 */
export function useThumbnail(
  { uid, attempt }: WorkloadSummary,
  files: readonly Artifact[] = [],
): string | undefined {
  const picture = imagesOf(files).find(({ bytes = 0 }) => bytes <= MAX_BYTES);
  return useServerQuery(
    ['thumbnail', uid, attempt],
    async (api, options) => (picture ? readPicture(api, picture, options) : ''),
    { enabled: picture !== undefined, isFile: true },
  ).data;
}
