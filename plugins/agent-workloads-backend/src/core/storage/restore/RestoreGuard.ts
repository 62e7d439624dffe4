import { randomUUID } from 'node:crypto';
import type { LoggerService } from '@backstage/backend-plugin-api';
import { ServiceUnavailableError } from '@backstage/errors';
import type { Knex } from 'knex';
import type { Clock } from '../../runtime/Clock';
import { repeat } from '../../runtime/repeat';
import { shareReads } from '../../runtime/shareReads';
import {
  compareMarkers,
  type RestoreMarker,
} from '../../domain/gate/restore/marker';
import { getErrorMessage } from '../../domain/text';
import type { ClusterStore } from '../../kube/ClusterStore';
import type { RestoreMarkerStore } from '../../kube/KubeRestoreMarker';
import { markActionOutcomesUnknown } from './markActionOutcomesUnknown';
import { toLocalDay } from '../../domain/rules/days';
import { UsageStore } from '../usage/UsageStore';

interface GuardedCluster {
  store: Pick<ClusterStore, 'name' | 'clusterUid'> &
    Partial<Pick<ClusterStore, 'writeProblem'>>;
  marker: RestoreMarkerStore;
}

interface Options {
  db: Knex;
  clusters: readonly GuardedCluster[];
  settings: { timeZone: string };
  portalUrl: string;
  clock: Clock;
  logger: LoggerService;
}

interface Row {
  cluster_uid: string;
  /** PostgreSQL returns a string. */
  sequence: number | string;
  token: string;
  cluster: string | null;
  restored_at: string | null;
  moved_at: string | null;
}

/** Also reveals restores that lost no action, but e.g. requests or objections. */
const HEARTBEAT_MS = 15_000;
/** The writes of this time share one advance of the marker. */
const ADVANCE_DELAY_MS = 1_000;
const MAX_TRIES = 8;

/**
 * Detects that the database was lost or restored from a backup. The record of an irreversible effect advances a marker
 * in the same transaction, and the effect waits until the cluster has that marker. So a database that lacks the record of
 * an effect always has an older marker than the cluster.
 */
export class RestoreGuard {
  readonly #options: Options;
  /** By cluster. The writes of one replica are serialized, so that only other replicas cause conflicts. */
  readonly #lastWrite = new Map<string, Promise<unknown>>();
  /** By cluster: the last restore that the listeners know of. */
  readonly #announced = new Map<string, string>();
  readonly #listeners = new Set<(cluster: string) => void>();
  /** By cluster: cancels the advance that is due. */
  readonly #due = new Map<string, () => void>();
  readonly #readRow = shareReads(async uid => this.#row(uid).first());
  #stops: Array<() => void> = [];

  constructor(options: Options) {
    this.#options = options;
  }

