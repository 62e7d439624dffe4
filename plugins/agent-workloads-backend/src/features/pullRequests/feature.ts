import { NotFoundError } from '@backstage/errors';
import {
  agentWorkloadArtifactReadPermission,
  agentWorkloadReadPermission,
  type RequestResult,
  type TargetPullRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getValidatedQuery } from '../../core/api/rest/requestParams';
import { normalizeTargetRef } from '../../core/domain/pipeline/target';
import type { HistoryFilter } from '../../core/storage/history/records';
import type { CallContext } from '../../core/api/callers/CallerResolver';
import type { PullRequestServices } from './services';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { discoverPullRequests } from './discoverPullRequests';
import { GitServers } from './GitServers';
import { pollPullRequests, ROUND_SECONDS } from './pollPullRequests';
import { PullRequestStore } from './PullRequestStore';
import { RequestBudget } from './RequestBudget';

const MAX_LISTED_WORKLOADS = 500;
const MAX_LISTED = 50;

/** Follows the pull requests that runs have opened. */
export function initPullRequests(
  services: PullRequestServices,
  extensions: ExtensionRegistry,
): void {
  const { db, clock, config, scheduler } = services;
  const store = new PullRequestStore(services);
  const servers = new GitServers(config.readIntegrations);
  const budget = new RequestBudget(db);
  extensions.addRoutes((router, { read, mutate }) => {
    router.get(
      '/pull-requests',
      read((req, caller) =>
        listPullRequests(
          { ...services, ...caller },
          store,
          getValidatedQuery(req),
        ),
      ),
    );
    router.post(
      '/pull-requests/refresh',
      mutate(({ body }) => ({
        eventId: 'pull-request-refresh',
        severityLevel: 'low',
        meta: { count: body.urls.length },
        act: caller =>
          refreshPullRequests({ ...services, ...caller }, store, body.urls),
      })),
    );
  });
  const schedule = {
    frequency: { seconds: ROUND_SECONDS },
    timeout: { minutes: 2 },
  };
  extensions.addService({
    // Two tasks, so that an outage of S3 doesn't hold up the polls.
    async start() {
      await scheduler.scheduleTask({
        ...schedule,
        id: 'discover-pull-requests',
        fn: signal => discoverPullRequests(services, store, signal),
      });
      await scheduler.scheduleTask({
        ...schedule,
        id: 'poll-pull-requests',
        fn: () => pollPullRequests({ store, servers, budget, clock }),
      });
    },
  });
}

async function getReadableFilter({
  permissions,
  credentials,
}: CallContext<PullRequestServices>): Promise<HistoryFilter> {
  const { readable, results } = await permissions.authorize(credentials, {
    readable: agentWorkloadReadPermission,
    results: agentWorkloadArtifactReadPermission,
  });
  return { allOf: [readable, results].flatMap(each => each.getFilter() ?? []) };
}

/** Only marks them. The poller reads them, within its budget. */
async function refreshPullRequests(
  context: CallContext<PullRequestServices>,
  store: PullRequestStore,
  urls: string[],
): Promise<RequestResult> {
  const changed = await store.requestRefresh(
    urls,
    await getReadableFilter(context),
  );
  if (changed === undefined)
    throw new NotFoundError(
      "These pull requests aren't tracked, or you don't have permission to view them",
    );
  return {
    changed,
    message: changed
      ? 'The refresh was requested'
      : 'There is nothing more to refresh',
  };
}

async function listPullRequests(
  context: CallContext<PullRequestServices>,
  store: PullRequestStore,
  query: { target: string },
): Promise<{ items: TargetPullRequest[] }> {
  const found = await store.listByTarget(
    normalizeTargetRef(query.target) ?? '',
    await getReadableFilter(context),
    MAX_LISTED_WORKLOADS,
  );
  // Several workloads can have updated one pull request.
  const items = new Map<string, TargetPullRequest>();
  for (const { pullRequest, objective } of found)
    if (!items.has(pullRequest.url))
      items.set(pullRequest.url, { ...pullRequest, objective });
  return { items: [...items.values()].slice(0, MAX_LISTED) };
}
