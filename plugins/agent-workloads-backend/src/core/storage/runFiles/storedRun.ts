import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { RunArtifact } from '../../domain/run/RunArtifact';
import {
  getArchivedRequestKey,
  type RequestKey,
} from '../../domain/run/requestKey';
import type { AttemptRecord } from '../history/History';
import type { StoredRun } from './RunFiles';
import { collectOutputs } from '../../domain/run/readWorkflow';
import type { RunTrace } from '../../domain/run/runTrace';
import { getArchivedKind, type RunKind } from '../../domain/run/runKind';
import { toDictionary } from '../../domain/toDictionary';

/** Builds a run from what the archive and the API have of it. That is enough to read what people saw at its gates. */
export function toStoredRun({
  workflowUid,
  kind,
  attempt,
  nodes,
  artifacts,
  bucket,
  request,
  trace,
}: {
  workflowUid: string;
  kind: RunKind;
  attempt: number;
  nodes: readonly NodeView[];
  artifacts: RunArtifact[];
  bucket?: string;
  request?: RequestKey;
  trace?: RunTrace;
}): StoredRun {
  return {
    uid: workflowUid,
    kind,
    attempt,
    // Each gate has its own digest.
    pipelineDigest: '',
    trace,
    nodes: trace?.nodes ?? toDictionary(nodes.map(node => [node.id, node])),
    graph: nodes,
    gates: nodes.filter(({ type }) => type === 'Suspend'),
    artifacts,
    bucket,
    request,
    outputs: collectOutputs(nodes.filter(({ outputs }) => outputs)),
  };
}

/** Like `toStoredRun`, for an archived attempt. */
export function toArchivedRun(
  record: AttemptRecord,
  workflowUid: string,
): StoredRun {
  const request = getArchivedRequestKey(record);
  const kind = getArchivedKind(record);
  return toStoredRun({ ...record, workflowUid, kind, request });
}
