import type { Signer } from './Signer';
import { DownloadLimiter } from '../../core/api/rest/DownloadLimiter';
import { parseAttemptParams } from '../../core/api/rest/requestParams';
import type { AttestationServices } from './services';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { signGateRecord } from './signGateRecord';

/** Signs the records of decided gates for auditors. `signer` is undefined if the config has no key. */
export function initAttestation(
  services: AttestationServices,
  extensions: ExtensionRegistry,
  signer: Signer | undefined,
): void {
  extensions.addRoutes((router, { openAudited, read }) => {
    // Each may read all evidence of a gate.
    const readers = new DownloadLimiter({ maxTotal: 10 });
    router.get(
      '/signing-keys',
      read(() => ({ items: signer?.keys ?? [] })),
    );

    router.get(
      '/workloads/:cluster/:namespace/:name/attempts/:attempt/gates/:nodeId/attestation',
      async (req, res) => {
        const { nodeId } = req.params;
        const ref = { ...parseAttemptParams(req), nodeId };
        const event = { eventId: 'gate-attestation-read', meta: { ...ref } };
        const record = await openAudited([req, res], event, caller => {
          readers.acquire(caller.credentials, res);
          return signGateRecord(services, signer, ref, caller);
        });
        const name = `${nodeId}.sigstore.json`.replace(/[^-\w.]/g, '_');
        res.set({
          'Cache-Control': 'private, no-store',
          'Content-Disposition': `attachment; filename="${name}"`,
        });
        res.json(record);
      },
    );
  });
}
