import {
  ANNOTATIONS,
  LABELS,
  type AgentWorkloadSpec,
  type DecisionRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mockCredentials } from '@backstage/backend-test-utils';
import type { Entity } from '@backstage/catalog-model';
import request from 'supertest';
import { canonicalJson } from '../../domain/digest';
import { reconcile } from '../../reconciler/reconcile';
import { startApi } from '../../wiring/__testUtils__/startApi';
import { anEnvironment, aTemplate, aWorkload } from '../../../testUtils';
import { aDagSpec, advanceWorkflow } from '../../../testUtils/advanceWorkflow';
import { SETTINGS } from '../../../testUtils/reconcilerHarness';

const RUN = '/workloads/embedded/demo/run';
const REF = { namespace: 'demo', name: 'run' };
const RISK = 'group:default/risk';
const RESEARCH = 'group:default/market-research';
const SHOP = {
  entityRef: 'component:default/shop',
  owner: RISK,
  repository: 'https://git.example.com/acme/shop',
  treePath: 'main/api',
};
const TASKS = [
  { name: 'propose', proposes: true },
  { name: 'review', gate: true, after: ['propose'] },
  { name: 'apply', after: ['review'] },
];
const ACTION = {
  id: 'pull-request',
  title: 'Open a pull request',
  parameters: { title: 'Upgrade', patchSha256: 'abc' },
  schema: { type: 'object', properties: { title: { type: 'string' } } },
};
/** Not UTF-8, and with CRLF. */
const DIFF = '+caf\xe9\r\n';

function aComponent(
  owner: string | undefined,
  source: string | undefined = `url:${SHOP.repository}/tree/main/api/`,
): Entity {
  return {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: {
      name: 'shop',
      annotations: source ? { 'backstage.io/source-location': source } : {},
    },
    relations: owner ? [{ type: 'ownedBy', targetRef: owner }] : [],
  };
}

function aTargetPipeline(
  floor: object = {},
  mounts = ['request', 'previous', 'approved'],
) {
  const sources = mounts.map(name => ({
    configMap: { name: `{{workflow.name}}-${name}` },
  }));
  const annotations = {
    [ANNOTATIONS.targetParameter]: 'component',
    [ANNOTATIONS.userParameters]: 'component',
    [ANNOTATIONS.approvalFloor]: JSON.stringify(floor),
  };
  return aTemplate({
    metadata: { annotations },
    spec: {
      ...aDagSpec(TASKS),
      arguments: { parameters: [{ name: 'component' }] },
      volumes: [{ name: 'in', projected: { sources } }],
    },
  });
}

