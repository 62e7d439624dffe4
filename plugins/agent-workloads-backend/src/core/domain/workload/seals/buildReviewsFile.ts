import { z } from 'zod';
import {
  fitIntoConfigMap,
  REVIEWS_MOUNT,
  type Reviews,
} from '../../gate/reviewsFile';
import type { RunFile } from '../../contract/runFiles';
import { parseJson } from '../../parseJson';
import type { Sealer, SealScope } from './Sealer';

const sealedSchema = z.looseObject({ seal: z.string() });

/** The archive can change between two tries to start a run, so a seal identifies the file that the first try wrote. */
export function buildReviewsFile(options: {
  workflowName: string;
  reviews: Reviews;
  sealer: Sealer;
  scope: SealScope;
}): RunFile {
  const { workflowName, sealer, scope } = options;
  const configMap = `${workflowName}-${REVIEWS_MOUNT}`;
  const reviews = fitIntoConfigMap(options.reviews);
  const toSealed = (content: object) => [configMap, JSON.stringify(content)];
  return {
    configMap,
    name: 'reviews.json',
    text: JSON.stringify({
      ...reviews,
      seal: sealer.seal('reviews', scope, toSealed(reviews)),
    }),
    isOwnText(text) {
      const { seal, ...content } =
        sealedSchema.safeParse(parseJson(text)).data ?? {};
      return sealer.verify('reviews', scope, toSealed(content), seal);
    },
  };
}
