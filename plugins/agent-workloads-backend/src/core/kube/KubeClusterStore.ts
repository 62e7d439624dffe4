import type {
  AgentWorkload,
  AgentWorkloadStatus,
  GateDecision,
  ObjectMeta,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError, NotAllowedError } from '@backstage/errors';
import type { RunFile } from '../domain/contract/runFiles';
import type { CronWorkflow } from '../domain/argo/cronWorkflow';
import type { Workflow } from '../domain/argo/types';
import type { NewEvent, NewWorkload, ObjectRef } from './storedObjects';
import { EventRecorder } from './EventRecorder';
import { isFailedPatchTest, translateError } from './errors';
import type { StopOptions } from './KubeHttp';
import { KINDS, buildResourcePath } from './kinds';
import { withDecision } from './withDecision';
import { createRunFile } from './createRunFile';
import { describeReadOnly } from '../domain/pipeline/connected/readOnly';
import type { ClusterStoreOptions } from './ClusterCaches';
import { ClusterReader } from './ClusterReader';

/**
 * One cluster: its reads, and the few writes that the backend needs. All writes are conditional.
 * Errors are those of `@backstage/errors`: NotFoundError, ConflictError (somebody wrote first, or
 * the name is taken), InputError (400 and 422, with the API server's text and field paths),
 * ServiceUnavailableError, and ForwardedError (the backend's service account lacks a permission).
 */
export class KubeClusterStore extends ClusterReader {
  readonly #events: EventRecorder;

  constructor(options: ClusterStoreOptions) {
    super(options);
    const { http, clock, logger } = options;
    this.#events = new EventRecorder(http, clock, logger);
  }

  override async stop(): Promise<void> {
    await super.stop();
    await this.#events.flush();
  }

  async deletePod(ref: ObjectRef, uid: string): Promise<void> {
    this.#assertWritable(ref);
    return this.api.remove(KINDS.pods, ref, uid);
  }

  createWorkload(
    { metadata, spec }: NewWorkload,
    options: { dryRun: boolean },
  ): Promise<AgentWorkload> {
    return this.api.create(KINDS.workloads, { metadata, spec }, options);
  }

  /**
   * Creates an immutable ConfigMap with one file. It is deleted with the workload. Returns false if the ConfigMap exists
   * with other content.
   */
  createFile(workload: AgentWorkload, file: RunFile): Promise<boolean> {
    return createRunFile(this.api, workload, file);
  }

  /** Changes some of the files; null removes one. ConflictError if the version is not the newest. */
  changePolicies(
    namespace: string,
    files: Record<string, string | null>,
    version: string,
  ): Promise<void> {
    return this.policies.change(namespace, files, version);
  }

  /** ConflictError if the name exists. */
  async createWorkflow(manifest: object): Promise<Workflow> {
    const workflow = manifest as Workflow;
    this.#assertWritable(workflow.metadata);
    return this.api.create(KINDS.workflows, workflow, { noRetry: true });
  }

  /** Replaces the status if the resourceVersion is still that of `observed`. */
  replaceStatus(
    observed: AgentWorkload,
    status: AgentWorkloadStatus,
    options?: StopOptions,
  ): Promise<AgentWorkload> {
    return this.api.replace(
      KINDS.workloads,
      { ...observed, status },
      'status',
      { ...options, noRetry: true },
    );
  }

  /** Appends to `status.gates[…].decisions` if the resourceVersion is still that of `observed`. */
  async appendDecision(
    observed: AgentWorkload,
    gate: { workflowUid: string; nodeId: string },
    decision: GateDecision,
  ): Promise<AgentWorkload> {
    return this.replaceStatus(observed, withDecision(observed, gate, decision));
  }

  /** JSON Patch (RFC 6902) on a Workflow. Put `test` operations first. A failed test is a ConflictError. */
  async patchWorkflow(
    ref: ObjectRef,
    patch: readonly object[],
    options?: StopOptions,
  ): Promise<Workflow> {
    this.#assertWritable(ref);
    try {
      return await this.http.request<Workflow>({
        method: 'PATCH',
        path: buildResourcePath(KINDS.workflows, ref),
        contentType: 'application/json-patch+json',
        body: patch,
        ...options,
        noRetry: true,
      });
    } catch (error) {
      if (isFailedPatchTest(error))
        throw new ConflictError(`Workflow ${ref.name} was changed`, error);
      throw translateError(error, `changing Workflow ${ref.name}`);
    }
  }

  /** Replaces a Workflow if its resourceVersion is still that of `workflow`. */
  async replaceWorkflow(workflow: Workflow): Promise<Workflow> {
    this.#assertWritable(workflow.metadata);
    return this.api.replace(KINDS.workflows, workflow, undefined, {
      noRetry: true,
    });
  }

  /** Sets `spec.suspend` or, as Argo does, removes it. ConflictError if the resourceVersion isn't that of `observed`. */
  async setCronSuspension(
    { metadata }: CronWorkflow,
    { suspend, fieldManager }: { suspend: boolean; fieldManager?: string },
  ): Promise<void> {
    this.#assertWritable(metadata);
    const { uid, resourceVersion } = metadata;
    await this.api.merge(
      KINDS.cronWorkflows,
      metadata,
      {
        metadata: { uid, resourceVersion },
        spec: { suspend: suspend || null },
      },
      { fieldManager, noRetry: true },
    );
  }

  async setFinalizers(
    kind: 'AgentWorkload' | 'Workflow',
    observed: { metadata: ObjectMeta },
    finalizers: readonly string[],
  ): Promise<void> {
    if (kind === 'Workflow') this.#assertWritable(observed.metadata);
    const { uid, resourceVersion } = observed.metadata;
    const info = kind === 'Workflow' ? KINDS.workflows : KINDS.workloads;
    const patch = { metadata: { uid, resourceVersion, finalizers } };
    // A finalizer would keep a deleted run going, and a stopped run's pods alive.
    await this.api.merge(info, observed.metadata, patch, { isStop: true });
  }

  /** With a `resourceVersion`, it does nothing if the workload has changed since. */
  deleteWorkload(
    ref: ObjectRef,
    uid: string,
    resourceVersion?: string,
  ): Promise<void> {
    return this.api.remove(
      KINDS.workloads,
      ref,
      uid,
      'Background',
      resourceVersion,
    );
  }

  /** By default, the Workflow stays until its pods are gone. */
  async deleteWorkflow(
    ref: ObjectRef,
    uid: string,
    propagation: 'Background' | 'Foreground' = 'Foreground',
  ): Promise<void> {
    this.#assertWritable(ref);
    return this.api.remove(KINDS.workflows, ref, uid, propagation);
  }

  /** Best effort: logs an Event that it can't write, and never throws. */
  recordEvent(
    about: { apiVersion: string; kind: string; metadata: ObjectMeta },
    event: NewEvent,
  ): void {
    this.#events.record(about, event);
  }

  /** The backend's account may still have the role of a writable connection. */
  #assertWritable({ namespace }: Pick<ObjectRef, 'namespace'>): void {
    const refusal = describeReadOnly(this.connections.get(namespace), 'write');
    if (refusal) throw new NotAllowedError(refusal);
  }
}
