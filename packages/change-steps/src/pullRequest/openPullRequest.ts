import { setTimeout as sleep } from 'node:timers/promises';
import { type Environment, reportProgress } from '../environment';
import { writeOutput } from '../files';
import { Git } from '../git/Git';
import { StepError } from '../StepError';
import {
  ACTION_ID,
  type ApprovedChange,
  readApprovedChange,
} from './ApprovedChange';
import { buildText } from './description';
import { Forge } from './Forge';
import { Conflict } from './ForgeApi';
import { findEarlier, parseKeys } from './identity';
import type { PullRequest } from './providers';
import { Remote } from './Remote';

const MAX_TRIES = 3;

interface Outcome {
  message: string;
  url?: string;
}

async function pushBranch(
  change: ApprovedChange,
  remote: Remote,
): Promise<Outcome> {
  await remote.fetchBase();
  const present = findEarlier(change, await remote.fetchBranches());
  const branch = present?.branch ?? change.newBranch;
  await remote.push(branch, present);
  return { message: `Pushed the branch ${branch} to ${change.repository}` };
}

async function publish(
  change: ApprovedChange,
  remote: Remote,
  forge: Forge,
): Promise<Outcome> {
  const { keys, baseBranch } = change;
  const pulls = await forge.list();
  const withKey = (key: string) =>
    pulls.filter(pull => parseKeys(pull.description).includes(key));
  const report = ({ number, url }: PullRequest, state: string): Outcome => ({
    message: `Pull request ${number} ${state}`,
    url,
  });

  // The description is written last, so with this run's key in it, an earlier try has done everything.
  const [done] = withKey(keys.run).filter(pull => pull.state !== 'closed');
  if (done) return report(done, `is already ${done.state}`);

  const open = findEarlier(
    change,
    pulls.filter(pull => pull.state === 'open'),
  );
  await remote.fetchBase();
  const merged = withKey(keys.patch).find(pull => pull.state === 'merged');
  if (merged && (await remote.isInBaseBranch()))
    return report(merged, 'is already merged');
  const [ended] = withKey(keys.workload);
  if (ended && !open) {
    throw new StepError(
      `This workload's pull request was ${ended.state}: ${ended.url}. To open another one, launch a new workload.`,
    );
  }

  const branch = open?.branch ?? change.newBranch;
  const branches = await remote.fetchBranches();
  await remote.push(
    branch,
    branches.find(one => one.branch === branch),
  );
  const { title, description, isKept } = buildText(change, open);
  if (!open)
    return report(
      await forge.open(branch, baseBranch, title, description),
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

async function carryOut(
  environment: Environment,
  change: ApprovedChange,
): Promise<Outcome> {
  const { repository } = change;
  // First, because it checks the list of allowed repositories.
  const remote = new Remote(await Git.init(environment, repository), change);
  const forge = Forge.create(environment, repository);
  reportProgress(forge ? 'Opening the pull request' : 'Pushing the branch');
  if (await forge?.isArchived()) {
    throw new StepError(
      `${repository} is archived. Unarchive it, then run the workload again.`,
    );
  }
  for (let tries = 1; ; tries++) {
    try {
      return await (forge
        ? publish(change, remote, forge)
        : pushBranch(change, remote));
    } catch (error) {
      if (!(error instanceof Conflict) || tries === MAX_TRIES) throw error;
      await sleep(tries * 2000);
    }
  }
}

/** The step after the gate, and the only one whose token can write. It is safe to kill and repeat. */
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
    const outcome = await carryOut(environment, change);
    await writeResult(true, outcome);
    reportProgress(outcome.message);
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    // The backend keeps the end of a longer message, but the cause is at the start.
    await writeResult(false, { message: message.slice(0, 1024) });
    throw error;
  }
}
