import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { requireChrome } from '@agent-workloads/dev-cluster/src/services/chrome/findChrome';
import { type Browser, chromium, expect as expectPage } from '@playwright/test';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import config from '../browser/playwright.config';
import { signIn, USERS } from '../browser/portal';
import { describeGitOps, type GitOpsPlatform } from '../gitops/describeGitOps';
import { GitOpsTool } from '../gitops/GitOpsTool';
import { Platform } from './updateAll/Platform';

const PORT_BASE = 24_700;
const SLOW = { timeout: 120_000 };
const SHARED = {
  agentImage: 'agent-workloads/agent-steps:dev',
  // eslint-disable-next-line no-template-curly-in-string -- Backstage fills it in
  s3Endpoint: '${AGENT_WORKLOADS_S3_ENDPOINT}',
  testIsolation: false,
  secrets: { s3: 'config:embedded-s3' },
};
const hasKubectl = spawnSync('kubectl', ['version', '--client']).status === 0;

describe.skipIf(!hasKubectl)('the embedded cluster, with kubectl', () => {
  let platform: Platform;
  let browser: Browser;
  const open = () => signIn(browser, USERS.platform, { baseURL: platform.url });

  beforeAll(async () => {
    platform = new Platform(PORT_BASE);
    browser = await chromium.launch({
      ...config.use?.launchOptions,
      executablePath: await requireChrome(),
    });
  });
  afterAll(async () => {
    await browser?.close();
    await platform.remove();
  });

  const embedded: GitOpsPlatform = {
    cluster: 'embedded',
    prefix: 'team',
    port: PORT_BASE + 99,
    image: 'busybox:1',
    getKubeconfig: () => platform.settings.kubeconfig,
    getS3Keys: async () => platform.s3Keys,
    start: ({ values, ...settings }) =>
      platform.start({ ...SHARED, ...values }, settings),
    async updateAll() {
      const page = await open();
      await page.goto('/agent-workloads/pipelines/update');
      await page
        .getByRole('button', { name: 'Update 2 environments and 2 pipelines' })
        .click(SLOW);
      await expectPage(
        page.getByRole('button', { name: 'Review again' }),
      ).toBeVisible(SLOW);
      await expectPage(
        page.getByRole('link', { name: /^Pull request:/ }),
      ).toHaveCount(4);
      await page.close();
    },
  };
  describeGitOps('github', embedded);
  describeGitOps('gitlab', embedded);

  it('shows manifests that can be downloaded and applied, and asks for no repository', async () => {
    const page = await open();
    const formData = JSON.stringify({
      title: 'Shown',
      namespace: 'team-shown',
      owner: 'group:default/platform',
      pipeline: 'none',
      delivery: 'pullRequest',
    });
    await page.goto(
      `/create/templates/default/pipeline-environment?${new URLSearchParams({
        formData,
      })}`,
    );
    const show = page.getByRole('radio', { name: /^Show the manifests/ });
    await expectPage(page.getByRole('textbox', { name: /^Title/ })).toBeVisible(
      SLOW,
    );
    if (!(await show.isVisible()))
      await page.getByText('Delivery', { exact: true }).first().click();
    await expectPage(page.getByLabel(/^Repository/)).toBeHidden();
    await page.getByRole('radio', { name: /new repository/ }).check();
    await expectPage(
      page.getByRole('option', { name: `127.0.0.1:${embedded.port}` }),
    ).toBeAttached(SLOW);
    await show.check();
    await page.getByRole('button', { name: 'Review' }).click();
    await page.getByRole('button', { name: 'Apply', exact: true }).click();
    await page
      .getByRole('link', { name: 'Download the manifests' })
      .click(SLOW);
    const downloading = page.waitForEvent('download');
    await page
      .getByRole('button', { name: 'Download team-shown.yaml' })
      .click();
    const manifests = readFileSync(await (await downloading).path(), 'utf8');
    expect(manifests).not.toContain('agent-workloads.io/secret-source');
    const tool = new GitOpsTool(platform.settings.kubeconfig);
    expect(
      await tool.kubectl(
        ['apply', '--server-side', '--validate=false', '-f', '-'],
        manifests,
      ),
    ).toContain('agent-workloads-trial');
  });
});
