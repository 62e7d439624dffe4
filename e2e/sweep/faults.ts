import type { Call } from './Network';
import { People } from './People';
import type { Replica } from './Replica';
import type { World } from './World';

export interface Fault {
  name: string;
  /** Default: before the call takes effect. */
  when?: 'after';
  /** The backup that it restores. It strikes only at later calls. */
  backup?: number;
  /** False if it makes no difference whether the fault comes before or after this call. The next call stands for it. */
  dependsOn(call: Call): boolean;
  /** Ends when the backend has had the time to recover. */
  strike(world: World, replica: Replica, callIndex: number): Promise<void>;
}

/** A leader's Lease lasts 15 seconds, and a candidate looks at it every 3. */
const TAKEOVER_MS = 18_000;

const isWrite = ({ kind }: Call) => kind === 'write';
const goesTo = ({ label }: Call, ...edges: string[]) =>
  edges.some(edge => label.startsWith(edge));

async function crash(world: World, replica: Replica): Promise<void> {
  replica.crash();
  world.record({ kind: 'interrupted', victim: replica.name });
  await world.sleep(1000);
  world.startReplica();
  await world.sleep(TAKEOVER_MS);
}

/** The watches deliver nothing for 3 seconds. Then one catches up, and the `last` one 3 seconds later. */
const staleCache = (last: 'workloads' | 'workflows'): Fault => ({
  name: `stale-${last}`,
  dependsOn: call => isWrite(call) && goesTo(call, 'cluster'),
  async strike(world, replica) {
    const { workloads, workflows, externalWorkflows } = replica.caches;
    const { isConnected, job } = world.story;
    const caches = {
      workloads,
      workflows: isConnected && !job ? externalWorkflows : workflows,
    };
    const first = last === 'workloads' ? 'workflows' : 'workloads';
    for (const release of [caches[first].hold(), caches[last].hold()]) {
      await world.sleep(3000);
      release();
    }
  },
});

/**
 * The replica freezes, and a second one takes over. Then the first one goes on where it was, and its calls in flight
 * take effect. At odd calls, it wakes up while the second is at work. At even calls, it wakes up much later.
 */
const takeover: Fault = {
  name: 'takeover',
  // The second replica can change anything but the bucket, and an open transaction locks it out.
  dependsOn: call =>
    call.kind === 'write' || (call.kind === 'read' && !goesTo(call, 'bucket')),
  async strike(world, replica, callIndex) {
    replica.pause();
    world.record({ kind: 'interrupted', victim: replica.name });
    world.startReplica();
    await world.sleep(TAKEOVER_MS + (callIndex % 2 ? -1000 : 12_000));
    replica.resume();
  },
};

/** As in the guide: stops the backend, restores the database, and starts the backend. */
const restore = (backup: number): Fault => ({
  name: `restore-${backup + 1}`,
  backup,
  dependsOn: call => isWrite(call) && !goesTo(call, 'database'),
  async strike(world, replica) {
    world.restore(backup);
    await crash(world, replica);
  },
});

/** A restore under the running backend, as in a failover to a database that lags. */
const failover = (backup: number): Fault => ({
  name: `failover-${backup + 1}`,
  backup,
  // This one also leaves out reads that could make a difference, except around the checks for a restore.
  dependsOn: call => isWrite(call) || goesTo(call, 'marker'),
  async strike(world) {
    world.restore(backup);
    await world.sleep(TAKEOVER_MS);
  },
});

/**
 * Another replica stores an emergency stop while the call is on its way. Only a read of the cluster can reveal it. If
 * that replica then stalls, no run is terminated yet, so nothing but the admission check holds the first one back.
 */
const stop = (name: string, stallMs: number): Fault => ({
  name,
  dependsOn: call => isWrite(call) || goesTo(call, 'stops', 'cluster'),
  async strike(world, replica) {
    replica.pause();
    const other = world.startReplica();
    if (stallMs > 0)
      world.onStopped = async () => {
        world.onStopped = undefined;
        other.pause();
        await world.sleep(stallMs);
        other.resume();
      };
    const [release] = await Promise.all([
      new People(world, other).stop(world.story.calls ?? world.story.pipeline),
      world.sleep(0).then(() => replica.resume()),
    ]);
    await world.sleep(4000);
    await release();
  },
});

export const FAULTS: Fault[] = [
  // What a replica has read or staged dies with it.
  { name: 'crash-before', dependsOn: isWrite, strike: crash },
  { name: 'crash-after', when: 'after', dependsOn: isWrite, strike: crash },
  staleCache('workloads'),
  staleCache('workflows'),
  takeover,
  ...[0, 1, 2].map(restore),
  ...[0, 1, 2].map(failover),
  stop('stop', 0),
  stop('slow-stop', 2000),
];
