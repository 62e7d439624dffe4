import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { requireChrome } from '@agent-workloads/dev-cluster/src/services/chrome/findChrome';
import { chromium, expect as expectPage, type Page } from '@playwright/test';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import config from '../browser/playwright.config';
import { open, signIn, USERS } from '../browser/portal';
import { TcpProxy } from '../cluster/tests/support/faults/TcpProxy';
import { hasEnded, isWaiting, Person } from '../Person';
import { claimPlace, settingsFor, startProduct } from './product';

const PORT_BASE = 25_400;
const PORTS = { kubernetes: 1, s3: 2, postgres: 3 };
/** Less than the page's own deadline for a write. */
const SOON = { timeout: 40_000 };
const LATER = { timeout: 120_000 };

describe('an approval while a service hangs @exhaustive', () => {
  const proxies = new Map<string, TcpProxy>();
  const cleanups: Array<() => unknown> = [];
  const url = `http://localhost:${PORT_BASE + 8}`;
  let rita: Person;
  let page: Page;

  /** Returns a config that reaches each service through a proxy. */
  async function writeConfig(dataDir: string): Promise<string> {
    for (const [name, offset] of Object.entries(PORTS)) {
      const target = { host: '127.0.0.1', port: PORT_BASE + offset };
      const proxy = await TcpProxy.open('127.0.0.1', target);
      proxies.set(name, proxy);
      cleanups.push(() => proxy.close());
    }
    const hostOf = (name: string) => proxies.get(name)?.host ?? '';
    const [kubeconfig, file] = [
      join(dataDir, 'proxied.kubeconfig'),
      join(dataDir, 'app-config.yaml'),
    ];
    const name = 'embedded';
    const server = `http://${hostOf('kubernetes')}`;
    writeFileSync(
      kubeconfig,
      stringify({
        clusters: [
          { name, cluster: { server, 'insecure-skip-tls-verify': true } },
        ],
        users: [{ name, user: {} }],
        contexts: [{ name, context: { cluster: name, user: name } }],
      }),
    );
    const port = Number(hostOf('postgres').split(':')[1]);
    writeFileSync(
      file,
      stringify({
        backend: { database: { connection: { port } } },
        agentWorkloads: {
          clusters: [{ name, kubeconfig, context: name }],
          artifacts: {
            s3: {
              endpoint: `http://${hostOf('s3')}`,
              podEndpoint: `http://127.0.0.1:${PORT_BASE + PORTS.s3}`,
            },
          },
        },
      }),
    );
    return file;
  }

  beforeAll(async () => {
    const dataDir = mkdtempSync(
      join(__dirname, '../../.agent-workloads-upgrade-'),
    );
    cleanups.push(() => rmSync(dataDir, { recursive: true }));
    const settings = settingsFor(dataDir, PORT_BASE);
    await claimPlace(settings);
    const product = await startProduct({
      tools: { node: process.execPath, env: process.env },
      settings,
      example: false,
      configs: [await writeConfig(dataDir)],
      signal: new AbortController().signal,
      onDeath: (failure: Error) => console.error(failure.message),
    });
    cleanups.push(() => product.stop());
    const browser = await chromium.launch({
      ...config.use?.launchOptions,
      executablePath: await requireChrome(),
    });
    cleanups.push(() => browser.close());
    rita = await Person.signIn(url, 'rita');
    await rita.untilPipeline('plan-and-apply');
    page = await signIn(browser, USERS.approver, { baseURL: url });
  });
  afterAll(async () => {
    for (const cleanUp of cleanups.toReversed()) await cleanUp();
  });

  const readHealth = async () =>
    (await fetch(`${url}/api/agent-workloads/health`)).status;

  it.each([
    ['postgres', /The database doesn't answer/],
    ['s3', /does not answer for the bucket agent-artifacts/],
    ['kubernetes', /The Kubernetes API .*(doesn't|did not) answer/],
  ])('names %s, and counts once afterwards', async (service, message) => {
    const place = { cluster: 'embedded', namespace: 'team-platform' };
    const { name } = await rita.client.launch(
      { ...place, objective: service, pipeline: { name: 'plan-and-apply' } },
      { idempotencyKey: `hanging-${service}` },
    );
    const ref = { ...place, name };
    await rita.until(ref, isWaiting);
    await open(page, `/agent-workloads/embedded/team-platform/${name}/gate`);
    const approve = page.getByRole('button', { name: /^Approve$/ });
    await expectPage(approve).toBeEnabled(LATER);

    proxies.get(service)?.pause();
    try {
      await approve.click();
      const alert = page
        .getByRole('alert')
        .filter({ hasText: /wasn’t saved|outcome is unknown/ });
      await expectPage(alert).toContainText(message, SOON);
      await expectPage(page.getByText('Sending…')).toBeHidden();
      if (service === 'kubernetes') expect(await readHealth()).toBe(503);
    } finally {
      proxies.get(service)?.resume();
    }

    await expect.poll(readHealth, LATER).toBe(200);
    await expectPage(async () => {
      if (await approve.isVisible()) await approve.click({ timeout: 1000 });
      await expectPage(page.getByText('You approved.')).toBeVisible();
    }).toPass(LATER);
    const { gateHistory } = await rita.until(ref, hasEnded);
    expect(gateHistory.flatMap(gate => gate.decisions)).toHaveLength(1);
  });
});
