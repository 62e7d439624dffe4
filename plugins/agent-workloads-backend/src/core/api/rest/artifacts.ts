import type { Request, Router } from 'express';
import { NotFoundError } from '@backstage/errors';
import type { ArtifactQuery } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { REQUEST_LOST_MESSAGE } from '../../domain/gate/restore/lostActions';
import {
  listArtifacts,
  openArtifact,
  readRunFiles,
} from '../artifacts/readArtifacts';
import { withMaskedSteps } from '../read/getAttemptMask';
import type { RestServices } from './services';
import type { HttpCaller, RouteHelpers } from './handlers';
import { DownloadLimiter } from './DownloadLimiter';
import { parseAttemptParams, getValidatedQuery } from './requestParams';
import { sendFile } from './sendFile';

const ATTEMPT_PATH = '/workloads/:cluster/:namespace/:name/attempts/:attempt';

export function addArtifactRoutes(
  services: RestServices,
  router: Router,
  { openAudited, read }: RouteHelpers,
): void {
  const as = (caller: HttpCaller) => ({ ...services, ...caller });
  const limiter = new DownloadLimiter();
  const readFiles = (handler: (req: Request, caller: HttpCaller) => unknown) =>
    read((req, caller, res) => {
      limiter.acquire(caller.credentials, res);
      return handler(req, caller);
    });

  router.get(
    `${ATTEMPT_PATH}/artifacts`,
    readFiles(async (req, caller) => ({
      items: await listArtifacts(
        as(caller),
        parseAttemptParams(req),
        getValidatedQuery<ArtifactQuery>(req),
      ),
    })),
  );

  router.get(
    `${ATTEMPT_PATH}/proposals/:digest`,
    readFiles(async (req, caller) => {
      const ref = parseAttemptParams(req);
      const { snapshot, files } = await readRunFiles(as(caller), ref);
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
      const { snapshot, files } = await readRunFiles(
        as(caller),
        parseAttemptParams(req),
      );
      const results = await files.readResults();
      const items = results.map(({ result, ...location }) => ({
        ...location,
        ...result,
      }));
      return { items: await withMaskedSteps(services, snapshot, items) };
    }),
  );

  router.get(
    `${ATTEMPT_PATH}/nodes/:nodeId/artifacts/:artifact`,
    async (req, res) => {
      const { nodeId, artifact } = req.params;
      const {
        file,
        masked,
        download = false,
      } = getValidatedQuery<{
        file?: string;
        masked?: boolean;
        download?: boolean;
      }>(req);
      const ref = { ...parseAttemptParams(req), nodeId, artifact, file };
      const event = {
        eventId: 'artifact-read',
        meta: { ...ref, file: file ?? '' },
      };
      const opened = await openAudited([req, res], event, caller => {
        limiter.acquire(caller.credentials, res);
        return openArtifact(as(caller), ref, {
          range: req.get('Range'),
          masked,
        });
      });
      await sendFile(res, opened, { download });
    },
  );
}