/** The API and the controller with a simulated Argo. Ada is in market-research, and Grace in risk. */
async function start() {
  const settings = {
    defaultApprovers: [RESEARCH],
    approvalFloor: { allowSelfApproval: true },
  };
  const api = await startApi({ settings });
  const { store, catalog, clock, artifactStore } = api;
  const world = {
    component: aComponent(RISK) as Entity | undefined,
    isDown: false,
    isHidden: false,
    actions: [ACTION],
  };
  const readOthers = catalog.getEntitiesByRefs.bind(catalog);
  jest
    .spyOn(catalog, 'getEntitiesByRefs')
    .mockImplementation(async (query, options) => {
      if (world.isDown) throw new Error('connection refused');
      if (query.entityRefs[0] !== SHOP.entityRef)
        return readOthers(query, options);
      const isUser =
        'credentials' in Object(options) &&
        JSON.stringify(options).includes('"user"');
      return {
        items: [world.isHidden && isUser ? undefined : world.component],
      };
    });
  store.put(aTargetPipeline());
  store.put(
    anEnvironment({ allowed_repositories: 'https://git.example.com/acme' }),
  );
  const evaluate = jest.fn(async () => ({
    verdict: 'allow' as const,
    reasons: [],
  }));
  const ports = {
    ...api.ports,
    settings: SETTINGS,
    policy: { engine: 'test', evaluate },
  };

  function advanceArgo() {
    const spec = store.templates.list()[0]?.spec ?? {};
    for (const workflow of store.workflows.list()) {
      const folder = `runs/demo/${store.workloads.get(REF)?.metadata.uid}/run/${
        workflow.metadata.uid
      }/propose`;
      const proposalKey = () => `${folder}/proposal.json`;
      const next = advanceWorkflow(workflow, {
        tasks: TASKS,
        spec,
        now: '2026-11-23T12:10:00Z',
        proposalKey,
        ends: {},
      });
      if (!workflow.status?.nodes) {
        artifactStore.put(
          'artifacts',
          proposalKey(),
          JSON.stringify({ actions: world.actions }),
        );
        artifactStore.put(
          'artifacts',
          `${folder}/evidence/change.diff`,
          Buffer.from(DIFF, 'latin1'),
        );
        next.status?.nodes?.[
          `${workflow.metadata.name}-propose`
        ]?.outputs?.artifacts?.push({
          name: 'evidence',
          s3: { key: `${folder}/evidence` },
        });
      }
      if (canonicalJson(next) !== canonicalJson(workflow)) store.put(next);
    }
  }

  const call = (method: 'get' | 'post', path: string, by = 'ada') =>
    request(api.server)
      [method](`/api/agent-workloads${path}`)
      .set('Authorization', mockCredentials.user.header(`user:default/${by}`));
  const status = () => store.workloads.get(REF)?.status;
  return {
    ...api,
    world,
    evaluate,
    call,
    status,
    launch: (body: object = {}, by = 'ada', path = '/workloads') =>
      call('post', path, by).send({
        ...REF,
        cluster: 'embedded',
        pipeline: { name: 'visual-analysis-template' },
        objective: 'Upgrade',
        parameters: { component: 'Shop' },
        ...body,
      }),
    /** As `kubectl apply` does. */
    apply(spec: Partial<AgentWorkloadSpec> = {}) {
      const orchestration = {
        workflowTemplateRef: { name: 'visual-analysis-template' },
        parameters: { component: 'shop' },
      };
      const metadata = { name: 'run', labels: { [LABELS.batch]: 'batch-1' } };
      store.put(
        aWorkload({
          metadata,
          spec: { orchestration, targetUrls: undefined, ...spec },
        }),
      );
    },
    async settle() {
      for (let quiet = 0; ;) {
        const before = store.writes.length;
        advanceArgo();
        const result = await reconcile(
          ports,
          REF,
          new AbortController().signal,
        );
        quiet = store.writes.length === before ? quiet + 1 : 0;
        if (quiet === 2) return result;
      }
    },
    async decide(by: string, body: Partial<DecisionRequest> = {}) {
      const { nodeId, evidenceDigest } = status()?.gates?.[0] ?? {};
      await clock.advance(1000);
      return call('post', `${RUN}/gates/${nodeId}/decisions`, by)
        .set('Idempotency-Key', `key-${clock.now().getTime()}`)
        .send({ decision: 'approve', evidenceDigest, ...body });
    },
    async runAgain(changes?: object) {
      const { controls } = (await call('get', RUN)).body;
      return call('post', `${RUN}/run-again`).send({
        attempt: 1,
        specDigest: controls.specDigest,
        changes,
      });
    },
    readTarget: (attempt: number) =>
      JSON.parse(store.files.get(`run-${attempt}-request`) ?? '{}').target,
  };
}

let app: Awaited<ReturnType<typeof start>>;
beforeEach(async () => {
  app = await start();
});
afterEach(() => app.stop());

describe('a launch', () => {
  it('shows the owner in its preview, instead of the default approvers', async () => {
    const { body } = await app.launch({}, 'ada', '/workloads?dryRun=true');
    expect(body).toMatchObject({
      problems: [],
      terms: { mode: 'Manual', approvers: [RISK], mustInclude: [RISK] },
    });
    const { items } = (await app.call('get', '/pipelines')).body;
    expect(items).toMatchObject([
      {
        targetParameter: 'component',
        terms: { mode: 'Manual', approvers: [] },
      },
    ]);
  });

  it('is refused with the reason', async () => {
    const cases: Array<[Entity | undefined, string]> = [
      [undefined, 'is not in the catalog'],
      [aComponent(undefined), 'has no owner'],
      [
        aComponent('group:default/gone'),
        'group:default/gone is not in the catalog',
      ],
      [aComponent(RISK, ''), 'is missing or invalid'],
      [
        aComponent(RISK, 'file:/srv/catalog-info.yaml'),
        'does not start with "url:"',
      ],
      [
        aComponent(RISK, 'url:https://git.example.com/acme-labs/shop'),
        "doesn't allow the repository",
      ],
      [aComponent(RESEARCH), 'user:default/ada is its only owner'],
    ];
    for (const [component, reason] of cases) {
      app.world.component = component;
      const { status, body } = await app.launch({
        approval: { allowSelfApproval: true, approvers: [RISK] },
      });
      expect([status, body.error.message]).toEqual([
        400,
        expect.stringContaining(reason),
      ]);
    }
    expect(
      (await app.launch({ parameters: { component: 'a b' } })).body.error
        .message,
    ).toContain('Enter the ref of a component');
  });

  it('never loosens a floor that excludes the owner', async () => {
    app.store.put(aTargetPipeline({ approvers: [RESEARCH] }));
    const { body } = await app.launch({ approval: { approvers: [RISK] } });
    expect(body.error.message).toContain(
      `an approval floor allows only ${RESEARCH}`,
    );
  });

  it('needs the permission to read the component, and the catalog', async () => {
    app.world.isHidden = true;
    expect((await app.launch()).body.error.message).toContain(
      "you don't have permission to read it",
    );
    app.world.isDown = true;
    expect((await app.launch()).status).toBe(503);
  });
});

