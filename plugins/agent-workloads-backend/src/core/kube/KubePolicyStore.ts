import {
  LABELS,
  POLICIES_CONFIGMAP,
  type ObjectMeta,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { InputError } from '@backstage/errors';
import { LRUCache } from 'lru-cache';
import { shareReads } from '../runtime/shareReads';
import type { ConfigMap, PolicyCopy, PolicyFiles } from './storedObjects';
import type { KubeApi } from './KubeApi';
import { KINDS } from './kinds';
import { decodePolicyFiles } from './decodePolicyFiles';

/** Kustomize makes a new one for each change, and does not delete the old ones. */
const MAX_POLICY_COPIES = 10;
/** Each can have 1 MiB. */
const MAX_KEPT_CONFIGMAPS = 32;

/** Reads and writes the ConfigMap with an environment's policies. Connected namespaces have none. */
export class KubePolicyStore {
  readonly #api: KubeApi;
  readonly #isConnected: (namespace: string) => boolean;
  // Every evaluation of a gate reads both.
  readonly #sharedPolicies = shareReads(key => this.#fetchPolicies(key));
  readonly #sharedCopies = shareReads(key => this.#fetchPolicyCopies(key));
  readonly #sharedList = shareReads(key => this.#listConfigMaps(key));
  /** By namespace. */
  readonly #lastRead = new LRUCache<string, ConfigMap>({
    max: MAX_KEPT_CONFIGMAPS,
  });

  constructor(api: KubeApi, isConnected: (namespace: string) => boolean) {
    this.#api = api;
    this.#isConnected = isConnected;
  }

  read(namespace: string): Promise<PolicyFiles> {
    return this.#sharedPolicies(namespace);
  }

  findCopies(namespace: string): Promise<PolicyCopy[]> {
    return this.#sharedCopies(namespace);
  }

  async change(
    namespace: string,
    files: Record<string, string | null>,
    version: string,
  ): Promise<void> {
    if (this.#isConnected(namespace))
      throw new InputError(
        `${namespace} is a connected namespace, so only the platform's policy applies there`,
      );
    const ref = { namespace, name: POLICIES_CONFIGMAP };
    if (version === '') {
      // Only a merge patch may contain null.
      const texts = Object.entries(files).filter(([, text]) => text !== null);
      const data = Object.fromEntries(texts);
      await this.#api.create(KINDS.configMaps, { metadata: ref, data });
      return;
    }
    // A key can't be in both `data` and `binaryData`.
    const binaryData = Object.fromEntries(
      Object.keys(files).map(file => [file, null]),
    );
    const metadata = { resourceVersion: version };
    const patch = { metadata, data: files, binaryData };
    await this.#api.merge(KINDS.configMaps, ref, patch);
  }

  async #fetchPolicies(namespace: string): Promise<PolicyFiles> {
    if (this.#isConnected(namespace))
      return { files: {}, unreadable: {}, version: '' };
    const configMap =
      (await this.#findUnchanged(namespace)) ??
      (await this.#api.read<ConfigMap>(KINDS.configMaps, {
        namespace,
        name: POLICIES_CONFIGMAP,
      }));
    this.#lastRead.set(namespace, configMap);
    return {
      ...decodePolicyFiles(configMap ?? {}),
      version: configMap?.metadata.resourceVersion ?? '',
    };
  }

  /** The search for copies lists the ConfigMaps anyway, and that live read has their versions. */
  async #findUnchanged(namespace: string): Promise<ConfigMap | undefined> {
    const last = this.#lastRead.get(namespace);
    if (!last) return undefined;
    const isUnchanged = (await this.#sharedList(namespace)).some(
      ({ uid, resourceVersion }) =>
        uid === last.metadata.uid &&
        resourceVersion === last.metadata.resourceVersion,
    );
    return isUnchanged ? last : undefined;
  }

  #listConfigMaps(namespace: string): Promise<ObjectMeta[]> {
    return this.#api.listMetadata(KINDS.configMaps, namespace, {
      // Excludes the ConfigMaps that hold run files.
      labelSelector: `!${LABELS.workload}`,
    });
  }

  async #fetchPolicyCopies(namespace: string): Promise<PolicyCopy[]> {
    if (this.#isConnected(namespace)) return [];
    const names = (await this.#sharedList(namespace)).map(({ name }) => name);
    const copies = names.filter(name =>
      name.startsWith(`${POLICIES_CONFIGMAP}-`),
    );
    return Promise.all(
      copies.slice(0, MAX_POLICY_COPIES).map(async name => {
        const configMap = await this.#api.read<ConfigMap>(KINDS.configMaps, {
          namespace,
          name,
        });
        return { configMap: name, ...decodePolicyFiles(configMap ?? {}) };
      }),
    );
  }
}
