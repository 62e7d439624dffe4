import type { NextFunction, Request, Response } from 'express';
import { computeDigest } from '../../domain/digest';
import { raceWithTimeout } from '../../runtime/raceWithTimeout';
import type { RestServices } from './services';

/** An emergency stop must not wait for a database that hangs. */
const TIMEOUT_MS = 2_000;

/**
 * Answers a repeated write with the response to its first try, so that a page that has lost a response learns what
 * happened. A write is a repeat if its user, its `Write-Id` header and its request are the same.
 */
export function replayWrites({
  httpAuth,
  writeReceipts,
  clock,
  logger,
}: Pick<RestServices, 'httpAuth' | 'writeReceipts' | 'clock' | 'logger'>) {
  const warn = (error: unknown) => {
    logger.warn(`Failed to store the receipt of a write: ${error}`);
    return undefined;
  };
  return async (req: Request, res: Response, next: NextFunction) => {
    const writeId = req.get('Write-Id');
    if (!writeId || req.method === 'GET') return next();
    const { principal } = await httpAuth.credentials(req, { allow: ['user'] });
    const id = computeDigest([
      principal.userEntityRef,
      writeId,
      req.method,
      req.originalUrl,
      JSON.stringify(req.body ?? null),
    ]);
    const earlier = await raceWithTimeout(
      writeReceipts.begin(id, clock.now()),
      TIMEOUT_MS,
      clock,
    ).catch(warn);
    if (earlier?.response) {
      res.status(earlier.response.status).json(earlier.response.body);
      return undefined;
    }
    const send = res.json.bind(res);
    res.json = body => {
      const status = res.statusCode;
      // The first try is still running, has crashed or has failed halfway. Its own effect may be why this one is refused.
      if (earlier && status >= 400) res.status(503);
      else if (status < 500)
        void writeReceipts.finish(id, { status, body }).catch(warn);
      return send(body);
    };
    return next();
  };
}
