import { metrics, type Meter } from '@opentelemetry/api';
import { toLocalDay } from '../../core/domain/rules/days';
import { addUp } from '../../core/storage/usage/usage';
import type {
  UsageStore,
  UsageOfDay,
} from '../../core/storage/usage/UsageStore';

/** Gauges from the database, because a counter loses a pipeline's first run after each restart. No label comes from a step. */
export function watchUsage(
  options: {
    store: Pick<UsageStore, 'listDays' | 'listLosses'>;
    now(): Date;
    timeZone: string;
  },
  meter: Meter = metrics.getMeter('agent-workloads'),
): void {
  const gauge = (name: string, description: string) =>
    meter.createObservableGauge(`agent_workloads.month.${name}`, {
      description,
    });
  const cost = gauge('cost_usd', 'Known cost of model calls this month');
  const tokens = gauge('tokens', 'Tokens of model calls this month, by type');
  const lowerBound = gauge('lower_bound', '1 if the real cost may be higher');
  meter.addBatchObservableCallback(
    async result => {
      const month = toLocalDay(options.now(), options.timeZone).slice(0, 7);
      const [from, to] = [`${month}-01`, `${month}-31`];
      const days = await options.store.listDays(from, to);
      const losses = await options.store.listLosses({ from, to });
      const pipelines = new Map<string, [UsageOfDay, ...UsageOfDay[]]>();
      for (const day of days) {
        const key = `${day.cluster}/${day.namespace}/${day.pipeline}`;
        pipelines.set(key, [day, ...(pipelines.get(key) ?? [])]);
      }
      for (const items of pipelines.values()) {
        const [{ cluster, namespace: environment, pipeline }] = items;
        const labels = { cluster, environment, pipeline };
        const sum = addUp(items);
        const isLowerBound =
          items.some(item => item.isLowerBound) ||
          losses.some(loss => loss.cluster === cluster);
        result.observe(cost, sum.costUsd, labels);
        result.observe(lowerBound, Number(isLowerBound), labels);
        result.observe(tokens, sum.inputTokens, { ...labels, type: 'input' });
        result.observe(tokens, sum.outputTokens, { ...labels, type: 'output' });
      }
    },
    [cost, tokens, lowerBound],
  );
}
