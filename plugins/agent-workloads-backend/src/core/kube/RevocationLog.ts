import { ServiceUnavailableError } from '@backstage/errors';
import { z } from 'zod';
import { parseJson } from '../domain/parseJson';
import type { LeaseNote } from './KubeLeaseNote';

/** All annotations of an object have 256 KiB together. */
const MAX_REVOCATIONS = 500;
const MAX_TRIES = 8;

/** Newest first: the uid of a request's workload, and who revoked its approval. */
const revocationsSchema = z.array(z.tuple([z.string(), z.string()]));

type Revocations = z.infer<typeof revocationsSchema>;

/** A copy of the latest revocations in the cluster, so that a restore of the database can't bring an approval back. */
export class RevocationLog {
  readonly #notes: ReadonlyMap<string, LeaseNote>;

  constructor(
    clusterClients: ReadonlyArray<{
      store: { name: string };
      revocationNote: LeaseNote;
    }>,
  ) {
    this.#notes = new Map(
      clusterClients.map(each => [each.store.name, each.revocationNote]),
    );
  }

  async add(
    cluster: string,
    workloadUids: readonly string[],
    by: string,
  ): Promise<void> {
    const note = this.#notes.get(cluster);
    if (!note) return;
    for (let tries = 0; tries < MAX_TRIES; tries += 1) {
      const { revocations, version } = await read(note);
      const known = new Set(revocations.map(([uid]) => uid));
      const added = workloadUids.filter(uid => !known.has(uid));
      if (added.length === 0) return;
      const next = [...added.map(uid => [uid, by]), ...revocations];
      const text = JSON.stringify(next.slice(0, MAX_REVOCATIONS));
      if (await note.write(text, version)) return;
    }
    throw new ServiceUnavailableError(
      'The approval is revoked, but others kept the backend from copying that to the cluster',
    );
  }

  /** Who revoked the approval, if somebody did. */
  async find(
    cluster: string,
    workloadUid: string,
  ): Promise<string | undefined> {
    const note = this.#notes.get(cluster);
    const stored = note && (await read(note));
    return stored?.revocations.find(([uid]) => uid === workloadUid)?.[1];
  }
}

async function read(
  note: LeaseNote,
): Promise<{ revocations: Revocations; version?: string }> {
  const stored = await note.read();
  if (!stored) return { revocations: [] };
  const { data } = revocationsSchema.safeParse(parseJson(stored.text));
  if (data) return { revocations: data, version: stored.version };
  const { namespace, name } = note.ref;
  throw new ServiceUnavailableError(
    `The Lease ${namespace}/${name} has no valid list of revoked approvals. If the database was not restored, delete the Lease`,
  );
}
