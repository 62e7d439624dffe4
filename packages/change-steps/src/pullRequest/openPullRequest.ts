import { type Environment, reportProgress } from '../environment';
import { writeOutput } from '../files';
import {
  ACTION_ID,
  type ApprovedChange,
  readApprovedChange,
} from './ApprovedChange';
import { toChecksum } from './commit';
import { connect } from './connect';
import { buildText } from './description';
import { keepTrying } from './keepTrying';
import {
  assertAnnounced,
  planChange,
  type PullRequestState,
} from './planChange';
import { readBranches } from './readBranches';
import { Remote } from './Remote';

/** The pipelines of older environments give the step ten minutes. */
const DEFAULT_MINUTES = 5;

interface Outcome {
  message: string;
  url?: string;
}

const report = ({ number, url }: PullRequestState, state: string): Outcome => ({
  message: `Pull request ${number} ${state}`,
  url,
});

async function publish(
  environment: Environment,
  change: ApprovedChange,
): Promise<Outcome> {
  const { repository, baseBranch, baseCommit, keys } = change;
  const { git, forge } = await connect(environment, repository);
  reportProgress(forge ? 'Opening the pull request' : 'Pushing the branch');
  const remote = new Remote(git, environment, change);
  await remote.fetchBase();
  const branches = await readBranches(git, change);
  const pulls = await forge?.list(change, branches);
  const withKey = (key: string) =>
    pulls?.filter(pull => pull.keys.includes(key)) ?? [];

  // The description is written last, so with this run's key in it, an earlier try has done everything.
  const done = withKey(keys.run).find(pull => pull.state !== 'closed');
  if (done) return report(done, `is already ${done.state}`);
  const merged = withKey(keys.patch).find(pull => pull.state === 'merged');
  if (merged && (await remote.isInBaseBranch()))
    return report(merged, 'is already merged');

  const plan = planChange(change, { branches, pulls });
  const tree = await remote.buildTree();
  const isPushed = plan.present?.checksum === toChecksum(tree, [baseCommit]);
  assertAnnounced(change, plan, isPushed);
  const commit = await remote.commit(tree, plan);
  const { replacesCommit } = change;
  const correctsMetadata =
    replacesCommit !== undefined &&
    replacesCommit === plan.present?.ownCommit &&
    !(await remote.haveSameMetadata(commit, replacesCommit));
  // A needless push would run CI again, and dismiss reviews.
  if (!isPushed || correctsMetadata) await remote.push(commit, plan);
  if (!forge)
    return { message: `Pushed the branch ${plan.branch} to ${repository}` };

  const open = pulls?.find(pull => pull === plan.pull);
  const { title, description, isKept } = buildText(change, open);
  if (!open)
    return report(
      await forge.open(plan.branch, baseBranch, title, description),
      'was opened',
    );
  await forge.update(open, title, description);
  return report(
    open,
    isKept
      ? 'was updated. Somebody had edited its title or description, so their text was kept'
      : 'was updated',
  );
}

/** The step after the gate, and the only one that writes to the Git server. It is safe to kill and repeat. */
export async function openPullRequest(environment: Environment): Promise<void> {
  const writeResult = (ok: boolean, outcome: Outcome) =>
    writeOutput(environment, 'result.json', {
      done: [{ id: ACTION_ID, ok, ...outcome }],
    });
  try {
    const change = await readApprovedChange(environment);
    if (!change) {
      await writeOutput(environment, 'result.json', { done: [] });
      return;
    }
    // This stays if the step is stopped.
    await writeResult(false, {
      message: `The step was stopped after the approval, so a pull request may exist. Check ${change.repository}`,
    });
    const minutes = Number(environment.RETRY_MINUTES ?? DEFAULT_MINUTES);
    const outcome = await keepTrying(minutes, () =>
      publish(environment, change),
    );
    await writeResult(true, outcome);
    reportProgress(outcome.message);
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    // The backend keeps the end of a longer message, but the cause is at the start.
    await writeResult(false, { message: message.slice(0, 1024) });
    throw error;
  }
}
