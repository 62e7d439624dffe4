import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { TEMPLATE_VERSION } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { requireChrome } from '@agent-workloads/dev-cluster/src/services/chrome/findChrome';
import {
  type Browser,
  chromium,
  expect as expectPage,
  type Page,
} from '@playwright/test';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import config from '../browser/playwright.config';
import { signIn, USERS } from '../browser/portal';
import { isWaiting, type People } from '../Person';
import { runTemplate } from './generatedPipeline/runTemplate';
import {
  ENVIRONMENT_ANSWERS,
  PIPELINE_ANSWERS,
} from './olderEnvironment/story';
import { whyMissing } from './product';
import { read } from './updateAll/outsideChanges';
import { Platform } from './updateAll/Platform';

const RELEASE_0_7 = '964efdf1';
const ROOT = join(__dirname, '../..');
const WAIT = { timeout: 120_000 };
const cluster = 'embedded';

const withPullSecret = (name: string) => ({
  agentImage: 'agent-workloads/agent-steps:dev',
  changeImage: 'registry.example.com/change-steps:1',
  // eslint-disable-next-line no-template-curly-in-string -- Backstage fills it in
  s3Endpoint: '${AGENT_WORKLOADS_S3_ENDPOINT}',
  testIsolation: false,
  apiServerCidrs: ['127.0.0.1/32'],
  secrets: { s3: 'config:embedded-s3' },
  imagePullSecrets: [`config:${name}`],
});
const PULL_SECRET = { '.dockerconfigjson': '{"auths":{}}' };

const toPolicy = (name: string) => `
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: ${name}
  labels: { app.kubernetes.io/part-of: agent-workloads }
spec: { podSelector: {}, policyTypes: [Ingress] }
`;

function edit(file: string, from: string | RegExp, to: string): void {
  const text = readFileSync(file, 'utf8');
  expect(text).toMatch(from);
  writeFileSync(file, text.replace(from, to));
}

const isSkipped = whyMissing(RELEASE_0_7);

