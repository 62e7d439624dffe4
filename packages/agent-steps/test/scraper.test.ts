import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ListObjectsV2Command, S3Client } from '@aws-sdk/client-s3';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { PagesFile } from '../src/model/pages';
import { runStep, startStep, stepEnvironment } from './support/runStep';
import { openForwardProxy } from './support/forwardProxy';
import {
  BUCKET,
  openPostgres,
  openS3,
  S3_CREDENTIALS,
  tempFolder,
} from './support/services';
import { html, openSite, type Site } from './support/site';
import { waitFor } from './support/waitFor';

const PAGES = 30;

/** Pages in a tree of links, a missing page, one that fails once, one that robots.txt closes. */
async function openShopLikeSite(): Promise<Site> {
  const failedOnce = new Set<string>();
  return openSite((path, response) => {
    const number = Number(/^\/shop\/(\d+)$/.exec(path)?.[1] ?? NaN);
    if (path === '/robots.txt') {
      response
        .writeHead(200, { 'content-type': 'text/plain' })
        .end('User-agent: *\nDisallow: /shop/closed');
    } else if (path === '/shop/moved') {
      response.writeHead(301, { location: '/shop/3' }).end();
    } else if (path === '/shop/flaky' && !failedOnce.has(path)) {
      failedOnce.add(path);
      response.writeHead(503, { 'retry-after': '0' }).end();
    } else if (path === '/shop/' || path === '/shop/flaky' || number <= PAGES) {
      const next = Number.isNaN(number)
        ? [1, 2]
        : [number * 2 + 1, number * 2 + 2];
      const links = [
        ...next.filter(n => n <= PAGES),
        'gone',
        'moved',
        'flaky',
        'closed',
        '../elsewhere',
        'logo.png',
      ]
        .map(target => `<a href="${target}">to ${target}</a>`)
        .join('');
      setTimeout(
        () =>
          html(response, `<title>Page ${path}</title><h1>${path}</h1>${links}`),
        15,
      );
    } else {
      html(response, 'gone', 404);
    }
  });
}

