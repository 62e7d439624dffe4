import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Workflow } from '../argo/types';
import { readRunWait } from './readRunWait';

const MUTEX = 'shop/Mutex/deploy';
const SEMAPHORE = 'shop/ConfigMap/limits/builds';
const waitingFor = (key: string) => `Waiting for ${key} lock. Lock status: 0/1`;
const QUEUED = {
  phase: 'Pending',
  message: waitingFor(MUTEX),
  synchronization: {
    mutex: { waiting: [{ mutex: MUTEX, holder: 'shop/first' }] },
  },
};

function read(status: object, spec = {}, annotations = {}) {
  const metadata = { namespace: 'shop', name: 'own', annotations };
  return readRunWait({ metadata, spec, status } as Workflow);
}

function withNodes(...nodes: object[]) {
  const all = [{ type: 'DAG' }, ...nodes].map((node, at) => {
    const id = `node-${at}`;
    return [
      id,
      { id, name: id, displayName: id, type: 'Pod', phase: 'Running', ...node },
    ];
  });
  return {
    ...QUEUED,
    phase: 'Running',
    message: undefined,
    nodes: Object.fromEntries(all),
  };
}

it('names each other holder of a semaphore once, in any form of its key', () => {
  const holders = [
    'shop/a',
    'shop/a/a-17',
    'bank/b/b-4',
    'c',
    'shop/own/own-1',
    7,
  ];
  const synchronization = {
    semaphore: { waiting: [{ semaphore: SEMAPHORE, holders }, null] },
  };
  expect(
    read({ ...QUEUED, message: waitingFor(SEMAPHORE), synchronization }),
  ).toEqual({
    state: 'Queued',
    reason: 'Lock',
    lock: 'limits/builds',
    holders: [
      { namespace: 'shop', name: 'a' },
      { namespace: 'bank', name: 'b' },
      { namespace: 'shop', name: 'c' },
    ],
  });
});

it('queues a run whose step or group waits for a lock, unless something else runs', () => {
  const step = { phase: 'Pending', synchronizationStatus: { waiting: MUTEX } };
  expect(read(withNodes(step, { phase: 'Succeeded' }))?.lock).toBe('deploy');
  expect(read(withNodes({ ...step, type: 'Steps' }))?.lock).toBe('deploy');
  expect(read(withNodes(step, {}))).toBeUndefined();
});

it('ignores what Argo leaves behind after the wait', () => {
  const synchronization = { mutex: { holding: [{ mutex: MUTEX }] } };
  expect(read(withNodes())).toBeUndefined();
  expect(read({ ...QUEUED, synchronization })).toBeUndefined();
  expect(read(QUEUED, { shutdown: 'Stop' })).toBeUndefined();
});

it('queues a run that Argo has postponed', () => {
  const message =
    'Workflow processing has been postponed because too many workflows are already running';
  expect(read({ phase: 'Pending', message })).toEqual({
    state: 'Queued',
    reason: 'Parallelism',
  });
});

it("tells a suspension in Argo from the backend's own", () => {
  const [status, spec] = [{ phase: 'Running' }, { suspend: true }];
  const at = '2026-11-23T12:00:00Z';
  const held = { [ANNOTATIONS.terms]: JSON.stringify({ suspension: { at } }) };
  const released = {
    ...held,
    [ANNOTATIONS.startOutcome]: JSON.stringify({ at }),
  };
  expect(read(status, spec, held)).toBeUndefined();
  expect(read(status, spec, released)).toEqual({ state: 'Paused' });
});