  start(): void {
    const { clusters, clock } = this.#options;
    this.#stops = clusters.map(({ store }) =>
      repeat(clock, HEARTBEAT_MS, async () => {
        // The Lease has reported that once. Each beat would fail, and repeat it.
        if (!store.writeProblem) await this.#beat(store.name);
      }),
    );
  }

  async stop(): Promise<void> {
    [...this.#stops.splice(0), ...this.#due.values()].forEach(stop => stop());
    this.#due.clear();
    await Promise.allSettled(this.#lastWrite.values());
  }

  /** Advances the marker within a second, so that the loss of what was just written is noticed. Nothing waits for it. */
  advanceSoon(cluster: string): void {
    if (this.#stops.length === 0 || this.#due.has(cluster)) return;
    const cancel = this.#options.clock.schedule(() => {
      this.#due.delete(cluster);
      void this.#beat(cluster);
    }, ADVANCE_DELAY_MS);
    this.#due.set(cluster, cancel);
  }

  #beat(cluster: string): Promise<unknown> {
    return this.record(cluster, async () => true).catch(error =>
      this.#options.logger.warn('Failed to advance the restore marker', {
        cluster,
        error: getErrorMessage(error),
      }),
    );
  }

  /** Calls the listener after a restore, whichever replica detected it. Returns a function that unsubscribes. */
  onRestore(listener: (cluster: string) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** When a restore was last detected, as far as the listeners know. */
  getKnownRestore(cluster: string): string | undefined {
    return this.#announced.get(cluster);
  }

  /** `isMove` is true if a new database has followed that of a backend in development mode. */
  async readLastRestore(
    clusterUid: string,
  ): Promise<{ at: string; isMove: boolean } | undefined> {
    const { restored_at: at, moved_at: movedAt } =
      (await this.#row(clusterUid).first()) ?? {};
    return at ? { at, isMove: movedAt === at } : undefined;
  }

  /** Resolves when the records of this cluster can be trusted. If it finds a restore, it corrects them first. */
  async detectRestore(name: string): Promise<void> {
    const cluster = this.#find(name);
    // Nothing starts in a cluster that was removed from the config.
    if (cluster) await this.#sync(cluster).catch(throwCheckFailed);
  }

  /**
   * Reads records that can be trusted. The check follows the read, because a failover could come between an earlier
   * check and the read. `findCluster` returns nothing if a restore can't affect them any more.
   */
  async readChecked<T>(
    read: () => Promise<T>,
    findCluster: () => Promise<string | undefined>,
  ): Promise<T> {
    const known = new Map(this.#announced);
    const result = await read();
    const name = await findCluster();
    if (name === undefined) return result;
    await this.detectRestore(name);
    return this.#announced.get(name) === known.get(name) ? result : read();
  }

  /** When a restore was last detected. Call `check` first. */
  async restoredAt(clusterUid: string, db?: Knex): Promise<string | undefined> {
    const row = await (db
      ? this.#row(clusterUid, db).first()
      : this.#readRow(clusterUid));
    return row?.restored_at ?? undefined;
  }

  /**
   * Writes the record of an effect. The effect may happen only if this returns true, as `write` did. After a rejection,
   * the record may exist nevertheless.
   */
  record(
    name: string,
    write: (transaction: Knex) => Promise<boolean>,
  ): Promise<boolean> {
    const advance = () => this.#advance(name, write).catch(throwCheckFailed);
    const last = this.#lastWrite.get(name) ?? Promise.resolve();
    const result = last.then(advance, advance);
    this.#lastWrite.set(name, result);
    return result;
  }

  async #advance(
    name: string,
    write: (transaction: Knex) => Promise<boolean>,
  ): Promise<boolean> {
    const cluster = this.#find(name);
    if (!cluster) throw new Error(`The config has no cluster ${name}`);
    const { clusterUid } = cluster.store;
    for (let tries = 0; tries < MAX_TRIES; tries += 1) {
      const { marker, version } = await this.#sync(cluster);
      const next = createNextMarker(marker);
      const isWritten = await this.#options.db.transaction(
        async transaction => {
          const changed = await this.#row(clusterUid, transaction)
            .where({ token: marker.token })
            .update(next);
          return changed > 0 ? write(transaction) : undefined;
        },
      );
      if (isWritten === undefined) continue;
      if (await cluster.marker.write(clusterUid, next, version))
        return isWritten;
      // Another replica may have copied it. Any other marker may belong to a database without this record.
      const current = await cluster.marker.read(clusterUid);
      if (current.marker?.token === next.token) return isWritten;
      break;
    }
    throw new Error('Another replica changed the marker at the same time');
  }

  /** Returns the marker as soon as the cluster and the database have the same one. */
  async #sync(
    cluster: GuardedCluster,
  ): Promise<{ marker: RestoreMarker; version?: string }> {
    const { clusterUid } = cluster.store;
    for (let tries = 0; tries < MAX_TRIES; tries += 1) {
      const { marker, version } = await cluster.marker.read(clusterUid);
      const row = await this.#row(clusterUid).first();
      const stored = row && {
        sequence: Number(row.sequence),
        token: row.token,
      };
      const state = compareMarkers({ cluster: marker, database: stored });
      if (row?.restored_at) this.#announce(cluster.store.name, row.restored_at);
      if (state === 'restored') await this.#recover(cluster, marker, stored);
      else if (!stored)
        await this.#insert(clusterUid, createNextMarker(undefined));
      else if (state === 'inSync') return { marker: stored, version };
      else await cluster.marker.write(clusterUid, stored, version);
    }
    throw new Error('Other replicas keep changing the marker');
  }

  async #recover(
    cluster: GuardedCluster,
    marker: RestoreMarker | undefined,
    stored: RestoreMarker | undefined,
  ): Promise<void> {
    const { db, settings, portalUrl, clock, logger } = this.#options;
    const { name, clusterUid } = cluster.store;
    const restoredAt = clock.now().toISOString();
    const isMove =
      !stored &&
      (await cluster.marker.readLeaderMode(portalUrl)) === 'development';
    const expected = stored ?? createNextMarker(undefined);
    const unknownActions = await db.transaction(async transaction => {
      if (!stored) await this.#insert(clusterUid, expected, transaction);
      const changed = await this.#row(clusterUid, transaction)
        .where({ token: expected.token })
        .update({
          ...createNextMarker(marker),
          cluster: name,
          restored_at: restoredAt,
          moved_at: isMove ? restoredAt : null,
        });
      // Otherwise another replica was first.
      if (changed === 0) return undefined;
      const lastDay = toLocalDay(restoredAt, settings.timeZone);
      await new UsageStore(transaction).recordLoss({
        cluster: name,
        restoredAt,
        lastDay,
      });
      return markActionOutcomesUnknown(transaction, name, restoredAt);
    });
    if (unknownActions === undefined) return;
    if (isMove)
      logger.info(
        "A backend in development mode last managed this cluster, with another database. Adding the finished runs to History. Setup says what didn't come along",
        { cluster: name },
      );
    else
      logger.error(
        'The database was lost or restored from a backup. Actions that may have started since then will not run, team rules approve nothing more today, and costs may be higher than shown. See docs/how-to/back-up-and-restore.md',
        { cluster: name, unknownActions },
      );
  }

  #announce(cluster: string, restoredAt: string): void {
    if (this.#announced.get(cluster) === restoredAt) return;
    this.#announced.set(cluster, restoredAt);
    this.#listeners.forEach(listener => listener(cluster));
  }

  async #insert(
    clusterUid: string,
    marker: RestoreMarker,
    db = this.#options.db,
  ) {
    await db<Row>('restore_markers')
      .insert({ cluster_uid: clusterUid, ...marker })
      .onConflict('cluster_uid')
      .ignore();
  }

  #row(clusterUid: string, db = this.#options.db) {
    return db<Row>('restore_markers').where({ cluster_uid: clusterUid });
  }

  #find(name: string): GuardedCluster | undefined {
    return this.#options.clusters.find(({ store }) => store.name === name);
  }
}

function createNextMarker(marker: RestoreMarker | undefined): RestoreMarker {
  return { sequence: (marker?.sequence ?? 0) + 1, token: randomUUID() };
}

function throwCheckFailed(error: unknown): never {
  throw new ServiceUnavailableError(
    `Can't check whether the database was restored: ${getErrorMessage(error)}`,
  );
}
