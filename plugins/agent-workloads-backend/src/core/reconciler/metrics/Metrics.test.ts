import type { Meter } from '@opentelemetry/api';
import {
  launched,
  waitingCluster,
  workloadOf,
} from '../../../testUtils/reconcilerHarness';
import { Metrics } from './Metrics';

/** Reads like an SDK. */
function aMeter() {
  const values: Array<[string, number, object | undefined]> = [];
  const tell = (name: string) => (value: number, attributes?: object) =>
    values.push([name.replace('agent_workloads.', ''), value, attributes]);
  const gauges = new Map<object, string>();
  let read = () => {};
  const meter: Partial<Meter> = {
    createCounter: name => ({ add: tell(name) }),
    createHistogram: name => ({ record: tell(name) }),
    createObservableGauge: name => {
      const gauge = { addCallback() {}, removeCallback() {} };
      gauges.set(gauge, name);
      return gauge;
    },
    addBatchObservableCallback: callback => {
      read = () =>
        callback({
          observe: (gauge, value, attributes) =>
            tell(gauges.get(gauge) ?? '')(value, attributes),
        });
    },
  };
  return { meter: meter as Meter, values, read: () => read() };
}

it('shows what waits, and counts what ended', async () => {
  const { meter, values, read } = aMeter();
  const metrics = new Metrics(meter);
  const cluster = await waitingCluster(launched(), { metrics });
  metrics.watch({
    clusters: [cluster],
    health: () => [
      { cluster: 'embedded', healthy: true, leading: false, backlog: 7 },
    ],
    now: () => new Date('2026-11-23T12:10:00Z'),
  });
  const where = { cluster: 'embedded' };
  expect(values.splice(0)).toContainEqual([
    'runs.ended',
    0,
    { ...where, outcome: 'Failed' },
  ]);
  read();
  expect(values.splice(0)).toEqual([
    ['gates.waiting', 1, where],
    ['gates.oldest', 300, where],
    ['cluster.healthy', 1, where],
    ['cluster.leading', 0, where],
    ['cluster.backlog', 7, where],
  ]);

  await cluster.clock.advance(60_000);
  await cluster.decide();
  await cluster.settle();
  cluster.argo('succeeded');
  await cluster.settle();
  expect(workloadOf(cluster).status?.phase).toBe('Completed');
  expect(values).toEqual([
    ['gates.decided', expect.any(Number), { ...where, outcome: 'Approved' }],
    ['runs.ended', 1, { ...where, outcome: 'Completed' }],
  ]);
});
