import {
  InMemoryObjects,
  type FakeClock,
  type InMemoryCache,
  type InMemoryClusterStore,
  type KindInfo,
  type KubeObject,
} from './backend';

const TERMINATION_MS = 900;

/** The cluster as the provisioner sees it. What it writes reaches the backend's watches. */
export class ProvisionedObjects extends InMemoryObjects {
  readonly #cluster: InMemoryClusterStore;
  readonly #clock: FakeClock;
  #writes = 0;

  constructor(cluster: InMemoryClusterStore, clock: FakeClock) {
    super();
    this.#cluster = cluster;
    this.#clock = clock;
    cluster.network.readNamespace = async name => this.get('Namespace', name);
    cluster.namespaceExists = async name =>
      this.get('Namespace', name) !== undefined;
  }

  /** An object that is created again gets another uid. */
  override put(object: Parameters<InMemoryObjects['put']>[0]): KubeObject {
    this.#writes += 1;
    const metadata = {
      uid: `object-${this.#writes}`,
      creationTimestamp: this.#now(),
      ...object.metadata,
    };
    const stored = super.put({ ...object, metadata });
    this.#getCache(stored.kind)?.receive(stored, false);
    return stored;
  }

  override async list(
    kind: KindInfo,
    at: { namespace: string },
  ): Promise<KubeObject[]> {
    const cache = this.#getCache(kind.kind);
    return cache ? [...cache.list(at.namespace)] : super.list(kind, at);
  }

  override async remove(
    { kind }: KindInfo,
    { namespace = '', name }: { namespace?: string; name: string },
    uid?: string,
  ): Promise<void> {
    if (kind === 'AgentWorkload')
      this.#cluster.remove(kind, { namespace, name });
    const object = this.get(kind, name, namespace);
    if (!object || object.metadata.uid !== uid) return;
    if (kind === 'Namespace') this.#terminate(object);
    else this.#drop(other => other === object);
  }

  /** Kubernetes empties a namespace in any order. The worst is that the policies go first. */
  #terminate(namespace: KubeObject): void {
    const { name, uid, deletionTimestamp } = namespace.metadata;
    if (deletionTimestamp) return;
    this.put({
      ...namespace,
      metadata: { ...namespace.metadata, deletionTimestamp: this.#now() },
    });
    this.#cluster.policies.delete(name);
    this.#clock.schedule(
      () =>
        this.#drop(
          ({ metadata }) => metadata.uid === uid || metadata.namespace === name,
        ),
      TERMINATION_MS,
    );
  }

  #drop(matches: (object: KubeObject) => boolean): void {
    for (const [id, object] of this.stored) {
      if (!matches(object)) continue;
      this.stored.delete(id);
      this.#getCache(object.kind)?.receive(object, true);
    }
  }

  #now(): string {
    return this.#clock.now().toISOString().replace(/\.\d+/, '');
  }

  #getCache(kind: string): InMemoryCache<KubeObject> | undefined {
    const { workloads, workflows, templates, environments } = this.#cluster;
    const caches: Record<string, unknown> = {
      AgentWorkload: workloads,
      Workflow: workflows,
      WorkflowTemplate: templates,
      ConfigMap: environments,
    };
    return caches[kind] as InMemoryCache<KubeObject> | undefined;
  }
}