describe('the scraper', () => {
  let folder: Awaited<ReturnType<typeof tempFolder>>;
  let postgres: Awaited<ReturnType<typeof openPostgres>>;
  let s3: Awaited<ReturnType<typeof openS3>>;
  let site: Site;

  beforeAll(async () => {
    folder = await tempFolder('scraper');
    postgres = await openPostgres(folder.path);
    s3 = await openS3(folder.path);
  });
  afterAll(async () => {
    await Promise.allSettled([postgres?.stop(), s3?.stop()]);
    await folder?.remove();
  });
  afterEach(() => site.close());

  const environment = (jobId: string, workflowUid?: string) => ({
    ...stepEnvironment({ s3: s3.endpoint, jobId, workflowUid }),
    TARGET_URLS: JSON.stringify([`${site.origin}/shop/`]),
    MAX_PAGES: '60',
    ALLOWED_HOSTS: site.host,
    POSTGRES_DSN: postgres.dsn,
    LEASE_SECONDS: '1',
  });
  const readPages = async (work: string): Promise<PagesFile> =>
    JSON.parse(
      await readFile(join(folder.path, work, 'out/pages.json'), 'utf8'),
    );
  /** What a run says, without what tells runs apart. */
  const essence = ({ pages, ...rest }: PagesFile) => ({
    ...rest,
    pages: pages.map(({ key: _, fetchedAt: __, ...page }) => page),
  });

  async function storedPaths(jobId: string): Promise<Set<string>> {
    const client = new S3Client({
      endpoint: s3.endpoint,
      region: 'us-east-1',
      forcePathStyle: true,
      credentials: {
        accessKeyId: S3_CREDENTIALS.accessKey,
        secretAccessKey: S3_CREDENTIALS.secretKey,
      },
    });
    const { Contents = [] } = await client.send(
      new ListObjectsV2Command({
        Bucket: BUCKET,
        Prefix: `runs/demo/${
          stepEnvironment({ s3: '' }).WORKLOAD_UID
        }/${jobId}/pages/`,
      }),
    );
    const { createHash } = await import('node:crypto');
    const hashes = new Set(Contents.map(({ Key }) => Key?.split('/').at(-1)));
    const known = ['/robots.txt', ...new Set(site.requests)];
    return new Set(
      known.filter(path =>
        hashes.has(
          createHash('sha256').update(`${site.origin}${path}`).digest('hex'),
        ),
      ),
    );
  }

  it('killed with -9 at random points, never fetches a stored page again and ends with the same result', async () => {
    site = await openShopLikeSite();
    const undisturbed = await runStep(
      'scraper',
      join(folder.path, 'calm'),
      environment('calm'),
    );
    expect(undisturbed, undisturbed.output).toMatchObject({ code: 0 });
    const expected = await readPages('calm');
    expect(expected).toMatchObject({ pagesTotal: PAGES + 4, pagesFailed: 1 });
    expect(
      expected.pages.find(page => page.url.endsWith('/closed')),
    ).toMatchObject({ outcome: 'skipped' });
    site.requests.length = 0;

    const killedAt: number[] = [];
    for (let kills = 0; kills < 4; kills += 1) {
      const stored = await storedPaths('stormy');
      const before = site.requests.length;
      const killAfter = before + 1 + Math.floor(Math.random() * 10);
      killedAt.push(killAfter - before);
      const run = await startStep(
        'scraper',
        join(folder.path, 'stormy'),
        environment('stormy'),
      );
      const deadline = Date.now() + 20_000;
      while (
        site.requests.length < killAfter &&
        Date.now() < deadline &&
        run.child.exitCode === null
      ) {
        await new Promise(resolve => setImmediate(resolve));
      }
      run.child.kill('SIGKILL');
      await run.exited;
      const again = site.requests
        .slice(before)
        .filter(path => stored.has(path));
      expect(again, `after kills at requests ${killedAt}`).toEqual([]);
    }
    const stored = await storedPaths('stormy');
    const before = site.requests.length;
    const last = await runStep(
      'scraper',
      join(folder.path, 'stormy'),
      environment('stormy'),
    );
    expect(last, last.output).toMatchObject({ code: 0 });
    expect(
      site.requests.slice(before).filter(path => stored.has(path)),
    ).toEqual([]);
    expect(essence(await readPages('stormy'))).toEqual(essence(expected));
  });

  it('asks nobody again when the same run is retried, and everybody when the job runs again', async () => {
    site = await openShopLikeSite();
    const first = await runStep(
      'scraper',
      join(folder.path, 'first'),
      environment('twice'),
    );
    expect(first, first.output).toMatchObject({ code: 0 });
    const asked = site.requests.length;

    const retried = await runStep(
      'scraper',
      join(folder.path, 'retried'),
      environment('twice'),
    );
    expect(retried, retried.output).toMatchObject({ code: 0 });
    expect(site.requests).toHaveLength(asked);
    expect(await readPages('retried')).toEqual(await readPages('first'));

    const uid = 'bbbbbbbb-0000-4000-8000-000000000002';
    const again = await runStep(
      'scraper',
      join(folder.path, 'again'),
      environment('twice', uid),
    );
    expect(again, again.output).toMatchObject({ code: 0 });
    // One less: the page that fails once has failed already.
    expect(site.requests).toHaveLength(asked * 2 - 1);
    expect(essence(await readPages('again'))).toEqual(
      essence(await readPages('first')),
    );
  });

  it('fails with the reason when no page can be read', async () => {
    site = await openSite((_, response) => html(response, ''));
    const run = await runStep('scraper', join(folder.path, 'refused'), {
      ...environment('refused'),
      ALLOWED_HOSTS: '',
    });
    expect(run.code).toBe(1);
    expect(run.output).toMatch(
      /The page could not be read\. (http:\S+): Connections to (\S+) are not allowed: 127\.0\.0\.1 is a loopback address/,
    );
    expect(site.requests).toEqual([]);
  });

  it("reads a site that only the company's proxy reaches", async () => {
    site = await openSite((_, response) => html(response, '<h1>Shop</h1>'));
    const proxy = await openForwardProxy(site.host);
    // Nobody has this address: the guard takes it for a public one, and only the proxy knows where it leads.
    const run = await runStep('scraper', join(folder.path, 'proxy'), {
      ...environment('proxy'),
      TARGET_URLS: '["http://[3000::1]/"]',
      HTTPS_PROXY: proxy.url,
      NO_PROXY: '127.0.0.1',
    });
    await proxy.close();
    expect(run, run.output).toMatchObject({ code: 0 });
    expect(new Set(proxy.requests)).toEqual(new Set(['CONNECT [3000::1]:80']));
    expect(site.requests).toEqual(['/robots.txt', '/']);
  });

  /** Each with the workflow that it belongs to. */
  const NEXT_RUNS = {
    'a retry of the same run': undefined,
    'the next attempt': 'bbbbbbbb-0000-4000-8000-000000000002',
  };
  type NextRun = keyof typeof NEXT_RUNS;
  const SITES_WITHOUT_PAGES: Record<string, Parameters<typeof openSite>[0]> = {
    'answered 503': (path, response) =>
      response.writeHead(path === '/robots.txt' ? 200 : 503).end(),
    'answered 404': (_, response) => response.writeHead(404).end(),
    'sent no HTML': (_, response) => response.writeHead(200).end(),
    'was closed by robots.txt': (_, response) =>
      response.writeHead(200).end('User-agent: *\nDisallow: /'),
  };

  it.each<[NextRun, keyof typeof SITES_WITHOUT_PAGES]>([
    ['a retry of the same run', 'answered 503'],
    ['the next attempt', 'answered 503'],
    ['a retry of the same run', 'answered 404'],
    ['a retry of the same run', 'sent no HTML'],
    ['a retry of the same run', 'was closed by robots.txt'],
  ])('%s reads a site that %s and is back', async (next, was) => {
    let answer = SITES_WITHOUT_PAGES[was];
    site = await openSite((...request) => answer?.(...request));
    const job = `${next} ${was}`.replaceAll(/[ .]/g, '-').toLowerCase();
    const work = join(folder.path, job);
    const first = await runStep('scraper', work, environment(job));
    expect(first.code).toBe(1);
    expect(first.output).toContain('The page could not be read');
    answer = (path, response) =>
      html(response, path === '/robots.txt' ? '' : '<h1>Back</h1>');
    const second = await runStep(
      'scraper',
      work,
      environment(job, NEXT_RUNS[next]),
    );
    expect(second, second.output).toMatchObject({ code: 0 });
  });

  it.each<[NextRun, string, number, string[]]>([
    ['a retry of the same run', 'one that failed', 500, ['/shop/trouble']],
    ['a retry of the same run', 'none that is missing', 404, []],
    ['the next attempt', 'one that was missing', 404, ['/shop/trouble']],
  ])(
    'after a kill %s asks for no page that is stored, and of the others for %s',
    async (following, _, status, again) => {
      let isFirst = true;
      site = await openSite((path, response) => {
        if (path === '/robots.txt') response.writeHead(200).end();
        else if (path === '/shop/')
          html(response, '<a href="ok">1</a><a href="trouble">2</a>');
        else if (path === '/shop/ok') html(response, '<a href="last">3</a>');
        else if (!isFirst) html(response, '<h1>Here</h1>');
        else if (path === '/shop/trouble') response.writeHead(status).end();
        // The last page is not answered: this is where the first run is killed.
      });
      const job = `killed ${following} ${status}`
        .replaceAll(' ', '-')
        .toLowerCase();
      const work = join(folder.path, job);
      const first = await startStep('scraper', work, environment(job));
      await waitFor('the last page', () =>
        site.requests.includes('/shop/last'),
      );
      first.child.kill('SIGKILL');
      await first.exited;
      isFirst = false;
      site.requests.length = 0;
      const next = await runStep(
        'scraper',
        work,
        environment(job, NEXT_RUNS[following]),
      );
      expect(next, next.output).toMatchObject({ code: 0 });
      expect(new Set(site.requests)).toEqual(
        new Set(['/robots.txt', '/shop/last', ...again]),
      );
      expect(site.requests).toHaveLength(2 + again.length);
    },
  );

  it('refuses bad parameters before it does anything', async () => {
    site = await openSite((_, response) => html(response, ''));
    const run = await runStep('scraper', join(folder.path, 'bad'), {
      ...environment('../../../etc'),
      POSTGRES_DSN: 'postgresql://u:secret@h/db',
    });
    expect(run.code).toBe(1);
    expect(run.output).toMatch(
      /JOB_ID: The job id .*POSTGRES_DSN: must not hold a password/,
    );
    expect(run.output).not.toContain('secret@');
    expect(site.requests).toEqual([]);
  });
});
