/** Measures the heap that each further workload takes while it waits at a gate. Run it with `--expose-gc`. */
import { setImmediate as immediately } from 'node:timers/promises';
import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  aGate,
  aWorkflow,
  aWorkload,
  createTestBackend,
  InMemoryClusterStore,
  KINDS,
  listWatch,
  Reflector,
  systemClock,
} from './backend';
import { checkLimit } from './checkLimit';

const COUNT = 5_000;

type Listed = { metadata: ObjectMeta };

/** What an API server adds to each object: who wrote which field. */
function managed<T extends { metadata: object }>(object: T): T {
  const fieldsOf = (value: unknown): object =>
    typeof value === 'object' && value !== null
      ? Object.fromEntries(
          Object.entries(value).map(([key, part]) => [
            `f:${key}`,
            fieldsOf(part),
          ]),
        )
      : {};
  const managedFields = [
    {
      manager: 'agent-workloads',
      operation: 'Update',
      time: '2026-11-23T12:05:00Z',
      fieldsType: 'FieldsV1',
      fieldsV1: fieldsOf(object),
    },
  ];
  return { ...object, metadata: { ...object.metadata, managedFields } };
}

/** A cache of copies of this object, as an API server lists them. */
async function cacheOf<T extends Listed>(
  kind: (typeof KINDS)[keyof typeof KINDS],
  text: string,
): Promise<Reflector<T>> {
  const cache = new Reflector<T>({
    source: listWatch<T>(
      {
        request: async <R>() =>
          ({
            items: Array.from({ length: COUNT }, (_, i) =>
              JSON.parse(text.replaceAll('competitors', `run-${i}`)),
            ),
            metadata: { resourceVersion: '1' },
          }) as R,
        stream: () => new Promise<void>(() => {}),
      },
      kind,
      undefined,
    ),
    clock: systemClock,
    onError: console.error,
  });
  cache.start();
  while (!cache.synced) await immediately();
  return cache;
}

function heap(): number {
  global.gc?.();
  return process.memoryUsage().heapUsed;
}

async function main() {
  const status = {
    phase: 'Suspended' as const,
    attempt: 1,
    argoWorkflow: {
      name: 'competitors-1',
      namespace: 'demo',
      uid: 'workflow-uid-1',
    },
    gates: [aGate()],
  };
  // Loads and compiles what all workloads share.
  createTestBackend();
  const before = heap();
  const say = (what: string) => {
    const kilobytes = (heap() - before) / COUNT / 1000;
    console.log(
      `${what}: ${kilobytes.toFixed(1)} KB of heap for each workload`,
    );
    checkLimit(kilobytes, 15, 'KB');
  };
  const workloads = await cacheOf(
    KINDS.workloads,
    JSON.stringify(managed(aWorkload({ status }))),
  );
  say('workloads');
  const workflows = await cacheOf(
    KINDS.workflows,
    JSON.stringify(managed(aWorkflow('waiting'))),
  );
  say('with their Workflows');
  const store = Object.assign(new InMemoryClusterStore(), {
    workloads,
    workflows,
  });
  const { services } = createTestBackend({ connection: { store } });
  services.liveWorkloads.list.read(new Date());
  say('with the list');
  await services.db.destroy();
}

void main();
