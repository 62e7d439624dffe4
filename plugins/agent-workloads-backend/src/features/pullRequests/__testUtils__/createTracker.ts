import type { PullRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConfigReader } from '@backstage/config';
import { ScmIntegrations } from '@backstage/integration';
import type { AttemptRecord } from '../../../core/storage/history/records';
import type { CoreServices } from '../../../core/wiring/createCoreServices';
import { FakeClock } from '../../../testUtils/FakeClock';
import { openTestDatabase } from '../../../testUtils/openTestDatabase';
import { GitServers } from '../GitServers';
import { pollPullRequests } from '../pollPullRequests';
import { PullRequestStore } from '../PullRequestStore';
import { RequestBudget } from '../RequestBudget';
import { parseReportedUrl } from '../tracking';

export interface Tracker {
  /** Takes the link that the last step has reported. */
  report(url: string): Promise<void>;
  /** Skips that much time, and runs one round. */
  pollAfter(minutes: number): Promise<PullRequest | undefined>;
  stop(): Promise<void>;
}

const RUN = {
  workloadUid: 'test',
  target: 'component:default/test',
  namespace: 'test',
  pipeline: { name: 'change-component' },
  spec: { objective: 'Test' },
  status: {},
} as AttemptRecord;

/** The real poller, store and budget for `npm run test:git-server`, with a database in memory. */
export function createTracker(options: {
  provider: string;
  repository: string;
  apiUrl: string;
  token: string;
}): Tracker {
  const { provider, repository, apiUrl, token } = options;
  const integration = {
    host: new URL(repository).host,
    baseUrl: apiUrl.replace(/\/api\/v\d$/, ''),
    apiBaseUrl: apiUrl,
    [provider === 'gitea' ? 'password' : 'token']: token,
  };
  const integrations = ScmIntegrations.fromConfig(
    new ConfigReader({ integrations: { [provider]: [integration] } }),
  );
  const servers = new GitServers(() => integrations);
  const db = openTestDatabase();
  const clock = new FakeClock(new Date().toISOString());
  const settings = { timeZone: 'UTC' } as CoreServices['settings'];
  const store = new PullRequestStore({ db, clock, settings });
  const budget = new RequestBudget(db);
  return {
    async report(url) {
      const found = parseReportedUrl(url, repository);
      if (!found) throw new Error(`The tracker doesn't recognize ${url}`);
      const now = clock.now().toISOString();
      await store.add({ ...found, openedAt: now, reportedAt: now }, RUN);
    },
    async pollAfter(minutes) {
      await clock.advance(minutes * 60_000);
      await pollPullRequests({ store, servers, budget, clock });
      return (await store.listByWorkloads([RUN.workloadUid]))[0]?.pullRequest;
    },
    stop: () => db.destroy(),
  };
}
