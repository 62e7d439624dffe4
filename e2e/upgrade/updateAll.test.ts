import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { requireChrome } from '@agent-workloads/dev-cluster/src/services/chrome/findChrome';
import {
  type Browser,
  chromium,
  expect as expectPage,
  type Page,
} from '@playwright/test';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { EmbeddedApi } from '../browser/EmbeddedApi';
import config from '../browser/playwright.config';
import { signIn, USERS } from '../browser/portal';
import { addCompanyManifests, EXTERNAL_SECRET_CRD } from '../companyManifests';
import { hasEnded, isWaiting, type People } from '../Person';
import { runTemplate } from './generatedPipeline/runTemplate';
import {
  ENVIRONMENT_ANSWERS,
  PIPELINE_ANSWERS,
} from './olderEnvironment/story';
import { whyMissing } from './product';
import {
  createWithRelease,
  patch,
  read,
  RELEASE,
} from './updateAll/outsideChanges';
import { Platform } from './updateAll/Platform';

const [TOTAL, FROM_RELEASE, EDITED] = [50, 10, 5];
const TIMEOUT_MS = TOTAL * 60_000;
const SLOW = { timeout: TOTAL * 40_000 };
const BRIEFLY = { timeout: 60_000 };

const BEFORE = {
  agentImage: 'agent-workloads/agent-steps:dev',
  changeImage: 'registry.example.com/change-steps:1',
  // eslint-disable-next-line no-template-curly-in-string -- Backstage fills it in
  s3Endpoint: '${AGENT_WORKLOADS_S3_ENDPOINT}',
  allowedHosts: 'old.example.com:443',
  labels: { 'example.com/cost-center': '{owner}.{namespace}' },
  testIsolation: false,
  apiServerCidrs: ['127.0.0.1/32'],
  secrets: { s3: 'config:embedded-s3' },
};
const AFTER = {
  ...BEFORE,
  changeImage: 'registry.example.com/change-steps:2',
  tolerations: [{ key: 'batch', operator: 'Exists' }],
  allowedHosts: 'new.example.com:443',
};

const names = (prefix: string, count: number) =>
  Array.from({ length: count }, (_, index) => `team-${prefix}-${index + 1}`);
const GIT = 'team-git';
const [WAITING = '', OWN_HOST = '', ...PLAIN] = names(
  'new',
  TOTAL - FROM_RELEASE - 1,
);
const OLD = names('old', FROM_RELEASE);
const FIRST_THREE = [WAITING, OWN_HOST, ...PLAIN.slice(0, 1)];

const CONFIG_MAP = { kind: 'ConfigMap', name: 'agent-workloads-environment' };
/** Only the task can find the first one, because 0.6.0 kept no manifests. */
const EDITS = [
  {
    ...CONFIG_MAP,
    manager: 'kubectl-patch',
    field: '.data.agent_image',
    body: { data: { agent_image: 'registry.example.com/pinned:1' } },
  },
  {
    kind: 'NetworkPolicy',
    name: 'names',
    manager: 'k9s',
    field: '.spec.egress',
    body: { spec: { egress: [{}] } },
  },
  {
    kind: 'Namespace',
    manager: 'kubectl-label',
    field: '.metadata.labels.pod-security.kubernetes.io/warn',
    body: {
      metadata: { labels: { 'pod-security.kubernetes.io/warn': 'baseline' } },
    },
  },
  {
    kind: 'LimitRange',
    name: 'agent-workloads',
    manager: 'headlamp',
    field: '.spec.limits',
    body: { spec: { limits: [{ type: 'Container', default: { cpu: '4' } }] } },
  },
  {
    ...CONFIG_MAP,
    manager: 'kubectl-edit',
    field: '.data.s3_region',
    body: { data: { s3_region: 'eu-west-1' } },
  },
]
  .slice(0, EDITED)
  .map((edit, index) => {
    const namespace = [OLD[0], ...PLAIN][index] ?? '';
    return { name: namespace, ...edit, namespace };
  });
const SKIPPED = [GIT, ...EDITS.map(({ namespace }) => namespace)].sort();

