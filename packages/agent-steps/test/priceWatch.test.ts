import { cp, mkdir, readFile, writeFile } from 'node:fs/promises';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { json } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { page, product, rowsOf } from './support/aRun';
import { runStep, stepEnvironment } from './support/runStep';
import {
  openChrome,
  openPostgres,
  openS3,
  tempFolder,
} from './support/services';
import { html, openSite, type Site } from './support/site';

const running: Array<{ stop(): Promise<unknown> }> = [];
let folder: Awaited<ReturnType<typeof tempFolder>>;
let site: Site;
let services: Record<string, string>;
let price = '20.00';
let news = 'Tours start in May.';

const PAGES: Record<string, () => string> = {
  '/a/pump': () => `${product('Pump', '25.00 EUR')}<a href="other">Other</a>`,
  '/b/pump': () =>
    page(
      'Pump',
      `<p class="price"></p><button>Add to cart</button><script>
         setTimeout(() => (document.querySelector('.price').textContent = '${price} EUR'), 1000);
       </script>`,
    ),
  '/sale/': () =>
    page(
      'Saw',
      `<p class="price">100.00 EUR</p><button>Add to cart</button>
       <script>document.querySelector('.price').textContent = '75.00 EUR'</script>`,
    ),
  '/news/': () => page('News', `<p>${news}</p>`),
  '/de/': () => product('Luftpumpe', '22.00 EUR'),
  '/en/': () => product('Bike pump', '24.00 EUR'),
  '/tours/': () =>
    page('Our story', '<p>For the Lake Tour we ask 80 doubloons.</p>'),
};

/** A model that reads, matches and invents, and takes only one image. */
function answer({ messages }: { messages: Array<{ content: unknown }> }) {
  const request = JSON.stringify(messages);
  if (request.split('data:image').length > 2) return undefined;
  if (request.includes('page_texts'))
    return request.includes('doubloons')
      ? 'They sell a tour: “we ask 80 doubloons” [1]. It beats Patagonia [7].\n\nThey are nice.'
      : undefined;
  if (request.includes('matches')) return '{"matches": [[0, 1]]}';
  if (!request.includes('Answer with JSON only'))
    return 'Patagonia sells the Pump for 3.33 EUR.';
  return '{"offers": [{"name": "Lake Tour", "price": 80}, {"name": "Moon Tour", "price": 80}]}';
}

beforeAll(async () => {
  folder = await tempFolder('watch');
  const postgres = await openPostgres(folder.path);
  running.push(postgres);
  const s3 = await openS3(folder.path);
  running.push(s3);
  const chrome = await openChrome(folder.path);
  running.push(chrome);
  site = await openSite(async (path, response, request) => {
    if (path !== '/v1/chat/completions')
      return void html(
        response,
        PAGES[path]?.() ?? '',
        PAGES[path] ? 200 : 404,
      );
    const content = answer(Object(await json(request)));
    response.writeHead(content ? 200 : 500, {
      'content-type': 'application/json',
    });
    return void response.end(
      JSON.stringify(
        content
          ? {
              model: 'tiny-1',
              choices: [{ message: { content } }],
              usage: { prompt_tokens: 10, completion_tokens: 2 },
            }
          : { error: { message: 'this model takes one image at most' } },
      ),
    );
  });
  running.push({ stop: site.close });
  services = {
    ...stepEnvironment({ s3: s3.endpoint }),
    POSTGRES_DSN: postgres.dsn,
    BROWSERLESS_URL: chrome.endpoint,
    ALLOWED_HOSTS: site.host,
    LITELLM_URL: site.origin,
    LITELLM_API_KEY: 'test',
    OBJECTIVE: '"Who is cheaper?"',
    FOLLOW_LINKS: 'false',
    STORES_ATTACHMENTS: 'true',
    STORES_EARLIER_SCREENSHOTS: 'true',
    MAX_CAPTURES: '0',
  };
});

afterAll(async () => {
  await Promise.allSettled(running.map(service => service.stop()));
  await folder?.remove();
});