describe('an attempt', () => {
  it('waits for the owner, whatever the workload asks for and the catalog says later', async () => {
    app.world.component = aComponent('user:default/grace');
    app.apply({
      approval: {
        mode: 'Policy',
        approvers: [RESEARCH],
        onTimeout: 'Escalate',
        escalateTo: [RESEARCH],
      },
    });
    await app.settle();
    const target = { ...SHOP, owner: 'user:default/grace' };
    expect(app.readTarget(1)).toEqual(target);
    app.world.component = aComponent(RESEARCH);
    await app.decide('ada');
    await app.settle();
    expect(app.status()?.message).toContain(
      'an approval from user:default/grace',
    );
    expect(app.evaluate).toHaveBeenLastCalledWith(
      expect.objectContaining({ target }),
      expect.anything(),
    );
    await app.decide('grace');
    await app.settle();
    expect(app.status()?.phase).toBe('Completed');
  });

  it('has no approvers once its sealed target is edited', async () => {
    await app.launch();
    await app.settle();
    const [workflow] = structuredClone(app.store.workflows.list());
    const annotations = workflow?.metadata.annotations ?? {};
    annotations[ANNOTATIONS.terms] = `${
      annotations[ANNOTATIONS.terms]
    }`.replace('acme/shop', 'acme/bank');
    if (workflow) app.store.put(workflow);
    await app.settle();
    expect(app.status()?.conditions).toContainEqual(
      expect.objectContaining({ type: 'GateTampered', status: 'True' }),
    );
  });

  it.each([
    ['CatalogUnavailable', { isDown: true }],
    ['TargetNotFound', { component: undefined }],
  ])('waits with the reason %s, and starts later', async (reason, change) => {
    const before = { ...app.world };
    Object.assign(app.world, change);
    app.apply();
    expect((await app.settle()).requeueAt).toBeDefined();
    expect(app.status()?.conditions).toContainEqual(
      expect.objectContaining({ type: 'Accepted', status: 'False', reason }),
    );
    expect(app.store.workflows.list()).toEqual([]);
    Object.assign(app.world, before);
    await app.settle();
    expect(app.readTarget(1)).toEqual(SHOP);
  });

  it("lets approvers edit only the parameters in the action's schema", async () => {
    await app.launch();
    await app.settle();
    const edit = async (parameters: Record<string, unknown>) =>
      (
        await app.decide('grace', {
          selection: { edited: { [ACTION.id]: parameters } },
        })
      ).status;
    expect(await edit({ title: 'Upgrade', patchSha256: 'def' })).toBe(400);
    expect(await edit({ title: 'Upgrade' })).toBe(400);
    expect(await edit({ ...ACTION.parameters, baseBranch: 'other' })).toBe(400);
    expect(await edit({ ...ACTION.parameters, title: 'Better' })).toBe(201);
  });

  it.each([
    ['asks nobody', ['request', 'approved'], 'NothingFound'],
    ['still waits if no step reads the approval', ['request'], 'Suspended'],
  ])('%s when nothing is proposed', async (_, mounts, state) => {
    app.store.put(aTargetPipeline({}, mounts));
    app.world.actions = [];
    await app.launch();
    await app.settle();
    expect(app.status()?.state).toBe(state);
  });
});

describe('the next attempt', () => {
  it('gets the last diff and reads the catalog again after Send back', async () => {
    await app.launch();
    await app.settle();
    app.world.component = aComponent('user:default/grace');
    await app.decide('grace', { decision: 'sendBack', comment: 'Add a test' });
    await app.settle();
    expect(app.store.files.get('run-2-previous/previous.diff')).toBe(DIFF);
    expect(app.readTarget(2).owner).toBe('user:default/grace');
  });

  it('keeps its component and reads the catalog again after Run again', async () => {
    await app.launch();
    await app.settle();
    await app.decide('grace', { decision: 'reject', comment: 'No' });
    await app.settle();
    const { body } = await app.runAgain({ parameters: { component: 'bank' } });
    expect(body.error.message).toContain(
      "can't be repeated for another component",
    );
    app.world.component = aComponent(RISK, `url:${SHOP.repository}`);
    await app.runAgain({ parameters: { component: SHOP.entityRef } });
    await app.settle();
    expect(app.readTarget(2)).toEqual({ ...SHOP, treePath: '' });
  });
});

it('lists the runs of a component: pending, ended and archived', async () => {
  const list = async (query: string) =>
    (await app.call('get', `/workloads?${query}`)).body.items;
  const expectListed = async (query = '') => {
    expect(await list(`target=Component:Shop${query}`)).toMatchObject([
      { target: SHOP.entityRef, batch: 'batch-1' },
    ]);
    expect(await list(`target=bank${query}`)).toEqual([]);
    const card = `/workloads/by-entity?entityRef=${SHOP.entityRef}`;
    expect((await app.call('get', card)).body.items).toMatchObject([
      { target: SHOP.entityRef },
    ]);
  };
  app.world.actions = [];
  app.apply();
  await expectListed();
  await app.settle();
  await expectListed();
  await expectListed('&archived=true');
});
