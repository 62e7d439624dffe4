import type { Knex } from 'knex';
import type { Manifest } from './manifests';

const TABLE = 'environment_manifests';

/**
 * The manifests that were last requested for each environment of a cluster. The backend can't render a template, and
 * the API server forgets that a field was ours when somebody edits it, so only these show what an update would set.
 */
export interface LastManifests {
  get(namespace: string): Promise<Manifest[] | undefined>;
  set(namespace: string, manifests: Manifest[]): Promise<void>;
  delete(namespace: string): Promise<void>;
}

export class LastManifestStore implements LastManifests {
  readonly #db: Knex;
  readonly #cluster: { clusterUid: string };

  constructor(db: Knex, cluster: { clusterUid: string }) {
    this.#db = db;
    this.#cluster = cluster;
  }

  async get(namespace: string): Promise<Manifest[] | undefined> {
    const row = await this.#db(TABLE).where(this.#toKey(namespace)).first();
    return row && JSON.parse(row.manifests);
  }

  async set(namespace: string, manifests: Manifest[]): Promise<void> {
    await this.#db(TABLE)
      .insert({
        ...this.#toKey(namespace),
        manifests: JSON.stringify(manifests),
      })
      .onConflict(['cluster_uid', 'namespace'])
      .merge();
  }

  async delete(namespace: string): Promise<void> {
    await this.#db(TABLE).where(this.#toKey(namespace)).delete();
  }

  #toKey(namespace: string): Record<string, string> {
    return { cluster_uid: this.#cluster.clusterUid, namespace };
  }
}
