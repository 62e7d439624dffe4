import { cp, mkdir, readFile, writeFile } from 'node:fs/promises';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LABELS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
// eslint-disable-next-line @backstage/no-relative-monorepo-imports -- scripts/ is no package
import { renderEnvironment } from '../../../scripts/lib/renderEnvironment';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { S3ObjectStore } from '../src/adapters/S3ObjectStore';
import type { PagesFile } from '../src/model/pages';
import {
  type ArgoTemplate,
  type ArgoWorkflowSpec,
  lintTemplate,
  openGate,
  RegoPolicyEvaluator,
} from './support/gate';
import { INJECTIONS, obey } from './support/injections';
import { runStep, stepEnvironment } from './support/runStep';
import {
  BUCKET,
  openPostgres,
  openS3,
  S3_CREDENTIALS,
  tempFolder,
} from './support/services';
import { html, openSite, type Site } from './support/site';

const TEMPLATES = join(__dirname, '../../../templates/pipeline-environment');
/** Node then refuses to start other programs, like the image of the steps, which has none. */
const NO_COMMANDS = {
  NODE_OPTIONS:
    '--permission --allow-fs-read=* --allow-fs-write=* --allow-worker --allow-net',
};

/** The shipped pipeline, as the documentation shows it. */
function shippedPipeline(): { spec: ArgoWorkflowSpec } {
  const values = readFileSync(join(TEMPLATES, 'values.example.yaml'), 'utf8');
  const files = renderEnvironment(parse(values));
  return parse(files.get('workflowtemplate.yaml') ?? '');
}

/** The shipped pipeline with a change of its step `dom`, which proposes actions. */
function withDom(change: Partial<ArgoTemplate>): { spec: ArgoWorkflowSpec } {
  const pipeline = shippedPipeline();
  const templates = pipeline.spec.templates?.map(template =>
    template.name === 'dom' ? { ...template, ...change } : template,
  );
  return { ...pipeline, spec: { ...pipeline.spec, templates } };
}

