import { isDeepStrictEqual } from 'node:util';
import {
  ANNOTATIONS,
  ARCHIVE_FINALIZER,
  ENVIRONMENT_CONFIGMAP,
  KIND,
  LABELS,
  LOG_WAIT_MINUTES,
  type EnvironmentRemoval,
  type ObjectKey,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError, NotAllowedError } from '@backstage/errors';
import type { KubeObject } from '../../../core/kube/ClusterObjects';
import { KINDS, type KindInfo } from '../../../core/kube/kinds';
import { CONTENT_KINDS } from '../apply/environmentKinds';
import { describeManager } from '../apply/fieldManagers';
import {
  isProvisionableNamespace,
  formatNamespaceDenial,
} from '../apply/manifestRestrictions';
import { toObjectKey, formatKindAndName } from '../apply/manifests';
import { tryKubeCall, type KubeFailure } from '../apply/kubeFailures';
import { REMOVAL_MANAGER, REMOVAL_QUOTA } from '../apply/cancelRemovals';
import type { ProvisionerOptions } from '../apply/Provisioner';

/** How to remove an environment, and for whom. */
export interface RemovalRequest {
  dryRun: boolean;
  /** Entity ref of a person. */
  by?: string;
  /** Notifies people before anything is stopped. Called again only after a crash. */
  notify?(by: string): Promise<void>;
}

const MAX_REPORTED_OBJECTS = 50;
/** If archiving takes longer than this, the message explains why. */
const SLOW_ARCHIVE_THRESHOLD_MS = (LOG_WAIT_MINUTES + 1) * 60_000;

/**
 * Removes environments. Each call reads the state in the cluster, does the next step and returns what is left. The
 * progress is only in the cluster, so any replica can continue after a crash.
 */
export class EnvironmentRemover {
  readonly #options: ProvisionerOptions;

  constructor(options: ProvisionerOptions) {
    this.#options = options;
  }

