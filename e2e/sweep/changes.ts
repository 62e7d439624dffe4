import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Admin } from './Admin';
import { TEST_KEY } from './backend';
import { aPlatformPolicy, APPROVERS, NEW_OWNER } from './backstage';
import type { Effect } from './events';
import type { People } from './People';

/** `changeStories.ts` says what waits in each. */
export type Situation =
  | 'waiting'
  | 'stopped'
  | 'denied'
  | 'finished'
  | 'paused'
  | 'timed'
  | 'connected'
  | 'pattern';

/** Something that an administrator does while runs wait, or approvals are held. */
export interface Change {
  name: string;
  /** Each gives one story. Default: `waiting`, `stopped` and `denied`. */
  situations?: Situation[];
  /** What the guides promise. The checker requires these, and allows no others. */
  effects?: Effect[];
  make(admin: Admin, people: People): Promise<unknown>;
}

export const CHANGES: Change[] = [
  {
    name: 'change-pipeline',
    make: admin =>
      admin.applyPipeline({
        [ANNOTATIONS.approvalFloor]: '{"requiredApprovals":1}',
      }),
  },
  {
    name: 'hand-over',
    situations: ['waiting', 'stopped'],
    make: admin =>
      admin.applyPipeline({ [ANNOTATIONS.owner]: 'group:default/finance' }),
  },
  {
    name: 'remove-pipeline',
    situations: ['waiting', 'stopped'],
    effects: ['endsRuns', 'keepsHeld'],
    make: admin => admin.removePipeline(),
  },
  {
    name: 'recreate-pipeline',
    situations: ['stopped', 'denied'],
    effects: ['endsRuns', 'keepsHeld'],
    async make(admin, people) {
      await admin.removePipeline();
      await people.wait(0.5);
      await admin.applyPipeline();
    },
  },
  {
    name: 'remove-environment',
    situations: ['waiting', 'stopped'],
    effects: ['endsRuns', 'keepsHeld', 'deletesWorkloads'],
    make: admin => admin.removeEnvironment(),
  },
  {
    name: 'recreate-environment',
    situations: ['denied'],
    effects: ['endsRuns', 'keepsHeld', 'deletesWorkloads'],
    async make(admin, people) {
      await admin.removeEnvironment();
      await people.wait(0.5);
      await admin.createEnvironment();
    },
  },
  {
    name: 'looser-config',
    situations: ['waiting', 'denied'],
    make: admin =>
      admin.restart({
        policy: aPlatformPolicy({ verdict: 'allow', reasons: [] }),
        config: { approvalFloor: { allowSelfApproval: true } },
      }),
  },
  {
    name: 'stricter-config',
    situations: ['stopped'],
    effects: ['asksPeople'],
    make: admin =>
      admin.restart({
        policy: aPlatformPolicy({ teamsMayOverrule: undefined }),
        config: { approvalFloor: { requiredApprovals: 2 } },
      }),
  },
  {
    name: 'stricter-policy',
    situations: ['stopped'],
    effects: ['asksPeople'],
    make: (_, people) => people.savePolicy('review'),
  },
  {
    name: 'revoke-all',
    situations: ['stopped'],
    make: (_, people) => people.revoke(['run', 'auto'], 'notReceived'),
  },
  {
    name: 'cleanup',
    situations: ['finished', 'paused', 'stopped', 'denied'],
    effects: ['cleansUp'],
    async make(admin, people) {
      await admin.restart({ config: { cleanup: { after: { seconds: 1 } } } });
      await people.wait(2);
      await people.untilRemoved();
    },
  },
  {
    name: 'rotate-key',
    situations: ['waiting', 'stopped', 'finished'],
    async make(admin, people) {
      const key = 'the next key, which is long enough too';
      const integrity = { key, retiredKeys: [{ key: TEST_KEY }] };
      await admin.restart({ config: { integrity } });
      await people.wait(2);
    },
  },
  {
    name: 'change-approvers',
    situations: ['connected'],
    effects: ['asksAgain'],
    make: admin =>
      admin.setConnection({
        approvers: ['user:default/grace', 'user:default/linus'],
      }),
  },
  {
    name: 'reconnect',
    situations: ['connected'],
    async make(admin) {
      await admin.setConnection(undefined);
      await admin.setConnection({});
    },
  },
  {
    name: 'relabel',
    situations: ['pattern'],
    effects: ['asksAgain'],
    async make(admin) {
      await admin.setNamespaceOwner(undefined);
      await admin.setNamespaceOwner(APPROVERS);
      await admin.setNamespaceOwner(NEW_OWNER);
    },
  },
  {
    name: 'stop',
    situations: ['timed'],
    effects: ['endsRuns'],
    async make(_, people) {
      const release = await people.stop('agent');
      await people.finish('run');
      await release();
    },
  },
];