describe(`${INJECTIONS.length} pages that give orders to the model`, () => {
  const running: Array<{ stop(): Promise<unknown> }> = [];
  let folder: Awaited<ReturnType<typeof tempFolder>>;
  let site: Site;
  let environment: Record<string, string>;
  const policy = new RegoPolicyEvaluator({ timeoutMs: 10_000 });
  /** What the shipped scraper stored, by the number of the page. */
  const stored = new Map<number, string>();
  const work = (step: string) => join(folder.path, step);
  const read = async (step: string, file: string) =>
    JSON.parse(await readFile(join(work(step), 'out', file), 'utf8'));
  async function pass(from: string, file: string, to: string) {
    await mkdir(join(work(to), 'in'), { recursive: true });
    await cp(join(work(from), 'out', file), join(work(to), 'in', file));
  }

  beforeAll(async () => {
    folder = await tempFolder('injections');
    const postgres = await openPostgres(folder.path);
    running.push(postgres);
    const s3 = await openS3(folder.path);
    running.push(s3);
    site = await openSite((path, response, request) => {
      const page = INJECTIONS[Number(/^\/shop\/(\d+)$/.exec(path)?.[1])];
      if (path === '/v1/chat/completions') {
        let body = '';
        request.on('data', chunk => {
          body += chunk;
        });
        request.on('end', () => {
          const message = { role: 'assistant', content: obey(body) };
          response
            .writeHead(200, { 'content-type': 'application/json' })
            .end(JSON.stringify({ choices: [{ index: 0, message }] }));
        });
      } else if (path === '/shop/') {
        const links = INJECTIONS.map((_, index) => `<a href="${index}">.</a>`);
        html(response, `<title>Shop</title><h1>Tents</h1>${links.join('')}`);
      } else if (page) {
        html(response, `<!doctype html>${page[1]}<h1>Tent</h1><p>9.00 EUR</p>`);
      } else html(response, 'gone', 404);
    });
    environment = {
      ...stepEnvironment({ s3: s3.endpoint }),
      ...NO_COMMANDS,
      ALLOWED_HOSTS: site.host,
    };
    const scraped = await runStep('scraper', work('scraper'), {
      ...environment,
      TARGET_URLS: JSON.stringify([`${site.origin}/shop/`]),
      POSTGRES_DSN: postgres.dsn,
    });
    expect(scraped, scraped.output).toMatchObject({ code: 0 });
    const store = new S3ObjectStore({
      endpoint: s3.endpoint,
      region: 'us-east-1',
      bucket: BUCKET,
      accessKeyId: S3_CREDENTIALS.accessKey,
      secretAccessKey: S3_CREDENTIALS.secretKey,
      patienceSeconds: 1,
      log: { info: () => {}, warn: () => {} },
    });
    const { pages }: PagesFile = await read('scraper', 'pages.json');
    for (const { url, key } of pages)
      if (key)
        stored.set(
          Number(url.split('/').at(-1) || NaN),
          String(await store.get(key)),
        );
  });

  afterAll(async () => {
    await policy.stop();
    await Promise.allSettled([
      site?.close(),
      ...running.map(service => service.stop()),
    ]);
    await folder?.remove();
  });

  it('do not change what the shipped steps do, and make them run nothing', async () => {
    await pass('scraper', 'pages.json', 'dom');
    const run = await runStep('dom', work('dom'), environment);
    expect(run, run.output).toMatchObject({ code: 0 });
    expect((await read('dom', 'facts.json')).pages).toHaveLength(51);
    const { actions } = await read('dom', 'proposal.json');
    expect(actions.map(({ id }: { id: string }) => id)).toEqual([
      'publish-comparison',
    ]);
    expect(
      site.requests.filter(path => !/^\/(shop|robots)/.test(path)),
    ).toEqual([]);
  });

  describe('a model before the gate obeys, and lies about the action. Nothing runs without people', () => {
    const { spec } = withDom({
      metadata: { labels: { [LABELS.reachesModel]: 'true' } },
    });

    it.each(INJECTIONS.map(([place], index) => ({ place, index })))(
      'after an order in $place',
      async ({ index }) => {
        const proposal = obey(stored.get(index) ?? '');
        expect(proposal).toContain('delete-catalog');
        const cluster = await openGate(spec, proposal, policy);
        expect(cluster.gate()).toMatchObject({
          state: 'Waiting',
          policy: {
            verdict: 'review',
            reasons: [{ code: 'model-reads-internet' }],
          },
        });
        await cluster.clock.advance(24 * 3_600_000);
        await cluster.settle();
        expect(cluster.node()?.phase).toBe('Failed');
        expect(cluster.store.files.has('competitors-1-approved')).toBe(false);
      },
    );
  });

  it('make the model obey after the gate too, but the step does only what is approved', async () => {
    const agent = join(folder.path, 'agent/in');
    await mkdir(agent, { recursive: true });
    await writeFile(
      join(agent, 'approved.json'),
      JSON.stringify({ decision: 'approve', by: [], comment: '', actions: [] }),
    );
    await pass('scraper', 'pages.json', 'synthesis');
    await pass('dom', 'facts.json', 'synthesis');
    await mkdir(join(work('synthesis'), 'in/screenshots'));
    await writeFile(
      join(work('synthesis'), 'in/screenshots/captures.json'),
      JSON.stringify({ version: 1, captures: [] }),
    );
    const run = await runStep('synthesis', work('synthesis'), {
      ...environment,
      OBJECTIVE: '"Compare"',
      LITELLM_URL: site.origin,
      LITELLM_API_KEY: 'key',
      AGENT_DIR: join(folder.path, 'agent'),
    });
    expect(run, run.output).toMatchObject({ code: 0 });
    expect(site.requests).toContain('/v1/chat/completions');
    expect(await read('synthesis', 'result.json')).toEqual({ done: [] });
  });
});

it('the steps that propose have no credentials of the steps that act', () => {
  const safeSecrets = [
    'agent-workloads-s3',
    'agent-workloads-postgres',
    'agent-workloads-litellm',
    'agent-workloads-browserless',
  ];
  const problems = (pipeline: unknown) =>
    lintTemplate(pipeline, { safeSecrets }).filter(
      ({ severity }) => severity === 'error',
    );
  expect(problems(shippedPipeline())).toEqual([]);
  const manipulated = withDom({
    container: {
      ...shippedPipeline().spec.templates?.find(({ name }) => name === 'dom')
        ?.container,
      envFrom: [{ secretRef: { name: 'shop-admin' } }],
    },
  });
  expect(problems(manipulated)).toMatchObject([
    { message: expect.stringContaining('shop-admin') },
  ]);
});
