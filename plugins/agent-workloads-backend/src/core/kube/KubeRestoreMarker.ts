import { ServiceUnavailableError } from '@backstage/errors';
import type { RestoreMarker } from '../domain/restore/marker';
import { KubeApiError, translateError } from './errors';
import type { KubeHttp, KubeRequest } from './KubeHttp';
import { KINDS, buildResourcePath } from './kinds';
import type { Lease } from './InstanceIdentity';

/** The cluster's copy of the restore marker. */
export type RestoreMarkerStore = Pick<KubeRestoreMarker, 'read' | 'write'>;

export interface KubeRestoreMarkerOptions {
  http: Pick<KubeHttp, 'request'>;
  /** The Lease for leader election. */
  at: { namespace: string; name: string };
  /** Rejects while another installation holds the cluster, whose marker describes another database. */
  assertOwner(): Promise<void>;
}

const ANNOTATION = 'agent-workloads.io/restore-marker';
const TIMEOUT_MS = 4_000;

/**
 * Keeps the restore marker in a Lease of its own. Every released `install/` lets the backend list, create and update
 * Leases, and the leader replaces its Lease whole at each renewal.
 */
export class KubeRestoreMarker {
  readonly #options: KubeRestoreMarkerOptions;
  readonly #at: KubeRestoreMarkerOptions['at'];

  constructor(options: KubeRestoreMarkerOptions) {
    this.#options = options;
    // The name of an instance has no dots, so no other Lease has this name.
    this.#at = { ...options.at, name: `${options.at.name}.database` };
  }

  async read(
    clusterUid: string,
  ): Promise<{ marker?: RestoreMarker; version?: string }> {
    const { namespace, name } = this.#at;
    await this.#options.assertOwner();
    const { items } = await this.#request<{ items: Lease[] }>({
      path: buildResourcePath(KINDS.leases, { namespace }),
      query: { fieldSelector: `metadata.name=${name}` },
    }).catch(error => {
      throw translateError(error, `reading the Lease ${namespace}/${name}`);
    });
    const metadata = items[0]?.metadata;
    if (!metadata) return {};
    const [, uid, sequence, token] =
      /^(\S+) (\d{1,15}) (\S+)$/.exec(
        metadata.annotations?.[ANNOTATION] ?? '',
      ) ?? [];
    if (!token)
      throw new ServiceUnavailableError(
        `The Lease ${namespace}/${name} has no valid annotation ${ANNOTATION}. If the database was not restored, delete the Lease`,
      );
    return {
      version: metadata.resourceVersion,
      // A Lease that was copied from another cluster says nothing about this one.
      ...(uid === clusterUid && {
        marker: { sequence: Number(sequence), token },
      }),
    };
  }

  /** Returns false if the Lease has changed since `version` was read. */
  async write(
    clusterUid: string,
    { sequence, token }: RestoreMarker,
    version: string | undefined,
  ): Promise<boolean> {
    const { namespace, name } = this.#at;
    const { apiVersion, kind } = KINDS.leases;
    const annotations = { [ANNOTATION]: `${clusterUid} ${sequence} ${token}` };
    const metadata = { namespace, name, resourceVersion: version, annotations };
    try {
      await this.#request({
        method: version ? 'PUT' : 'POST',
        path: buildResourcePath(
          KINDS.leases,
          version ? this.#at : { namespace },
        ),
        body: { apiVersion, kind, metadata, spec: {} },
      });
      return true;
    } catch (error) {
      if (error instanceof KubeApiError && error.statusCode === 409)
        return false;
      throw translateError(error, `writing the Lease ${namespace}/${name}`);
    }
  }

  #request<T>(request: KubeRequest): Promise<T> {
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    return this.#options.http.request<T>({ ...request, signal });
  }
}
