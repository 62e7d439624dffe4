import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { type Browser, chromium } from '@playwright/test';
import { checkLimit } from './checkLimit';
import { servePage } from './serve';
import { serveStoredLog } from './serveStoredLog';

/* Measures how smoothly people scroll through a log of 100,000 lines in a real browser, and what opening one of 200 MB transfers. */
const LINES = 100_000;
const LOG =
  'agent-workloads/embedded/agent-workloads-demo/competitor-analysis/overview';
const SCROLLED_MS = 6_000;
const HUGE_BYTES = 200e6;
/** The largest log that opens whole. */
const REFERENCE_BYTES = 20e6;
const MAX_MB = 2;

async function scroll(browser: Browser, url: string): Promise<void> {
  const page = await browser.newPage({
    viewport: { width: 1440, height: 900 },
  });
  const start = Date.now();
  await page.goto(`${url}${LOG}?lines=${LINES}`);
  await page
    .getByText(`page ${LINES - 2} was read`)
    .waitFor({ timeout: 120_000 });
  console.log(`${LINES} lines are there after ${Date.now() - start} ms`);
  await page.getByRole('log').hover();
  // Frames are counted in the page, because the connection to it is slow.
  const frames = page.evaluate(async forMs => {
    const times: number[] = [];
    const end = performance.now() + forMs;
    for (let now = 0; now < end;) {
      now = await new Promise<number>(requestAnimationFrame);
      times.push(now);
    }
    return times.slice(1).map((time, i) => time - (times[i] ?? 0));
  }, SCROLLED_MS);
  const scrolledUntil = Date.now() + SCROLLED_MS;
  while (Date.now() < scrolledUntil) await page.mouse.wheel(0, -300);
  const gaps = (await frames).sort((a, b) => a - b);
  const at = (part: number) =>
    Math.round(gaps[Math.floor((gaps.length - 1) * part)] ?? 0);
  const fps = Math.round((1000 * gaps.length) / SCROLLED_MS);
  console.log(
    `scrolling: ${fps} fps; a frame takes ${at(0.5)} ms, 95 % at most ${at(
      0.95,
    )} ms, the slowest ${at(1)} ms`,
  );
  const elements = await page.evaluate(
    () => document.querySelectorAll('[role=log] *').length,
  );
  console.log(`${elements} elements for the log`);
  await page.close();
}

/** A service's log. Its times, numbers and random IDs make it harder to compress than a build's. */
function aServiceLog(bytes: number): Buffer {
  const log = Buffer.alloc(bytes);
  for (let n = 0, at = 0; at < bytes; n++) {
    const hash = createHash('sha256').update(`${n}`).digest();
    const id = hash.toString('hex', 0, 16);
    const order = hash.readUInt32BE(16) % 1e7;
    const ms = hash.readUInt16BE(20) % 3000;
    const time = new Date(1.79e12 + n * 40 + (ms % 40)).toISOString();
    const lines = [
      `{"time":"${time}","level":"info","msg":"request done","trace":"${id}","path":"/orders/${order}","ms":${ms}}`,
      `${time} INFO  [worker-${
        ms % 16
      }] copied ${ms} rows of partition ${order} to the warehouse`,
      `${time} DEBUG cache miss for customer:${id.slice(
        0,
        12,
      )}, loading it took ${ms} ms`,
      `${time} WARN  retrying 10.0.${order % 256}.${
        ms % 256
      }:5432 after a timeout\n    at Pool.connect (pool.js:${ms % 400}:11)`,
    ];
    at += log.write(`${lines[hash.readUInt8(22) % lines.length]}\n`, at);
  }
  return log;
}

/** The megabytes of all requests for a finished step's stored log, until the page is idle. */
async function open(
  browser: Browser,
  url: string,
  bytes: number,
): Promise<number> {
  const { BENCH_LOG: file } = process.env;
  const log = file
    ? Buffer.alloc(bytes, readFileSync(file))
    : aServiceLog(bytes);
  const run = await serveStoredLog(log);
  try {
    const source = run.logUrl;
    const page = await browser.newPage();
    const session = await page.context().newCDPSession(page);
    const sizes = new Map<string, number>();
    const add = (id: string, size: (before: number) => number) => {
      const before = sizes.get(id);
      if (before !== undefined) sizes.set(id, size(before));
    };
    await session.send('Network.enable');
    session.on('Network.requestWillBeSent', ({ requestId, request }) => {
      if (request.url.startsWith(source)) sizes.set(requestId, 0);
    });
    // A request that the page cancels never finishes.
    session.on('Network.dataReceived', ({ requestId, encodedDataLength }) =>
      add(requestId, before => before + encodedDataLength),
    );
    session.on('Network.loadingFinished', ({ requestId, encodedDataLength }) =>
      add(requestId, () => encodedDataLength),
    );
    await page.goto(`${url}${LOG}?log=${encodeURIComponent(source)}`);
    await page
      .getByRole('log')
      .getByText(/\S/)
      .first()
      .waitFor({ timeout: 120_000 });
    await page.waitForLoadState('networkidle', { timeout: 120_000 });
    await page.close();
    return [...sizes.values()].reduce((sum, size) => sum + size, 0) / 1e6;
  } finally {
    await run.stop();
  }
}

async function main(): Promise<void> {
  const served = await servePage();
  const browser = await chromium.launch({
    executablePath: process.env.CHROME_PATH,
    // The page and the backend have different ports.
    args: ['--no-sandbox', '--disable-gpu', '--disable-web-security'],
  });
  try {
    await scroll(browser, served.url);
    const reference = await open(browser, served.url, REFERENCE_BYTES);
    const huge = await open(browser, served.url, HUGE_BYTES);
    console.log(
      `opening a finished log of ${HUGE_BYTES / 1e6} MB: ${huge.toFixed(
        2,
      )} MB, ${(huge / reference).toFixed(2)} × the ${reference.toFixed(
        2,
      )} MB for one of ${REFERENCE_BYTES / 1e6} MB`,
    );
    checkLimit(huge, MAX_MB, 'MB');
  } finally {
    await browser.close();
    await served.stop();
  }
}

void main();
