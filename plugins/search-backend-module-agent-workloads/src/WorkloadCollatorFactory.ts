import { Readable } from 'node:stream';
import type { AuthService } from '@backstage/backend-plugin-api';
import type {
  DocumentCollatorFactory,
  IndexableDocument,
} from '@backstage/plugin-search-common';
import {
  agentWorkloadReadPermission,
  PLUGIN_ID,
  type AgentWorkloadsApi,
  type ListWorkloadsQuery,
  type WorkloadPage,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { workloadDocument, type WorkloadDocument } from './WorkloadDocument';

const PAGE = 100;
const TIMEOUT_MS = 30_000;
/** The most workloads in the index that are no longer in a cluster. */
const MAX_REMOVED = 10_000;
/** Archived runs are large and rarely change, so the older pages are read less often than the index is built. */
const ARCHIVE_TTL_MS = 60 * 60_000;

type Entry = [uid: string, document: WorkloadDocument];

interface Options {
  api: Pick<AgentWorkloadsApi, 'listWorkloads'>;
  auth: AuthService;
}

/** Backstage keeps the previous index if the new one is empty, and that one may have runs that are private by now. */
const LIST_DOCUMENT: IndexableDocument = {
  title: 'Runs',
  text: 'Runs',
  location: '/agent-workloads',
};

/**
 * Makes search documents of the live workloads, and of the newest removed ones in the archive. Reads page by page, with
 * the search plugin's own credentials, for which the backend lists only the runs that every user may see.
 */
export class WorkloadCollatorFactory implements DocumentCollatorFactory {
  readonly type = 'agent-workload';
  readonly visibilityPermission = agentWorkloadReadPermission;
  readonly #options: Options;
  /** Newest first. Includes live workloads, which may be removed before the next full read. */
  #archive = new Map<string, WorkloadDocument>();
  #archiveExpiresAt = 0;

  constructor(options: Options) {
    this.#options = options;
  }

  async getCollator(): Promise<Readable> {
    return Readable.from(this.#nonEmptyDocuments());
  }

  async *#nonEmptyDocuments(): AsyncGenerator<IndexableDocument> {
    let isEmpty = true;
    for await (const document of this.#documents()) {
      isEmpty = false;
      yield document;
    }
    if (isEmpty) yield LIST_DOCUMENT;
  }

  async *#documents(): AsyncGenerator<WorkloadDocument> {
    const live = new Set<string>();
    let cursor: string | undefined;
    do {
      // Sorted by name, so that new and changed workloads don't move others to another page.
      const page = await this.#page({ sort: 'name', cursor });
      for (const workload of page.items) {
        live.add(workload.uid);
        yield workloadDocument(workload);
      }
      cursor = page.nextCursor;
    } while (cursor);
    yield* this.#removedDocuments(live);
  }

  async *#removedDocuments(
    live: ReadonlySet<string>,
  ): AsyncGenerator<WorkloadDocument> {
    if (Date.now() >= this.#archiveExpiresAt) {
      this.#archive = new Map();
      this.#archiveExpiresAt = Date.now() + ARCHIVE_TTL_MS;
    }
    const archive = new Map<string, WorkloadDocument>();
    let removed = 0;
    for await (const [uid, document] of this.#readArchive()) {
      if (archive.has(uid)) continue;
      archive.set(uid, document);
      if (live.has(uid)) continue;
      yield document;
      removed += 1;
      if (removed === MAX_REMOVED) break;
    }
    this.#archive = archive;
  }

  /** Reads until a page has nothing new, and then repeats what it knows. */
  async *#readArchive(): AsyncGenerator<Entry> {
    // A job that runs every minute would push all other runs out of the index within a week.
    const query = {
      sort: '-created',
      archived: true,
      gateless: false,
    } as const;
    let cursor: string | undefined;
    let hasNews = true;
    while (hasNews) {
      const { items, nextCursor } = await this.#page({ ...query, cursor });
      for (const item of items) yield [item.uid, workloadDocument(item)];
      if (!nextCursor) return;
      cursor = nextCursor;
      hasNews = items.some(({ uid }) => !this.#archive.has(uid));
    }
    yield* this.#archive;
  }

  async #page(query: ListWorkloadsQuery): Promise<WorkloadPage> {
    const { api, auth } = this.#options;
    const { token } = await auth.getPluginRequestToken({
      onBehalfOf: await auth.getOwnServiceCredentials(),
      targetPluginId: PLUGIN_ID,
    });
    return api.listWorkloads(
      { ...query, limit: PAGE },
      { token, signal: AbortSignal.timeout(TIMEOUT_MS) },
    );
  }
}
