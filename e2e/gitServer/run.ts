/** `npm run test:git-server`: takes one pull request through its states on a real Git server. */
import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
// eslint-disable-next-line @backstage/no-forbidden-package-imports -- it tests the real tracker, which the plugin doesn't export
import {
  createTracker,
  type Tracker,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/pullRequests/__testUtils__/createTracker';
import type { PullRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { connect } from '../../packages/change-steps/src/pullRequest/connect';
import { readOptions } from './readOptions';
import { runSteps, type TestContext } from './runSteps';
import { ScratchRepository } from './ScratchRepository';

const MAX_TRIES = 30;
const RETRY_INTERVAL_MS = 4_000;

function fail(error: unknown): void {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}

/** Git servers find conflicts in the background. */
async function retry<T>(
  signal: AbortSignal,
  work: () => Promise<T>,
): Promise<T> {
  for (let tries = 1; ; tries++) {
    signal.throwIfAborted();
    try {
      return await work();
    } catch (error) {
      if (tries === MAX_TRIES) throw error;
      await sleep(RETRY_INTERVAL_MS);
    }
  }
}

async function followPullRequest(
  context: TestContext,
  tracker: Tracker,
): Promise<void> {
  const { scratch, signal } = context;
  const waitForState = (state: PullRequest['state']) =>
    retry(signal, async () => {
      await tracker.pollAfter(15);
      // The CI result may be read in a later round than the state.
      const pull = await tracker.pollAfter(5);
      assert(
        pull?.state === state,
        `Expected the state ${state}, but the tracker has ${JSON.stringify(
          pull,
        )}`,
      );
      console.log(`The tracker shows it as ${state}`);
      if (pull.problem) console.log(`Warning of the tracker: ${pull.problem}`);
      return pull;
    });

  await scratch.createBaseBranch();
  const url = await runSteps(context, `echo first > ${scratch.file}`);
  await tracker.report(url);
  const { number } = await waitForState('open');

  await scratch.commitToBase('conflict\n');
  await waitForState('conflicting');
  const updated = await runSteps(context, `echo second > ${scratch.file}`);
  assert.equal(updated, url, 'The second run opened another pull request.');
  await tracker.report(url);
  await waitForState('open');

  await scratch.setState(number, 'closed');
  await waitForState('closed');
  await scratch.setState(number, 'open');
  await retry(signal, () => scratch.merge(number));
  // Closed pull requests are read once a day.
  await tracker.pollAfter(24 * 60);
  await waitForState('merged');
  assert.equal(await scratch.readFromBase(), 'second');
}

async function main(): Promise<void> {
  const options = readOptions(process.argv.slice(2), process.env);
  const { repository, environment } = options;
  const stop = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM'])
    process.on(name, () => stop.abort(new Error('The test was stopped.')));
  const tracker = createTracker({
    provider: options.providerName,
    repository,
    apiUrl: options.repositoryApiUrl.replace(
      /\/(repos\/[^/]+|projects)\/[^/]+$/,
      '',
    ),
    token: options.trackerToken,
  });
  const folder = await mkdtemp(join(tmpdir(), 'git-server-test-'));
  try {
    const { git } = await connect(
      { ...environment, WORK_DIR: folder },
      repository,
    );
    const scratch = new ScratchRepository(git, options);
    console.log(`Using branches below ${scratch.prefix} in ${repository}`);
    const context = { options, scratch, folder, signal: stop.signal };
    await followPullRequest(context, tracker).catch(fail);
    await scratch.cleanUp().catch(error => {
      throw new Error(
        `Failed to clean up. Delete any branches below ${scratch.prefix}, and close their pull request. ${error.message}`,
      );
    });
    console.log(
      `Cleaned up. The test ${process.exitCode ? 'failed' : 'passed'}.`,
    );
  } finally {
    await tracker.stop();
    await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

main().catch(fail);
