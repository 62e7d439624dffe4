import { join } from 'node:path';
import { requireChrome } from '@agent-workloads/dev-cluster/src/services/chrome/findChrome';
import { chromium, expect as expectPage } from '@playwright/test';
import { expect, it } from 'vitest';
import config from '../browser/playwright.config';
import { signIn, USERS } from '../browser/portal';
import { GitOpsTool } from '../gitops/GitOpsTool';
import { BRANCH } from '../gitops/GitRepository';
import { startGitHost } from '../gitops/startGitHost';
import { runTemplate } from './generatedPipeline/runTemplate';
import { Platform } from './updateAll/Platform';

const PORT_BASE = 24_800;
const SLOW = { timeout: 400_000 };
const NAMESPACES = Array.from({ length: 12 }, (_, i) => `team-${i + 1}`);
const SHARED = {
  agentImage: 'agent-workloads/agent-steps:dev',
  // eslint-disable-next-line no-template-curly-in-string -- Backstage fills it in
  s3Endpoint: '${AGENT_WORKLOADS_S3_ENDPOINT}',
  testIsolation: false,
  secrets: { s3: 'config:embedded-s3' },
};

// It waits for GitHub's limit per minute.
it(
  'gives twelve environments one pull request each, within the rate limits of both hosts @exhaustive',
  { timeout: 900_000 },
  async ({ onTestFinished }) => {
    const github = await startGitHost('github', PORT_BASE + 98);
    const gitlab = await startGitHost('gitlab', PORT_BASE + 99);
    const platform = new Platform(PORT_BASE);
    const browser = await chromium.launch({
      ...config.use?.launchOptions,
      executablePath: await requireChrome(),
    });
    onTestFinished(async () => {
      await browser.close();
      await platform.remove();
      for (const host of [github, gitlab]) host.stop();
    }, 60_000);
    const start = ({ url, integrations }: typeof github, values = {}) =>
      platform.start(
        { ...SHARED, ...values },
        { repository: { url, branch: BRANCH, folder: 'prod' }, integrations },
      );

    const { petra } = await start(gitlab);
    for (const namespace of NAMESPACES)
      await runTemplate(petra, 'pipeline-environment', {
        cluster: 'embedded',
        namespace,
        title: namespace,
        owner: 'group:default/platform',
        pipeline: 'none',
        s3: 'shared',
        postgres: 'none',
        browserless: 'none',
        litellm: 'none',
        basis: 'new',
        delivery: 'pullRequest',
      });
    for (const opened of gitlab.git.pullRequests.splice(0))
      gitlab.git.merge(opened);
    github.git.git(['fetch', gitlab.git.folder, BRANCH]);
    github.git.git(['reset', '--hard', 'FETCH_HEAD']);
    const tool = new GitOpsTool(platform.settings.kubeconfig);
    for (const namespace of NAMESPACES)
      await tool.sync(join(gitlab.git.folder, 'prod', namespace), namespace);

    for (const host of [gitlab, github]) {
      const people = await start(host, { labels: { center: 'new' } });
      const { client } = people.petra;
      await expect
        .poll(async () => {
          const { items } = await client.listEnvironments();
          return items.filter(
            each => each.outdated && NAMESPACES.includes(each.namespace),
          );
        }, SLOW)
        .toHaveLength(12);
      host.limits.served.length = 0;
      const page = await signIn(browser, USERS.platform, {
        baseURL: platform.url,
      });
      const press = async () => {
        await page.goto('/agent-workloads/pipelines/update');
        await page
          .getByRole('button', { name: 'Update 12 environments' })
          .click({ timeout: 60_000 });
      };
      const expectProposed = async () => {
        await expectPage(
          page.getByRole('button', { name: 'Review again' }),
        ).toBeVisible(SLOW);
        await expectPage(
          page.getByRole('link', { name: /^Pull request:/ }),
        ).toHaveCount(12);
      };
      const { pullRequests } = host.git;

      await press();
      if (host === github)
        await expectPage(
          page.getByText(/^Waiting for the Git host’s rate limit/).first(),
        ).toBeVisible({ timeout: 90_000 });
      await expectProposed();
      expect(
        pullRequests.map(({ branch }) => /team-\d+/.exec(branch)?.[0]).sort(),
      ).toEqual([...NAMESPACES].sort());

      await press();
      await expectProposed();
      await expectPage(page.getByText('Already proposed')).toHaveCount(12);
      expect(pullRequests).toHaveLength(12);
      expect(
        host.limits.served.filter(({ route }) => /archive|tarball/.test(route)),
      ).toHaveLength(1);

      // Its branch stays.
      Object.assign(pullRequests[0] ?? {}, { isClosed: true });
      await press();
      await expectProposed();
      expect(pullRequests).toHaveLength(13);
      await page.close();
    }
  },
);