/** Runs the steps as Argo would, with an approver who approves everything. Each run is a workload of its own. */
async function runPipeline(
  name: string,
  series: string,
  paths: string[],
  variables: Record<string, string> = {},
  budget?: object,
) {
  const inRun = (...parts: string[]) => join(folder.path, name, ...parts);
  const read = (step: string, file: string) =>
    readFile(inRun(step, 'out', file), 'utf8');
  const write = async (file: string, content: object) => {
    await mkdir(inRun('agent/in'), { recursive: true });
    await writeFile(inRun('agent/in', file), JSON.stringify(content));
  };
  const run = async (step: string, inputs: Record<string, string> = {}) => {
    for (const [file, source] of Object.entries(inputs)) {
      await mkdir(dirname(inRun(step, 'in', file)), { recursive: true });
      await cp(inRun(source), inRun(step, 'in', file), { recursive: true });
    }
    const ended = await runStep(step, inRun(step), {
      ...services,
      WORKLOAD_UID: name,
      WORKFLOW_UID: name,
      AGENT_DIR: inRun('agent'),
      TARGET_URLS: JSON.stringify(paths.map(path => site.origin + path)),
      ...variables,
    });
    expect(ended, ended.output).toMatchObject({ code: 0 });
  };
  const pages = { 'pages.json': 'scraper/out/pages.json' };
  const facts = { ...pages, 'facts.json': 'dom/out/facts.json' };
  const proposer = variables.USE_MODEL ? 'model-reading' : 'dom';
  await write('request.json', { series, budget });
  await run('scraper');
  await Promise.all([run('screenshot', pages), run('dom', pages)]);
  if (variables.USE_MODEL) await run('model-reading', facts);
  const proposal = JSON.parse(await read(proposer, 'proposal.json'));
  await write('approved.json', {
    decision: 'approve',
    by: [],
    comment: '',
    actions: variables.EXCLUDE_ACTIONS ? [] : proposal.actions,
  });
  await run('synthesis', {
    ...facts,
    'model-facts.json': `${proposer}/out/facts.json`,
    screenshots: 'screenshot/out/screenshots',
  });
  return {
    inRun,
    run,
    readUsage: async (step: string) =>
      JSON.parse(await read(step, 'usage.json')),
    proposal,
    evidence: await read(proposer, 'comparison.md').catch(() => ''),
    report: await read('synthesis', 'report.md'),
    result: JSON.parse(await read('synthesis', 'result.json')),
  };
}

it('watches a price that a script writes, over two runs of a schedule', async () => {
  const paths = ['/a/pump', '/b/pump'];
  const first = await runPipeline('first', 'pumps', paths);
  expect(rowsOf(first.evidence)[1]).toMatch(
    /^Pump \| 25.00 EUR \| 20.00 EUR \| 5.00 EUR \(20 %\) cheaper at .*\/b\/pump$/,
  );
  expect(first.proposal).toMatchObject({
    confidence: 0.99,
    confidenceBasis: 'completeness',
  });
  expect(first.result.notification).toBeUndefined();
  expect(site.requests).not.toContain('/a/other');

  price = '15.00';
  const second = await runPipeline('second', 'pumps', paths, {
    MAX_CAPTURES: '2',
  });
  expect(second.report).toMatch(
    /^> .*\n\n## What changed\n\nSince .*: 1 cheaper\./m,
  );
  expect(second.result).toMatchObject({
    done: [{ ok: true }, { id: 'notify-price-changes', ok: true }],
    notification: {
      text: expect.stringContaining('25 % cheaper, now 15.00 EUR'),
    },
  });
  expect(second.report).toContain('](attachments/price-history.png)');
  const out = (file: string) =>
    readFile(second.inRun('synthesis/out/attachments', file));
  expect(String((await out('price-history.png')).subarray(1, 4))).toBe('PNG');
  expect(String(await out('prices.csv'))).toContain('/b/pump,15,EUR');

  expect(second.report).toContain(
    'None of it is verified:\n\n> Patagonia sells the Pump for 3.33 EUR.',
  );
  expect(second.report).toContain(
    'tiny-1, 10 input and 2 output tokens, saw 1 screenshot (it refused to take more)',
  );
});

it('shows approvers what came from the model, and drops what it invented', async () => {
  const run = await runPipeline('model', 'tours', ['/de/', '/en/', '/tours/'], {
    USE_MODEL: 'true',
  });
  expect(existsSync(run.inRun('dom/out/proposal.json'))).toBe(false);
  expect(run.proposal.summary).toContain(
    'A model read 1 price. A model matched 1 product.',
  );
  for (const text of [run.evidence, run.report]) {
    expect(rowsOf(text).slice(3, 5)).toEqual([
      'Lake Tour | not found | not found | 80.00 (check, read by the model) | not compared: only one price found',
      expect.stringMatching(
        /^Luftpumpe \(matched by the model\) \| 22.00 EUR \| 24.00 EUR \(as “Bike pump”\)/,
      ),
    ]);
    expect(text).not.toContain('Moon');
    expect(text).toContain('Discarded 1 suggestion of the model');
  }
  expect(run.report).toContain(
    'Model before the gate: tiny-1, 20 input and 4 output tokens',
  );
  expect(run.proposal).not.toHaveProperty('incomplete');
  expect(await run.readUsage('model-reading')).toMatchObject({
    complete: true,
    limitReached: false,
    models: [
      {
        'gen_ai.response.model': 'tiny-1',
        'gen_ai.usage.input_tokens': 20,
        calls: 2,
      },
    ],
  });
});

