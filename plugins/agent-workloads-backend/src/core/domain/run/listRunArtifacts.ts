import type { Connection } from '../pipeline/connected/Connection';
import type { ArgoArtifact, ArgoNode, Workflow } from '../argo/types';
import {
  describeKeyProblem,
  describeOtherStore,
  findConnectionProblem,
  locateArtifact,
} from './artifactLocation';
import {
  hasArchiveExtension,
  isInFolder,
  type RunArtifact,
  type UnreadArtifact,
} from './RunArtifact';
import type { RunKind } from './runKind';

/** Splits the output artifacts of some nodes into those that the backend may read, and the rest. */
export function listRunArtifacts(
  workflow: Workflow,
  nodes: readonly ArgoNode[],
  {
    kind,
    prefix,
    connection,
  }: { kind: RunKind; prefix: string; connection?: Connection },
): { readable: RunArtifact[]; unread: UnreadArtifact[] } {
  const logs = listLogArtifactNames(workflow);
  const readable: RunArtifact[] = [];
  const unread: UnreadArtifact[] = [];
  for (const node of nodes)
    for (const output of node.outputs?.artifacts ?? []) {
      const { name, s3 } = output;
      const ref = { nodeId: node.id, step: node.displayName, artifact: name };
      const location = locateArtifact(workflow, node, output);
      const stated = kind.usesConnection ? location?.key : s3?.key;
      const key = typeof stated === 'string' ? stated : '';
      const artifact: RunArtifact = {
        ...ref,
        key,
        ...(name.endsWith('-logs') && !logs.has(name) && { isOwn: true }),
        ...(kind.usesConnection &&
          location?.store === 'gcs' && { inCloudStorage: true }),
        ...(isPacked(output) &&
          !hasArchiveExtension(key) && { isPacked: true }),
        ...(!kind.hasProposals && {
          key: key.replace(/\/$/, ''),
          isPlain: true,
        }),
      };
      let problem: string | undefined;
      if (location && kind.usesConnection)
        problem = findConnectionProblem(location, connection);
      else if (location && !isInFolder(artifact, prefix))
        problem =
          location.store !== 's3'
            ? describeOtherStore(location)
            : describeKeyProblem(
                location,
                prefix,
                "Let the environment's artifact repository choose the key",
              );
      if (location && !problem) readable.push(artifact);
      else
        unread.push({
          ...ref,
          reason: location ? 'elsewhere' : 'notStored',
          problem,
          ...(logs.has(name) && { isLog: true }),
        });
    }
  return { readable, unread };
}

/** Argo packs what a step wrote as a `.tgz`, unless the template says otherwise. Logs have no path. */
function isPacked({ path, archive }: ArgoArtifact): boolean {
  return path !== undefined && !archive?.none && !archive?.zip;
}

/** Names of the artifacts in which Argo stores logs. Only templates with several containers name their own. */
function listLogArtifactNames({ spec, status }: Workflow): ReadonlySet<string> {
  const templates = [
    ...(spec.templates ?? []),
    ...(status?.storedWorkflowTemplateSpec?.templates ?? []),
    ...Object.values(status?.storedTemplates ?? {}),
  ];
  const containers = templates.flatMap(
    ({ containerSet }) => containerSet?.containers ?? [],
  );
  return new Set([
    'main-logs',
    ...containers.map(({ name }) => `${name}-logs`),
  ]);
}
