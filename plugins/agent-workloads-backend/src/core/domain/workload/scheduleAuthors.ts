import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { z } from 'zod';
import { parseJson } from '../parseJson';
import { joinAuthors, toAuthorship, type Authorship } from './lineage';

/** An annotation holds them, so the oldest are forgotten. */
const MAX_REMEMBERED = 100;

const authorshipSchema = z.object({
  authors: z.array(z.string()),
  hasUnknownAuthor: z.literal(true).optional(),
});

export const authoredValuesSchema = authorshipSchema.extend({
  digests: z.array(z.string()),
});

/** Values that a schedule has or once had, and who chose them. The digests are those of `digestValues`. */
export type AuthoredValues = z.infer<typeof authoredValuesSchema>;

/** Puts the current values first. They take over the authors of every earlier time that the schedule had them. */
export function rememberValues(
  current: AuthoredValues,
  earlier: readonly AuthoredValues[],
): [AuthoredValues, ...AuthoredValues[]] {
  const { digests } = current;
  const isSame = (other: AuthoredValues) =>
    other.digests.some(digest => digests.includes(digest));
  return [
    { digests, ...joinAuthors([...earlier.filter(isSame), current]) },
    ...earlier.filter(other => !isSame(other)).slice(0, MAX_REMEMBERED),
  ];
}

/** The annotation that hands a schedule's authors to a run. There is none if the run's requester says it all. */
export function toAuthorsAnnotation(
  { authors, hasUnknownAuthor }: Authorship,
  requester: string | undefined,
): Record<string, string> {
  const others = {
    authors: authors.filter(author => author !== requester),
    ...(hasUnknownAuthor && requester !== undefined && { hasUnknownAuthor }),
  };
  return others.authors.length > 0 || others.hasUnknownAuthor
    ? { [ANNOTATIONS.scheduleAuthors]: JSON.stringify(others) }
    : {};
}

/** What a workload's first attempt inherits from its schedule. The requester's seal covers the annotation. */
export function readScheduleAuthors({
  annotations,
}: {
  annotations?: Record<string, string>;
}): Authorship | undefined {
  const text = annotations?.[ANNOTATIONS.scheduleAuthors];
  if (text === undefined) return undefined;
  return (
    authorshipSchema.safeParse(parseJson(text)).data ?? toAuthorship(undefined)
  );
}
