import type {
  GateAddress,
  GateResolution,
  GateResolver,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { ConflictError, NotImplementedError } from '@backstage/errors';
import type { ArgoNode, Workflow } from '../domain/argo/types';
import { readNodes, replacePackedNode } from '../domain/argo/nodes/nodes';
import { hasErrorName } from '../runtime/hasErrorName';
import type { ClusterStore } from './ClusterStore';
import { buildShutdownPatch } from './stopWorkflow';
import { supplyOutputs } from './supplyOutputs';

type ResolveResult = Awaited<ReturnType<GateResolver['resolveGate']>>;

type Store = Pick<
  ClusterStore,
  'readWorkflow' | 'patchWorkflow' | 'replaceWorkflow'
>;

/** Resolves gates in the Workflow itself, like Argo's `node set`: Workflows have no status subresource. */
export class KubeGateResolver implements GateResolver {
  readonly #store: Store;
  readonly #offloaded: GateResolver | undefined;

  /** `offloaded` resolves gates of runs whose nodes are not in their Workflow. */
  constructor(store: Store, options: { offloaded?: GateResolver } = {}) {
    this.#store = store;
    this.#offloaded = options.offloaded;
  }

  async resolveGate(
    gate: GateAddress,
    resolution: GateResolution,
    { signal }: { signal: AbortSignal },
  ): Promise<ResolveResult> {
    const ref = { namespace: gate.namespace, name: gate.workflowName };
    // The caller has just read the emergency stops.
    const workflow = await this.#store.readWorkflow(ref, { noRetry: true });
    if (workflow?.metadata.uid !== gate.workflowUid) return 'gone';
    assertWorkflowUnchanged(gate, workflow);
    const reading = readNodes(workflow.status);
    if ('problem' in reading) {
      if (reading.offloaded && this.#offloaded)
        return this.#offloaded.resolveGate(gate, resolution, { signal });
      throw new NotImplementedError(reading.problem);
    }
    const node = reading.nodes[gate.nodeId];
    if (!node) return 'gone';
    if (node.type !== 'Suspend' || node.phase !== 'Running') return 'already';
    signal.throwIfAborted();
    const packed = reading.compression && workflow.status?.compressedNodes;
    try {
      if (packed === undefined)
        await this.#store.patchWorkflow(
          ref,
          buildResolutionPatch(
            workflow,
            node,
            resolution,
            gate.resourceVersion,
          ),
        );
      else
        await this.#store.replaceWorkflow(
          buildResolvedWorkflow(workflow, node, resolution, packed),
        );
    } catch (error) {
      if (hasErrorName(error, 'NotFoundError')) return 'gone';
      throw error;
    }
    return 'resolved';
  }
}

/** Throws if the Workflow changed after its gate was evaluated. */
export function assertWorkflowUnchanged(
  { workflowName, resourceVersion }: GateAddress,
  { metadata }: Workflow,
): void {
  if (resourceVersion && resourceVersion !== metadata.resourceVersion)
    throw new ConflictError(
      `Workflow ${workflowName} changed after its gate was judged`,
    );
}

/** Writes node and shutdown together for a rejection: a failed node alone does not end a run. */
function buildResolutionPatch(
  workflow: Workflow,
  node: ArgoNode,
  resolution: GateResolution,
  resourceVersion: string | undefined,
): object[] {
  const path = `/status/nodes/${escapeJsonPointer(node.id)}`;
  const { phase, finishedAt, message, outputs } = resolution;
  const supplied = supplyOutputs(workflow, node, outputs);
  const addFields = (parent: string, fields: object) =>
    Object.entries(fields).map(([name, value]) => ({
      op: 'add',
      path: `${parent}/${name}`,
      value,
    }));
  return [
    { op: 'test', path: '/metadata/uid', value: workflow.metadata.uid },
    ...(resourceVersion === undefined
      ? []
      : [
          {
            op: 'test',
            path: '/metadata/resourceVersion',
            value: resourceVersion,
          },
        ]),
    { op: 'test', path: `${path}/phase`, value: 'Running' },
    { op: 'replace', path: `${path}/phase`, value: phase },
    ...addFields(path, { finishedAt, message, ...supplied.node }),
    ...addFields('/status', supplied.status),
    ...(shouldStopWorkflow(workflow, resolution)
      ? buildShutdownPatch(workflow, 'Stop')
      : []),
  ];
}

function buildResolvedWorkflow(
  workflow: Workflow,
  node: ArgoNode,
  resolution: GateResolution,
  packed: string,
): Workflow {
  const { phase, finishedAt, message, outputs } = resolution;
  const supplied = supplyOutputs(workflow, node, outputs);
  const ended = { ...node, phase, finishedAt, message, ...supplied.node };
  const { suspend: _, ...spec } = workflow.spec;
  return {
    ...workflow,
    spec: shouldStopWorkflow(workflow, resolution)
      ? { ...spec, shutdown: 'Stop' }
      : workflow.spec,
    status: {
      ...workflow.status,
      ...supplied.status,
      compressedNodes: replacePackedNode(packed, ended),
    },
  };
}

function shouldStopWorkflow(
  { spec }: Workflow,
  { phase, keepRunning }: GateResolution,
) {
  return phase === 'Failed' && !keepRunning && spec.shutdown === undefined;
}

function escapeJsonPointer(key: string) {
  return key.replaceAll('~', '~0').replaceAll('/', '~1');
}
