import type { ManifestEntry } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { z } from 'zod';
import { parseJson } from '../../domain/parseJson';

/** The output artifact in which a step can describe its files. Agents use the name for other files, too. */
export const FILE_LIST_ARTIFACT = 'manifest';

const listSchema = z.object({
  version: z.literal(1),
  step: z.string().max(253),
  artifacts: z
    .array(
      z.object({
        artifact: z.string().min(1).max(253),
        file: z.string().min(1).max(512).optional(),
        bytes: z.number().int().nonnegative(),
        sha256: z.string().regex(/^[0-9a-f]{64}$/),
        contentType: z.string().max(128),
        title: z.string().max(2048).optional(),
      }),
    )
    .max(5000),
});

/** Undefined if the text is not a file list, e.g. because it is a Kubernetes manifest. */
export function parseFileList(text: string): ManifestEntry[] | undefined {
  return listSchema.safeParse(parseJson(text)).data?.artifacts;
}
