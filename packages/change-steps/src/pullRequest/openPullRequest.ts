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
import { readServerState } from './readServerState';
import { Remote } from './Remote';
import { shorten } from '../shorten';

const DEFAULT_MINUTES = 5;
const NOT_PUSHED = 'already has this commit, so nothing was pushed';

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
  const { branches, pulls } = await readServerState(
    environment,
    { git, forge },
    change,
  );
  const withKey = (key: string) =>
    pulls?.filter(pull => pull.keys.includes(key)) ?? [];

  // The description is written last, so with this run's key in it, an earlier try has done everything.
  const done = withKey(keys.run).find(pull => pull.state !== 'closed');
  if (done) return report(done, `is already ${done.state}`);
  const merged = [keys.patch, change.diffKey]
    .flatMap(withKey)
    .find(pull => pull.state === 'merged');
  if (merged && (await remote.isInBaseBranch()))
    return report(merged, 'is already merged');

  // A new branch gets the name that the gate showed.
  const { branch = '', prefixes } = change;
  const isNew =
    !change.pullRequest && prefixes.some(one => branch.startsWith(one));
  const newBranch = isNew ? branch : change.newBranch;
  const plan = planChange({ ...change, newBranch }, { branches, pulls });
  const tree = await remote.buildTree();
  const isPushed = plan.present?.checksum === toChecksum(tree, [baseCommit]);
  assertAnnounced(change, plan, isPushed);
  const commit = await remote.commit(tree, plan);
  const { replacesCommit } = change;
  const correctsMetadata =
    !(plan.isJoining && plan.pull) &&
    replacesCommit !== undefined &&
    replacesCommit === plan.present?.ownCommit &&
    !(await remote.haveSameMetadata(commit, replacesCommit));
  // A needless push would run CI again, and dismiss reviews.
  const needsPush = !isPushed || correctsMetadata;
  if (needsPush) await remote.push(commit, plan);
  if (!forge)
    return {
      message: needsPush
        ? `Pushed the branch ${plan.branch} to ${repository}`
        : `The branch ${plan.branch} of ${repository} ${NOT_PUSHED}`,
    };

  const open = pulls?.find(pull => pull === plan.pull);
  const { title, description, isKept } = buildText(
    change,
    open,
    open && plan.isShared,
  );
  if (!open)
    return report(
      await forge.open(plan.branch, baseBranch, title, description),
      'was opened',
    );
  await forge.update(open, title, description);
  const sentences = [
    needsPush ? 'was updated' : NOT_PUSHED,
    plan.isShared &&
      'It is shared with another component, and keeps its title and description',
    isKept &&
      !plan.isShared &&
      'Somebody had edited its title or description, so their text was kept',
  ];
  return report(open, sentences.filter(Boolean).join('. '));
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
    await writeResult(false, { message: shorten(message, 1024) });
    throw error;
  }
}
