import type { Task } from './backend';
import type { People } from './People';
import { approval, GATE, type Story } from './stories';

const BUILD: Task = { name: 'build' };
const DEPLOY: Task = { name: 'deploy', after: ['build'], isSlow: true };
const VERIFY: Task = { name: 'verify', after: ['deploy'] };

const JOB = {
  pipeline: 'agent',
  isConnected: true,
  tasks: [BUILD, DEPLOY, VERIFY],
};

const atStart = (by: string, attempt = 1, run = 'run') => ({
  ...approval(run, by, 'start'),
  attempt,
  comment: `Attempt ${attempt}`,
});

/** Returns false if the retry is refused. */
async function retryAfterFailure(people: People): Promise<boolean> {
  await people.finish('run');
  await people.wait(1);
  people.backUp();
  return people.retry('run');
}

async function rejectAndStop(people: People, attempt: number): Promise<void> {
  await people.vote({
    ...atStart('grace', attempt, 'rejected'),
    decision: 'reject',
  });
  await people.stopRun('stopped');
}

/** A launched run in a connected namespace waits at a start gate, or is retried. Its deploy fails in the first attempt. */
export const JOB_STORIES: Story[] = [
  {
    ...JOB,
    name: 'job-retry',
    job: { gatedAttempts: [] },
    async play(people) {
      await people.launch('run');
      people.backUp();
      if (await retryAfterFailure(people)) await people.finish('run', 2);
    },
    expected: { run: 'Completed' },
  },
  {
    ...JOB,
    name: 'job-approved',
    job: { hasStartRule: true, gatedAttempts: [1, 2] },
    async play(people) {
      await people.launch('run');
      await people.untilOpen('run', 'start');
      people.backUp();
      await people.vote(atStart('grace'));
      if (!(await retryAfterFailure(people))) return;
      await people.vote(atStart('linus', 2));
      await people.finish('run', 2);
    },
    expected: { run: 'Completed' },
  },
  {
    ...JOB,
    name: 'job-calls',
    calls: 'refund',
    job: { hasStartRule: true, gatedAttempts: [1, 2] },
    async play(people) {
      const release = await people.stop('refund');
      const launched = people.launch('run');
      await people.wait(2);
      await release();
      await launched;
      await people.vote(atStart('grace'));
      if (!(await retryAfterFailure(people))) return;
      await people.vote(atStart('linus', 2));
      await people.finish('run', 2);
    },
    expected: { run: 'Completed' },
  },
  {
    ...JOB,
    name: 'job-refused',
    script:
      'One run is rejected at its start gate, and another is stopped there',
    job: { hasStartRule: true, gatedAttempts: [1] },
    async play(people) {
      const runs = ['rejected', 'stopped'];
      for (const run of runs) await people.launch(run);
      for (const run of runs) await people.untilOpen(run, 'start');
      people.backUp();
      await rejectAndStop(people, 1);
      const accepted = await Promise.all(
        runs.map(async run => {
          await people.finish(run);
          return people.retry(run, { tries: 1 });
        }),
      );
      // Retry is refused, but Run again in its place isn't.
      if (accepted.includes(false)) return;
      await rejectAndStop(people, 2);
      for (const run of runs) await people.finish(run, 2);
    },
    expected: { rejected: 'Failed', stopped: 'Stopped' },
  },
  {
    ...JOB,
    name: 'job-new-approvers',
    script:
      'A run fails after its own gate. The approvers change while its retry has one of two approvals',
    job: { gatedAttempts: [2] },
    approvals: 2,
    tasks: [
      BUILD,
      { ...GATE, after: ['build'] },
      { ...DEPLOY, after: ['gate'] },
      VERIFY,
    ],
    async play(people, _, admin) {
      await people.launch('run');
      await people.vote(approval('run', 'grace'));
      await people.vote(approval('run', 'linus'));
      if (!(await retryAfterFailure(people))) return;
      await people.vote(atStart('grace', 2));
      await admin.change(['asksAgain'], () =>
        admin.setConnection({
          approvers: ['user:default/grace', 'user:default/linus'],
        }),
      );
      await people.vote(atStart('linus', 2));
      await people.wait(2);
      await people.vote({ ...atStart('grace', 2), comment: 'Again' });
      await people.finish('run', 2);
    },
    expected: { run: 'Completed' },
  },
  {
    ...JOB,
    name: 'job-rule-removed',
    script:
      'The rule is removed while a run waits at its start gate. It is approved and fails, and its retry is rejected',
    job: { hasStartRule: true, gatedAttempts: [1, 2], losesStartRule: true },
    async play(people, _, admin) {
      await people.launch('run');
      await people.untilOpen('run', 'start');
      people.backUp();
      await admin.change([], () => admin.setConnection({ approvalRules: [] }));
      await people.vote(atStart('grace'));
      if (!(await retryAfterFailure(people))) return;
      await people.vote({ ...atStart('linus', 2), decision: 'reject' });
      await people.finish('run', 2);
    },
    expected: { run: 'Failed' },
  },
];
