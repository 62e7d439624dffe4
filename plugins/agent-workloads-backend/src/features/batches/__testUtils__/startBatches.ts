import { createHash } from 'node:crypto';
import {
  ANNOTATIONS,
  isRequestId,
  type Batch,
  type BatchRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mockCredentials } from '@backstage/backend-test-utils';
import { RELATION_OWNED_BY, type Entity } from '@backstage/catalog-model';
import type { Knex } from 'knex';
import request from 'supertest';
import { toKubeTimestamp } from '../../../core/domain/time';
import { migrate } from '../../../core/storage/history/migrate';
import { startApi } from '../../../core/wiring/__testUtils__/startApi';
import { anEnvironment, aTemplate } from '../../../testUtils';
import {
  aDagSpec,
  advanceWorkflow,
  type Task,
} from '../../../testUtils/advanceWorkflow';
import type { TestBackendOptions } from '../../../testUtils/createTestBackend';

const TASKS: Task[] = [
  { name: 'change', isSlow: true },
  { name: 'propose', after: ['change'], proposes: true },
  { name: 'gate', after: ['propose'], gate: true },
  { name: 'publish', after: ['gate'] },
];
const ACTION = { id: 'pull-request', title: 'Open a pull request' };
const REVIEWS_VOLUME = {
  name: 'reviews',
  configMap: { name: '{{workflow.name}}-reviews', optional: true },
};
export const PULL_REQUEST = 'https://git.example.com/acme/c0/pulls/1';

/** How the steps of a target end. Without an outcome, the first step keeps running. */
type Outcome = 'change' | 'nothing' | 'crash' | 'failed-action' | 'slow-action';

export const listRefs = (count: number): string[] =>
  Array.from({ length: count }, (_, index) => `component:default/c${index}`);

