import { metrics } from '@opentelemetry/api';
import { getValidatedQuery } from '../../core/api/rest/requestParams';
import { StopRegistry } from '../../core/kube/StopRegistry';
import type { EmergencyStopServices } from './services';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { AuthorizedStops } from './AuthorizedStops';

/** Stops everything, one environment or one pipeline, until a person releases it. */
export function initEmergencyStop(
  services: EmergencyStopServices,
  extensions: ExtensionRegistry,
): void {
  const registry = services.stops;
  const stops = new AuthorizedStops({ ...services, registry });
  extensions.addService({ start: () => watchMetrics(registry) });
  extensions.addRoutes((router, { read, mutate }) => {
    router.get(
      '/emergency-stops',
      read((_req, caller) => stops.list(caller)),
    );
    router.post(
      '/emergency-stops',
      mutate(({ body }) => ({
        eventId: 'emergency-stop',
        severityLevel: 'critical',
        meta: body,
        status: 201,
        act: caller => stops.create(body, caller),
        resultMeta: ({ id }) => ({ id }),
      })),
    );
    router.post(
      '/emergency-stops/:id/release',
      mutate(({ params }) => ({
        eventId: 'emergency-stop-release',
        severityLevel: 'critical',
        act: caller => stops.release(params.id ?? '', caller),
        resultMeta: ({ scope }) => ({ scope }),
      })),
    );
    router.get(
      '/emergency-stops/:id/approvals',
      read((req, caller) =>
        stops.listApprovals(
          req.params.id ?? '',
          getValidatedQuery(req),
          caller,
        ),
      ),
    );
    router.post(
      '/emergency-stops/:id/revocations',
      mutate(({ params, body }) => ({
        eventId: 'approval-revoke',
        severityLevel: 'high',
        meta: body,
        act: caller => stops.revoke(params.id ?? '', body, caller),
        resultMeta: ({ revoked }) => ({ revoked }),
      })),
    );
    router.get(
      '/emergency-stops/:id/workloads',
      read((req, caller) =>
        stops.listWorkloads(
          req.params.id ?? '',
          getValidatedQuery(req),
          caller,
        ),
      ),
    );
  });
}

function watchMetrics(registry: StopRegistry): void {
  const meter = metrics.getMeter('agent-workloads');
  const gauge = (name: string, description: string) =>
    meter.createObservableGauge(`agent_workloads.emergency_stops.${name}`, {
      description,
    });
  const active = gauge('active', 'Emergency stops in force');
  const unreadable = gauge(
    'unreadable',
    "1 if the stops can't be read, so nothing starts",
  );
  meter.addBatchObservableCallback(
    result => {
      const stops = registry.list().filter(({ releasedAt }) => !releasedAt);
      for (const { store, copy, error = copy?.problem } of registry.leases) {
        const cluster = store.name;
        const own = stops.filter(
          ({ scope }) => (scope.cluster ?? cluster) === cluster,
        );
        result.observe(active, own.length, { cluster });
        result.observe(unreadable, error ? 1 : 0, { cluster });
      }
    },
    [active, unreadable],
  );
}
