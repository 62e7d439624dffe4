import type { Request, Router } from 'express';
import { NotFoundError } from '@backstage/errors';
import { REQUEST_LOST_MESSAGE } from '../../domain/restore/lostActions';
import type { CoreRouteOptions } from './CoreRouteOptions';
import type { HttpCaller } from './handlers';
import { DownloadLimiter } from './DownloadLimiter';
import { parseAttemptParams, getValidatedQuery } from './requestParams';
import { sendFile } from './sendFile';

const ATTEMPT_PATH = '/workloads/:cluster/:namespace/:name/attempts/:attempt';

export function addArtifactRoutes(
  router: Router,
  { artifacts, openAudited, read }: CoreRouteOptions,
): void {
  const limiter = new DownloadLimiter();
  const readFiles = (handler: (req: Request, caller: HttpCaller) => unknown) =>
    read((req, caller, res) => {
      limiter.acquire(caller.credentials, res);
      return handler(req, caller);
    });

  router.get(
    `${ATTEMPT_PATH}/artifacts`,
    readFiles(async (req, caller) => ({
      items: await artifacts.list(parseAttemptParams(req), caller),
    })),
  );

  router.get(
    `${ATTEMPT_PATH}/proposals/:digest`,
    readFiles(async (req, caller) => {
      const ref = parseAttemptParams(req);
      const { snapshot, files } = await artifacts.read(ref, caller);
      const found = snapshot
        .gates()
        .find(({ gate }) => gate.proposalDigest === req.params.digest);
      const proposal = found && (await files.readVerifiedProposal(found.gate));
      if (!proposal && (await files.isRequestLost()))
        throw new NotFoundError(REQUEST_LOST_MESSAGE);
      if (!proposal)
        throw new NotFoundError(
          `The proposal of attempt ${ref.attempt} is no longer available. Its file in the S3 bucket was changed or deleted`,
        );
      return proposal;
    }),
  );

  router.get(
    `${ATTEMPT_PATH}/results`,
    readFiles(async (req, caller) => {
      const { files } = await artifacts.read(parseAttemptParams(req), caller);
      const results = await files.readResults();
      return {
        items: results.map(({ result, ...location }) => ({
          ...location,
          ...result,
        })),
      };
    }),
  );

  router.get(
    `${ATTEMPT_PATH}/nodes/:nodeId/artifacts/:artifact`,
    async (req, res) => {
      const { nodeId, artifact } = req.params;
      const { file, download = false } = getValidatedQuery<{
        file?: string;
        download?: boolean;
      }>(req);
      const ref = { ...parseAttemptParams(req), nodeId, artifact, file };
      const event = {
        eventId: 'artifact-read',
        meta: { ...ref, file: file ?? '' },
      };
      const opened = await openAudited([req, res], event, caller => {
        limiter.acquire(caller.credentials, res);
        return artifacts.open(ref, { ...caller, range: req.get('Range') });
      });
      await sendFile(res, opened, { download });
    },
  );
}