it('stops asking the model at the budget, also in a retry and in later steps', async () => {
  const countCalls = () =>
    site.requests.filter(path => path === '/v1/chat/completions').length;
  const before = countCalls();
  const paths = ['/de/', '/en/', '/tours/'];
  const run = await runPipeline(
    'budget',
    'limited',
    paths,
    { USE_MODEL: 'true' },
    { tokens: 12 },
  );
  expect(run.proposal.incomplete).toContain('its budget of 12 tokens.');
  expect(run.proposal.summary).toContain('A model read 1 price.');
  expect(run.report).toMatch(/Without a summary:.*budget of 12 tokens/);
  expect(await run.readUsage('model-reading')).toMatchObject({
    limitReached: true,
    models: [{ calls: 1 }],
  });

  await run.run('model-reading');
  for (const step of ['model-reading', 'synthesis']) {
    expect(await run.readUsage(step)).toEqual({
      complete: true,
      limitReached: true,
      models: [],
    });
  }
  expect(countCalls() - before).toBe(1);
});

it('reports without a failing model, and doubts a price that a script changed', async () => {
  const run = await runPipeline('failing', 'other', ['/sale/', '/tours/'], {
    USE_MODEL: 'true',
    LITELLM_URL: `${site.origin}/missing`,
  });
  expect(run.evidence).toMatch(
    /changed the price from 100.00 EUR[^]*75.00 EUR/,
  );
  expect(run.evidence).toMatch(/gave no usable answer: .*404/);
  expect(run.report).toMatch(/Without a summary:.*404/);
  expect(run.result.done).toMatchObject([{ ok: true }]);
});

it('answers the objective for a site without prices, and cites its pages', async () => {
  const { proposal, evidence, report, result } = await runPipeline(
    'story',
    'workload-story',
    ['/tours/', '/gone/'],
    { MAX_CAPTURES: '1' },
  );
  expect(proposal).toMatchObject({
    summary: 'Read 1 page, and found no prices. 1 page could not be read.',
    confidence: 0.5,
    actions: [{ kind: 'publish-report', title: 'Publish the report' }],
  });
  expect(rowsOf(evidence).at(-1)).toMatch(
    /^Our story \| .*\/tours\/ \| \d+ words$/,
  );
  expect(result.done).toMatchObject([{ id: 'publish-report', ok: true }]);
  expect(report).toContain(
    `> They sell a tour: [“we ask 80 doubloons”](${site.origin}/tours/) \\[1]. It beats Patagonia \\[7] (not checked).`,
  );
  expect(report).toMatch(
    /^> As of \d{4}-.* UTC\n\n## Summary\n\nA model wrote.*:\n\n> They sell/m,
  );
});

it('shows the pages, and says how to add a model, if there is none', async () => {
  const { report } = await runPipeline('plain', 'workload-plain', ['/tours/'], {
    MAX_CAPTURES: '1',
    LITELLM_URL: `${site.origin}/nowhere`,
  });
  expect(report).toContain('To add a model');
  expect(report).toMatch(
    /### 1\. \[Our story\].*\n\n- Our story\n\n.*\n\n!\[Screenshot/,
  );
});

it.each([
  [{}, [], 0],
  [{ ANALYZE_SITE: 'true' }, ['publish-report'], 1],
])(
  'analyzes a site in a schedule only on request: %j',
  async (variables, ids, calls) => {
    const name = `scheduled-${calls}`;
    const { proposal, readUsage } = await runPipeline(
      name,
      `schedule-${name}`,
      ['/tours/'],
      variables,
    );
    expect(proposal.actions.map(({ id }: { id: string }) => id)).toEqual(ids);
    expect((await readUsage('synthesis')).models).toHaveLength(calls);
  },
);

it('shows what changed since the last approved text, with both screenshots', async () => {
  const watch = (name: string, variables: Record<string, string> = {}) =>
    runPipeline(name, 'schedule-news', ['/news/'], {
      ANALYZE_SITE: 'true',
      MAX_CAPTURES: '1',
      ...variables,
    });
  const first = await watch('may');
  expect(first.proposal.summary).toContain('nothing to compare');
  news = 'Tours start in June.';
  const excluded = await watch('june', {
    EXCLUDE_ACTIONS: 'true',
    MAX_CAPTURES: '0',
  });
  expect(excluded.result.notification).toBeUndefined();

  news = 'Tours start in July.';
  const { proposal, evidence, report, result, inRun } = await watch('july');
  expect(proposal.confidence).toBe(first.proposal.confidence);
  expect(result.notification.text).toContain('now “July.”, was “May.”');
  for (const text of [evidence, report]) {
    expect(text).toMatch(/Before: .*\*\*May\.\*\*[^]*After: .*\*\*July\.\*\*/);
    const [, before = '', after = ''] =
      /\(\.\.\/dom\/(.*?)\).*?\(\.\.\/screenshot\/(.*?)\)/.exec(text) ?? [];
    expect(existsSync(inRun('screenshot/out', after))).toBe(true);
    expect(await readFile(inRun('dom/out', before), 'base64')).toBe(
      await readFile(first.inRun('screenshot/out', after), 'base64'),
    );
  }
});