describe.skipIf(isSkipped)(
  "Update all with a company's templates @exhaustive",
  () => {
    let platform: Platform;
    let browser: Browser;
    let people: People;
    const inCopy = (...path: string[]) =>
      join(platform.settings.dataDir, 'copies', ...path);
    const NAMES = [
      'pipeline-environment',
      'company',
      'from-0-7',
      'company-pipeline',
    ];

    function copy(source: string, name: string, policy?: string) {
      cpSync(source, inCopy(name), { recursive: true });
      edit(inCopy(name, 'template.yaml'), /^ {2}name: .*/m, `  name: ${name}`);
      if (policy)
        appendFileSync(inCopy(name, 'skeleton/quota.yaml'), toPolicy(policy));
    }
    async function start(pullSecret: string, names: string[]) {
      people = await platform.start(withPullSecret(pullSecret), {
        secrets: { 'pull-a': PULL_SECRET, 'pull-b': PULL_SECRET },
        templates: names.map(name => inCopy(name, 'template.yaml')),
      });
      for (const name of names) await people.petra.untilTemplate(name);
    }
    const refresh = (name: string) =>
      people.petra.ask('/catalog/refresh', {
        entityRef: `template:default/${name}`,
      });
    async function raiseVersion(name: string, version: string) {
      edit(
        inCopy(name, 'template.yaml'),
        /template-version: .*/,
        `template-version: '${version}'`,
      );
      await refresh(name);
    }
    const listOutdated = async () =>
      (await people.petra.client.listEnvironments()).items.flatMap(
        ({ namespace, outdated, outdatedPipelines = [] }) => [
          ...(outdated ? [namespace] : []),
          ...outdatedPipelines.map(({ name }) => name),
        ],
      );
    const exists = (namespace: string, kind: string, name: string) =>
      read(platform, { namespace, kind, name }).then(Boolean, () => false);
    async function openReview(): Promise<Page> {
      const page = await signIn(browser, USERS.platform, {
        baseURL: platform.url,
      });
      await page.goto('/agent-workloads/pipelines/update');
      return page;
    }
    async function update(page: Page): Promise<string> {
      await page.getByRole('button', { name: /^Update \d/ }).click(WAIT);
      await page.getByRole('button', { name: 'Review again' }).waitFor(WAIT);
      const text = await page.getByRole('main').innerText();
      await page.close();
      expect(text).toContain('The update has finished.');
      return text;
    }

    beforeAll(async () => {
      platform = new Platform(24_900);
      browser = await chromium.launch({
        ...config.use?.launchOptions,
        executablePath: await requireChrome(),
      });
      const { dataDir } = platform.settings;
      const input = execFileSync('git', ['archive', RELEASE_0_7, 'templates'], {
        cwd: ROOT,
      });
      execFileSync('tar', ['-x', '-C', dataDir], { input });
      const shipped = join(ROOT, 'templates/pipeline-environment');
      const released = join(dataDir, 'templates/pipeline-environment');
      // Without a version, its task would be refused, and could write no environment in that release's format.
      edit(
        join(released, 'template.yaml'),
        /^metadata:$/m,
        `metadata:\n  annotations: { agent-workloads.io/template-version: '${TEMPLATE_VERSION}' }`,
      );
      copy(shipped, 'pipeline-environment');
      copy(shipped, 'company', 'monitoring');
      copy(released, 'from-0-7', 'monitoring');
      // It records no template, like every task of 0.7.0.
      copy(released, 'unrecorded', 'monitoring');
      edit(
        inCopy('unrecorded/skeleton/configmap.yaml'),
        'values.platformRecord',
        `(values.platformRecord | replace(',"template":"template:default/unrecorded"', ''))`,
      );
      copy(join(ROOT, 'templates/new-pipeline'), 'company-pipeline');
      edit(inCopy('company-pipeline/skeleton/pipeline.yaml'), '1800', '900');
      await start('pull-a', [...NAMES, 'unrecorded']);

      const common = { basis: 'new', delivery: 'apply' };
      for (const name of ['company', 'from-0-7', 'unrecorded'])
        await runTemplate(people.petra, name, {
          ...ENVIRONMENT_ANSWERS,
          ...common,
          namespace: `team-${name}`,
          title: name,
        });
      await runTemplate(people.petra, 'company-pipeline', {
        ...PIPELINE_ANSWERS,
        ...common,
        namespace: 'team-company',
      });
    }, 400_000);
    afterAll(async () => {
      await browser?.close();
      await platform.remove();
    });

    it("keeps the company's objects, and the pull Secret of a waiting run", async () => {
      expect(await listOutdated()).toEqual([]);
      const run = { cluster, namespace: 'team-company', name: 'waits' };
      await people.petra.client.launch(
        {
          ...run,
          objective: 'Apologize.',
          owner: PIPELINE_ANSWERS.owner,
          pipeline: { name: PIPELINE_ANSWERS.name },
        },
        { idempotencyKey: 'waits-for-approval' },
      );
      await people.petra.until(run, isWaiting);
      await start('pull-b', NAMES);
      await expect.poll(listOutdated, WAIT).toHaveLength(4);

      const result = await update(await openReview());
      expect(result).toMatch(/pull-a stays .* the unfinished Workflow waits/);
      expect(result).toMatch(
        /NetworkPolicy monitoring isn't in .*pipeline-env/,
      );
      expect(await listOutdated()).toEqual([]);
      expect(await exists('team-company', 'Secret', 'pull-a')).toBe(true);
      expect(await exists('team-from-0-7', 'Secret', 'pull-a')).toBe(false);
      for (const name of ['company', 'from-0-7', 'unrecorded'])
        expect(
          await exists(`team-${name}`, 'NetworkPolicy', 'monitoring'),
        ).toBe(true);
    }, 400_000);

    it("follows each template's version, also under an emergency stop", async () => {
      edit(
        inCopy('company/skeleton/quota.yaml'),
        'name: monitoring',
        'name: metrics',
      );
      edit(inCopy('company-pipeline/skeleton/pipeline.yaml'), '900', '600');
      for (const name of [
        'company',
        'company-pipeline',
        'pipeline-environment',
      ])
        await raiseVersion(name, '2');
      await expect
        .poll(listOutdated, WAIT)
        .toEqual(['team-company', PIPELINE_ANSWERS.name, 'team-unrecorded']);
      await people.petra.client.createEmergencyStop({
        scope: {},
        reason: 'A key has leaked',
      });

      const page = await openReview();
      await expectPage(page.getByRole('main')).toContainText(
        '2 environments will be updated without a trial run',
        WAIT,
      );
      expect(await update(page)).toContain('Updated, not tested (2)');
      expect(await listOutdated()).toEqual([]);
      expect([
        await exists('team-company', 'NetworkPolicy', 'metrics'),
        await exists('team-company', 'NetworkPolicy', 'monitoring'),
        await exists('team-unrecorded', 'NetworkPolicy', 'monitoring'),
      ]).toEqual([true, false, true]);
    }, 400_000);

    it('changes nothing whose template is gone, and says so', async () => {
      await start('pull-b', [
        'pipeline-environment',
        'company-pipeline',
        'company',
      ]);
      await expect.poll(listOutdated, WAIT).toEqual(['team-from-0-7']);
      const page = await openReview();
      await expectPage(page.getByRole('main')).toContainText(
        /Nothing can be updated.*find its template template:default\/from-0-7/,
        WAIT,
      );
      await page.goto(
        '/agent-workloads/change?cluster=embedded&namespace=team-from-0-7',
      );
      await expectPage(page.getByRole('main')).toContainText(
        'Register that template again',
        WAIT,
      );
    }, 400_000);
  },
);
