import type { Knex } from 'knex';
import { computeDigest } from '../domain/digest';
import type { Clock } from '../runtime/Clock';
import { toStorableRow } from '../storage/history/storable';

/** A scope is a namespace of a cluster, or the platform. */
export interface LegacyPolicyKey {
  scope: string;
  pipeline: string;
}

export interface LegacyPolicy extends LegacyPolicyKey {
  /** Of the text from before OPA. */
  digest: string;
  /** `open` holds every text, and `settled` none. The others hold only the text from before OPA. */
  state: 'open' | 'corrected' | 'reopened' | 'settled';
  /** JSON. What the check of releases up to 0.8.0 found. If it found anything, the policy counts as `open`. */
  findings: string | null;
}

/** The only scope of an installation that began with OPA. */
const EVERYWHERE = '*';

/** With a lower one, a replica of 0.8.0 would open a settled policy again. */
const CHECK_VERSION = 2;

/** Stores the policies that were in use at the upgrade to OPA, and where the backend has looked for them. */
export class LegacyPolicyStore {
  readonly #db: Knex;
  readonly #clock: Clock;
  #isNewInstallation: boolean | undefined;

  constructor(db: Knex, clock: Clock) {
    this.#db = db;
    this.#clock = clock;
  }

  async isNewInstallation(): Promise<boolean> {
    this.#isNewInstallation ??= await this.isScanned([EVERYWHERE]);
    return this.#isNewInstallation;
  }

  /** The first of the scopes that has a record decides. */
  async isScanned(scopes: string[]): Promise<boolean> {
    const rows: Array<{ scope: string; is_done: boolean | number }> =
      await this.#db('legacy_policy_scans').whereIn('scope', scopes);
    rows.sort((a, b) => scopes.indexOf(a.scope) - scopes.indexOf(b.scope));
    return Boolean(rows[0]?.is_done);
  }

  /** Records the namespaces that a cluster has now. Later ones have no policies from before the upgrade. */
  async planScans(cluster: string, scopes: readonly string[]): Promise<void> {
    await this.#db.transaction(async transaction => {
      for (const scope of [cluster, ...scopes])
        await transaction('legacy_policy_scans')
          .insert({ scope, is_done: scope === cluster })
          .onConflict('scope')
          .ignore();
    });
  }

  /** Stores the policies of a scope by pipeline, unless another replica was first. */
  async addScan(
    scope: string,
    policies: ReadonlyMap<string, string>,
  ): Promise<void> {
    await this.#db.transaction(async transaction => {
      const scans = () => transaction('legacy_policy_scans');
      const pending = { scope, is_done: false };
      await scans().insert(pending).onConflict('scope').ignore();
      if (!(await scans().where(pending).update({ is_done: true }))) return;
      for (const [pipeline, text] of policies)
        await this.put({ scope, pipeline }, text, 'open', transaction);
    });
  }

  /** Also finds a policy whose pipeline was renamed, by its text. */
  async find(
    { scope, pipeline }: LegacyPolicyKey,
    digest: string,
  ): Promise<LegacyPolicy | undefined> {
    const rows: LegacyPolicy[] = await this.#db('legacy_policies')
      .where({ scope })
      .where(or => or.where({ pipeline }).orWhere({ digest }))
      .orderBy('pipeline')
      .select('scope', 'pipeline', 'digest', 'state', 'findings');
    return rows.find(row => row.pipeline === pipeline) ?? rows[0];
  }

  async put(
    key: LegacyPolicyKey,
    text: string,
    state: LegacyPolicy['state'],
    db: Knex = this.#db,
  ): Promise<void> {
    await db('legacy_policies')
      .insert(
        toStorableRow({
          ...key,
          state,
          policy: text,
          digest: computeDigest(text),
          at: this.#clock.now().toISOString(),
          checked_digest: null,
          findings: null,
          check_version: CHECK_VERSION,
        }),
      )
      .onConflict(['scope', 'pipeline'])
      .merge();
  }
}
