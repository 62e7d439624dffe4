import type { LoggerService } from '@backstage/backend-plugin-api';
import { ServiceUnavailableError } from '@backstage/errors';
import type { LeaseLock, LeaseRecord } from '../runtime/LeaderElector';
import { KubeApiError } from './errors';
import type { KubeHttp, KubeRequest } from './KubeHttp';
import { KINDS, buildResourcePath } from './kinds';
import {
  toLeaseMetadata,
  describeLeaseConflict,
  findConflictingLease,
  type Lease,
  type InstanceIdentity,
} from './InstanceIdentity';

export interface KubeLeaseOptions {
  http: Pick<KubeHttp, 'request'>;
  cluster: string;
  at: { namespace: string; name: string };
  /** Without it, the portal may take any Lease. */
  mark: InstanceIdentity | undefined;
  logger: LoggerService;
}

/** A leader steps down after 10 s. With this limit, a call that hangs ends before the Lease does (15 s). */
const TIMEOUT_MS = 4_000;

/** The portal's Lease in one cluster. Elects a replica, and keeps portals with different keys apart. */
export class KubeLease implements LeaseLock {
  readonly #options: KubeLeaseOptions;
  #wasRead = false;
  #rival: string | undefined;
  #refusal: string | undefined;

  constructor(options: KubeLeaseOptions) {
    this.#options = options;
  }

  /** Why the portal runs nothing in this cluster, as of the last read. */
  get problem(): string | undefined {
    return this.#rival ?? this.#refusal;
  }

  /** Rejects while another portal holds the cluster. */
  async assertMayWrite(): Promise<void> {
    if (!this.#wasRead || this.#rival) await this.read();
    if (this.#rival) throw new ServiceUnavailableError(this.#rival);
  }

  async read(): Promise<LeaseRecord | 'foreign' | undefined> {
    const { at, mark } = this.#options;
    const { items } = await this.#request<{ items: Lease[] }>({
      path: buildResourcePath(KINDS.leases, { namespace: at.namespace }),
    });
    const rival = mark && findConflictingLease(items, mark, at.name);
    this.#setConflictingLease(rival);
    this.#wasRead = true;
    if (rival) return 'foreign';
    const own = items.find(({ metadata }) => metadata.name === at.name);
    if (!own) return undefined;
    this.#refusal = undefined;
    return toLeaseRecord(own);
  }

  create(lease: Omit<LeaseRecord, 'resourceVersion'>): Promise<boolean> {
    const { namespace } = this.#options.at;
    return this.#write(lease, undefined, {
      method: 'POST',
      path: buildResourcePath(KINDS.leases, { namespace }),
    });
  }

  update(lease: LeaseRecord): Promise<boolean> {
    return this.#write(lease, lease.resourceVersion, {
      method: 'PUT',
      path: buildResourcePath(KINDS.leases, this.#options.at),
    });
  }

  #setConflictingLease(rival: Lease | undefined): void {
    const { cluster, at, logger } = this.#options;
    const before = this.#rival;
    this.#rival =
      rival &&
      describeLeaseConflict(rival, { cluster, namespace: at.namespace });
    if (this.#rival && !before) logger.error(this.#rival);
    if (before && !this.#rival)
      logger.info('no other portal holds the cluster any more');
  }

  async #write(
    lease: Omit<LeaseRecord, 'resourceVersion'>,
    resourceVersion: string | undefined,
    request: KubeRequest,
  ): Promise<boolean> {
    const { at, mark } = this.#options;
    const body = {
      apiVersion: KINDS.leases.apiVersion,
      kind: KINDS.leases.kind,
      metadata: { ...at, resourceVersion, ...(mark && toLeaseMetadata(mark)) },
      spec: {
        holderIdentity: lease.holder ?? '',
        leaseDurationSeconds: lease.durationSeconds,
        leaseTransitions: lease.transitions,
        // MicroTime needs six digits.
        renewTime: lease.renewedAt?.toISOString().replace('Z', '000Z'),
      },
    };
    try {
      await this.#request({ ...request, body });
      this.#refusal = undefined;
      return true;
    } catch (error) {
      if (error instanceof KubeApiError && error.statusCode === 409)
        return false;
      throw error;
    }
  }

  async #request<T>(request: KubeRequest): Promise<T> {
    const { http, cluster, at } = this.#options;
    try {
      const signal = AbortSignal.timeout(TIMEOUT_MS);
      return await http.request<T>({ ...request, signal });
    } catch (error) {
      // Without rights or the namespace, a retry does not help.
      if (
        error instanceof KubeApiError &&
        [403, 404].includes(error.statusCode)
      )
        this.#refusal = `The portal can't run workloads in cluster "${cluster}", because it can't write its Lease in namespace ${at.namespace}: ${error.message}. Apply install/ to the cluster, or set agentWorkloads.reconciler.leaseNamespace to another namespace`;
      throw error;
    }
  }
}

function toLeaseRecord({ metadata, spec }: Lease): LeaseRecord {
  return {
    holder: spec?.holderIdentity || undefined,
    renewedAt: spec?.renewTime ? new Date(spec.renewTime) : undefined,
    durationSeconds: spec?.leaseDurationSeconds ?? 15,
    transitions: spec?.leaseTransitions ?? 0,
    resourceVersion: metadata.resourceVersion,
  };
}
