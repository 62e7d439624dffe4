import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  PrometheusExporter,
  PrometheusSerializer,
} from '@opentelemetry/exporter-prometheus';
import { MeterProvider } from '@opentelemetry/sdk-metrics';
import { parse } from 'yaml';
import { watchUsage } from '../../../features/cost/watchUsage';
import { JobCheckStatus } from '../../../features/jobs/JobCheckStatus';
import { launched, waitingCluster } from '../../../testUtils/reconcilerHarness';
import { systemClock } from '../../runtime/Clock';
import { Metrics } from './Metrics';

const read = (name: string) =>
  parse(
    readFileSync(
      join(__dirname, '../../../../../../install/monitoring', name),
      'utf8',
    ),
  );

it('exports each metric for which the shipped dashboard and alerts ask', async () => {
  const exporter = new PrometheusExporter({ preventServerStart: true });
  const provider = new MeterProvider({ readers: [exporter] });
  const metrics = new Metrics(provider.getMeter('test'));
  const cluster = await waitingCluster(launched(), { metrics });
  metrics.watch({
    clusters: [cluster],
    health: () => [
      { cluster: 'embedded', healthy: true, leading: true, backlog: 0 },
    ],
    now: () => new Date(),
  });
  metrics.watchDatabase(async () => [
    {
      cluster: 'embedded',
      failingWebhooks: 0,
      restores: 0,
      waitingActions: 0,
      unknownActions: 0,
    },
  ]);
  const day = {
    cluster: 'embedded',
    namespace: 'demo',
    pipeline: 'a',
    owner: '',
    calls: 1,
    inputTokens: 5,
    outputTokens: 1,
    costUsd: 0.1,
    day: '2026-11-23',
    isLowerBound: false,
  };
  const store = {
    listDays: async () => [day, { ...day, costUsd: 0.2 }],
    listLosses: async () => [],
  };
  watchUsage(
    { store, now: () => new Date(), timeZone: 'UTC' },
    provider.getMeter('test'),
  );
  const checks = new JobCheckStatus(
    'embedded',
    systemClock,
    provider.getMeter('test'),
  );
  checks.setStates([{ namespace: 'demo', state: 'Failing' }]);
  await cluster.decide();
  await cluster.settle();
  cluster.argo('succeeded');
  await cluster.settle();
  const { resourceMetrics } = await exporter.collect();
  const text = new PrometheusSerializer().serialize(resourceMetrics);
  expect(text).toMatch(
    /^agent_workloads_month_cost_usd.*pipeline="a".* 0\.3$/m,
  );
  expect(text).toMatch(/^agent_workloads_jobs\{.*state="Failing".* 1$/m);
  const served = text.match(/^\w+/gm) ?? [];
  // The OpenTelemetry Collector adds the unit. Prometheus 3 can keep the names as they are.
  const withUnits = served.map(name =>
    name.replace(/oldest|decided/, '$&_seconds'),
  );
  const unchanged = resourceMetrics.scopeMetrics
    .flatMap(scope => scope.metrics)
    .map(({ descriptor: { name } }) =>
      name.replace('decided', 'decided_bucket'),
    );

  const queries = [
    ...read('alerts.yaml').spec.groups[0].rules,
    ...read('dashboard.json').panels.flatMap(
      ({ targets }: { targets: object[] }) => targets,
    ),
  ].map(({ expr }) => expr);
  expect(queries.length).toBeGreaterThan(10);
  const unanswered = queries.filter(query => {
    const name = new RegExp(`^${/__name__=~"(.*?)"/.exec(query)?.[1]}$`);
    return [served, withUnits, unchanged].some(
      names => !names.some(each => name.test(each)),
    );
  });
  expect(unanswered).toEqual([]);
});
