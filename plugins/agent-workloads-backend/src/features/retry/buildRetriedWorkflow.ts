import {
  ANNOTATIONS,
  ARCHIVE_FINALIZER,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  packNodes,
  type NodeCompression,
} from '../../core/domain/argo/nodes/nodes';
import type { NodeReset } from '../../core/domain/argo/nodes/resetNodes';
import type { Workflow } from '../../core/domain/argo/types';
import type { Suspension } from '../../core/domain/run/start/suspension';
import { withoutShutdown } from '../../core/domain/workload/repairs/buildNewWorkflow';

const ENDED_LABELS = [
  'workflows.argoproj.io/completed',
  'workflows.argoproj.io/workflow-archiving-status',
];

type Reset = { reset: NodeReset; compression?: NodeCompression; at: string };

/** The reset Workflow, but suspended, and with the sealed start of the next attempt. */
export function buildRetriedWorkflow(
  failed: Workflow,
  retry: Omit<Reset, 'at'> & { suspension: Suspension; sealedStart: string },
): Workflow {
  const { suspension, sealedStart } = retry;
  const workflow = buildResetWorkflow(failed, { ...retry, at: suspension.at });
  const { metadata, spec } = workflow;
  return {
    ...workflow,
    metadata: {
      ...metadata,
      labels: {
        ...metadata.labels,
        [LABELS.attempt]: String(suspension.attempt),
      },
      annotations: {
        ...omit(metadata.annotations, [ANNOTATIONS.startOutcome]),
        [ANNOTATIONS.terms]: sealedStart,
      },
      finalizers: [
        ...new Set([...(metadata.finalizers ?? []), ARCHIVE_FINALIZER]),
      ],
    },
    spec: { ...spec, suspend: true },
  };
}

/** The Workflow as `argo retry` would write it. */
export function buildResetWorkflow(
  workflow: Workflow,
  { reset, compression, at }: Reset,
): Workflow {
  const { metadata, spec, status = {} } = workflow;
  const conditions: Array<{ type?: string }> = Array.isArray(status.conditions)
    ? status.conditions
    : [];
  return {
    ...workflow,
    metadata: { ...metadata, labels: omit(metadata.labels, ENDED_LABELS) },
    spec: withoutShutdown(spec),
    status: {
      // Without a phase, Argo prepares the run as if it were new, and finds its volumes again.
      ...omit(status, [
        'phase',
        'message',
        'finishedAt',
        'persistentVolumeClaims',
        'nodes',
        'compressedNodes',
      ]),
      ...(status.storedWorkflowTemplateSpec && {
        storedWorkflowTemplateSpec: omit(status.storedWorkflowTemplateSpec, [
          'shutdown',
        ]),
      }),
      startedAt: at,
      conditions: [
        ...conditions.filter(({ type }) => type !== 'Completed'),
        { type: 'Completed', status: 'False' },
      ],
      taskResultsCompletionStatus: omit(
        Object(status.taskResultsCompletionStatus),
        reset.removed,
      ),
      ...(compression
        ? { compressedNodes: packNodes(reset.nodes, compression) }
        : { nodes: reset.nodes }),
    },
  };
}

function omit<T>(
  record: Readonly<Record<string, T>> | undefined,
  keys: Iterable<string>,
): Record<string, T> {
  const omitted = new Set(keys);
  return Object.fromEntries(
    Object.entries(record ?? {}).filter(([key]) => !omitted.has(key)),
  );
}
