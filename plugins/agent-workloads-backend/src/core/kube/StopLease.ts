import { ServiceUnavailableError } from '@backstage/errors';
import { canonicalJson } from '../domain/digest';
import type { Sealer } from '../domain/workload/seals/Sealer';
import { getErrorMessage } from '../domain/text';
import { hasErrorName } from '../runtime/hasErrorName';
import { shareReads } from '../runtime/shareReads';
import type { ClusterStore } from './ClusterStore';
import type { LeaseNote } from './KubeLeaseNote';
import type { StoredStop } from '../domain/workload/storedStops';

interface Copy {
  stops: StoredStop[];
  version?: string;
  /** Set if the Lease exists, but has no valid seal. */
  problem?: string;
  hasRetiredSeal?: boolean;
}

const MAX_TRIES = 8;

/** One cluster's sealed copy of all stops. */
export class StopLease {
  /** The last answer of the cluster. */
  copy: Copy | undefined;
  /** Why the last read failed. */
  error: string | undefined;
  /** True if the API server didn't answer the last read. Watches take minutes to notice that. */
  isUnanswered = false;
  readonly #note: LeaseNote;
  readonly #sealer: Sealer;
  readonly #read = shareReads(() => this.#fetch());

  constructor(
    readonly store: ClusterStore,
    note: LeaseNote,
    sealer: Sealer,
  ) {
    this.#note = note;
    this.#sealer = sealer;
  }

  /** Callers share the next request. One that is in flight may have missed a stop. */
  read(): Promise<Copy> {
    return this.#read('');
  }

  async update(
    change: (stored: StoredStop[]) => StoredStop[],
    { replacesInvalid = false, reseals = false } = {},
  ): Promise<void> {
    for (let tries = 0; tries < MAX_TRIES; tries += 1) {
      const {
        stops: stored,
        version,
        problem,
        hasRetiredSeal,
      } = await this.read();
      if (problem && !replacesInvalid)
        throw new ServiceUnavailableError(problem);
      const stops = change(stored);
      const isSame = canonicalJson(stops) === canonicalJson(stored);
      if (isSame && !(reseals && hasRetiredSeal)) return;
      const mac = this.#sealer.seal('emergency-stops', this.#scope(), stops);
      if (await this.#note.write(JSON.stringify({ stops, mac }), version)) {
        await this.read();
        return;
      }
    }
    throw new ServiceUnavailableError(
      'Others keep changing the stops. Try again',
    );
  }

  async #fetch(): Promise<Copy> {
    try {
      const scope = this.#scope();
      const stored = await this.#note.read();
      this.copy = stored
        ? { ...this.#verify(stored.text, scope), version: stored.version }
        : { stops: [] };
      this.error = undefined;
      this.isUnanswered = false;
      return this.copy;
    } catch (error) {
      this.isUnanswered = hasErrorName(error, 'ServiceUnavailableError');
      this.error = `Can't read the emergency stops of cluster "${
        this.store.name
      }": ${getErrorMessage(error)}`;
      throw new ServiceUnavailableError(this.error);
    }
  }

  #verify(text: string, scope: Parameters<Sealer['seal']>[1]): Copy {
    try {
      const { stops, mac } = JSON.parse(text);
      const by = this.#sealer.findSealer('emergency-stops', scope, stops, mac);
      if (by) return { stops, hasRetiredSeal: by !== this.#sealer };
    } catch {
      // Reported like an invalid seal.
    }
    const { namespace, name } = this.#note.ref;
    return {
      stops: [],
      problem: `Nothing starts in cluster "${this.store.name}", because its emergency stops were changed outside Backstage, or the integrity key has changed. If it has, list the earlier key in agentWorkloads.integrity.retiredKeys. Otherwise, a cluster administrator can run: kubectl -n ${namespace} delete lease ${name}`,
    };
  }

  #scope(): Parameters<Sealer['seal']>[1] {
    const { clusterUid } = this.store;
    return { clusterUid, namespace: this.#note.ref.namespace, workloadUid: '' };
  }
}
