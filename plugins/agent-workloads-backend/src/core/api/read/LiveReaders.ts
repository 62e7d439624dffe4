import type { AgentWorkload } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  listGateReaders,
  listRequesterReaders,
  listServiceReaders,
  SERVICE_READER,
} from '../../domain/workload/runReaders';
import type { Clusters } from '../../kube/Clusters';
import type { ClusterStore } from '../../kube/ClusterStore';
import type { History } from '../../storage/history/History';
import { listRecordReaders } from '../../storage/history/readersColumn';
import type { WorkloadRef } from '../permissions/resource';
import type { WorkloadSnapshot } from './WorkloadSnapshot';

interface Entry {
  /** All snapshots of the workload share this list, which only grows. */
  readers: string[];
  loading?: Promise<void>;
}

interface Options {
  clusters: Clusters;
  history: Pick<History, 'get'>;
  onChange(ref: WorkloadRef): void;
}

/** The readers of each live workload. Its status has only the current attempt's gates, so the archive adds the others. */
export class LiveReaders {
  readonly #options: Options;
  /** By UID. */
  readonly #entries = new Map<string, Entry>();

  constructor(options: Options) {
    this.#options = options;
    for (const { workloads } of options.clusters.values())
      workloads.onChange(({ metadata }, deleted) => {
        if (deleted) this.#entries.delete(metadata.uid);
      });
  }

  /** Adds the readers of this version to those that are known, and returns them all. */
  collect(
    store: ClusterStore,
    { metadata, status = {} }: AgentWorkload,
  ): readonly string[] {
    const { namespace, name, uid } = metadata;
    const known = this.#entries.get(uid);
    const entry = known ?? { readers: [] };
    // Nothing would remove the entry of a workload that has left the cache.
    if (!known && store.workloads.get(metadata)?.metadata.uid === uid)
      this.#entries.set(uid, entry);
    this.#add(entry, { cluster: store.name, namespace, name }, [
      ...listServiceReaders(metadata),
      ...listGateReaders(status),
    ]);
    return entry.readers;
  }

  /** Reads the archive once, if it can know more. While that fails, its readers have no access. */
  async load({
    resource,
    clusterUid,
    uid,
    attempt,
  }: WorkloadSnapshot): Promise<void> {
    const entry = this.#entries.get(uid);
    const { privateKind, requester, readers = [] } = resource;
    // The request of a service has no annotation if it is from before 0.9.0.
    const lacksRequester =
      privateKind === 'request' &&
      !requester &&
      !readers.some(reader => reader.startsWith(SERVICE_READER));
    if (!entry || (attempt === 1 && !lacksRequester)) return;
    entry.loading ??= this.#options.history
      .get({ clusterUid, workloadUid: uid, attempt: Math.max(1, attempt - 1) })
      .then(
        record =>
          record &&
          this.#add(entry, resource, [
            ...listRecordReaders(record),
            ...listRequesterReaders(record.requester),
          ]),
        () => (entry.loading = undefined),
      );
    await entry.loading;
  }

  #add(entry: Entry, ref: WorkloadRef, readers: readonly string[]): void {
    const added = new Set(
      readers.filter(each => !entry.readers.includes(each)),
    );
    if (added.size === 0) return;
    entry.readers.push(...added);
    this.#options.onChange(ref);
  }
}
