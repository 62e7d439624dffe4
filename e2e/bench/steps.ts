/** Compares the CPU time of each read route of a run with 200 and with 2,000 steps. */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { runPrefix } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  aLargeSpec,
  buildLargeRun,
  PACKED_FILE,
  type Shape,
} from './aLargeRun';
import {
  aConnectedNamespace,
  anEnvironment,
  ArtifactReadCache,
  aTemplate,
  aWorkload,
  FakeClock,
  generatePrivateKey,
  getRunScope,
  InMemoryArtifactStore,
  InMemoryClusterStore,
  serveTestBackend,
  Signer,
  type Workflow,
} from './backend';
import { checkLimit } from './checkLimit';

const SMALL = 200;
const LARGE = 2_000;
const MAX_RATIO = 12;
const ROUNDS = Number(process.env.BENCH_ROUNDS ?? 5);
const BUCKET = 'artifacts';
const RISK = 'group:default/risk';

interface Case {
  shape: Shape;
  isConnected: boolean;
}

const CASES: Case[] = [
  { shape: 'loop', isConnected: false },
  { shape: 'retried groups', isConnected: true },
  { shape: 'tasks', isConnected: true },
  { shape: 'gates', isConnected: true },
  { shape: 'sequence', isConnected: true },
];

type Run = Awaited<ReturnType<typeof startRun>>;

/** Like S3, it finds a key without looking at the others. */
class Bucket extends InMemoryArtifactStore {
  override async list({ bucket, key }: { bucket: string; key: string }) {
    const object = this.objects.get(`${bucket}/${key}`);
    return object ? [{ key, bytes: object.length, version: '1' }] : [];
  }
}

/** Starts a backend whose controller has opened the gate of one run. */
async function startRun({ shape, isConnected }: Case, steps: number) {
  const clock = new FakeClock();
  const store = new InMemoryClusterStore({ now: () => clock.now() });
  const bucket = new Bucket();
  const spec = aLargeSpec(shape, steps);
  if (isConnected)
    store.connections.set(
      'demo',
      aConnectedNamespace({
        approvers: [RISK],
        unknownRequester: 'allow',
        artifacts: { bucket: BUCKET, prefix: '' },
      }),
    );
  const backend = await serveTestBackend({
    clock,
    bucket,
    connection: { store },
    signer: new Signer(generatePrivateKey()),
    settings: { unknownRequester: 'allow', defaultApprovers: [RISK] },
  });
  await backend.start();
  const until = async <T>(find: () => T | undefined | false): Promise<T> => {
    for (let turn = 0; turn < 3_000; turn++, await sleep(10)) {
      await clock.advance(0);
      const found = find();
      const isIdle = backend.controllers.health().every(one => !one.backlog);
      if (found && isIdle) return found;
    }
    const { message } = store.workloads.list()[0]?.status ?? {};
    throw new Error(`The run never got to ${find}: ${message}`);
  };

  const stored = isConnected ? spec : store.put(aTemplate({ spec })).spec;
  if (!isConnected) {
    store.put(anEnvironment());
    store.put(aWorkload());
  }
  const created: Workflow = isConnected
    ? {
        apiVersion: 'argoproj.io/v1alpha1',
        kind: 'Workflow',
        metadata: { ...aWorkload().metadata, name: 'large', uid: 'large' },
        spec,
      }
    : await until(() => store.workflows.list()[0]);
  const { name, uid } = created.metadata;
  const folder = runPrefix(getRunScope(aWorkload()), uid);
  const { nodes, objects, stepId } = buildLargeRun(shape, steps, {
    name,
    folder,
  });
  objects.forEach((content, key) => bucket.put(BUCKET, key, content));
  const startedAt = clock.now().toISOString();
  store.put<Workflow>({
    ...created,
    status: {
      phase: 'Running',
      startedAt,
      nodes,
      ...(!isConnected && { storedWorkflowTemplateSpec: stored }),
    },
  });
  const workload = await until(() =>
    store.workloads.list().find(({ status }) => status?.gates?.[0]?.policy),
  );
  const { nodeId, evidenceDigest, proposalDigest } =
    workload.status?.gates?.[0] ?? {};
  const ref = `${store.name}/demo/${workload.metadata.name}`;
  const attempt = `/workloads/${ref}/attempts/1`;
  const step = `${attempt}/nodes/${stepId}`;
  const always = {
    workload: `/workloads/${ref}`,
    graph: attempt,
    artifacts: `${attempt}/artifacts`,
    file: `${step}/artifacts/part`,
    'packed file': `${step}/artifacts/part?file=${PACKED_FILE}`,
    log: `${step}/log`,
    events: `${attempt}/events`,
    results: `${attempt}/results`,
    gate: `${attempt}/gates/${nodeId}`,
    preview: `/gates/previews?workloads=${ref}`,
    ...(proposalDigest && {
      proposal: `${attempt}/proposals/${proposalDigest}`,
    }),
  };
  const routes: Record<'waiting' | 'archived', Record<string, string>> = {
    waiting: { ...always, list: '/workloads' },
    archived: {
      ...always,
      list: '/workloads?archived=true',
      'signed record': `${attempt}/gates/${nodeId}/attestation`,
    },
  };

  async function send(path: string, body?: object): Promise<void> {
    // Only the small run would fit into the cache. Some routers keep the cache that they were created with.
    const empty = new ArtifactReadCache(clock);
    backend.services.artifactCache.get = empty.get.bind(empty);
    const response = await fetch(backend.url + path, {
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
      headers: {
        'content-type': 'application/json',
        'idempotency-key': randomUUID(),
      },
    });
    const text = await response.text();
    // A preview reports its failure in the body.
    if (!response.ok || text.includes('"dossiers":[],"problem"'))
      throw new Error(`${path}: ${text.slice(0, 300)}`);
  }

  /** Approves the gate, ends the run, and removes it from the cluster. */
  async function archive(): Promise<void> {
    const decision = { decision: 'approve', evidenceDigest };
    await send(`/workloads/${ref}/gates/${nodeId}/decisions`, decision);
    const resumed = await until(() =>
      [...store.workflows.list(), ...store.externalWorkflows.list()].find(
        ({ status }) => status?.nodes?.[nodeId ?? '']?.phase === 'Succeeded',
      ),
    );
    store.put<Workflow>({
      ...resumed,
      status: { ...resumed.status, phase: 'Succeeded', finishedAt: startedAt },
    });
    await until(() => store.workloads.list()[0]?.status?.phase === 'Completed');
    store.remove('AgentWorkload', workload.metadata);
    await until(() => store.workloads.list().length === 0);
  }

  return { routes, send, archive, stop: backend.stop };
}

