import {
  ANNOTATIONS,
  LABELS,
  type Batch,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import {
  listRefs,
  PULL_REQUEST,
  startBatches,
} from './__testUtils__/startBatches';
import { openTestDatabase } from '../../testUtils/openTestDatabase';

jest.setTimeout(120_000);

const repeat = (state: string, count: number) => Array(count).fill(state);

let portal: Awaited<ReturnType<typeof startBatches>>;
beforeEach(async () => {
  portal = await startBatches(openTestDatabase());
});
afterEach(() => portal.stop());

async function deny(permission: string) {
  portal.decisions[permission] = { result: AuthorizeResult.DENY };
  await portal.forget();
}

/** Returns a function that tells the most runs that were at their first step together. */
function watchConcurrency() {
  const { workflows } = portal.store;
  let most = 0;
  workflows.onChange(() => {
    const running = workflows.list().filter(({ metadata, status }) => {
      const step = status?.nodes?.[`${metadata.name}-change`];
      return (step?.phase ?? 'Running') === 'Running';
    });
    most = Math.max(most, running.length);
  });
  return () => most;
}

describe('create', () => {
  it('runs 200 targets five at a time, not counting those at a gate @exhaustive', async () => {
    const getMost = watchConcurrency();
    const targets = listRefs(200);
    const { id } = await portal.create({ targets });
    expect((await portal.getStates(id)).sort()).toEqual([
      ...repeat('Queued', 195),
      ...repeat('Running', 5),
    ]);

    await portal.finish(targets.slice(0, 20), 'change');
    expect(await portal.getStates(id)).toEqual([
      ...repeat('Waiting', 20),
      ...repeat('Running', 5),
      ...repeat('Queued', 175),
    ]);
    expect(getMost()).toBe(5);
    expect(portal.notifications.send).toHaveBeenCalledTimes(1);
  });

  it('starts later targets with the defaults of the first, as far as the pipeline still has them', async () => {
    const [pipeline] = portal.store.templates
      .list()
      .filter(({ metadata }) => metadata.name === 'change');
    const setDefaults = (defaults: Record<string, string>) => {
      if (!pipeline) throw new Error('There is no pipeline');
      const { metadata, spec } = structuredClone(pipeline);
      spec.arguments?.parameters?.push(
        ...Object.entries(defaults).map(([name, value]) => ({ name, value })),
      );
      metadata.annotations = {
        ...metadata.annotations,
        [ANNOTATIONS.userParameters]: [
          'component',
          ...Object.keys(defaults),
        ].join(),
      };
      portal.store.put({ ...pipeline, metadata, spec });
    };
    setDefaults({ dry_run: 'true', verbose: 'false' });
    const { id } = await portal.create({
      targets: listRefs(2),
      tryFirst: true,
    });
    await portal.getStates(id);
    setDefaults({ dry_run: 'false' });
    await portal.act(id, 'launch');
    expect(await portal.getStates(id)).toEqual(['Running', 'Running']);
    const second = portal.store.workflows
      .list()
      .find(({ metadata }) => metadata.name.startsWith('c1-'));
    expect(second?.spec.arguments?.parameters).toContainEqual({
      name: 'dry_run',
      value: 'true',
    });
  });

  it('starts nothing under a later pipeline of the same name', async () => {
    const { id } = await portal.create({ targets: ['c0'] });
    const { db, retiredPipelines } = portal.services;
    const { namespace, pipeline } = await db('batches').where({ id }).first();
    const { clusterUid } = portal.store;
    await retiredPipelines.save(
      { clusterUid, namespace, pipeline },
      new Date('2030-01-01'),
      {},
    );
    const { body } = await portal
      .call('post', `/batches/${id}/retry`, 'grace')
      .expect(409);
    expect(body.error.message).toContain('was removed after this batch');
  });

  it('launches the other targets if one is refused, and launches it on retry', async () => {
    const targets = ['C0', 'component:default/c0', 'gone', 'not a ref', 'c1'];
    portal.store.beforeWrite = write => {
      if (write !== 'createWorkload') return;
      portal.store.beforeWrite = () => {};
      throw new Error('The cluster is busy');
    };
    const batch = await portal.create({ targets });
    expect(batch.targets).toMatchObject([
      { state: 'Refused', message: 'The cluster is busy' },
      {
        state: 'Refused',
        message: expect.stringMatching(/not in the catalog/),
      },
      { state: 'Refused', entityRef: 'not a ref' },
      { workload: expect.stringMatching(/^c1-/) },
    ]);
    await portal.act(batch.id, 'retry');
    expect(await portal.getStates(batch.id)).toEqual([
      'Running',
      'Refused',
      'Refused',
      'Running',
    ]);
  });

  it('is the same batch for the same key, also while the cache lags', async () => {
    const body = { targets: listRefs(3) };
    const release = portal.store.workloads.hold();
    const responses = await Promise.all([portal.post(body), portal.post(body)]);
    const { id, targets } = await portal.create(body);
    expect(targets.map(({ state }) => state)).toEqual(repeat('Queued', 3));
    release();
    expect(responses.map(response => response.body.id)).toEqual([id, id]);
    expect(portal.store.workloads.list()).toHaveLength(3);
    await portal.post({ targets: listRefs(4) }).expect(409);
    expect((await portal.call('get', '/batches')).body.items).toMatchObject([
      { id, objective: 'Upgrade Node', targetCount: 3 },
    ]);
  });

  it('marks the workloads of a copy with the first batch, whose targets the caller must be allowed to run again', async () => {
    const first = await portal.create({ targets: ['c0'] }, 'first-batch');
    const second = await portal.create(
      { targets: ['c1'], copiedFrom: first.id },
      'second-batch',
    );
    await portal.create(
      { targets: ['c2'], copiedFrom: second.id },
      'third-batch',
    );
    expect(
      portal.findWorkload('component:default/c2').metadata.labels,
    ).toMatchObject({ [LABELS.firstBatch]: first.id });
    const copy = {
      launch: portal.launch,
      targets: ['c3'],
      copiedFrom: first.id,
    };
    await portal.call('post', '/batches', 'grace').send(copy).expect(201);
    await deny('agentworkload.rerun');
    await portal.call('post', '/batches', 'grace').send(copy).expect(400);
  });

  it('tries the first target, and launches the rest on request', async () => {
    const { id } = await portal.create({
      targets: listRefs(2),
      tryFirst: true,
    });
    expect(await portal.getStates(id)).toEqual(['Running', 'NotLaunched']);
    await portal.act(id, 'launch');
    await portal.act(id, 'launch');
    expect(await portal.getStates(id)).toEqual(['Running', 'Running']);
    expect(portal.auditEvent.success).toHaveBeenLastCalledWith({
      meta: { id, targets: [expect.anything(), expect.anything()] },
    });
  });

  it('stores nothing if no target could be launched', async () => {
    const { launch } = portal;
    const targets = listRefs(1);
    const pipeline = { name: 'visual-analysis-template' };
    await portal.post({ targets, launch: { ...launch, pipeline } }).expect(400);
    await portal
      .post({ targets, launch: { ...launch, name: 'a' } })
      .expect(400);
    await deny('agentworkload.create');
    await portal.post({ targets }).expect(403);
    expect(portal.failedEvents).toEqual(repeat('batch-create', 3));
    expect((await portal.call('get', '/batches')).body.items).toEqual([]);
  });
});

describe('queue', () => {
  it('keeps the limit while the caches lag, and after a restart', async () => {
    const { store } = portal;
    const release = store.workflows.hold();
    const { id } = await portal.create({ targets: listRefs(8) });
    const countRuns = () =>
      store.writes.filter(write => write === 'createWorkflow').length;
    expect(countRuns()).toBe(5);
    release();
    await portal.restartControllers();
    expect(countRuns()).toBe(5);

    const { targets } = await portal.get(id);
    const find = (state: string) => targets.find(one => one.state === state);
    const path = `/workloads/embedded/demo/${find('Queued')?.workload}`;
    const { body } = await portal.call('get', path);
    expect(body).toMatchObject({ state: 'Pending', batch: id });
    expect(body.message).toMatch(/^Waiting for its turn/);
    await portal.finish([find('Running')?.entityRef ?? ''], 'crash');
    expect(countRuns()).toBe(6);
  });

  it('ignores a workload with a copied label and the name of a target', async () => {
    const { store } = portal;
    const { id } = await portal.create({ targets: listRefs(6) });
    const { targets } = await portal.get(id);
    const queued = targets.find(({ state }) => state === 'Queued');
    const { metadata, spec } = portal.findWorkload(queued?.entityRef);
    store.vanish('AgentWorkload', metadata);
    const parameters = spec.orchestration.parameters;
    await portal
      .call('post', '/workloads')
      .set('Idempotency-Key', 'another-launch')
      .send({ ...portal.launch, name: metadata.name, parameters })
      .expect(201);
    const copy = portal.findWorkload(queued?.entityRef);
    const labels = { [LABELS.batch]: id };
    store.put({ ...copy, metadata: { ...copy.metadata, labels } });
    await portal.clock.advance(60_000);
    await portal.finish([queued?.entityRef ?? ''], 'change');

    expect((await portal.getStates(id)).sort()).toEqual([
      ...repeat('Running', 5),
      'Unknown',
    ]);
    expect(portal.notifications.send.mock.calls).toMatchObject([
      [{ payload: { link: expect.stringContaining(`${metadata.name}/gate`) } }],
    ]);
  });
});

describe('results', () => {
  /** Ends with one target each that is Done, Failed twice, NothingToChange and Rejected. */
  async function finishBatch(): Promise<Batch> {
    const targets = listRefs(5);
    const outcomes = ['change', 'failed-action', 'crash', 'nothing'] as const;
    targets.forEach((ref, index) =>
      portal.outcomes.set(ref, outcomes[index] ?? 'change'),
    );
    const { id } = await portal.create({ targets });
    expect((await portal.get(id, 'grace')).targets[0]).toMatchObject({
      state: 'Waiting',
      waitingFor: ['group:default/risk'],
      canDecide: true,
    });
    await portal.decide(targets[0]);
    await portal.decide(targets[1]);
    await portal.decide(targets[4], 'reject');
    return portal.get(id);
  }

  it('shows how each target ended, reads S3 once, and outlives the workloads', async () => {
    const { id, targets } = await finishBatch();
    expect(targets).toMatchObject([
      { state: 'Done', message: 'Opened #1', url: PULL_REQUEST },
      { state: 'Failed', message: 'The token has expired' },
      { state: 'Failed' },
      { state: 'NothingToChange' },
      { state: 'Rejected' },
    ]);
    for (const { metadata } of portal.store.workloads.list())
      portal.store.remove('AgentWorkload', metadata);
    await portal.settle();
    const { length } = portal.artifactStore.reads;
    expect((await portal.get(id)).targets).toEqual(targets);
    expect(portal.artifactStore.reads).toHaveLength(length);

    const tomorrow = new Date(portal.clock.now().getTime() + 86_400_000);
    const prune = () =>
      Promise.all(portal.extensions.pruners.map(one => one(tomorrow)) ?? []);
    await prune();
    await portal.get(id);
    await portal.history.prune(tomorrow);
    await prune();
    await portal.call('get', `/batches/${id}`).expect(404);
  });

  it('shows only what the caller may read, and lets others act only with their own permissions', async () => {
    const { id } = await finishBatch();
    await deny('agentworkload.rerun');
    await portal.call('post', `/batches/${id}/retry`, 'grace').expect(403);
    await deny('agentworkload.artifact.read');
    const batch = await portal.get(id, 'grace');
    expect(batch.canControl).toBe(false);
    expect(batch.targets.slice(0, 2)).toMatchObject([
      { state: 'Done' },
      { state: 'Failed' },
    ]);
    expect(JSON.stringify(batch)).not.toMatch(/pulls|Opened|expired/);
    await deny('agentworkload.read');
    await portal.call('get', `/batches/${id}`, 'grace').expect(404);
    expect(await portal.getStates(id)).toEqual(repeat('Unknown', 5));
  });

  it('retries each failed target once, unless somebody changed it', async () => {
    const { id, targets } = await finishBatch();
    const changed = portal.findWorkload(targets[1]?.entityRef);
    const spec = { ...changed.spec, objective: 'Something else' };
    portal.store.put({ ...changed, spec });
    portal.outcomes.clear();
    await portal.act(id, 'retry');
    await portal.act(id, 'retry');
    expect((await portal.get(id)).targets.slice(1, 3)).toMatchObject([
      {
        state: 'Failed',
        canRun: false,
        message: expect.stringMatching(/token has expired.*changed outside/),
      },
      { state: 'Running' },
    ]);
    expect(portal.store.workflows.list()).toHaveLength(6);
  });

  it('names a removed integrity key when it refuses a retry', async () => {
    const { id } = await finishBatch();
    jest.spyOn(portal.services.sealer, 'verify').mockReturnValue(false);
    const { body } = await portal.call('post', `/batches/${id}/retry`);
    expect(body.targets[2]).toMatchObject({
      canRun: false,
      message: expect.stringContaining('integrity key was removed'),
    });
  });
});

describe('stop', () => {
  it('says that a target that was stopped after its approval may have a pull request', async () => {
    const [ref = ''] = listRefs(1);
    const { id } = await portal.create({ targets: [ref] });
    await portal.finish([ref], 'slow-action');
    await portal.decide(ref);
    await portal.act(id, 'stop');
    expect((await portal.get(id)).targets).toMatchObject([
      {
        state: 'Stopped',
        message: expect.stringContaining('a pull request may exist'),
      },
    ]);
  });

  it('starts no queued target, even if the cluster refuses to stop it', async () => {
    const targets = listRefs(12);
    portal.outcomes.set(targets[0] ?? '', 'change');
    const { id } = await portal.create({ targets });
    expect(portal.store.workflows.list()).toHaveLength(6);
    const { store } = portal;
    const replaceStatus = store.replaceStatus.bind(store);
    const refusal = jest
      .spyOn(store, 'replaceStatus')
      .mockImplementation(async (workload, status) => {
        if (status.stopRequest && status.phase === 'Pending')
          throw new Error('The cluster is busy');
        return replaceStatus(workload, status);
      });
    const batch = await portal.act(id, 'stop');
    expect(JSON.stringify(batch)).toContain('The cluster is busy');
    await portal.restartControllers();
    expect(store.workflows.list()).toHaveLength(6);

    refusal.mockRestore();
    await portal.act(id, 'stop');
    expect(await portal.getStates(id)).toEqual(repeat('Stopped', 12));
    expect(store.workloads.list().map(({ status }) => status?.state)).toEqual(
      repeat('Stopped', 12),
    );
  });

  it("holds back no queued run if the caller's permission to stop can't be read", async () => {
    const { id } = await portal.create({ targets: listRefs(6) });
    Object.defineProperty(portal.decisions, 'agentworkload.stop', {
      configurable: true,
      get() {
        throw new Error('The permission backend is unavailable');
      },
    });
    await portal.call('post', `/batches/${id}/stop`);
    delete portal.decisions['agentworkload.stop'];
    await portal.finish(listRefs(5), 'crash');
    expect(await portal.getStates(id)).toEqual([
      ...repeat('Failed', 5),
      'Running',
    ]);
  });

  it('needs the permissions to stop and to rerun', async () => {
    const targets = listRefs(6);
    const { id } = await portal.create({ targets });
    await deny('agentworkload.stop');
    await deny('agentworkload.rerun');
    const stopped = await portal.act(id, 'stop');
    await portal.finish(targets, 'crash');
    const retried = await portal.act(id, 'retry');
    expect(stopped.targets[0]?.message).toContain('agentworkload.stop');
    expect(retried.targets[0]?.message).toContain('agentworkload.rerun');
    expect(await portal.getStates(id)).toEqual(repeat('Failed', 6));
  });
});
