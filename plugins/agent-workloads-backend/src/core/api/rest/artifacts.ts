import type { Request, Router } from 'express';
import { NotFoundError } from '@backstage/errors';
import { REQUEST_LOST } from '../../domain/restore/lostWork';
import type { CoreRouteOptions } from './CoreRouteOptions';
import type { Caller } from './handlers';
import { Readers } from './Readers';
import { attemptRef, queryOf } from './requests';
import { sendFile } from './sendFile';

const ATTEMPT = '/workloads/:cluster/:namespace/:name/attempts/:attempt';

export function addArtifactRoutes(
  router: Router,
  { artifacts, openRecorded, read }: CoreRouteOptions,
): void {
  const readers = new Readers();
  const readFiles = (answer: (req: Request, caller: Caller) => unknown) =>
    read((req, caller, res) => {
      readers.add(caller.credentials, res);
      return answer(req, caller);
    });

  router.get(
    `${ATTEMPT}/artifacts`,
    readFiles(async (req, caller) => ({
      items: await artifacts.list(attemptRef(req), caller),
    })),
  );

  router.get(
    `${ATTEMPT}/proposals/:digest`,
    readFiles(async (req, caller) => {
      const ref = attemptRef(req);
      const { seen, files } = await artifacts.read(ref, caller);
      const found = seen
        .gates()
        .find(({ gate }) => gate.proposalDigest === req.params.digest);
      const proposal = found && (await files.proposalOf(found.gate));
      if (!proposal && (await files.isRequestLost()))
        throw new NotFoundError(REQUEST_LOST);
      if (!proposal)
        throw new NotFoundError(
          `The proposal of attempt ${ref.attempt} is not there any more. Somebody changed or deleted its file in the object store`,
        );
      return proposal;
    }),
  );

  router.get(
    `${ATTEMPT}/results`,
    readFiles(async (req, caller) => {
      const { files } = await artifacts.read(attemptRef(req), caller);
      const results = await files.results();
      return {
        items: results.map(({ result, ...at }) => ({ ...at, ...result })),
      };
    }),
  );

  router.get(
    `${ATTEMPT}/nodes/:nodeId/artifacts/:artifact`,
    async (req, res) => {
      const { nodeId, artifact } = req.params;
      const { file, download = false } = queryOf<{
        file?: string;
        download?: boolean;
      }>(req);
      const ref = { ...attemptRef(req), nodeId, artifact, file };
      const event = {
        eventId: 'artifact-read',
        meta: { ...ref, file: file ?? '' },
      };
      const opened = await openRecorded([req, res], event, caller => {
        readers.add(caller.credentials, res);
        return artifacts.open(ref, { ...caller, range: req.get('Range') });
      });
      await sendFile(res, opened, { download });
    },
  );
}
