import type { LoggerService } from '@backstage/backend-plugin-api';
import { ServiceUnavailableError } from '@backstage/errors';
import type { Connection } from '../../domain/pipeline/connected/Connection';
import { describeFetchError } from '../../domain/text';
import type { Clock } from '../../runtime/Clock';
import type { ApiServerFetch } from '../ApiServerFetch';
import type { KubeRequest } from '../KubeHttp';
import { listRoleGaps } from './listRoleGaps';
import { listSchemaGaps, type SchemaGap } from './listSchemaGaps';
import { toStrictStop } from './toStrictStop';
import { formatUpgradeCommand } from '../../runtime/installerCommands';

interface Options {
  cluster: string;
  apiFetch: ApiServerFetch;
  clock: Clock;
  logger: LoggerService;
}

interface Scope {
  /** The watched namespaces at the moment. An empty name means the whole cluster. */
  listNamespaces(): readonly string[];
  connections: ReadonlyMap<string, Connection>;
  onRecovered(): void;
}

const RETRY_MS = 10_000;
const RECHECK_MS = 60_000;
/** Leases hold the leader and the emergency stops. */
const ALWAYS_WRITABLE = /\/namespaces\/[^/]+\/(leases|events)(\/|$)/;

/** Compares a cluster's CRDs and roles with what this version needs, and refuses writes unless they are current. */
export class ManifestCheck {
  readonly #options: Options;
  /** By `toGroup`. A role isn't checked again, because that takes dozens of requests, and a 403 loses nothing. */
  readonly #currentGroups = new Set<string>();
  readonly #seenGroups = new Set<string>();
  #isKnown = false;
  #schemaGaps: SchemaGap[] = [];
  #problem: string | undefined;
  #running: Promise<void> | undefined;
  /** Set from `start` to `stop`. */
  #scope: Scope | undefined;
  #cancel = () => {};

  constructor(options: Options) {
    this.#options = options;
  }

  /** Why only stops work in the cluster. Undefined before the first check has ended. */
  get problem(): string | undefined {
    return this.#problem;
  }

  /** Resolves after the first check, whatever its result. */
  start(scope: Scope): Promise<void> {
    this.#scope = scope;
    return this.#check();
  }

  stop(): void {
    this.#scope = undefined;
    this.#cancel();
  }

  /** Selectors and patterns find their namespaces after the first check. */
  onNamespaceChange(namespace: string): void {
    const group = toGroup(this.#scope?.connections.get(namespace));
    if (this.#seenGroups.has(group)) return;
    this.#seenGroups.add(group);
    void Promise.resolve(this.#running).then(() => this.#check());
  }

  /** Returns the write to send, or rejects. */
  async guard(request: KubeRequest): Promise<KubeRequest> {
    const { method, path, query, isStop } = request;
    if (this.#isKnown && !this.#problem) return request;
    if (isStop && method === 'PUT')
      return toStrictStop(request, this.#schemaGaps);
    const losesNothing =
      method === 'DELETE' || query?.dryRun || ALWAYS_WRITABLE.test(path);
    if (isStop || losesNothing) return request;
    if (!this.#isKnown) await this.#check();
    if (this.#problem) throw new ServiceUnavailableError(this.#problem);
    return request;
  }

  #check(): Promise<void> {
    this.#running ??= this.#update().finally(() => {
      this.#running = undefined;
      this.#cancel();
      const delay = this.#problem ? RETRY_MS : RECHECK_MS;
      if (this.#scope)
        this.#cancel = this.#options.clock.schedule(
          () => void this.#check(),
          delay,
        );
    });
    return this.#running;
  }

  async #update(): Promise<void> {
    const { cluster, logger } = this.#options;
    const before = this.#problem;
    try {
      const gaps = await this.#listGaps();
      this.#isKnown = true;
      this.#problem =
        gaps.length > 0
          ? `The CRDs or roles in the cluster "${cluster}" are older than the backend, so you can only view and stop runs there. An administrator must update them by running ${formatUpgradeCommand()} in Backstage's folder, or by applying the installed variant again. They lack ${formatGaps(gaps)}`
          : undefined;
    } catch (error) {
      // A failed check changes nothing about a cluster that is known.
      if (!this.#isKnown)
        this.#problem = `The backend can't check the CRDs and roles in the cluster "${cluster}", so you can only view and stop runs there: ${describeFetchError(error)}. The backend will retry. Its account needs the ClusterRoles system:discovery and system:basic-user, which Kubernetes binds by default`;
    }
    if (this.#problem && this.#problem !== before) logger.error(this.#problem);
    if (before && !this.#problem) this.#scope?.onRecovered();
  }

  async #listGaps(): Promise<string[]> {
    const { apiFetch } = this.#options;
    this.#schemaGaps = await listSchemaGaps(apiFetch);
    if (this.#schemaGaps.length > 0 || !this.#scope)
      return this.#schemaGaps.map(({ path }) => path);
    const { listNamespaces, connections } = this.#scope;
    const groups = Map.groupBy(listNamespaces(), name =>
      toGroup(connections.get(name)),
    );
    for (const [group, names] of groups) {
      if (this.#currentGroups.has(group)) continue;
      const gaps = await listRoleGaps(apiFetch, names, connections);
      if (gaps?.length) return gaps;
      if (gaps) this.#currentGroups.add(group);
    }
    return [];
  }
}

/** The namespaces of a group need the same permissions. */
function toGroup(connection: Connection | undefined): string {
  if (!connection) return 'environment';
  const { readOnly, showAllRuns, operators } = connection;
  return [readOnly, showAllRuns, operators].map(Boolean).join();
}

export function formatGaps(gaps: readonly string[]): string {
  const more = gaps.length > 3 ? ` and ${gaps.length - 3} more` : '';
  return `${gaps.slice(0, 3).join(', ')}${more}`;
}