/** Milliseconds of CPU time for each request, including the garbage collection that they cause. */
async function measure(run: Run, path: string, times: number): Promise<number> {
  const before = process.cpuUsage();
  for (let turn = 0; turn < times; turn++) await run.send(path);
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000 / times;
}

async function compare(
  state: keyof Run['routes'],
  small: Run,
  large: Run,
): Promise<void> {
  for (const [route, smallPath] of Object.entries(small.routes[state])) {
    const largePath = large.routes[state][route] ?? '';
    await small.send(smallPath);
    await large.send(largePath);
    let [few, many] = [Infinity, Infinity];
    for (let round = 0; round < ROUNDS; round++) {
      // Both read the same number of steps, and so leave about as much garbage.
      few = Math.min(few, await measure(small, smallPath, LARGE / SMALL));
      many = Math.min(many, await measure(large, largePath, 1));
    }
    console.log(
      `  ${`${state}, ${route}:`.padEnd(25)} ${many
        .toFixed(0)
        .padStart(5)} ms, ${(many / few).toFixed(1)} × the ${few.toFixed(
        1,
      )} ms with ${SMALL}`,
    );
    checkLimit(many / few, MAX_RATIO, '×');
  }
}

async function main(): Promise<void> {
  const only = process.env.BENCH_SHAPE;
  for (const each of CASES.filter(({ shape }) => shape === (only ?? shape))) {
    console.log(
      `${LARGE} steps (${each.shape}) in ${
        each.isConnected ? 'a connected namespace' : 'an environment'
      }`,
    );
    const small = await startRun(each, SMALL);
    const large = await startRun(each, LARGE);
    await compare('waiting', small, large);
    await small.archive();
    await large.archive();
    await compare('archived', small, large);
    await Promise.all([small.stop(), large.stop()]);
  }
}

void main();
