import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Admin } from './Admin';
import type { Task } from './backend';
import { REFUND, RUN_TEMPLATE } from './backstage';
import type { People } from './People';
import { DAILY_LIMIT } from './policies';
import type { Team } from './Team';
import type { Variant } from './variants';

export interface Story {
  name: string;
  /** What people do. If set, faults strike only at the turning points. */
  script?: string;
  /** The only pipeline that it uses. If set, faults stop this one instead of everything. */
  pipeline?: string;
  /** Its slow step calls this template with `templateRef`, and faults stop that one instead. */
  calls?: string;
  /** The namespace is a connected one, in which a team starts its own Workflows. */
  isConnected?: boolean;
  /** A pattern connects it, instead of an entry of its own. */
  hasPattern?: boolean;
  /** The team retries its run in Argo. Notifications are calls too, and the checker sees them. */
  hasRetry?: boolean;
  /** The connection becomes read-only, and writable again. Here too, the checker sees notifications. */
  hasReadOnlyTime?: boolean;
  /** An operator repeats the team's runs, and Argo keeps their pods. The first slow step takes one turn. */
  hasOperators?: boolean;
  /** Backstage launches the runs in that namespace, and Argo keeps their pods. */
  job?: {
    /** A `beforeStart` rule matches them. */
    hasStartRule?: boolean;
    /** The attempts that need an approval at their start gate. */
    gatedAttempts: number[];
    /** An administrator removes that rule before the retry. */
    losesStartRule?: boolean;
  };
  /** Set if a job story is played to compare its gates, with or without an event that changes no value. */
  variant?: Variant;
  /** The gate has a `duration`, which outlasts the story. */
  hasTimedGate?: boolean;
  /** The backend has a provisioner and a second namespace, and faults strike only during the administrator's change. */
  hasAdmin?: boolean;
  /** This action runs, but its reply is lost. */
  unclearAction?: string;
  /** No gate may open, and a run that fails must say this. */
  proposalError?: string;
  /** The steps and gates of the pipeline. A request has only a gate. */
  tasks: Task[];
  propose?(run: string): ProposedAction[];
  /** How many people must approve at each gate. Default: 1. */
  approvals?: number;
  /** How many runs the team rule may approve in a day. Default: none. */
  autoApprovals?: number;
  /** How many runs may be under way at a time. */
  concurrency?: number;
  play(people: People, team: Team, admin: Admin): Promise<unknown>;
  /** Without a fault: the end of each run, and the actions that it has executed. */
  expected: Record<string, string>;
  /** The runs that a cleanup must remove. */
  removable?: string[];
  /** The end of a run that people want to stop, if a fault delays them. */
  ifStoppedTooLate?: string;
}

const AMOUNT = 60;
export const PROPOSE: Task = { name: 'propose', proposes: true };
export const GATE: Task = { name: 'gate', after: ['propose'], gate: true };
export const ACT: Task = { name: 'act', after: ['gate'] };
const TARGETS = ['a', 'b', 'c', 'd', 'e', 'f'];

/** The stand-in for the scaffolder records the `key`. */
export const aRefund = (run: string, id = 'refund'): ProposedAction => ({
  id,
  title: `Refund for ${run}`,
  use: REFUND,
  parameters: { key: `${run}/${id}`, amount: AMOUNT, currency: 'EUR' },
});

const aDatabase = (run: string): ProposedAction => ({
  id: 'database',
  title: `Database for ${run}`,
  use: RUN_TEMPLATE,
  parameters: {
    templateRef: 'template:default/database',
    values: { key: `${run}/database` },
  },
});

export const approval = (run: string, by: string, gate = 'gate') => ({
  run,
  gate,
  by,
  decision: 'approve',
});

/** The run fails after the decision. Its team retries it, whether the backend has seen that or not. */
const aRetryStory = (name: string, decision: string, env: string): Story => ({
  name,
  isConnected: true,
  hasRetry: true,
  tasks: [
    { name: 'plan' },
    { ...GATE, after: ['plan'] },
    { ...ACT, isSlow: true, ignoresFailure: true },
  ],
  async play(people, team) {
    team.submit('run', 'staging');
    await people.untilOpen('run');
    people.backUp();
    await people.vote({ ...approval('run', 'grace'), decision });
    while (!team.hasEnded('run')) await people.wait(1);
    await people.wait(1);
    people.backUp();
    team.retry('run', env);
    await people.finish('run', 2);
  },
  expected: { run: 'Completed' },
});