  async remove(
    namespace: string,
    request: RemovalRequest,
  ): Promise<EnvironmentRemoval> {
    const { namespaces } = this.#options.config;
    if (!isProvisionableNamespace(namespaces, namespace))
      throw new NotAllowedError(formatNamespaceDenial(namespace, namespaces));
    const environment = await this.#readNamespace(namespace);
    if (!environment) return { state: 'Removed', remaining: [] };
    assertEnvironment(environment);
    if (request.dryRun) return this.#planRemoval(environment);
    if (environment.metadata.deletionTimestamp)
      return this.#reportTerminating(environment);

    await this.#blockLaunches(namespace, request);
    const pending = await this.#deleteWorkloads(namespace);
    if (pending.length > 0) return this.#reportArchiving(pending);
    this.#options.logger.info('Deleting environment, no workloads are left', {
      namespace,
    });
    await this.#runStep(`deleting the Namespace ${namespace}`, () =>
      this.#options.objects.remove(
        KINDS.namespaces,
        { name: namespace },
        environment.metadata.uid,
      ),
    );
    const after = await this.#readNamespace(namespace);
    return after
      ? this.#reportTerminating(after)
      : { state: 'Removed', remaining: [] };
  }

  async #planRemoval(namespace: KubeObject): Promise<EnvironmentRemoval> {
    const { name } = namespace.metadata;
    const content = await this.#listContent(name);
    const workloads = content.filter(({ kind }) => kind === KIND).length;
    const configMap = await this.#runStep('reading the environment', () =>
      this.#options.objects.read(KINDS.configMaps, {
        namespace: name,
        name: ENVIRONMENT_CONFIGMAP,
      }),
    );
    const manager = configMap && describeManager(configMap);
    const warning = manager
      ? `This environment is managed by ${manager}, which can create it again. Delete its manifests there too. `
      : '';
    return {
      state: 'Planned',
      message: `${warning}This would stop ${workloads} runs, wait up to ${LOG_WAIT_MINUTES} minutes for their exit handlers and logs, move them to History, and then delete the namespace ${name} with everything in it, including its volumes`,
      remaining: limitReportedObjects([...content, toObjectKey(namespace)]),
    };
  }

  /**
   * The backend watches the annotation and rejects launches. The quota blocks all other clients. Callers poll this
   * while they wait, so it writes only what is missing. If the quota is missing, nobody has been notified yet.
   */
  async #blockLaunches(
    namespace: string,
    { by, notify }: RemovalRequest,
  ): Promise<void> {
    const options = { fieldManager: REMOVAL_MANAGER };
    const { configMaps, quotas } = KINDS;
    const ref = { namespace, name: ENVIRONMENT_CONFIGMAP };
    const environment = await this.#options.objects.read(configMaps, ref);
    const existingAnnotations = environment?.metadata.annotations ?? {};
    const since = existingAnnotations[ANNOTATIONS.removing];
    if (environment && !since) {
      const now = this.#options.clock.now().toISOString();
      const annotations = {
        [ANNOTATIONS.removing]: now,
        ...(by && { [ANNOTATIONS.removedBy]: by }),
      };
      const metadata = { annotations };
      await this.#runStep('closing the environment to launches', () =>
        this.#options.objects.merge(configMaps, ref, { metadata }, options),
      );
    }
    const quota = {
      apiVersion: 'v1',
      kind: 'ResourceQuota',
      metadata: { name: REMOVAL_QUOTA, namespace },
      spec: { hard: { 'count/agentworkloads.agent-workloads.io': '0' } },
    };
    const closing = 'closing the namespace to workloads';
    const present = await this.#runStep(closing, () =>
      this.#options.objects.read(quotas, quota.metadata),
    );
    if (isDeepStrictEqual(present?.spec, quota.spec)) return;
    const person = (since && existingAnnotations[ANNOTATIONS.removedBy]) || by;
    if (!present && person) await notify?.(person);
    await this.#runStep(closing, () =>
      this.#options.objects.apply(quotas, quota, options),
    );
  }

  /** Deletes the workloads, whose runs the controller then stops. Returns the objects that wait for the archive. */
  async #deleteWorkloads(namespace: string): Promise<KubeObject[]> {
    const { workloads, workflows } = KINDS;
    for (const { metadata } of await this.#listObjects(workloads, namespace)) {
      if (metadata.deletionTimestamp) continue;
      await this.#runStep(`deleting the workload ${metadata.name}`, () =>
        this.#options.objects.remove(workloads, metadata, metadata.uid),
      );
    }
    const remaining = await this.#listObjects(workloads, namespace);
    const runs = await this.#listObjects(workflows, namespace);
    return [
      ...remaining,
      ...runs.filter(({ metadata }) =>
        metadata.finalizers?.includes(ARCHIVE_FINALIZER),
      ),
    ];
  }

  #reportArchiving(pending: readonly KubeObject[]): EnvironmentRemoval {
    const now = this.#options.clock.now().getTime();
    const slow = pending.filter(
      ({ metadata: { deletionTimestamp } }) =>
        deletionTimestamp &&
        now - new Date(deletionTimestamp).getTime() > SLOW_ARCHIVE_THRESHOLD_MS,
    );
    const message =
      slow.length === 0
        ? `Stopping and archiving the runs, which get up to ${LOG_WAIT_MINUTES} minutes for their exit handlers and logs`
        : `Finalizers block the removal: ${slow
            .slice(0, 5)
            .map(
              object =>
                `${formatKindAndName(
                  toObjectKey(object),
                )} has ${formatFinalizers(object)}`,
            )
            .join(
              ', ',
            )}. The controller removes them after it archives the runs. Check that it is running, watches the namespace and can write there. If no controller watches the namespace, an administrator must remove the finalizers`;
    return {
      state: 'Removing',
      message,
      remaining: limitReportedObjects(pending.map(toObjectKey)),
    };
  }

  /** The cluster is deleting it. Its conditions say what blocks that. */
  async #reportTerminating(namespace: KubeObject): Promise<EnvironmentRemoval> {
    const { name } = namespace.metadata;
    const blockers = (namespace.status?.conditions ?? [])
      .filter(({ status }) => status === 'True')
      .map(({ message }) => message)
      .filter(Boolean);
    const content = await tryKubeCall(() => this.#listContent(name));
    return {
      state: 'Removing',
      message:
        blockers.length > 0
          ? blockers.join(' ')
          : 'The cluster is deleting the namespace',
      // The deletion may have removed the permission to list.
      remaining: limitReportedObjects([
        ...('failure' in content ? [] : content.value),
        toObjectKey(namespace),
      ]),
    };
  }

  async #listContent(namespace: string): Promise<ObjectKey[]> {
    const keys: ObjectKey[] = [];
    const { workloads, workflows } = KINDS;
    for (const kind of [workloads, workflows, ...CONTENT_KINDS]) {
      const listed = await this.#options.objects.list(kind, { namespace });
      keys.push(...listed.map(toObjectKey));
    }
    return keys;
  }

  async #readNamespace(name: string): Promise<KubeObject | undefined> {
    return this.#runStep(`reading the Namespace ${name}`, () =>
      this.#options.objects.read(KINDS.namespaces, { name }),
    );
  }

  async #listObjects(kind: KindInfo, namespace: string): Promise<KubeObject[]> {
    return this.#runStep(`listing ${kind.plural} of ${namespace}`, () =>
      this.#options.objects.list(kind, { namespace }),
    );
  }

  /** If the cluster refuses a step, throws a message for the administrator. The next call continues from there. */
  async #runStep<T>(description: string, act: () => Promise<T>): Promise<T> {
    const result = await tryKubeCall(act);
    if ('failure' in result)
      throw removalFailedError(description, result.failure);
    return result.value;
  }
}

function removalFailedError(
  description: string,
  { message }: KubeFailure,
): Error {
  return new ConflictError(
    `Can't remove the environment: ${description} failed. ${message}`,
  );
}

function assertEnvironment({ metadata: { name, labels } }: KubeObject): void {
  if (labels?.[LABELS.environment] !== 'true')
    throw new ConflictError(
      `The namespace ${name} is not an environment, so it wasn't deleted. Environments have the label ${LABELS.environment}: "true"`,
    );
}

function formatFinalizers({ metadata }: KubeObject): string {
  return metadata.finalizers?.join(' and ') || 'the cluster';
}

function limitReportedObjects(keys: readonly ObjectKey[]): ObjectKey[] {
  return keys.slice(0, MAX_REPORTED_OBJECTS);
}
