import { computeDigest } from '../domain/digest';
import type { ClusterStore } from '../kube/ClusterStore';
import { listPoliciesByPipeline, type PipelineKey } from './findPolicy';
import type { LegacyPolicyKey, LegacyPolicyStore } from './LegacyPolicyStore';
import { readPolicyFile } from './readPolicyFile';

type Store = Pick<ClusterStore, 'clusterUid' | 'readPolicies'>;

const PLATFORM = { scope: 'platform', pipeline: '' };

function toScope({ clusterUid }: Store, namespace: string): string {
  return `${clusterUid}/${namespace}`;
}

/**
 * Releases up to 0.2.0 evaluated policies with regorus, and OPA may allow what that engine denied. So their policies
 * are held: they auto-approve nothing until somebody saves or confirms them. A change in Git or in `policy.file`
 * doesn't count, because its author may not have seen the warning.
 */
export class PolicyHolds {
  readonly #policies: LegacyPolicyStore;
  readonly #file: string | undefined;

  /** `file` is the `policy.file` that the built-in engine uses. */
  constructor(policies: LegacyPolicyStore, file?: string) {
    this.#policies = policies;
    this.#file = file;
  }

  async isHeld(store: Store, key: PipelineKey, text: string): Promise<boolean> {
    const { namespace, pipeline } = key;
    if (await this.#policies.isNewInstallation()) return false;
    await this.scanNamespace(store, namespace);
    return this.#isHeld({ scope: toScope(store, namespace), pipeline }, text);
  }

  /** Ends the hold after somebody saved or confirmed `after`. It resumes if GitOps restores the text that they replaced. */
  async release(
    store: Store,
    key: PipelineKey,
    { before, after }: { before: string; after: string },
  ): Promise<void> {
    const { namespace, pipeline } = key;
    const legacyKey = { scope: toScope(store, namespace), pipeline };
    if (before && before !== after && (await this.isHeld(store, key, before)))
      await this.#policies.put(legacyKey, before, 'corrected');
    else if (await this.isHeld(store, key, after))
      await this.#policies.put(legacyKey, after, 'settled');
  }

  async isPlatformHeld(text: string): Promise<boolean> {
    if (await this.#policies.isNewInstallation()) return false;
    await this.scanPlatform();
    return this.#isHeld(PLATFORM, text);
  }

  releasePlatform(text: string): Promise<void> {
    return this.#policies.put(PLATFORM, text, 'settled');
  }

  /** Also without a file, so that one that is added later counts as new. */
  async scanPlatform(): Promise<void> {
    if (await this.#isScanned([PLATFORM.scope])) return;
    const policy = this.#file ? await readPolicyFile(this.#file) : undefined;
    await this.#policies.addScan(
      PLATFORM.scope,
      new Map(policy && [[PLATFORM.pipeline, policy.text]]),
    );
  }

  /** Remembers the policies of a namespace, the first time that the backend looks at it after the upgrade. */
  async scanNamespace(store: Store, namespace: string): Promise<void> {
    const scope = toScope(store, namespace);
    if (await this.#isScanned([scope, store.clusterUid])) return;
    const { files } = await store.readPolicies(namespace);
    await this.#policies.addScan(scope, listPoliciesByPipeline(files));
  }

  /** Scans every namespace, so that a policy that is added later counts as new. Rejects if some need another try. */
  async scanCluster(store: ClusterStore): Promise<void> {
    const { clusterUid, environments, templates } = store;
    if (await this.#policies.isNewInstallation()) return;
    if (!environments.synced || !templates.synced)
      throw new Error(`The cluster ${store.name} hasn't responded yet`);
    const objects = [...environments.list(), ...templates.list()];
    const namespaces = new Set([
      ...store.namespaces,
      ...objects.flatMap(({ metadata }) => metadata.namespace ?? []),
    ]);
    if (!(await this.#isScanned([clusterUid])))
      await this.#policies.planScans(
        clusterUid,
        [...namespaces].map(name => toScope(store, name)),
      );
    const errors: unknown[] = [];
    for (const namespace of namespaces)
      if (store.resolve(namespace, []).kind !== 'unmanaged')
        await this.scanNamespace(store, namespace).catch(e => errors.push(e));
    if (errors.length > 0) throw errors[0];
  }

  async #isScanned(scopes: string[]): Promise<boolean> {
    return (
      (await this.#policies.isNewInstallation()) ||
      this.#policies.isScanned(scopes)
    );
  }

  async #isHeld(key: LegacyPolicyKey, text: string): Promise<boolean> {
    const digest = computeDigest(text);
    const row = await this.#policies.find(key, digest);
    if (!row || row.state === 'settled') return false;
    const isOpen = row.state === 'open' || (row.findings ?? '[]') !== '[]';
    if (isOpen && row.pipeline === key.pipeline) return true;
    if (digest !== row.digest) return false;
    // The old text came back, or has another pipeline now. Its next edit must not end the hold.
    await this.#policies.put(key, text, 'open');
    return true;
  }
}
