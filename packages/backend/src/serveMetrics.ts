import { metrics } from '@opentelemetry/api';
import { PrometheusExporter } from '@opentelemetry/exporter-prometheus';
import { MeterProvider } from '@opentelemetry/sdk-metrics';

/** Serves `/metrics` for Prometheus, if OpenTelemetry's variable names a port. Call it before the plugins start. */
export function serveMetrics(): void {
  if (!process.env.OTEL_EXPORTER_PROMETHEUS_PORT) return;
  const readers = [new PrometheusExporter()];
  metrics.setGlobalMeterProvider(new MeterProvider({ readers }));
}
