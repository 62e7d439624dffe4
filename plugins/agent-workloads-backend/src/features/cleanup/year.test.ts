import type { JsonObject } from '@backstage/types';
import { openTestDatabase } from '../../testUtils/openTestDatabase';
import { SimulatedPortal } from './__testUtils__/SimulatedPortal';

const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;
/** The clock skips the days in between, which keeps the test short. */
const STEP_DAYS = 13;
/** The days 40 and 365 both have a restart. */
const RESTART_DAYS = 65;
const isRestartDay = (day: number) => (day - 40) % RESTART_DAYS === 0;
const OLD = { key: 'the first key of the year, which is long enough' };
const NEW = { key: 'the second key of the year, which is long enough' };

/** The restarts at which the backend learns the new key, starts to seal with it, and loses the old one. */
const [LEARN_DAY, SWITCH_DAY, REMOVE_DAY] = [105, 170, 235];

function getConfig(day: number): JsonObject {
  const cleanup = { after: { days: 30 } };
  if (day < LEARN_DAY) return { cleanup, integrity: OLD };
  if (day < SWITCH_DAY)
    return { cleanup, integrity: { ...OLD, retiredKeys: [NEW] } };
  if (day < REMOVE_DAY)
    return { cleanup, integrity: { ...NEW, retiredKeys: [OLD] } };
  return { cleanup, integrity: NEW };
}

const db = openTestDatabase();
const portal = new SimulatedPortal(db);
afterAll(async () => {
  await portal.stop();
  await db.destroy();
});

/** Takes one run of each kind to its end, and returns what that day has cost. A restart finds their gates open. */
async function playDay(day: number) {
  const { cluster, calls } = portal;
  Object.assign(calls, { kubernetes: 0, sql: 0, s3: 0, notifications: 0 });
  await portal.pass(STEP_DAYS * DAY_MS - 3 * MINUTE_MS);
  await portal.launch(`launch-${day}`);
  await portal.requestApproval(`request-${day}`);
  cluster.submit(`outside-${day}`);
  await portal.pass(MINUTE_MS);
  await portal.pass(MINUTE_MS);
  if (isRestartDay(day)) await portal.start(getConfig(day));
  await portal.approveAll();
  await portal.pass(MINUTE_MS);
  return {
    objects: cluster.countObjects(),
    calls: { ...calls },
    timers: cluster.clock.pending().length,
  };
}

it('costs on the last day of a year what it did on the fortieth @exhaustive', async () => {
  await portal.start(getConfig(0));
  // Each day's work starts at this time.
  await portal.schedule('daily', '57 11 * * *');
  const costs = new Map<number, Awaited<ReturnType<typeof playDay>>>();
  for (let day = 1; day <= 365; day += STEP_DAYS) {
    costs.set(day, await playDay(day));
    expect([...portal.warnings]).toEqual([]);
  }

  const runs = await db('attempts').pluck('phase');
  expect(runs).toEqual(Array(4 * costs.size).fill('Completed'));
  expect(portal.cluster.store.externalWorkflows.list()).toHaveLength(
    costs.size,
  );
  expect(costs.get(365)).toEqual(costs.get(40));
  for (let day = 40; day < 365; day += STEP_DAYS) {
    const { objects, calls } =
      costs.get(40 + ((day - 40) % RESTART_DAYS)) ?? {};
    expect({ day, ...costs.get(day) }).toMatchObject({
      day,
      objects,
      // The schedule is sealed anew on that one day.
      ...(day !== SWITCH_DAY && { calls }),
    });
  }
}, 300_000);