describe.skipIf(whyMissing(RELEASE))('Update all @exhaustive', () => {
  let platform: Platform;
  let browser: Browser;
  let people: People;
  const cluster = 'embedded';

  beforeAll(async () => {
    platform = new Platform(24_600);
    browser = await chromium.launch({
      ...config.use?.launchOptions,
      executablePath: await requireChrome(),
    });
    people = await platform.start(BEFORE);
  });
  afterAll(async () => {
    await browser?.close();
    await platform.remove();
  });

  async function create(namespace: string) {
    const own = namespace === OWN_HOST && {
      allowedHosts: 'own.example.com:443',
    };
    const common = { namespace, delivery: 'apply', basis: 'new' };
    await runTemplate(people.petra, 'pipeline-environment', {
      ...ENVIRONMENT_ANSWERS,
      ...own,
      ...common,
      title: namespace,
    });
    const act = { command: 'echo Sent', internet: false };
    await runTemplate(people.petra, 'new-pipeline', {
      ...PIPELINE_ANSWERS,
      act,
      ...common,
    });
  }
  const listOutdated = async () =>
    (await people.petra.client.listEnvironments()).items
      .filter(
        ({ outdated, outdatedPipelines }) => outdated ?? outdatedPipelines,
      )
      .map(({ namespace }) => namespace)
      .sort();
  const readSetup = async () =>
    (await people.petra.client.getSetup()).sections.flatMap(
      ({ lines }) => lines,
    );
  const readS3Key = async (namespace: string) => {
    const { data } = await read(platform, {
      kind: 'Secret',
      namespace,
      name: 'agent-workloads-s3',
    });
    return atob(data.secretkey ?? '');
  };
  async function openReview(): Promise<Page> {
    const page = await signIn(browser, USERS.platform, {
      baseURL: platform.url,
    });
    await page.getByRole('tab', { name: 'Pipelines' }).click();
    await page.getByRole('link', { name: 'Update all' }).click();
    await expectPage(
      page.getByRole('region', { name: 'What changes' }),
    ).toBeVisible(SLOW);
    return page;
  }
  async function update(page: Page) {
    await page.getByRole('button', { name: /^Update \d/ }).click();
    await expectPage(
      page.getByRole('button', { name: 'Review again' }),
    ).toBeVisible(SLOW);
    expect(await page.getByRole('main').innerText()).toContain(
      'The update has finished.',
    );
  }

  it('renews a rotated key in three environments', async () => {
    for (const namespace of FIRST_THREE) await create(namespace);
    expect(await listOutdated()).toEqual([]);
    platform.rotateS3Key();
    people = await platform.start(BEFORE);
    await expect.poll(listOutdated, BRIEFLY).toEqual(FIRST_THREE);
    const lines = await readSetup();
    expect(lines).toContainEqual(
      expect.objectContaining({
        what: '3 environments are outdated',
        healthy: false,
      }),
    );
    expect(
      lines.filter(({ what }) => /team-.* has what runs need/.test(what)),
    ).toEqual([]);

    const page = await openReview();
    await expectPage(
      page.getByRole('region', { name: 'What changes' }).getByRole('listitem'),
    ).toHaveText([
      /^The Secret agent-workloads-s3 gets its new values from app-config.*\s*3 environments$/,
    ]);
    await update(page);
    for (const namespace of FIRST_THREE)
      expect(await readS3Key(namespace)).toBe(platform.s3Keys.secretkey);
    await page.getByRole('button', { name: 'Review again' }).click();
    await expectPage(page.getByText('Everything is up to date')).toBeVisible(
      BRIEFLY,
    );
    await page.close();
  }, 400_000);

  it(
    `updates what it can of ${TOTAL} environments after one review, and names the manual edits`,
    async () => {
      for (const namespace of PLAIN.slice(1)) await create(namespace);
      const { owner, pipeline, gitProvider, allowedRepositories } =
        ENVIRONMENT_ANSWERS;
      await createWithRelease(
        platform,
        [...OLD, GIT].map(namespace => ({
          manager:
            namespace === GIT
              ? 'argocd-controller'
              : 'agent-workloads-scaffolder',
          values: {
            ...BEFORE,
            cluster,
            owner,
            pipeline,
            gitProvider,
            allowedRepositories,
            namespace,
            title: namespace,
            bucket: `${namespace}-artifacts`,
            s3Endpoint: platform.endpoints.s3,
            networkRules: 'strict',
            labels: {},
            secrets: {
              ...BEFORE.secrets,
              gitRead: 'config:git',
              gitWrite: 'config:git',
            },
          },
        })),
      );
      for (const edit of EDITS)
        await patch(platform, edit, edit.manager, edit.body);
      // Additions conflict with nothing, so they are no reason to skip.
      const added = {
        metadata: { labels: { 'example.com/added': 'by-hand' } },
      };
      await patch(
        platform,
        { ...CONFIG_MAP, namespace: OWN_HOST },
        'k9s',
        added,
      );
      const run = { cluster, namespace: WAITING, name: 'waits' };
      await people.petra.client.launch(
        {
          ...run,
          objective: 'Apologize.',
          owner: PIPELINE_ANSWERS.owner,
          pipeline: { name: PIPELINE_ANSWERS.name },
        },
        { idempotencyKey: 'waits-for-approval' },
      );
      const { gateHistory } = await people.petra.until(run, isWaiting);
      const pipelineRef = {
        cluster,
        namespace: WAITING,
        name: PIPELINE_ANSWERS.name,
      };
      const { answers } =
        await people.petra.client.getPipelineForm(pipelineRef);

      platform.rotateS3Key();
      people = await platform.start(AFTER);
      await expect.poll(listOutdated, BRIEFLY).toHaveLength(TOTAL);
      const page = await openReview();
      const skipped = page.getByRole('region', { name: /^Skipped/ });
      await expectPage(skipped).toContainText(
        'Answer the question about allowedHosts, changeImage',
      );
      for (const radio of await page
        .getByRole('radio', { name: /^The platform’s/ })
        .all())
        await radio.check();
      const changes = page.getByRole('region', { name: 'What changes' });
      const ready = TOTAL - SKIPPED.length + 1;
      await expectPage(
        changes.getByRole('listitem').filter({ hasText: 'changeImage' }),
      ).toContainText(
        new RegExp(
          `change-steps:1 → .*change-steps:2\\s*${ready} environments`,
        ),
      );
      await expectPage(
        changes.getByRole('listitem').filter({ hasText: 'allowedHosts' }),
      ).toContainText(`${ready - 1} environments`);
      await update(page);
      for (const { namespace, field, manager } of EDITS) {
        const item = skipped
          .getByRole('listitem')
          .filter({ hasText: new RegExp(`^${namespace} `) })
          .first();
        await expectPage(item).toContainText(field);
        await expectPage(item).toContainText(manager);
      }
      await expectPage(skipped).toContainText(
        'It is managed by argocd-controller',
      );

      expect(await listOutdated()).toEqual(SKIPPED);
      for (const edit of EDITS)
        expect(await read(platform, edit)).toMatchObject(edit.body);
      for (const namespace of [WAITING, OWN_HOST, ...PLAIN, ...OLD].filter(
        name => !SKIPPED.includes(name),
      )) {
        expect(
          (await read(platform, { ...CONFIG_MAP, namespace })).data,
        ).toMatchObject({
          change_image: AFTER.changeImage,
          allowed_hosts:
            namespace === OWN_HOST ? 'own.example.com:443' : AFTER.allowedHosts,
        });
        expect(await readS3Key(namespace)).toBe(platform.s3Keys.secretkey);
        for (const name of [
          'change-component',
          ...(OLD.includes(namespace) ? [] : [PIPELINE_ANSWERS.name]),
        ])
          expect(
            await read(platform, { kind: 'WorkflowTemplate', namespace, name }),
          ).toMatchObject({
            metadata: {
              labels: { 'example.com/cost-center': `platform.${namespace}` },
            },
            spec: { tolerations: AFTER.tolerations },
          });
      }
      expect(
        await read(platform, { ...CONFIG_MAP, namespace: OWN_HOST }),
      ).toMatchObject(added);
      expect(
        (await people.petra.client.getPipelineForm(pipelineRef)).answers,
      ).toEqual(answers);
      expect((await people.petra.client.getWorkload(run)).gateHistory).toEqual(
        gateHistory,
      );
      await people.adam.decide(run, { decision: 'approve' });
      expect((await people.petra.until(run, hasEnded)).phase).toBe('Completed');

      await page.getByRole('button', { name: 'Review again' }).click();
      await expectPage(
        page.getByText('Nothing can be updated from here.'),
      ).toBeVisible(BRIEFLY);
      await page.close();
    },
    TIMEOUT_MS,
  );

  it('leaves the edits to Change, which names each before it overwrites it', async () => {
    for (const edit of EDITS) {
      const ref = { cluster, namespace: edit.namespace };
      const { questions = [] } =
        (await people.petra.client.getEnvironment(ref)).form ?? {};
      const platformValues = questions.map(({ id }) => id);
      const { form } = await people.petra.client.getEnvironment({
        ...ref,
        platformValues,
      });
      const { kind, name, field, manager } = edit;
      expect(form?.edits).toEqual([{ kind, name, field, manager }]);
      await runTemplate(people.petra, 'pipeline-environment', {
        ...form?.answers,
        platformValues,
        basis: form?.basis,
        delivery: 'apply',
      });
      expect(await read(platform, edit)).not.toMatchObject(edit.body);
      expect(
        (await people.petra.client.getEnvironment(ref)).outdated,
      ).toBeUndefined();
    }
  }, 400_000);

  describe("with a company's copies of the template", () => {
    const namespace = 'team-company';
    const ref = { cluster, namespace };
    const change = async (template: string, changes: object) => {
      const { form } = await people.petra.client.getEnvironment(ref);
      await runTemplate(people.petra, template, {
        ...form?.answers,
        basis: form?.basis,
        delivery: 'apply',
        ...changes,
      });
    };

    beforeAll(async () => {
      const { dataDir } = platform.settings;
      const { template, kinds } = addCompanyManifests(
        join(dataDir, 'company'),
        'company-environment',
      );
      const input = execFileSync('git', ['archive', RELEASE, 'templates'], {
        cwd: join(__dirname, '../..'),
      });
      execFileSync('tar', ['-x', '-C', dataDir], { input });
      await new EmbeddedApi(platform.settings.kubeconfig).create(
        '/apis/apiextensions.k8s.io/v1/customresourcedefinitions',
        EXTERNAL_SECRET_CRD,
      );
      people = await platform.start(AFTER, {
        kinds,
        templates: [template, join(dataDir, 'templates/*/template.yaml')],
      });
    });

    it("applies the company's own manifests as the guide says, also the second time", async () => {
      await runTemplate(people.petra, 'company-environment', {
        ...ENVIRONMENT_ANSWERS,
        namespace,
        basis: 'new',
        delivery: 'apply',
      });
      await change('company-environment', { cpu: '8', unattended: true });
      const path = `/apis/external-secrets.io/v1/namespaces/${namespace}/externalsecrets/tracker-read`;
      expect(
        await new EmbeddedApi(platform.settings.kubeconfig).get(path),
      ).toMatchObject({
        spec: {
          dataFrom: [{ extract: { key: `teams/${namespace}/tracker` } }],
        },
      });
    });

    it('refuses the template of 0.6.0, for one environment and for all', async () => {
      const path =
        '/catalog/entities/by-name/template/default/pipeline-environment';
      await expect
        .poll(async () => (await people.petra.ask(path)).text(), BRIEFLY)
        .toMatch(/^(?!.*unattended).*"steps"/);
      await expect(
        change('pipeline-environment', { cpu: '4' }),
      ).rejects.toThrow('copy the template again');
      expect(
        (await people.petra.client.getEnvironment(ref)).limits?.cpu?.limit,
      ).toBe('8');
      const page = await signIn(browser, USERS.platform, {
        baseURL: platform.url,
      });
      await page.goto('/agent-workloads/pipelines/update');
      await expectPage(page.getByRole('alert').first()).toContainText(
        /pipeline-environment .* Copy the template/,
        BRIEFLY,
      );
      await expectPage(
        page.getByRole('button', { name: /^Update \d/ }),
      ).toBeHidden();
    });
  });
});
