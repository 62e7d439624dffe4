import type { Router } from 'express';
import {
  type RouteHelpers,
  DownloadLimiter,
  parseAttemptParams,
} from '../../core';
import type { AuthorizedAttestations } from './AuthorizedAttestations';

interface Options extends RouteHelpers {
  attestations: AuthorizedAttestations;
}

/** Signed records of gates, and the keys to verify them with. */
export function addAttestationRoutes(
  router: Router,
  { attestations, openAudited, read }: Options,
): void {
  // Each may read all evidence of a gate.
  const readers = new DownloadLimiter({ maxTotal: 10 });
  router.get(
    '/signing-keys',
    read(() => ({ items: attestations.keys })),
  );

  router.get(
    '/workloads/:cluster/:namespace/:name/attempts/:attempt/gates/:nodeId/attestation',
    async (req, res) => {
      const { nodeId } = req.params;
      const ref = { ...parseAttemptParams(req), nodeId };
      const event = { eventId: 'gate-attestation-read', meta: { ...ref } };
      const record = await openAudited([req, res], event, caller => {
        readers.acquire(caller.credentials, res);
        return attestations.sign(ref, caller);
      });
      const name = `${nodeId}.sigstore.json`.replace(/[^-\w.]/g, '_');
      res.set({
        'Cache-Control': 'private, no-store',
        'Content-Disposition': `attachment; filename="${name}"`,
      });
      res.json(record);
    },
  );
}
