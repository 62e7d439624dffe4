import type { Readable } from 'node:stream';
import type { AgentWorkload } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { KubeEvent } from '../domain/argo/pods/KubeEvent';
import type { Workflow, WorkflowTemplate } from '../domain/argo/types';
import type {
  EventTarget,
  ObjectRef,
  ObjectStoreCredentials,
  PodLogOptions,
  PolicyCopy,
  PolicyFiles,
} from './storedObjects';
import type { KubeHttp, RetryOptions } from './KubeHttp';
import { KubeNetworkReader, type NetworkReader } from './KubeNetworkReader';
import { KINDS } from './kinds';
import { listEvents } from './listEvents';
import { listPodOwners } from './listPodOwners';
import {
  OBJECT_STORE_SECRET,
  parseObjectStoreSecret,
  type Secret,
} from './parseObjectStoreSecret';
import { KubePolicyStore } from './KubePolicyStore';
import { openPodLog } from './openPodLog';
import { listStepPods, type StepPod } from './listStepPods';
import { reviewAccess } from './reviewAccess';
import { listFinishedWorkflows } from './listFinishedWorkflows';
import { ClusterCaches, type ClusterStoreOptions } from './ClusterCaches';

/** Adds the reads that ask the API server instead of the caches. */
export class ClusterReader extends ClusterCaches {
  readonly network: NetworkReader;
  protected readonly http: KubeHttp;
  protected readonly policies: KubePolicyStore;

  constructor(options: ClusterStoreOptions) {
    super(options);
    this.http = options.http;
    this.network = new KubeNetworkReader(options.http);
    this.policies = new KubePolicyStore(this.api, namespace =>
      this.connections.has(namespace),
    );
  }

  /** The finished Workflows that `externalWorkflows` doesn't list, a page at a time. Without a namespace, it needs a pattern's role. */
  listFinishedWorkflows(
    namespace: string | undefined,
    signal: AbortSignal,
  ): AsyncIterable<Workflow[]> {
    return listFinishedWorkflows(this.http, namespace, signal);
  }

  namespaceExists(namespace: string): Promise<boolean> {
    return this.api.namespaceExists(namespace);
  }

  /** The S3 credentials of an environment's steps. NotFoundError says what is missing. */
  async readObjectStoreCredentials(
    namespace: string,
  ): Promise<ObjectStoreCredentials> {
    const ref = { namespace, name: OBJECT_STORE_SECRET };
    const secret = await this.api.read<Secret>(KINDS.secrets, ref);
    return parseObjectStoreSecret(secret, ref);
  }

  async readWorkload(ref: ObjectRef): Promise<AgentWorkload | undefined> {
    return this.api.read(KINDS.workloads, ref);
  }

  async readTemplate(ref: ObjectRef): Promise<WorkflowTemplate | undefined> {
    return this.api.read(KINDS.templates, ref);
  }

  /** The stored object. It lacks nodes that Argo keeps in its database. */
  async readWorkflow(
    ref: ObjectRef,
    options?: RetryOptions,
  ): Promise<Workflow | undefined> {
    return this.api.read(KINDS.workflows, ref, options);
  }

  /** NotFoundError if there is no such pod, or if its container has not started. */
  openPodLog(pod: ObjectRef, options: PodLogOptions): Promise<Readable> {
    return openPodLog(this.http, pod, options);
  }

  /**
   * The Events about these objects, unordered. In a busy namespace, only those about the first few
   * objects.
   */
  listEvents(
    namespace: string,
    about: readonly EventTarget[],
    signal: AbortSignal,
  ): Promise<KubeEvent[]> {
    return listEvents(this.http, namespace, about, signal);
  }

  /** The name of the Workflow of each pod that hasn't ended. */
  listPodOwners(namespace: string, workflow?: string): Promise<string[]> {
    return listPodOwners(this.http, namespace, workflow);
  }

  listStepPods(workflow: ObjectRef & { uid: string }): Promise<StepPod[]> {
    return listStepPods(this.http, workflow);
  }

  /** False without the optional role for retries. */
  mayDeletePods(namespace: string): Promise<boolean> {
    const right = { verb: 'delete', group: '', resource: 'pods' };
    return reviewAccess(this.http, { ...right, namespace });
  }

  /** The policies of an environment's pipelines. */
  readPolicies(namespace: string): Promise<PolicyFiles> {
    return this.policies.read(namespace);
  }

  /**
   * Policies in ConfigMaps with a name suffix, as Kustomize generates them. They are never
   * evaluated.
   */
  findPolicyCopies(namespace: string): Promise<PolicyCopy[]> {
    return this.policies.findCopies(namespace);
  }
}
