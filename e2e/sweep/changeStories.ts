import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Admin } from './Admin';
import { CHANGES, type Change, type Situation } from './changes';
import { NEIGHBOR } from './namespaces';
import type { People } from './People';
import { ACT, approval, aRefund, GATE, PROPOSE, type Story } from './stories';

/** The policy `no-bonus` denies it. The daily limit has room for one, so counting it again would hold it. */
const aBonus = (run: string) => aRefund(run, 'bonus');

/** Ends with an approval that no client has received. The team rule approves the request `auto`. */
async function obtainApproval(people: People, run: string): Promise<void> {
  await people.ask(run, [{ ...aBonus(run), use: undefined }], {
    mode: run === 'auto' ? 'PolicyThenManual' : 'Manual',
  });
  if (run !== 'auto') await people.vote(approval(run, 'grace'));
  await people.finish(run);
}

/** The clients of `held` keep polling, so they see what a fault leaves half done. */
async function makeChange(
  { effects = [], make }: Change,
  {
    people,
    admin,
    held = [],
  }: { people: People; admin: Admin; held?: string[] },
): Promise<void> {
  await people.wait(0.1);
  people.backUp();
  let isOver = false;
  const poll = async (run: string) => {
    for (await people.wait(0.3); !isOver; await people.wait(1))
      await people.readAnswer(run);
  };
  await Promise.all([
    admin
      .change(effects, () => make(admin, people))
      .then(() => (isOver = true)),
    ...held.map(poll),
  ]);
}

const getEnding = ({ effects = [] }: Change, otherwise: string): string =>
  effects.includes('endsRuns') ? 'Stopped' : otherwise;

const SITUATIONS: Record<
  Situation,
  (change: Change) => Partial<Story> & Pick<Story, 'play' | 'expected'>
