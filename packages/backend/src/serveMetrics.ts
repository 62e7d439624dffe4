import { metrics } from '@opentelemetry/api';
import { PrometheusExporter } from '@opentelemetry/exporter-prometheus';
import { MeterProvider } from '@opentelemetry/sdk-metrics';

/** Serves `/metrics` for Prometheus, if OpenTelemetry's variable names a port. Call it before the plugins start. */
export function serveMetrics(): void {
  const port = process.env.OTEL_EXPORTER_PROMETHEUS_PORT;
  if (!port) return;
  // The exporter reads no variables, and on its own host nobody outside the pod would reach it.
  const host = process.env.OTEL_EXPORTER_PROMETHEUS_HOST || '0.0.0.0';
  const warn = (error: Error | void) =>
    error &&
    process.emitWarning(
      `The portal serves no metrics: ${error.message}. Correct OTEL_EXPORTER_PROMETHEUS_PORT`,
    );
  const readers = [new PrometheusExporter({ host, port: Number(port) }, warn)];
  metrics.setGlobalMeterProvider(new MeterProvider({ readers }));
}
