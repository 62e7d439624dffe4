import type { Knex } from 'knex';
import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { IsolationProof } from '../domain/pipeline/network/isolation';

const TABLE = 'environment_trials';

export interface TrialRecord {
  cluster: string;
  namespace: string;
  /** Counts the writes, from 1. */
  version: number;
  startedAt: string;
  /** Set until the trial has ended. */
  running?: {
    workflow: { name: string; uid: string };
    steps: string[];
    /** Undefined if the rules couldn't be read. */
    rulesDigest?: string;
    /** Becomes `testedKeys` if the trial passes. */
    platformKeys?: Record<string, string>;
  };
  checks: SetupLine[];
  /** Identifies the environment's settings when the trial ended. Trials of 0.7.0 or earlier have none. */
  settingsDigest?: string;
  /** Outlasts later trials that can't tell. */
  proof?: IsolationProof;
  /** HMACs of the platform's keys when a trial last passed, by the name of their Secret. Never returned or logged. */
  testedKeys?: Record<string, string>;
}

type NamespaceName = Pick<TrialRecord, 'cluster' | 'namespace'>;

/** The latest trial run of each environment. It is kept outside the cluster, where a namespace's editors can't write. */
export class TrialStore {
  readonly #db: Knex;

  constructor(db: Knex) {
    this.#db = db;
  }

  async get(namespaceUid: string): Promise<TrialRecord | undefined> {
    const row = await this.#db(TABLE)
      .where({ namespace_uid: namespaceUid })
      .first<{ record: string } | undefined>('record');
    return row && JSON.parse(row.record);
  }

  /** All records, by the uid of their namespace. */
  async list(): Promise<Map<string, TrialRecord>> {
    const rows = await this.#db(TABLE).select<
      Array<{ namespace_uid: string; record: string }>
    >('namespace_uid', 'record');
    return new Map(
      rows.map(row => [row.namespace_uid, JSON.parse(row.record)]),
    );
  }

  /** Looks up records by name and creation time, for lists that can't ask the cluster for each namespace's uid. */
  async loadLatest(): Promise<
    (
      ref: NamespaceName,
      createdAt: string | undefined,
    ) => TrialRecord | undefined
  > {
    const toKey = ({ cluster, namespace }: NamespaceName) =>
      `${cluster}/${namespace}`;
    const records = new Map(
      [...(await this.list()).values()]
        .sort((a, b) => a.startedAt.localeCompare(b.startedAt))
        .map(record => [toKey(record), record]),
    );
    return (ref, createdAt = '') => {
      const record = records.get(toKey(ref));
      const isOlder =
        Date.parse(record?.startedAt ?? '') < Date.parse(createdAt);
      return isOlder ? undefined : record;
    };
  }

  async delete(namespaceUid: string): Promise<void> {
    await this.#db(TABLE).where({ namespace_uid: namespaceUid }).delete();
  }

  /** Returns false if somebody else has written this version first. */
  async save(namespaceUid: string, record: TrialRecord): Promise<boolean> {
    const { version } = record;
    const written = await this.#db(TABLE)
      .insert({
        namespace_uid: namespaceUid,
        version,
        record: JSON.stringify(record),
      })
      .onConflict('namespace_uid')
      .merge()
      .where(`${TABLE}.version`, version - 1)
      .returning('version');
    return written.length > 0;
  }
}
