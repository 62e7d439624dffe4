import { createHash } from 'node:crypto';
import type { Environment } from '../environment';
import { writeOutput } from '../files';
import type { Diff } from '../git/diffIndex';
import type { Git } from '../git/Git';
import type { ReviewedDiff } from '../reviews';
import { compareDiffs } from './compareDiffs';

/** The gate loads the comparison on top of the diff itself. */
const MAX_BYTES = 2 * 1024 * 1024;

/** Writes what differs from the last approved diff as evidence, and returns a sentence for the summary. */
export async function reportComparison(
  environment: Environment,
  options: { git: Git; base: string; approved: ReviewedDiff; diff: Diff },
): Promise<string> {
  const { git, base, approved, diff } = options;
  if (createHash('sha256').update(diff.patch).digest('hex') === approved.sha256)
    return 'This is the same diff as the last approved one.';
  if (!approved.patch)
    return "It can't be compared with the last approved diff, which is too large or no longer readable.";
  const { changes, conflicts } = await compareDiffs(
    git,
    base,
    approved.patch,
    diff,
  );
  const bytes = changes.length + conflicts.length;
  if (bytes === 0)
    return 'It makes the same changes as the last approved diff, on newer code.';
  if (bytes > MAX_BYTES)
    return 'It differs too much from the last approved diff to show a comparison.';
  // The gate knows these names. With a second ".diff", Send back would hand on neither.
  if (changes.length > 0)
    await writeOutput(environment, 'evidence/since-approval.patch', changes);
  if (conflicts.length > 0)
    await writeOutput(
      environment,
      'evidence/since-approval-conflicts.patch',
      conflicts,
    );
  return 'It differs from the last approved diff.';
}
