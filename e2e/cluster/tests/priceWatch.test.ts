import { afterAll, beforeAll, expect, it } from 'vitest';
import { KubeApi } from './support/KubeApi';
import { PortalApi, USERS } from './support/portalApi';
import { PortalProcess } from './support/portalProcess';
import { CLUSTER } from './support/portalSettings';
import { type Live, removeWorkloads, untilWorkload } from './support/workloads';

const PORT = 25_041;
const TIMEOUT_MS = 480_000;
const SHOP = 'http://shop.agent-workloads-services:8080';

const admin = KubeApi.asAdmin();
const at = { namespace: 'team-a', name: `watch-${Date.now().toString(36)}` };
const path = `/workloads/${CLUSTER}/${at.namespace}/${at.name}`;
let portal: PortalProcess;
let rita: PortalApi;
let adam: PortalApi;

beforeAll(async () => {
  portal = await PortalProcess.start(admin, PORT);
  rita = await PortalApi.signIn(portal.url, USERS.rita);
  adam = await PortalApi.signIn(portal.url, USERS.adam);
}, TIMEOUT_MS);

afterAll(async () => {
  if (portal?.alive) await removeWorkloads(admin, [at]);
  await portal?.stop();
}, 90_000);

/** Approves an attempt, and returns the policy's reasons and the run's files. */
async function approve(attempt: number) {
  const untilAttempt = (what: string, look: (status: Live) => boolean) =>
    untilWorkload(
      admin,
      at,
      what,
      ({ status }) => status?.attempt === attempt && look(status),
    );
  const { status } = await untilAttempt(
    'waits for people',
    ({ gates }) => gates?.[0]?.policy?.verdict === 'review',
  );
  await expect
    .poll(async () => (await adam.decide(at, 'approve', 'Fine.')).status, {
      timeout: 30_000,
    })
    .toBeLessThan(300);
  await untilAttempt('is completed', ({ phase }) => phase === 'Completed');
  const { body } = await adam.get(`${path}/attempts/${attempt}/artifacts`);
  const { nodeId } = body.items.find(
    ({ artifact }: Live) => artifact === 'report',
  );
  const { bytes } = await adam.download(
    `${path}/attempts/${attempt}/nodes/${nodeId}/artifacts/report`,
  );
  return {
    reasons: status.gates[0].policy.reasons.map(({ code }: Live) => code),
    files: body.items.map(({ file }: Live) => file),
    report: String(bytes),
  };
}

it(
  'renders a page, runs the model before the gate, and compares the next attempt with the published prices',
  async () => {
    const launched = await rita.post('/workloads', {
      cluster: CLUSTER,
      ...at,
      objective: 'Which prices changed?',
      targetUrls: [
        `${SHOP}/harbor-goods/products/expedition-pack-65`,
        `${SHOP}/alpine-outfitters/products/ridge-2-tent`,
      ],
      pipeline: { name: 'visual-analysis-template' },
      parameters: {
        use_model: 'true',
        follow_links: 'false',
        max_captures: '0',
      },
    });
    expect(launched.status).toBe(201);
    const first = await approve(1);
    expect(first.reasons).toEqual(['model-reads-internet']);
    expect(first.report).toMatch(/Expedition Pack 65 .*238\.71 EUR/);
    expect(first.report).toContain('Model before the gate');

    const { body } = await rita.get(path);
    const again = await rita.post(`${path}/run-again`, {
      attempt: 1,
      specDigest: body.controls.specDigest,
    });
    expect(again.status).toBeLessThan(300);
    const second = await approve(2);
    expect(second.report).toContain('no price changes');
    expect(second.files).toEqual(
      expect.arrayContaining(['prices.csv', 'price-history.png']),
    );
  },
  TIMEOUT_MS,
);