function aComponent(ref: string, repository?: string): Entity {
  const name = ref.replace(/.*\//, '');
  const location = `url:https://git.example.com/acme/${
    repository ?? name
  }/tree/main/`;
  return {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: {
      name,
      annotations: { 'backstage.io/source-location': location },
    },
    relations: [{ type: RELATION_OWNED_BY, targetRef: 'group:default/risk' }],
  };
}

/** The API, the controllers and a simulated Argo. Ada launches, and Grace and Linus own the components. */
export async function startBatches(
  db: Knex,
  {
    hasDiffs = false,
    signer,
  }: { hasDiffs?: boolean } & Pick<TestBackendOptions, 'signer'> = {},
) {
  await migrate(db);
  const api = await startApi({
    db,
    signer,
    config: { reconciler: { concurrency: 8 } },
    // Owners decide anyway, unless there is nothing to change.
    policy: {
      engine: 'test',
      evaluate: async () => ({ verdict: 'allow', reasons: [] }),
    },
  });
  const { store, clock, artifactStore, history, controllers } = api;
  /** The targets that share c0's repository and pull request, each with the hash of its diff. */
  const sharedPatches = new Map<string, string>();
  const components = new Map(listRefs(200).map(ref => [ref, aComponent(ref)]));
  const getEntities = api.catalog.getEntitiesByRefs.bind(api.catalog);
  api.catalog.getEntitiesByRefs = async (query, options) => {
    const { items } = await getEntities(query, options);
    const { entityRefs } = query;
    return {
      items: entityRefs.map((ref, i) =>
        sharedPatches.has(ref)
          ? aComponent(ref, 'c0')
          : (components.get(ref) ?? items[i]),
      ),
    };
  };
  const { parameters = [] } = aTemplate().spec.arguments ?? {};
  const { spec } = store.put(
    aTemplate({
      metadata: {
        name: 'change',
        annotations: {
          [ANNOTATIONS.targetParameter]: 'component',
          'agent-workloads.io/user-parameters': 'component',
        },
      },
      spec: {
        ...aDagSpec(TASKS),
        ...(hasDiffs && { templateDefaults: { volumes: [REVIEWS_VOLUME] } }),
        arguments: {
          parameters: [
            ...parameters.filter(({ name }) => name !== 'target_urls'),
            { name: 'component' },
          ],
        },
      },
    }),
  );
  store.put(
    anEnvironment({ allowed_repositories: 'https://git.example.com/acme' }),
  );
  controllers.start();

  const outcomes = new Map<string, Outcome>();
  function advanceArgo(): void {
    for (const workflow of store.workflows.list()) {
      const { name: run, uid } = workflow.metadata;
      const name = run.replace(/-\d+$/, '');
      const workload = store.workloads.get({ namespace: 'demo', name });
      if (!workload || isRequestId(name) || workflow.status?.finishedAt)
        continue;
      const { component = '' } = workload.spec.orchestration.parameters ?? {};
      const outcome = outcomes.get(component);
      const putFile = (path: string, content: object | string) => {
        const key = `runs/demo/${workload.metadata.uid}/${name}/${uid}/${path}`;
        artifactStore.put(
          'artifacts',
          key,
          typeof content === 'string' ? content : JSON.stringify(content),
        );
        return key;
      };
      const diff = `Diff of ${run}`;
      const reviewable = hasDiffs && {
        evidence: {
          file: 'change.diff',
          sha256: createHash('sha256').update(diff).digest('hex'),
        },
        schema: { type: 'object', properties: { title: { type: 'string' } } },
      };
      const patchSha256 = sharedPatches.get(component);
      const actions =
        outcome === 'nothing'
          ? []
          : [{ ...ACTION, ...reviewable, parameters: { run, patchSha256 } }];
      const next = advanceWorkflow(workflow, {
        spec,
        now: toKubeTimestamp(clock.now()),
        tasks: TASKS.map(task =>
          task.name === 'publish'
            ? { ...task, isSlow: outcome === 'slow-action' }
            : task,
        ),
        proposalKey: step => putFile(`${step}/proposal.json`, { actions }),
        ends: outcome
          ? { change: outcome === 'crash' ? 'Failed' : 'Succeeded' }
          : {},
      });
      for (const node of Object.values(next.status?.nodes ?? {}))
        if (node.phase !== 'Running') node.finishedAt ??= node.startedAt;
      const proposed =
        next.status?.nodes?.[`${run}-propose`]?.outputs?.artifacts;
      if (hasDiffs && proposed?.length === 1) {
        const key = putFile('propose/evidence/change.diff', diff).replace(
          '/change.diff',
          '',
        );
        proposed.push({ name: 'evidence', s3: { key } });
      }
      const publish = next.status?.nodes?.[`${run}-publish`];
      if (publish?.phase === 'Succeeded' && outcome !== 'nothing') {
        const result =
          outcome === 'failed-action'
            ? { ok: false, message: 'The token has expired' }
            : {
                ok: true,
                message: 'Opened #1',
                url: patchSha256
                  ? PULL_REQUEST
                  : PULL_REQUEST.replace('c0', component.replace(/.*\//, '')),
              };
        const done = [{ id: ACTION.id, ...result }];
        const key = putFile('publish/result.json', { done });
        publish.outputs = { artifacts: [{ name: 'result', s3: { key } }] };
      }
      if (JSON.stringify(next) !== JSON.stringify(workflow)) store.put(next);
    }
  }

  let queries = 0;
  db.on('query', () => {
    queries += 1;
  });
  const countActivity = () => store.writes.length + queries;

  /** Runs Argo and the controllers until they neither write nor query. */
  async function settle(): Promise<void> {
    for (let quiet = 0; quiet < 10;) {
      // Waits for the queries that are already queued.
      await db('batches').count();
      const before = countActivity();
      advanceArgo();
      await clock.advance(5);
      const isIdle = controllers.health().every(({ backlog }) => backlog === 0);
      quiet = isIdle && countActivity() === before ? quiet + 1 : 0;
    }
  }

  const call = (method: 'get' | 'post', path: string, by = 'ada') =>
    request(api.server)
      [method](`/api/agent-workloads${path}`)
      .set('Authorization', mockCredentials.user.header(`user:default/${by}`));
  const launch: BatchRequest['launch'] = {
    cluster: 'embedded',
    namespace: 'demo',
    objective: 'Upgrade Node',
    pipeline: { name: 'change' },
    timeouts: { suspendGate: 86_400, execution: 86_400 },
  };
  const post = (body: Partial<BatchRequest>, key = 'first-batch') =>
    call('post', '/batches')
      .set('Idempotency-Key', key)
      .send({ launch, ...body });
  const get = async (id: string, by?: string): Promise<Batch> =>
    (await call('get', `/batches/${id}`, by).expect(200)).body;
  const findWorkload = (ref: string | undefined) => {
    const found = store.workloads
      .list()
      .find(one => one.spec.orchestration.parameters?.component === ref);
    if (!found) throw new Error(`${ref} has no workload`);
    return found;
  };
  const getGatePath = (ref: string | undefined) => {
    const { metadata, status } = findWorkload(ref);
    return `/workloads/embedded/demo/${metadata.name}/gates/${status?.gates?.[0]?.nodeId}`;
  };

  return {
    ...api,
    history,
    launch,
    call,
    post,
    get,
    settle,
    findWorkload,
    getGatePath,
    async create(body: Partial<BatchRequest>, key?: string): Promise<Batch> {
      const response = await post(body, key).expect(201);
      await settle();
      return response.body;
    },
    async act(id: string, action: string): Promise<Batch> {
      const response = await call('post', `/batches/${id}/${action}`);
      expect(response.status).toBe(200);
      await settle();
      return response.body;
    },
    getStates: async (id: string): Promise<string[]> =>
      (await get(id)).targets.map(({ state }) => state),
    async finish(refs: readonly string[], outcome: Outcome): Promise<void> {
      refs.forEach(ref => outcomes.set(ref, outcome));
      await settle();
    },
    outcomes,
    sharedPatches,
    async decide(ref: string | undefined, decision = 'approve'): Promise<void> {
      const { metadata, status } = findWorkload(ref);
      const { evidenceDigest } = status?.gates?.[0] ?? {};
      const response = await call(
        'post',
        `${getGatePath(ref)}/decisions`,
        'grace',
      )
        .set('Idempotency-Key', `decision-${metadata.uid}-${status?.attempt}`)
        .send({ decision, evidenceDigest, comment: 'Reviewed' });
      expect(response.body.error).toBeUndefined();
      await settle();
    },
    async restartControllers(): Promise<void> {
      await controllers.stop();
      controllers.start();
      await settle();
    },
    async stop(): Promise<void> {
      await controllers.stop();
      await api.stop();
    },
  };
}