/** Each story begins with a backup of the empty database, and takes at most two more. */
export const STORIES: Story[] = [
  {
    name: 'two-approvers',
    tasks: [PROPOSE, GATE, ACT],
    propose: run => [aRefund(run)],
    approvals: 2,
    async play(people) {
      await people.launch('run', { requiredApprovals: 2 });
      await people.vote(approval('run', 'grace'));
      await people.wait(2);
      people.backUp();
      await people.vote(approval('run', 'linus'));
      await people.wait(0.5);
      people.backUp();
      await people.finish('run');
    },
    expected: { run: 'Completed refund' },
  },
  {
    name: 'template',
    tasks: [PROPOSE, GATE],
    async play(people) {
      const id = await people.ask('request', [aDatabase('request')]);
      const answered = people.awaitAnswer('request', id);
      await people.untilOpen('request');
      people.backUp();
      await people.vote(approval('request', 'grace'));
      await people.wait(0.5);
      people.backUp();
      await Promise.all([answered, people.finish('request')]);
    },
    expected: { request: 'Completed database' },
  },
  {
    name: 'parallel-gates',
    tasks: [
      PROPOSE,
      { ...GATE, name: 'legal' },
      { ...GATE, name: 'finance' },
      { ...ACT, after: ['legal', 'finance'] },
    ],
    propose: run => [aRefund(run), aRefund(run, 'bonus')],
    async play(people) {
      await people.launch('run');
      await people.vote({
        ...approval('run', 'grace', 'legal'),
        excluded: ['bonus'],
      });
      await people.wait(1);
      people.backUp();
      await people.vote(approval('run', 'linus', 'finance'));
      await people.wait(0.5);
      people.backUp();
      await people.finish('run');
    },
    expected: { run: 'Completed refund' },
  },
  {
    name: 'daily-limit',
    tasks: [PROPOSE, GATE],
    propose: run => [aRefund(run)],
    autoApprovals: Math.floor(DAILY_LIMIT / AMOUNT),
    async play(people) {
      await people.savePolicy('team-rule');
      await people.wait(1);
      people.backUp();
      // Both gates open at the same moment, and the limit has room for one.
      const runs = ['first', 'second'];
      await Promise.all(
        runs.map(run => people.launch(run, { mode: 'PolicyThenManual' })),
      );
      await people.wait(0.5);
      people.backUp();
      await Promise.all(
        runs.map(async run => {
          await people.vote({ ...approval(run, 'grace'), decision: 'reject' });
          await people.finish(run);
        }),
      );
    },
    expected: { first: 'Completed refund', second: 'Failed' },
  },
  {
    name: 'batch',
    tasks: [{ name: 'change', isSlow: true }],
    concurrency: 5,
    async play(people) {
      await people.launchBatch(TARGETS);
      await people.wait(1);
      people.backUp();
      await Promise.all(TARGETS.map(run => people.finish(run)));
    },
    expected: Object.fromEntries(TARGETS.map(run => [run, 'Completed'])),
  },
  {
    name: 'stop',
    tasks: [PROPOSE, GATE],
    propose: run => [aRefund(run)],
    async play(people) {
      // The client runs this action itself, so only `mayProceed` can hold it back.
      const id = await people.ask('unused', [
        { id: 'logs', title: 'Delete the logs' },
      ]);
      await people.launch('waiting');
      await people.vote(approval('unused', 'grace'));
      await people.wait(1);
      const release = await people.stop();
      people.backUp();
      const answered = people.awaitAnswer('unused', id);
      // Both are refused until the release.
      const later = [
        people.launch('late'),
        people.vote(approval('waiting', 'grace')),
      ];
      await people.wait(1.5);
      await release();
      await Promise.all(later);
      people.backUp();
      await people.vote({ ...approval('late', 'grace'), decision: 'reject' });
      await Promise.all([
        answered,
        people.finish('waiting'),
        people.finish('late'),
      ]);
    },
    expected: {
      unused: 'Completed',
      waiting: 'Completed refund',
      late: 'Failed',
    },
  },
  {
    name: 'invalid-proposal',
    tasks: [PROPOSE, GATE, ACT],
    propose: run => [{ ...aRefund(run), confidence: 90 }],
    proposalError: 'actions[0].confidence',
    async play(people) {
      await people.launch('run');
      people.backUp();
      await people.finish('run');
    },
    expected: { run: 'Failed' },
  },
  {
    name: 'outside',
    isConnected: true,
    tasks: [{ name: 'plan' }, { ...GATE, after: ['plan'] }, ACT],
    async play(people, team) {
      const runs = Object.keys(this.expected);
      runs.forEach(run => team.submit(run));
      // `argo resume` comes right after a vote, or between a sealed outcome and its write.
      team.resumeWhen(
        'raced-vote',
        ({ decisions = [] }) => decisions.length > 0,
      );
      for (const run of ['raced-approval', 'raced-rejection'])
        team.resumeWhen(run, ({ resolution }) => resolution !== undefined);
      await people.untilOpen('approved');
      people.backUp();
      for (const run of runs) {
        const decision = run.includes('reject') ? 'reject' : 'approve';
        await people.vote({ ...approval(run, 'grace'), decision });
      }
      await Promise.all(runs.map(run => people.finish(run)));
    },
    expected: {
      approved: 'Completed',
      rejected: 'Failed',
      'raced-vote': 'Completed',
      'raced-approval': 'Completed',
      'raced-rejection': 'Completed',
    },
  },
  aRetryStory('retry-approved', 'approve', 'production'),
  aRetryStory('retry-rejected', 'reject', 'staging'),
  {
    name: 'read-only',
    isConnected: true,
    hasReadOnlyTime: true,
    tasks: [
      { name: 'gate', gate: true },
      { ...ACT, isSlow: true },
    ],
    async play(people, team, admin) {
      team.submit('left-open');
      await people.untilOpen('left-open');
      await admin.restartAfter(world => world.setReadOnly());
      people.backUp();
      for (const run of ['paused', 'approved', 'raced']) team.submit(run);
      await people.untilCaughtUp();
      team.resume('left-open');
      team.resume('paused', 'unpaused');
      await people.untilCaughtUp();
      people.backUp();
      // The connection is writable, but no backend has recorded the gate.
      await admin.restartAfter(world => {
        world.setConnection({});
        team.resume('raced');
      });
      await people.vote(approval('approved', 'grace'));
      team.finishSlowSteps();
      await Promise.all(
        Object.keys(this.expected).map(run => people.finish(run)),
      );
    },
    expected: {
      'left-open': 'Completed',
      paused: 'Completed',
      approved: 'Completed',
      raced: 'Completed',
    },
  },
];
