import type {
  EnvironmentRemoval,
  ManifestResult,
  PipelineRemoval,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { TestBackendOptions } from './backend';
import type { Effect } from './events';
import { NAMESPACE } from './namespaces';
import type { People } from './People';
import { aPipeline, listEnvironmentManifests } from './manifests';
import type { ConnectionChange, World } from './World';

/** Changes the story's pipeline, its environment or the config. After a fault, it repeats the call until it succeeds. */
export class Admin {
  readonly #world: World;
  readonly #people: People;
  readonly #pipeline: string;

  constructor(world: World, people: People) {
    this.#world = world;
    this.#people = people;
    this.#pipeline = world.story.pipeline ?? 'agent';
  }

  /** Tells the checker when a change begins and ends. Faults strike in between. */
  async change(
    effects: readonly Effect[],
    make: () => Promise<unknown>,
  ): Promise<void> {
    this.#world.record({ kind: 'changing', effects });
    await make();
    this.#world.record({ kind: 'changed', effects });
  }

  /** Creates or changes the pipeline. It loses the annotations of earlier calls. */
  async applyPipeline(annotations: Record<string, string> = {}): Promise<void> {
    const ref = { namespace: NAMESPACE, name: this.#pipeline };
    await this.#apply([aPipeline(this.#world.story, ref, annotations)]);
  }

  async createEnvironment(): Promise<void> {
    await this.#apply(listEnvironmentManifests(NAMESPACE));
    await this.applyPipeline();
  }

  async #apply(manifests: object[]): Promise<void> {
    for (; ; await this.#people.wait(1)) {
      const { body } = await this.#people.send<ManifestResult>({
        method: 'POST',
        path: '/clusters/embedded/manifests/apply',
        by: 'linus',
        body: { manifests },
      });
      if (body.complete) return;
      this.#world.note(JSON.stringify(body.objects));
    }
  }

  /** As in the dialog: stops the runs that the dry run lists, and confirms with the pipeline's uid. */
  async removePipeline(): Promise<void> {
    const path = `/pipelines/embedded/${NAMESPACE}/${this.#pipeline}`;
    for (; ; await this.#people.wait(1)) {
      const plan = await this.#delete<PipelineRemoval>(`${path}?dryRun=true`);
      if (plan.state === 'Removed') return;
      for (const { objective } of plan.runs.items)
        await this.#people.stopRun(objective);
      const { state } = await this.#delete<PipelineRemoval>(
        `${path}?uid=${plan.uid}`,
        [409],
      );
      if (state === 'Removed') return;
    }
  }

  async removeEnvironment(): Promise<void> {
    const path = `/environments/embedded/${NAMESPACE}`;
    while ((await this.#delete<EnvironmentRemoval>(path)).state !== 'Removed')
      await this.#people.wait(1);
  }

  /** Shuts down every replica, and starts one with these settings. Keys of `config` that are left out stay. */
  async restart(changed: TestBackendOptions): Promise<void> {
    const world = this.#world;
    const config = { ...world.settings.config, ...changed.config };
    world.settings = { ...world.settings, ...changed, config };
    await Promise.all(world.replicas.map(replica => replica.shutDown()));
    world.startReplica();
  }

  /** Restarts with a changed connection, or without it. */
  async setConnection(changed: ConnectionChange | undefined): Promise<void> {
    await this.restartAfter(world => world.setConnection(changed));
  }

  /** Makes a change while no replica runs, and gives the new leader time to act on it. */
  async restartAfter(change: (world: World) => void): Promise<void> {
    const world = this.#world;
    // The replicas share the connections, so one that a fault has started meanwhile must end too.
    for (const replica of world.replicas)
      if (replica.state !== 'crashed') await replica.shutDown();
    change(world);
    world.startReplica();
    await this.#people.wait(2);
  }

  /** Restarts with an exact entry in place of the pattern. It has the same settings. */
  async replacePattern(): Promise<void> {
    this.#world.cluster.patterns.length = 0;
    await this.setConnection({});
  }

  /** As in the guide: stops the backend, restores the database, and starts the backend. */
  async restore(backup: number): Promise<void> {
    const world = this.#world;
    await Promise.all(world.replicas.map(replica => replica.shutDown()));
    world.restore(backup);
    world.startReplica();
    await this.#people.wait(2);
  }

  /** Edits the Namespace without a restart, and gives the leader time to act on that. */
  async setNamespaceOwner(owner: string | undefined): Promise<void> {
    this.#world.setNamespaceOwner(owner);
    await this.#people.wait(2);
  }

  async #delete<T>(path: string, refusals?: number[]): Promise<T> {
    const request = { method: 'DELETE', path, by: 'linus' } as const;
    return (await this.#people.send<T>(request, refusals)).body;
  }
}
