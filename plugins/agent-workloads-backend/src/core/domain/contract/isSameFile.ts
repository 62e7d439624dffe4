import { z } from 'zod';
import { canonicalJson } from '../digest';
import { parseJson } from '../parseJson';
import type { RunFile } from './runFiles';

const fileWithResults = z
  .object({ portal: z.array(z.object({ id: z.string() }).passthrough()) })
  .passthrough();

/**
 * True if an existing ConfigMap can stand for this file. The controller may have written it before a database restore,
 * with the outcome of an action that is unknown now. Nothing else may differ.
 */
export function isSameFile(
  { text, legacyTexts = [], isOwnText }: RunFile,
  found: string | undefined,
): boolean {
  if ([text, ...legacyTexts].some(known => known === found)) return true;
  if (isOwnText) return isOwnText(found);
  const [ours, theirs] = [text, found].map(
    content => fileWithResults.safeParse(parseJson(content)).data,
  );
  if (!ours || !theirs) return false;
  const portal = ours.portal.map((result, index) => {
    const earlier = theirs.portal[index];
    return result.state === 'perhapsDone' && earlier?.id === result.id
      ? earlier
      : result;
  });
  return canonicalJson({ ...ours, portal }) === canonicalJson(theirs);
}
