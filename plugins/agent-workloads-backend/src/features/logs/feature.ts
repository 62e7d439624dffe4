import { pipeline } from 'node:stream/promises';
import type { Router } from 'express';
import { DownloadLimiter } from '../../core/api/rest/DownloadLimiter';
import type { RouteHelpers } from '../../core/api/rest/handlers';
import {
  getValidatedQuery,
  parseAttemptParams,
} from '../../core/api/rest/requestParams';
import type { LogServices } from './services';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { listRunEvents } from './listRunEvents';
import { openLog } from './openLog';

/** Serves the logs of steps and the Kubernetes events of runs, without secrets. */
export function initLogs(
  services: LogServices,
  extensions: ExtensionRegistry,
): void {
  extensions.addRoutes((router, helpers) =>
    addLogRoutes(services, router, helpers),
  );
}

/** A step may be silent for a long time. Browsers that leave close their connection sooner. */
const IDLE_TIMEOUT_MS = 10 * 60_000;

interface LogQuery {
  container: string;
  follow: boolean;
  tail?: number;
  shorten: boolean;
  download: boolean;
}

function addLogRoutes(
  services: LogServices,
  router: Router,
  { openAudited, read }: RouteHelpers,
): void {
  router.get(
    '/workloads/:cluster/:namespace/:name/attempts/:attempt/events',
    read(async (req, caller) => ({
      items: await listRunEvents(services, parseAttemptParams(req), caller),
    })),
  );

  // People leave logs open, and an open log needs little memory.
  const readers = new DownloadLimiter({ maxTotal: 1000 });
  router.get(
    '/workloads/:cluster/:namespace/:name/attempts/:attempt/nodes/:nodeId/log',
    async (req, res) => {
      const { container, download, follow, tail, shorten } =
        getValidatedQuery<LogQuery>(req);
      const ref = {
        ...parseAttemptParams(req),
        nodeId: req.params.nodeId,
        container,
      };
      const event = { eventId: 'log-read', meta: { ...ref } };
      const log = await openAudited([req, res], event, caller => {
        readers.acquire(caller.credentials, res);
        return openLog(services, ref, { ...caller, follow, tail, shorten });
      });
      const name = `${ref.nodeId}.log`.replace(/[^-\w.]/g, '_');
      res.set({
        // Backstage compresses responses and buffers full blocks, but a followed log's lines must arrive immediately.
        'Cache-Control': `private, no-store${follow ? ', no-transform' : ''}`,
        'X-Accel-Buffering': 'no',
        'Content-Disposition': `${
          download ? 'attachment' : 'inline'
        }; filename="${name}"`,
        'Content-Security-Policy': "default-src 'none'; sandbox",
        'Content-Type': 'text/plain; charset=utf-8',
        'X-Content-Type-Options': 'nosniff',
      });
      res.flushHeaders();
      res.setTimeout(IDLE_TIMEOUT_MS);
      // Aborting the connection signals that the log is incomplete.
      await pipeline(log, res).catch(() => res.destroy());
    },
  );
}
