import { AUTHOR, OPERATOR } from './backstage';
import type { People } from './People';
import { ACT, approval, GATE, type Story } from './stories';
import type { Team } from './Team';

const REPAIR = {
  isConnected: true,
  hasOperators: true,
  tasks: [
    { name: 'build' },
    { name: 'deploy', after: ['build'], isSlow: true },
    { ...GATE, after: ['deploy'] },
    { ...ACT, isSlow: true },
  ],
};

/** The team's own run passes its gate, and is at its last step from then on. The operator may approve that one. */
async function startOwnRun(people: People, team: Team): Promise<void> {
  team.submit('own');
  await people.vote(approval('own', OPERATOR));
  await people.wait(1);
  people.backUp();
}

/** Both authors try to approve before somebody else does. Then a stop finds this run and the team's own at their last step. */
async function approveAndStop(
  people: People,
  team: Team,
  { run, attempt }: { run: string; attempt: number },
): Promise<void> {
  await people.wait(1);
  people.backUp();
  for (const by of [OPERATOR, AUTHOR, 'grace'])
    await people.vote({ ...approval(run, by), attempt });
  await people.untilCaughtUp();
  const release = await people.stop();
  await people.untilCaughtUp();
  await release();
  team.finishSlowSteps();
  await people.finish(run, attempt);
}

/** An operator starts an attempt of an outside run, and sends the request again until it has an answer. */
const aRepairStory = (
  story: Pick<Story, 'name' | 'script' | 'expected'>,
  started: { run: string; attempt: number },
  repair: (people: People) => Promise<unknown>,
): Story => ({
  ...REPAIR,
  ...story,
  async play(people, team) {
    if ('failed' in story.expected) team.submitFailing('failed');
    else team.addCronWorkflow('nightly');
    await startOwnRun(people, team);
    await repair(people);
    if (team.isRepaired) await approveAndStop(people, team, started);
    team.finishSlowSteps();
    await people.finish('own');
  },
});

export const REPAIR_STORIES: Story[] = [
  aRepairStory(
    {
      name: 'repair-run-now',
      script: 'An operator runs a CronWorkflow now',
      expected: { own: 'Completed', 'nightly-new': 'Stopped' },
    },
    { run: 'nightly-new', attempt: 1 },
    people => people.runNow('nightly'),
  ),
  aRepairStory(
    {
      name: 'repair-run-again',
      script: 'An operator runs a failed outside run again',
      expected: { own: 'Completed', failed: 'Failed', 'failed-new': 'Stopped' },
    },
    { run: 'failed-new', attempt: 1 },
    async people => {
      await people.finish('failed');
      return people.resubmit('failed');
    },
  ),
  aRepairStory(
    {
      name: 'repair-retry',
      script: 'An operator retries a failed outside run that has no template',
      expected: { own: 'Completed', failed: 'Stopped' },
    },
    { run: 'failed', attempt: 2 },
    async people => {
      await people.finish('failed');
      return people.retry('failed', { by: OPERATOR });
    },
  ),
];
