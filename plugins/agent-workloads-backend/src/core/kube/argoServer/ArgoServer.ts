import type { Workflow } from '../../domain/argo/types';
import { hasErrorName } from '../../runtime/hasErrorName';
import type { ObjectRef } from '../storedObjects';
import { translateError } from '../errors';
import type { KubeHttp, KubeRequest } from '../KubeHttp';

/** What `set` writes to a suspended node. */
export interface NodeValues {
  nodeId: string;
  phase: 'Succeeded' | 'Failed';
  message: string;
  outputs?: Record<string, string>;
}

/** Argo's ids: `<workflow>` or `<workflow>-<hash>`. Other characters could change the meaning of the selector. */
const NODE_ID = /^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$/;

/** The few Argo server calls that the backend needs (server/workflow/workflow_server.go). */
export class ArgoServer {
  readonly #http: KubeHttp;

  constructor(http: KubeHttp) {
    this.#http = http;
  }

  /** Reads a run with its nodes, wherever Argo stores them. A deleted run may come from Argo's archive. */
  async read(
    ref: ObjectRef,
    uid: string,
    signal?: AbortSignal,
  ): Promise<Workflow | undefined> {
    try {
      const workflow = await this.#call<Workflow>(`reading ${ref.name}`, {
        path: buildWorkflowPath(ref),
        signal,
      });
      return workflow.metadata.uid === uid ? workflow : undefined;
    } catch (error) {
      if (hasErrorName(error, 'NotFoundError')) return undefined;
      throw error;
    }
  }

  /** Ends one suspended node. On a conflict, the server retries while the node still waits. */
  async set(
    ref: ObjectRef,
    { nodeId, phase, message, outputs }: NodeValues,
    signal?: AbortSignal,
  ): Promise<Workflow> {
    if (!NODE_ID.test(nodeId))
      throw new TypeError(`${nodeId} is not a valid node id`);
    return this.#call(`ending a gate of ${ref.name}`, {
      method: 'PUT',
      path: `${buildWorkflowPath(ref)}/set`,
      body: {
        nodeFieldSelector: `id=${nodeId}`,
        phase,
        message,
        ...(outputs && { outputParameters: JSON.stringify(outputs) }),
      },
      signal,
    });
  }

  /** Stops a run: no further steps start. */
  async stop(ref: ObjectRef, signal?: AbortSignal): Promise<void> {
    await this.#call(`stopping ${ref.name}`, {
      method: 'PUT',
      path: `${buildWorkflowPath(ref)}/stop`,
      body: {},
      signal,
    });
  }

  async #call<T>(operation: string, request: KubeRequest): Promise<T> {
    try {
      // Its callers retry, and check again first whether a gate may end.
      return await this.#http.request<T>({ ...request, noRetry: true });
    } catch (error) {
      throw translateError(error, operation, 'The Argo server');
    }
  }
}

function buildWorkflowPath({ namespace, name }: ObjectRef): string {
  return `/api/v1/workflows/${[namespace, name]
    .map(encodeURIComponent)
    .join('/')}`;
}