> = {
  waiting: change => ({
    script:
      "A run has one of the two approvals that its pipeline's floor requires, and gets the other after the change",
    pipeline: 'agent',
    approvals: 2,
    async play(people, _, admin) {
      const runs = ['run', NEIGHBOR];
      await admin.applyPipeline({
        [ANNOTATIONS.approvalFloor]: '{"mode":"Manual","requiredApprovals":2}',
      });
      await people.launch('run');
      await people.launch(NEIGHBOR, { mode: 'Manual', requiredApprovals: 2 });
      for (const run of runs) await people.vote(approval(run, 'grace'));
      await makeChange(change, { people, admin });
      await people.wait(1);
      for (const run of runs) await people.vote(approval(run, 'linus'));
      await Promise.all(runs.map(run => people.finish(run)));
    },
    expected: {
      run: getEnding(change, 'Completed bonus'),
      [NEIGHBOR]: 'Completed bonus',
    },
  }),

  stopped: change => ({
    script:
      "A stop holds a person's approval and an auto-approval, and is released after the change",
    pipeline: 'approvals',
    autoApprovals: 1,
    removable: [NEIGHBOR],
    async play(people, _, admin) {
      const held = ['run', 'auto'];
      await people.savePolicy('team-rule');
      await people.wait(1);
      await Promise.all(
        [...held, NEIGHBOR].map(run => obtainApproval(people, run)),
      );
      const release = await people.stop('approvals');
      await makeChange(change, { people, admin, held });
      await people.readAnswer(NEIGHBOR);
      await release();
      for (const run of held) await people.readAnswer(run);
    },
    expected: { run: 'Completed', auto: 'Completed', [NEIGHBOR]: 'Completed' },
  }),

  denied: change => ({
    script:
      'A policy that was saved under a stop denies an approval, and still holds it after the release',
    removable: [NEIGHBOR],
    pipeline: 'approvals',
    async play(people, _, admin) {
      await Promise.all(
        ['run', NEIGHBOR].map(run => obtainApproval(people, run)),
      );
      const release = await people.stop('approvals');
      await people.savePolicy('no-bonus');
      await release();
      await makeChange(change, { people, admin, held: ['run'] });
      await people.readAnswer('run');
    },
    expected: { run: 'Completed', [NEIGHBOR]: 'Completed' },
  }),

  finished: change => ({
    script:
      'A launch, an approved request and a revoked one have ended, and their clients repeat their calls after the change',
    pipeline: 'approvals',
    removable: ['run', 'approved', 'revoked'],
    async play(people, _, admin) {
      const requests = ['approved', 'revoked'];
      await people.launch('run');
      await people.vote(approval('run', 'grace'));
      await people.finish('run');
      await obtainApproval(people, 'revoked');
      const release = await people.stop('approvals');
      await people.revoke(['revoked'], 'selected');
      await release();
      await people.wait(1);
      await obtainApproval(people, 'approved');
      for (const run of requests) await people.readAnswer(run);
      await makeChange(change, { people, admin, held: requests });
      // No fault strikes from here on, so the clients know of a restore.
      await people.wait(1);
      for (const run of ['run', ...requests]) await people.repeat(run);
      for (const run of requests) await people.readAnswer(run);
    },
    expected: {
      run: 'Completed bonus',
      approved: 'Completed',
      revoked: 'Completed',
    },
  }),

  paused: change => ({
    script:
      'A run waits for Continue after an unknown outcome, and gets it after the change',
    pipeline: 'agent',
    propose: run => [aRefund(run), aBonus(run)],
    unclearAction: 'refund',
    removable: [NEIGHBOR],
    async play(people, _, admin) {
      await obtainApproval(people, NEIGHBOR);
      await people.launch('run');
      await people.vote(approval('run', 'grace'));
      await people.untilPaused('run');
      await makeChange(change, { people, admin });
      await people.finish('run');
    },
    expected: { run: 'Completed refund bonus', [NEIGHBOR]: 'Completed' },
  }),

  connected: change => ({
    script:
      'A launched run in a connected namespace has one of two approvals, and gets what it lacks after the change',
    pipeline: 'agent',
    isConnected: true,
    approvals: 2,
    tasks: [{ name: 'plan' }, { ...GATE, after: ['plan'] }, ACT],
    async play(people, _, admin) {
      await people.launch('run');
      await people.vote(approval('run', 'grace'));
      await makeChange(change, { people, admin });
      await people.vote(approval('run', 'linus'));
      await people.wait(2);
      if (change.effects?.includes('asksAgain'))
        await people.vote({ ...approval('run', 'grace'), comment: 'Again' });
      await people.finish('run');
    },
    expected: { run: 'Completed' },
  }),

  pattern: change => ({
    ...SITUATIONS.connected(change),
    script:
      "A pattern connects a namespace whose owner approves. A run there has one of two approvals when the Namespace's label and owner change",
    hasPattern: true,
  }),

  timed: change => ({
    script:
      'A launched run waits in a connected namespace, at a gate that Argo would continue',
    pipeline: 'agent',
    isConnected: true,
    hasTimedGate: true,
    tasks: [{ name: 'plan' }, { ...GATE, after: ['plan'] }, ACT],
    async play(people, _, admin) {
      await people.launch('run');
      await people.untilOpen('run');
      await makeChange(change, { people, admin });
      await people.vote(approval('run', 'grace'));
      await people.finish('run');
    },
    expected: { run: getEnding(change, 'Completed') },
  }),
};

const DEFAULT_SITUATIONS: Situation[] = ['waiting', 'stopped', 'denied'];

/** Each change in each of its situations. */
export const CHANGE_STORIES: Story[] = CHANGES.flatMap(change =>
  (change.situations ?? DEFAULT_SITUATIONS).map(situation => ({
    name: `admin-${change.name}-${situation}`,
    hasAdmin: true,
    tasks: [PROPOSE, GATE],
    propose: (run: string) => [aBonus(run)],
    ...SITUATIONS[situation](change),
  })),
);
