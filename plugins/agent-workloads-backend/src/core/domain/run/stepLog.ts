import type {
  AttemptView,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

import type { RunArtifact } from './RunArtifact';

/** Argo's controller records its setting `POD_NAMES` on each Workflow. */
export const POD_NAME_FORMAT_ANNOTATION =
  'workflows.argoproj.io/pod-name-format';

/** What the names of a run's pods are derived from. */
export interface PodNameSource extends Pick<
  AttemptView,
  'nodes' | 'workflowName'
> {
  /** Default: `v2`. */
  podNameFormat?: string;
}

/** Longest name of an object in Kubernetes, less the hash and the hyphens around it. */
const MAX_POD_PREFIX_LENGTH = 242;

/**
 * True for the log of a container, which Argo stores as the artifact `<container>-logs` with a key that ends with
 * `/<container>.log`. Agents can use such names for their own files. So the run's containers decide (`isOwn`), and the
 * key alone decides only in older records.
 */
export function isLogArtifact({
  artifact,
  key,
  isOwn,
}: Pick<RunArtifact, 'artifact' | 'key' | 'isOwn'>): boolean {
  const [, container] = /^(.+)-logs$/.exec(artifact) ?? [];
  return container !== undefined && !isOwn && key.endsWith(`/${container}.log`);
}

/** One try of a step. A step without retries has one. */
export interface StepTry {
  nodeId: string;
  ended: boolean;
  podName: string;
}

/**
 * Finds a try by its node. The node of a retried step stands for its last try. Undefined if the step has not started or
 * has no pod.
 */
export function findTry(
  { nodes, workflowName, podNameFormat }: PodNameSource,
  nodeId: string,
): StepTry | undefined {
  const step = nodes.find(
    ({ id, tries = [] }) =>
      id === nodeId || tries.some(each => each.id === nodeId),
  );
  if (!step || !workflowName || !hasPod(step)) return undefined;
  const { tries = [] } = step;
  const own = tries.find(({ id }) => id === nodeId) ?? tries.at(-1) ?? step;
  return {
    nodeId: own.id,
    ended: own.phase !== 'Pending' && own.phase !== 'Running',
    podName: getPodName(workflowName, own.id, step.templateName, podNameFormat),
  };
}

/** A pod of a run, and the step that it is a try of. */
export interface StepPod {
  step: NodeView;
  /** Of the try, if Argo may retry the step. */
  node: Pick<NodeView, 'id' | 'phase' | 'startedAt'>;
  podName: string;
}

/** The pods of a run, including those that Argo could not create. */
export function listRunPods({
  nodes,
  workflowName,
  podNameFormat,
}: PodNameSource): StepPod[] {
  if (!workflowName) return [];
  return nodes.filter(hasPod).flatMap(step =>
    (step.tries ?? [step]).map(node => ({
      step,
      node,
      podName: getPodName(
        workflowName,
        node.id,
        step.templateName,
        podNameFormat,
      ),
    })),
  );
}

export const getLastTry = (step: NodeView) => step.tries?.at(-1) ?? step;

function hasPod({ type, phase }: NodeView): boolean {
  return type === 'Pod' && phase !== 'NotStarted' && phase !== 'Omitted';
}

/** Argo's name formats (workflow/util/pod_name.go). In v2, the id of a node ends with the same hash. */
function getPodName(
  workflow: string,
  nodeId: string,
  template = '',
  format = 'v2',
): string {
  if (format === 'v1' || nodeId === workflow) return nodeId;
  const hash = nodeId.slice(workflow.length + 1);
  // An inline template has no name.
  const prefix = template ? `${workflow}-${template}` : workflow;
  return `${prefix.slice(0, MAX_POD_PREFIX_LENGTH)}-${hash}`;
}
