import {
  LABELS,
  POLICIES_CONFIGMAP,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { InputError } from '@backstage/errors';
import { shareReads } from '../runtime/shareReads';
import type { ConfigMap, PolicyCopy, PolicyFiles } from './storedObjects';
import type { KubeApi } from './KubeApi';
import { KINDS } from './kinds';
import { decodePolicyFiles } from './decodePolicyFiles';

/** Kustomize makes a new one for each change, and does not delete the old ones. */
const MAX_POLICY_COPIES = 10;

/** Reads and writes the ConfigMap with an environment's policies. Connected namespaces have none. */
export class KubePolicyStore {
  readonly #api: KubeApi;
  readonly #isConnected: (namespace: string) => boolean;
  // Every evaluation of a gate reads both.
  readonly #sharedPolicies = shareReads(key => this.#fetchPolicies(key));
  readonly #sharedCopies = shareReads(key => this.#fetchPolicyCopies(key));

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
    const configMap = await this.#api.read<ConfigMap>(KINDS.configMaps, {
      namespace,
      name: POLICIES_CONFIGMAP,
    });
    return {
      ...decodePolicyFiles(configMap ?? {}),
      version: configMap?.metadata.resourceVersion ?? '',
    };
  }

  async #fetchPolicyCopies(namespace: string): Promise<PolicyCopy[]> {
    if (this.#isConnected(namespace)) return [];
    const names = await this.#api.listNames(KINDS.configMaps, namespace, {
      // Excludes the ConfigMaps that hold run files.
      labelSelector: `!${LABELS.workload}`,
    });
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
