import { setImmediate as settle } from 'node:timers/promises';
import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { FakeClock } from '../../../testUtils';
import type { WatchEvent } from '../WatchLoop';
import { SharedWatch } from './SharedWatch';

type Item = { metadata: ObjectMeta };

function anItem(text: string): Item {
  const [namespace = '', name = '', resourceVersion = ''] = text.split(/[/@]/);
  return {
    metadata: {
      namespace,
      name,
      uid: name,
      resourceVersion,
      creationTimestamp: '',
    },
  };
}

/** The test answers each list, and sends the events. */
async function aWatch() {
  const clock = new FakeClock('2026-11-23T12:00:00Z');
  const lists = new Map<string, (items: string[] | Error) => void>();
  let stream: { send(event: WatchEvent<Item>): void; fail(error: Error): void };
  const watch = new SharedWatch<Item>({
    clock,
    onError() {},
    onChange() {},
    onListed() {},
    createSource: (scope = 'all') => ({
      list: () =>
        new Promise((resolve, reject) =>
          lists.set(scope, items =>
            items instanceof Error
              ? reject(items)
              : resolve({ items: items.map(anItem), resourceVersion: '1' }),
          ),
        ),
      watch: (_version, send) =>
        new Promise((_, fail) => {
          stream = { send, fail };
        }),
    }),
  });
  watch.add('a');
  watch.start();
  await settle();
  return {
    watch,
    clock,
    lists,
    async answer(scope: string, items: string[] | Error) {
      await settle();
      await settle();
      lists.get(scope)?.(items);
      await settle();
    },
    send: (type: 'MODIFIED' | 'DELETED', text: string) =>
      stream.send({ type, object: anItem(text) }),
    async interrupt() {
      stream.fail(new Error('reset'));
      await settle();
      await clock.advance(1000);
    },
    content: () =>
      watch
        .list()
        .map(
          ({ metadata: m }) => `${m.namespace}/${m.name}@${m.resourceVersion}`,
        )
        .sort(),
  };
}

it('keeps only the added namespaces, and lists them together', async () => {
  const { watch, lists, answer, send, content } = await aWatch();
  await answer('all', ['a/x@1', 'b/x@1']);
  send('MODIFIED', 'b/y@2');
  expect(content()).toEqual(['a/x@1']);
  expect([...lists.keys()]).toEqual(['all']);
  watch.remove('a');
  send('MODIFIED', 'a/x@3');
  expect(content()).toEqual([]);
});

it('loses no event while it lists a new namespace, and never goes back', async () => {
  const { watch, answer, send, content } = await aWatch();
  await answer('all', []);
  watch.add('b');
  await settle();
  send('MODIFIED', 'b/new@11');
  send('DELETED', 'b/gone@12');
  expect(watch.getListNumber('b')).toBe(0);
  await answer('b', ['b/gone@5', 'b/ahead@20']);
  send('DELETED', 'b/ahead@13');
  send('MODIFIED', 'b/ahead@14');
  expect(content()).toEqual(['b/ahead@20', 'b/new@11']);
});

it("doesn't trust a cluster-wide list for a namespace that came while it ran", async () => {
  const { watch, answer, content } = await aWatch();
  watch.add('b');
  await answer('all', ['b/last-page@1']);
  expect(watch.getNamespaceProblem('b')?.message).toBe('not listed yet');
  await answer('b', ['b/first-page@1', 'b/last-page@1']);
  expect(content()).toHaveLength(2);
});

it("discards a namespace's own list if the watch has started over meanwhile", async () => {
  const { watch, answer, interrupt, content } = await aWatch();
  await answer('all', []);
  watch.add('b');
  await interrupt();
  await answer('all', ['b/x@9']);
  await answer('b', ['b/x@2', 'b/gone@2']);
  expect(content()).toEqual(['b/x@9']);
});

it("names a namespace that it can't list, and tries again", async () => {
  const { watch, clock, answer, content } = await aWatch();
  await answer('all', []);
  watch.add('b');
  await answer('b', new Error('timed out'));
  expect(watch.getNamespaceProblem('b')?.message).toContain('timed out');
  expect(watch.getNamespaceProblem('a')).toBeUndefined();
  await clock.advance(1000);
  await answer('b', ['b/x@1']);
  expect(watch.getNamespaceProblem('b')).toBeUndefined();
  expect(content()).toEqual(['b/x@1']);
});
