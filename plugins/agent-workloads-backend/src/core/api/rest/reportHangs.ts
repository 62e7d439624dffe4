import { isWrite } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Request, RequestHandler, Response } from 'express';
import { raceWithTimeout } from '../../runtime/raceWithTimeout';
import type { RestServices } from './services';

/** With the probe, this stays below the 20 seconds after which a page gives up. */
const CHECK_INTERVAL_MS = 7_000;
const PROBE_TIMEOUT_MS = 5_000;

/**
 * Answers a request that waits for a service that hangs, and names that service. A request that is only slow, such as
 * applying an environment, goes on.
 */
export function reportHangs({
  db,
  stops,
  clock,
  logger,
}: Pick<RestServices, 'db' | 'stops' | 'clock' | 'logger'>): RequestHandler {
  // All requests share one probe, because each would hold a connection.
  let probe: Promise<unknown> | undefined;
  const findHangingService = async (req: Request) => {
    const silent = stops.leases.find(
      ({ store, isUnanswered }) =>
        isUnanswered && (stops.leases.length === 1 || names(req, store.name)),
    );
    if (silent) return `The Kubernetes API of cluster "${silent.store.name}"`;
    probe ??= Promise.resolve(db.raw('select 1')).finally(() => {
      probe = undefined;
    });
    return raceWithTimeout(probe, PROBE_TIMEOUT_MS, clock).then(
      () => undefined,
      () => 'The database',
    );
  };
  return (req, res, next) => {
    // A long poll is meant to wait.
    if (req.query.wait) return next();
    let cancel = clock.schedule(check, CHECK_INTERVAL_MS);
    async function check() {
      const isWaiting = () => !res.headersSent && !res.closed;
      const service = isWaiting() && (await findHangingService(req));
      if (!isWaiting()) return;
      if (!service) {
        cancel = clock.schedule(check, CHECK_INTERVAL_MS);
        return;
      }
      logger.warn(`${service} doesn't answer`, { path: req.path });
      answerEarly(req, res, service);
    }
    res.on('close', () => cancel());
    return next();
  };
}

function names({ originalUrl, body }: Request, cluster: string): boolean {
  return (
    body?.cluster === cluster ||
    originalUrl.split(/[/?&=]/).includes(encodeURIComponent(cluster))
  );
}

function answerEarly(req: Request, res: Response, service: string): void {
  const { method, originalUrl: url } = req;
  const error = isWrite(method, url)
    ? {
        name: 'OutcomeUnknownError',
        message: `${service} doesn't answer. Your change may still take effect when it does. Try again later to find out`,
      }
    : {
        name: 'ServiceUnavailableError',
        message: `${service} doesn't answer. Try again later`,
      };
  // Not `res.json`, which would store this as the write's receipt.
  res.writeHead(503, {
    'content-type': 'application/json; charset=utf-8',
    // Express destroys the socket after a late error, so no other request may use it.
    connection: 'close',
  });
  res.end(
    JSON.stringify({
      error,
      request: { method, url },
      response: { statusCode: 503 },
    }),
  );
  // The handler goes on, and its late response is only for that receipt.
  const ignore = () => res;
  Object.assign(res, { setHeader: ignore, removeHeader: ignore, end: ignore });
}
