import { hasStatus, translateError } from './errors';
import type { KubeHttp, KubeRequest } from './KubeHttp';
import { KINDS, buildResourcePath } from './kinds';
import type { Lease } from './InstanceIdentity';

export type LeaseNote = Pick<KubeLeaseNote, 'ref' | 'read' | 'write'>;

const TIMEOUT_MS = 4_000;

/**
 * Keeps one text in a Lease of its own. Every released `install/` lets the backend list, create and update Leases, and
 * the leader replaces its Lease whole at each renewal.
 */
export class KubeLeaseNote {
  readonly ref: { namespace: string; name: string };
  readonly #http: Pick<KubeHttp, 'request'>;
  readonly #annotation: string;

  constructor(options: {
    http: Pick<KubeHttp, 'request'>;
    /** The Lease for leader election. */
    at: { namespace: string; name: string };
    suffix: string;
    annotation: string;
  }) {
    this.#http = options.http;
    this.#annotation = options.annotation;
    // The name of an instance has no dots, so no other Lease has this name.
    this.ref = { ...options.at, name: `${options.at.name}.${options.suffix}` };
  }

  /** Undefined if there is no such Lease. */
  async read(): Promise<{ text: string; version: string } | undefined> {
    const { namespace, name } = this.ref;
    const { items } = await this.#request<{ items: Lease[] }>({
      path: buildResourcePath(KINDS.leases, { namespace }),
      query: { fieldSelector: `metadata.name=${name}` },
    }).catch(error => {
      throw translateError(error, `reading the Lease ${namespace}/${name}`);
    });
    const metadata = items[0]?.metadata;
    const text = metadata?.annotations?.[this.#annotation] ?? '';
    return metadata && { text, version: metadata.resourceVersion };
  }

  /** Returns false if the Lease has changed since `version` was read. */
  async write(text: string, version: string | undefined): Promise<boolean> {
    const { namespace, name } = this.ref;
    const { apiVersion, kind } = KINDS.leases;
    const annotations = { [this.#annotation]: text };
    const metadata = { namespace, name, resourceVersion: version, annotations };
    try {
      await this.#request({
        method: version ? 'PUT' : 'POST',
        path: buildResourcePath(
          KINDS.leases,
          version ? this.ref : { namespace },
        ),
        body: { apiVersion, kind, metadata, spec: {} },
      });
      return true;
    } catch (error) {
      if (hasStatus(error, 409)) return false;
      throw translateError(error, `writing the Lease ${namespace}/${name}`);
    }
  }

  #request<T>(request: KubeRequest): Promise<T> {
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    return this.#http.request<T>({ ...request, signal });
  }
}
