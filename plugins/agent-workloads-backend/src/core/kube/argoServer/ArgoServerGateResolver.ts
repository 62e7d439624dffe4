import type {
  GateAddress,
  GateResolution,
  GateResolver,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { ConflictError } from '@backstage/errors';
import type { ArgoNode, Workflow } from '../../domain/argo/types';
import { readNodes } from '../../domain/argo/nodes/nodes';
import { assertWorkflowUnchanged } from '../KubeGateResolver';
import type { ArgoServer } from './ArgoServer';

type ResolveResult = Awaited<ReturnType<GateResolver['resolveGate']>>;

/**
 * Resolves gates through Argo's own server, which also reaches nodes in Argo's database. The server's `set` takes only
 * a node id, so this resolver differs from KubeGateResolver:
 * - It compares the run's uid before and after the write, not in it. Node ids repeat in a run with the same name. If a
 *   run is deleted, recreated and at its gate within these milliseconds, the write hits the new run and the resolver
 *   throws.
 * - It compares the evaluated version before the write, not in it. The next reconcile finds a change within these milliseconds
 *   and ends the run.
 * - A rejection is two calls, `set` and `stop`. Other branches may start in between. The reconciler stops rejected runs
 *   that go on, so a crash in between only delays the stop.
 * - The end time of the gate comes from the server's clock, not from the resolution.
 * - Kubernetes sees the account of the token that the server got, or the server's own (`--auth-mode=server`).
 */
export class ArgoServerGateResolver implements GateResolver {
  readonly #server: Pick<ArgoServer, 'read' | 'set' | 'stop'>;

  constructor(server: Pick<ArgoServer, 'read' | 'set' | 'stop'>) {
    this.#server = server;
  }

  async resolveGate(
    gate: GateAddress,
    resolution: GateResolution,
    { signal }: { signal: AbortSignal },
  ): Promise<ResolveResult> {
    signal.throwIfAborted();
    const current = await this.#find(gate, signal);
    if (!current) return 'gone';
    if (!isWaiting(current.node)) {
      if (matchesResolution(current.node, resolution))
        await this.#stopRejected(gate, resolution, signal);
      return 'already';
    }
    assertWorkflowUnchanged(gate, current.workflow);
    signal.throwIfAborted();
    const resolved = await this.#set(gate, resolution, signal);
    if (resolved !== 'resolved') return resolved;
    await this.#stopRejected(gate, resolution, signal);
    return 'resolved';
  }

  async #set(
    gate: GateAddress,
    resolution: GateResolution,
    signal: AbortSignal,
  ): Promise<ResolveResult> {
    const { phase, message, outputs } = resolution;
    const { nodeId } = gate;
    let written: Workflow;
    try {
      const values = { nodeId, phase, message, outputs };
      written = await this.#server.set(toWorkflowRef(gate), values, signal);
    } catch (error) {
      // The server returns a generic 500 if the node is no longer waiting.
      const latest = await this.#find(gate, signal);
      if (!latest) return 'gone';
      if (isWaiting(latest.node)) throw error;
      return matchesResolution(latest.node, resolution)
        ? 'resolved'
        : 'already';
    }
    if (written.metadata.uid !== gate.workflowUid)
      throw new ConflictError(
        `Somebody replaced Workflow ${gate.workflowName} while the controller resolved its gate. The controller resolved the gate of the new Workflow instead`,
      );
    return 'resolved';
  }

  async #stopRejected(
    gate: GateAddress,
    { phase, keepRunning }: GateResolution,
    signal: AbortSignal,
  ): Promise<void> {
    if (phase !== 'Failed' || keepRunning) return;
    const found = await this.#find(gate, signal);
    if (!found || found.workflow.spec.shutdown || hasEnded(found.workflow))
      return;
    try {
      await this.#server.stop(toWorkflowRef(gate), signal);
    } catch (error) {
      const latest = await this.#find(gate, signal);
      if (latest && !hasEnded(latest.workflow)) throw error;
    }
  }

  async #find(
    gate: GateAddress,
    signal: AbortSignal,
  ): Promise<{ workflow: Workflow; node: ArgoNode } | undefined> {
    const workflow = await this.#server.read(
      toWorkflowRef(gate),
      gate.workflowUid,
      signal,
    );
    const reading = readNodes(workflow?.status);
    const nodes = 'nodes' in reading ? reading.nodes : {};
    const node = nodes[gate.nodeId];
    return workflow && node && { workflow, node };
  }
}

function toWorkflowRef({ namespace, workflowName }: GateAddress) {
  return { namespace, name: workflowName };
}

function isWaiting({ type, phase }: ArgoNode): boolean {
  return type === 'Suspend' && phase === 'Running';
}

/** The sealed message identifies the resolution. */
function matchesResolution(
  node: ArgoNode,
  { phase, message }: GateResolution,
): boolean {
  return node.phase === phase && node.message === message;
}

function hasEnded({ status }: Workflow): boolean {
  return ['Succeeded', 'Failed', 'Error'].includes(status?.phase ?? '');
}
