import { setImmediate as immediately } from 'node:timers/promises';
import { mockServices } from '@backstage/backend-test-utils';
import { ForwardedError } from '@backstage/errors';
import { FakeClock, InMemoryClusterStore, aWorkflow } from '../../testUtils';
import type { Workflow } from '../domain/argo/types';
import { createPodKiller } from './createPodKiller';

function aCluster() {
  const clock = new FakeClock();
  const store = new InMemoryClusterStore({ now: () => clock.now() });
  const logger = mockServices.logger.mock();
  const killer = createPodKiller(store, { clock, logger });
  /** Stores a Workflow that has just ended, and is archived. */
  const put = (
    name: string,
    shutdown: Workflow['spec']['shutdown'],
    { metadata, status }: Parameters<typeof aWorkflow>[1] = {},
  ) => {
    const workflow = aWorkflow('scraping', {
      metadata: { name, uid: name, finalizers: [], ...metadata },
      status: { finishedAt: clock.now().toISOString(), ...status },
    });
    store.put({ ...workflow, spec: { ...workflow.spec, shutdown } });
  };
  /** Returns the Workflows that are left after this time. */
  const wait = async (ms: number) => {
    for (const step of [0, ms, 0]) {
      await clock.advance(step);
      for (let i = 0; i < 10; i += 1) await immediately();
    }
    return store.workflows.list().map(({ metadata }) => metadata.name);
  };
  return { store, logger, killer, put, wait };
}

it('deletes a stopped Workflow whose pod still runs, once it has ended and is archived', async () => {
  const { store, killer, put, wait } = aCluster();
  put('before-the-start', 'Terminate');
  killer.start();
  put('stopped', 'Stop');
  put('not-stopped', undefined);
  put('in-exit-handler', 'Stop', { status: { finishedAt: undefined } });
  const { finalizers } = aWorkflow().metadata;
  put('not-archived', 'Stop', { metadata: { finalizers } });
  store.podOwners = await wait(0);
  put('without-pods', 'Stop');

  expect(await wait(14_000)).toHaveLength(6);
  expect((await wait(1_000)).sort()).toEqual([
    'in-exit-handler',
    'not-archived',
    'not-stopped',
    'without-pods',
  ]);
  put('not-archived', 'Stop');
  expect(await wait(15_000)).not.toContain('not-archived');
  await killer.stop();
});

it('asks for no pods if the run had none', async () => {
  const { store, killer, put, wait } = aCluster();
  const list = jest.spyOn(store, 'listPodOwners');
  killer.start();
  put('request', 'Stop', { status: { nodes: {} } });
  await wait(15_000);
  expect(list).not.toHaveBeenCalled();
  await killer.stop();
});

it('lists pods once for all the Workflows that ended before its start', async () => {
  const { store, killer, put, wait } = aCluster();
  ['a', 'b', 'c', 'lingering'].forEach(name => put(name, 'Stop'));
  store.podOwners = ['lingering'];
  await wait(15_000);
  const list = jest.spyOn(store, 'listPodOwners');
  killer.start();
  expect(await wait(0)).toEqual(['a', 'b', 'c']);
  expect(list.mock.calls).toEqual([['demo'], ['demo', 'lingering']]);
  await killer.stop();
});

it('retries until it may list pods', async () => {
  const { store, killer, put, wait } = aCluster();
  store.podOwners = new ForwardedError('Not allowed', new Error('403'));
  killer.start();
  put('stopped', 'Stop');
  expect(await wait(15_000)).toEqual(['stopped']);
  store.podOwners = ['stopped'];
  expect(await wait(60_000)).toEqual([]);
  await killer.stop();
});
