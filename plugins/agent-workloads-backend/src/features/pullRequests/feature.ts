import {
  agentWorkloadArtifactReadPermission,
  agentWorkloadReadPermission,
  type TargetPullRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  getValidatedQuery,
  normalizeTargetRef,
  type CallContext,
  type CoreServices,
  type ExtensionRegistry,
} from '../../core';
import { discoverPullRequests } from './discoverPullRequests';
import { GitServers } from './GitServers';
import { pollPullRequests, ROUND_SECONDS } from './pollPullRequests';
import { PullRequestStore } from './PullRequestStore';
import { RequestBudget } from './RequestBudget';

const MAX_LISTED_WORKLOADS = 500;
const MAX_LISTED = 50;

/** Follows the pull requests that runs have opened, until they are merged or closed. */
export function initPullRequests(
  services: CoreServices,
  extensions: ExtensionRegistry,
): void {
  const { db, clock, config, scheduler } = services;
  const store = new PullRequestStore(services);
  const servers = new GitServers(config.readIntegrations);
  const budget = new RequestBudget(db);
  extensions.addRoutes((router, { read }) =>
    router.get(
      '/pull-requests',
      read((req, caller) =>
        listPullRequests(
          { ...services, ...caller },
          store,
          getValidatedQuery(req),
        ),
      ),
    ),
  );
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

async function listPullRequests(
  { permissions, credentials }: CallContext,
  store: PullRequestStore,
  query: { target: string },
): Promise<{ items: TargetPullRequest[] }> {
  const { readable, results } = await permissions.authorize(credentials, {
    readable: agentWorkloadReadPermission,
    results: agentWorkloadArtifactReadPermission,
  });
  const found = await store.listByTarget(
    normalizeTargetRef(query.target) ?? '',
    { allOf: [readable, results].flatMap(({ filter }) => filter ?? []) },
    MAX_LISTED_WORKLOADS,
  );
  // Several workloads can have updated one pull request.
  const items = new Map<string, TargetPullRequest>();
  for (const { pullRequest, objective } of found)
    if (!items.has(pullRequest.url))
      items.set(pullRequest.url, { ...pullRequest, objective });
  return { items: [...items.values()].slice(0, MAX_LISTED) };
}
