import type { ListJobsQuery } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  toResourceRef,
  type WorkloadResource,
} from '../../core/api/permissions/resource';
import type { AllowedWorkloads } from '../../core/api/permissions/WorkloadPermissions';
import { paginateRows } from '../../core/api/read/paginateRows';
import type { CronWorkflow } from '../../core/domain/argo/cronWorkflow';
import { assessJob, countMissing } from '../../core/domain/job/assessJob';
import {
  formatJobKey,
  isProblem,
  STARTS_NO_RUNS,
  type JobKey,
  type JobState,
} from '../../core/domain/job/Job';
import { hasAllWords, toSearchWords } from '../../core/domain/searchWords';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { listConnections } from '../../core/kube/namespaces/listNamespaces';
import type { JobServices } from './services';
import {
  getScheduledTemplateName,
  summarizeWorkloadTemplate,
  toLiveSchedule,
  type LiveSchedule,
} from '../schedules';
import { listActiveTemplates, listSlowJobs, toJobSources } from './JobSources';
import {
  getCronPipelineName,
  toConnectedJob,
  toScheduleJob,
  type LiveJob,
} from './LiveJob';
import { QuietCrons } from './QuietCrons';

/** What filtering and sorting need of a job. */
interface Row extends JobKey {
  store: ClusterStore;
  resource: WorkloadResource;
  pipeline: string;
  title?: string;
  cron?: CronWorkflow;
  schedule?: LiveSchedule;
}

interface Page {
  items: LiveJob[];
  nextCursor?: string;
  total: number;
  /** The states of the jobs with a problem, on all pages. */
  problems: JobState[];
}

/** Pages the jobs, with the problems first. Besides a page's jobs, it assesses only those that may have one. */
export class JobPager {
  readonly #services: JobServices;
  readonly #quiet: ReadonlyMap<ClusterStore, QuietCrons>;

  constructor(services: JobServices) {
    this.#services = services;
    this.#quiet = new Map(
      [...services.clusters.values()].map(each => [each, new QuietCrons(each)]),
    );
  }

  async getPage(
    query: ListJobsQuery & { kind?: JobKey['kind'] },
    readable: AllowedWorkloads,
  ): Promise<Page> {
    const { cluster, namespace, pipeline, kind } = query;
    const words = toSearchWords(query.q);
    const stores = [...this.#quiet.keys()].filter(
      ({ name }) => (cluster ?? name) === name,
    );
    const templates = query.includeTemplates
      ? await Promise.all(
          stores.map(store => this.#listTemplateRows(store, namespace)),
        )
      : [];
    const rows = stores
      .flatMap(store => this.#listRows(store, namespace))
      .concat(templates.flat())
      .filter(
        row =>
          (kind ?? row.kind) === row.kind &&
          (pipeline ?? row.pipeline) === row.pipeline &&
          hasAllWords(words, [
            row.name,
            row.namespace,
            row.title,
            row.pipeline,
          ]) &&
          readable.includes(row.resource),
      );
    const now = this.#services.clock.now();
    const assessed = await this.#load(await this.#findSuspects(rows, now));
    const states = new Map(
      [...assessed].map(([row, job]) => [row, assessJob(job, now).state]),
    );
    const { items, ...page } = paginateRows(
      rows.map(row => ({
        row,
        key: `${toRank(states.get(row), assessed.get(row))}${row.name}`,
        id: `${toResourceRef(row.resource)}/${row.kind}`,
      })),
      { ...query, sort: 'name' },
    );
    const shown = items.map(({ row }) => row);
    const others = await this.#load(shown.filter(row => !assessed.has(row)));
    return {
      ...page,
      items: shown
        .flatMap(row => assessed.get(row) ?? others.get(row) ?? [])
        // Its namespace may have got another owner meanwhile.
        .filter(({ resource }) => readable.includes(resource)),
      problems: [...states.values()].filter(isProblem),
    };
  }

  #listRows(store: ClusterStore, only: string | undefined): Row[] {
    const owners = listOwners(store);
    const rows = store.schedules.cache.list(only).map((each): Row => {
      const schedule = toLiveSchedule(this.#services.sealer, store, each);
      const { namespace, name } = schedule.resource;
      return {
        store,
        namespace,
        kind: 'Schedule',
        name,
        resource: schedule.resource,
        pipeline: getScheduledTemplateName(each).name,
        title: summarizeWorkloadTemplate(each).objective,
        schedule,
      };
    });
    for (const cron of store.cronWorkflows.list(only)) {
      const { namespace, name } = cron.metadata;
      const owner = owners.get(namespace);
      if (!owner) continue;
      rows.push({
        store,
        namespace,
        kind: 'CronWorkflow',
        name,
        resource: { cluster: store.name, namespace, name, owner },
        pipeline: getCronPipelineName(cron, name),
        cron,
      });
    }
    return rows;
  }

  async #listTemplateRows(
    store: ClusterStore,
    only: string | undefined,
  ): Promise<Row[]> {
    const owners = listOwners(store);
    if (owners.size === 0) return [];
    const keys = [
      ...(await this.#services.jobs.listTemplates(store.clusterUid)),
      ...listActiveTemplates(this.#services, store),
    ];
    const unique = new Map(keys.map(key => [formatJobKey(key), key]));
    return [...unique.values()].flatMap(({ namespace, kind, name }) => {
      const owner = owners.get(namespace);
      if (!owner || (only ?? namespace) !== namespace) return [];
      const resource = { cluster: store.name, namespace, name, owner };
      return { store, namespace, kind, name, resource, pipeline: name };
    });
  }

  /** Leaves out the CronWorkflows that start their runs and the templates, unless they have a failure, a missing time or a slow run. */
  async #findSuspects(all: readonly Row[], now: Date): Promise<Row[]> {
    const suspects: Row[][] = [];
    for (const [store, rows] of Map.groupBy(all, row => row.store)) {
      const failing = await this.#services.jobs.listTroubled(
        store.clusterUid,
        now,
      );
      const slow = listSlowJobs(this.#services, store);
      const keys = new Set([...failing, ...slow].map(formatJobKey));
      const quiet = this.#quiet.get(store);
      suspects.push(
        rows.filter(
          row =>
            row.schedule ||
            (row.cron && !quiet?.includes(row.cron, now)) ||
            keys.has(formatJobKey(row)),
        ),
      );
    }
    return suspects.flat();
  }

  /** Leaves out a CronWorkflow that has just been deleted. */
  async #load(all: readonly Row[]): Promise<Map<Row, LiveJob>> {
    const { jobs, clock } = this.#services;
    const loaded = new Map<Row, LiveJob>();
    for (const [store, rows] of Map.groupBy(all, row => row.store)) {
      const records = await jobs.getAll(store.clusterUid, rows, clock.now());
      const sources = toJobSources(this.#services, store, records, rows);
      for (const row of rows) {
        const job = row.schedule
          ? toScheduleJob(sources, row.schedule)
          : toConnectedJob(sources, row);
        if (job && (row.kind !== 'CronWorkflow' || job.cron))
          loaded.set(row, job);
      }
    }
    return loaded;
  }
}

/** The owners of the namespaces that show all runs. */
function listOwners(store: ClusterStore): Map<string, string> {
  return new Map(
    listConnections(store).flatMap(({ namespace, owner, showAllRuns }) =>
      showAllRuns ? [[namespace, owner]] : [],
    ),
  );
}

function toRank(state: JobState | undefined, job: LiveJob | undefined): number {
  if (state && STARTS_NO_RUNS.includes(state)) return 0;
  if (isProblem(state)) return 1;
  return job && countMissing(job) > 0 ? 2 : 3;
}
