import type { Knex } from 'knex';
import { computeDigest } from '../../domain/digest';
import type { UpgradeFinding } from '../../domain/gate/unconfirmedPolicy';
import type { Clock } from '../../runtime/Clock';
import { toStorableRow } from '../../storage/history/storable';

/** A policy as it was at the upgrade, and what has become of it. */
export interface LegacyPolicy {
  scope: string;
  pipeline: string;
  digest: string;
  /** When the backend first saw it after the upgrade. Earlier gates were evaluated by the old engine. */
  at: string;
  /**
   * `settled`: unaffected or confirmed. `corrected`: a later text had no findings. `reopened`: settled by an older
   * version of the check, so only what that one couldn't find counts.
   */
  state: 'open' | 'corrected' | 'reopened' | 'settled';
  check_version: number;
  checked_digest: string | null;
  /** JSON */
  findings: string | null;
  /** JSON. Where the original text may differ for some values. */
  differences: string | null;
}

type Key = Pick<LegacyPolicy, 'scope' | 'pipeline'>;

/** The only scope of an installation that never used the old engine. */
const EVERYWHERE = '*';

/** Version 1 didn't find searches in the result of json.marshal. */
const CHECK_VERSION = 2;

/** Every evaluation reads these, but not the text. */
const COLUMNS: Array<keyof LegacyPolicy> = [
  'scope',
  'pipeline',
  'digest',
  'at',
  'state',
  'checked_digest',
  'findings',
  'differences',
  'check_version',
];

function dropOutdatedCheck(row: LegacyPolicy): LegacyPolicy {
  if (row.check_version >= CHECK_VERSION) return row;
  const state = row.state === 'settled' ? 'reopened' : row.state;
  return { ...row, state, checked_digest: null };
}

/** Stores the policies that were in use at the upgrade to OPA. A scope is a cluster, a namespace or the platform. */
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
      for (const [pipeline, policy] of policies)
        await transaction('legacy_policies').insert(
          toStorableRow({
            scope,
            pipeline,
            policy,
            state: 'open',
            digest: computeDigest(policy),
            at: this.#clock.now().toISOString(),
          }),
        );
    });
  }

  /** The scopes below a cluster that are still to be scanned, or whose owners are still to be told. */
  async listUnfinishedScopes(cluster: string): Promise<string[]> {
    const below = (table: string) =>
      this.#db(table).where('scope', 'like', `${cluster}/%`);
    return [
      ...new Set<string>([
        ...(await below('legacy_policy_scans')
          .where({ is_done: false })
          .pluck('scope')),
        ...(await below('legacy_policies')
          .where({ is_notified: false })
          .pluck('scope')),
      ]),
    ];
  }

  listUnnotified(scope: string): Promise<string[]> {
    return this.#db('legacy_policies')
      .where({ scope, is_notified: false })
      .pluck('pipeline');
  }

  /** Also finds a policy whose pipeline was renamed, by its text. */
  async find(key: Key, digest: string): Promise<LegacyPolicy | undefined> {
    const rows: LegacyPolicy[] = await this.#db('legacy_policies')
      .where({ scope: key.scope })
      .where(or => or.where({ pipeline: key.pipeline }).orWhere({ digest }))
      .orderBy('pipeline')
      .select(COLUMNS);
    const row =
      rows.find(({ pipeline }) => pipeline === key.pipeline) ?? rows[0];
    return row && dropOutdatedCheck(row);
  }

  async getText(key: Key): Promise<string> {
    return (await this.#row(key).first('policy')).policy;
  }

  async saveCheck(
    key: Key,
    check: Pick<LegacyPolicy, 'state' | 'checked_digest'> & {
      findings: UpgradeFinding[];
      differences?: string[];
    },
  ): Promise<void> {
    await this.#row(key)
      // A confirmation may have come meanwhile.
      .where(or =>
        or
          .whereNot({ state: 'settled' })
          .orWhere('check_version', '<', CHECK_VERSION),
      )
      .update({
        ...check,
        findings: JSON.stringify(check.findings),
        differences: check.differences && JSON.stringify(check.differences),
        check_version: CHECK_VERSION,
      });
  }

  async settle(key: Key): Promise<void> {
    await this.#row(key).update({
      state: 'settled',
      check_version: CHECK_VERSION,
    });
  }

  async markNotified(key: Key): Promise<void> {
    await this.#row(key).update({ is_notified: true });
  }

  #row({ scope, pipeline }: Key): Knex.QueryBuilder {
    return this.#db('legacy_policies').where({ scope, pipeline });
  }
}
