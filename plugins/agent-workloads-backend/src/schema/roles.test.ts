import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  ANNOTATIONS,
  ENVIRONMENT_CONFIGMAP,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mockCredentials } from '@backstage/backend-test-utils';
import type { Connection } from '../core/domain/pipeline/connected/Connection';
import { RegoEngine } from '../core/policy/RegoEngine';
import { RegoPolicyEvaluator } from '../core/policy/RegoPolicyEvaluator';
import { aPastGate, FRAME } from '../features/policies/__testUtils__/pastGates';
import { aConnectedNamespace } from '../testUtils/aConnectedNamespace';
import { allowIf, CREDENTIALS, LISTED_SERVICE } from './__testUtils__/callers';
import { listOperations } from './__testUtils__/listOperations';
import { prepareCall } from './__testUtils__/prepareCall';
import {
  ADA,
  aPipeline,
  GRACE,
  LINUS,
  PAST_GATE,
  PIPELINE,
  REQUEST,
  settle,
  startBusyPortal,
  TIMING,
  type BusyPortal,
} from './__testUtils__/startBusyPortal';
import { ADMINISTRATOR, OWNER, type Call } from './__testUtils__/startPortal';

// What each role may do with a stock policy. Ada and Abe are in the owner, Eve and Eli in another team, and Grace and
// Linus are the approvers. `ownership.test.ts` shows that all others get nothing.

const ABE = 'user:default/abe';
const EVE = 'user:default/eve';
const ELI = 'user:default/eli';
const OTHER = 'group:default/other';
const AUDITOR = 'external:audit';
const DEMO = { cluster: 'embedded', namespace: 'demo' };
const STOP = { attempt: 1, strategy: 'Stop' };
const OPERATIONS = listOperations();
const TIMEOUT_MS = 120_000;
jest.setTimeout(TIMEOUT_MS);

const rego = new RegoEngine({ timeoutMs: TIMEOUT_MS });
const policy = new RegoPolicyEvaluator({
  settings: { teams_may_overrule: FRAME },
  timeoutMs: TIMEOUT_MS,
});
let portal: BusyPortal;
afterEach(() => portal.stop());
afterAll(() => Promise.all([rego.stop(), policy.stop()]));

async function start(
  connection?: Partial<Connection>,
  config: { administrators?: string[]; governors?: string[] } = {},
) {
  portal = await startBusyPortal(
    {
      policy,
      openRegoEngine: () => rego,
      administrators: [ADMINISTRATOR, AUDITOR],
      ...config,
    },
    connection,
  );
}

/** `who` is a user's entity ref, or the subject of a service. */
async function send(
  who: string,
  id: string,
  call: Call = {},
  isAllowed = (_: string) => true,
) {
  const operation = OPERATIONS.find(one => one.id === id);
  if (!operation) throw new Error(`There is no operation ${id}`);
  const { status, text } = await portal.send(operation, call, {
    credentials: who.startsWith('user:')
      ? CREDENTIALS['a user'](who)
      : mockCredentials.service(who),
    policy: allowIf(isAllowed),
  });
  const body = /^[{[]/.test(text) ? JSON.parse(text) : text;
  return { status, body, refusal: body.error?.message };
}

const statusOf = async (...call: Parameters<typeof send>) =>
  (await send(...call)).status;

async function listNames(who: string, query: Call['query'] = {}) {
  const { body } = await send(who, 'listWorkloads', { query });
  return body.items.map(({ name }: { name: string }) => name).sort();
}

const readLog = (who: string, name = 'waiting') =>
  send(who, 'readLog', {
    path: { name, attempt: 1, nodeId: `${name}-1-work` },
  });

const launch = (who: string, name: string, more: object = {}) =>
  send(who, 'createWorkload', { body: { ...portal.launch(name), ...more } });

async function runAgain(who: string, name: string) {
  const path = { name };
  const { controls } = await portal.call(
    'getWorkload',
    { path },
    ADMINISTRATOR,
  );
  const body = { attempt: 1, specDigest: controls.specDigest };
  return send(who, 'runAgain', { path, body });
}

/** Lets Argo and the controllers work. */
async function advance() {
  portal.backend.controllers.start();
  await settle(portal);
  await portal.backend.controllers.stop();
}

function annotateEnvironment(annotations: Record<string, string>) {
  const { store } = portal;
  const stored = store.environments.get({
    ...DEMO,
    name: ENVIRONMENT_CONFIGMAP,
  });
  if (!stored) throw new Error('There is no environment');
  store.put({ ...stored, metadata: { ...stored.metadata, annotations } });
}

const setLaunchers = (launchers: string) =>
  annotateEnvironment({
    [ANNOTATIONS.owner]: OWNER,
    [ANNOTATIONS.launchers]: launchers,
  });

function putPipelineOfOtherTeam() {
  const { metadata, ...pipeline } = aPipeline('theirs');
  const annotations = { ...metadata.annotations, [ANNOTATIONS.owner]: 'other' };
  return portal.store.put({
    ...pipeline,
    metadata: { ...metadata, annotations },
  });
}

describe('in an environment', () => {
  it("lets the owner's members control each other's runs, but not the environment", async () => {
    await start();
    expect((await readLog(ABE)).body).toContain('Refunding');
    expect(
      await statusOf(ABE, 'stopRun', { path: { name: 'waiting' }, body: STOP }),
    ).toBe(200);
    expect((await runAgain(ABE, 'ended')).status).toBe(200);
    expect((await send(ABE, 'deleteEnvironment')).refusal).toBe(
      `Only ${ADMINISTRATOR} can remove the environment in demo`,
    );
    const { body } = await send(ABE, 'listEnvironments');
    expect(body).toMatchObject({
      mayCreate: false,
      createRefusal: `Only ${ADMINISTRATOR} can create environments`,
      items: [{ mayLaunch: true, mayAddPipeline: true, mayChange: false }],
    });
  });

  it('tells a stranger whom to ask, whether or not the run exists', async () => {
    await start();
    for (const name of ['waiting', 'nothing'])
      expect((await send(EVE, 'getWorkload', { path: { name } })).refusal).toBe(
        `There is no run embedded/demo/${name}, or you don't have permission to view it. Ask ${OWNER}`,
      );
    expect((await launch(EVE, 'new')).refusal).toBe(
      `Only ${OWNER} can launch refunds in demo`,
    );
  });

  it.each([
    'Group:default/Other',
    'group:other, user:default/x',
    `user:default/x\n${EVE}`,
    '*',
  ])(
    'lets the launchers %j launch, and see only their own runs',
    async launchers => {
      await start();
      setLaunchers(launchers);
      expect((await launch(EVE, 'own')).status).toBe(201);
      expect(await listNames(EVE)).toEqual(['own']);
      expect(await listNames(ELI)).toEqual([]);
      expect(await listNames(ADA)).toContain('own');
    },
  );

  it("gives a run's owner its rights, and ends a launcher's launches with the entry", async () => {
    await start();
    setLaunchers(OTHER);
    await launch(EVE, 'own', { owner: OTHER });
    await advance();
    expect(
      await statusOf(ELI, 'stopRun', { path: { name: 'own' }, body: STOP }),
    ).toBe(200);
    await advance();
    expect(await listNames(ELI, { archived: 'true' })).toEqual(['own']);
    setLaunchers('');
    expect((await runAgain(EVE, 'own')).refusal).toBe(
      `Only ${OWNER} can launch refunds in demo`,
    );
    setLaunchers(OTHER);
    expect((await runAgain(ELI, 'own')).status).toBe(200);
  });

  it("gives a pipeline's owner its rights over that pipeline alone", async () => {
    await start();
    putPipelineOfOtherTeam();
    const pipeline = { name: 'theirs' };
    expect((await launch(ADA, 'by-ada', { pipeline })).status).toBe(201);
    expect((await launch(EVE, 'by-eve', { pipeline })).status).toBe(201);
    expect((await launch(EVE, 'new')).status).toBe(403);
    expect(await listNames(ELI)).toEqual(['by-ada', 'by-eve']);
    expect(await statusOf(ELI, 'getPipelineForm', { path: pipeline })).toBe(
      200,
    );
    expect(
      await statusOf(ELI, 'getPipelineForm', { path: { name: PIPELINE } }),
    ).toBe(403);
    const body = { manifests: [aPipeline('another')] };
    expect((await send(ELI, 'planManifests', { body })).refusal).toBe(
      `Only ${OWNER} can add or change this pipeline in demo`,
    );
  });

  it('gives an environment without an owner to the administrators', async () => {
    await start();
    annotateEnvironment({});
    expect((await launch(ABE, 'new')).refusal).toBe(
      `Only ${ADMINISTRATOR} can launch refunds in demo`,
    );
    expect(await listNames(ABE)).toEqual([]);
    expect((await launch(ADMINISTRATOR, 'new')).status).toBe(201);
  });

  it('opens one run to somebody whom it names as approver, also in later attempts', async () => {
    await start();
    await launch(ADA, 'asks', { approval: { approvers: [EVE] } });
    expect(await listNames(EVE)).toEqual([]);
    await advance();
    expect(await listNames(EVE)).toEqual(['asks']);
    expect(
      await statusOf(EVE, 'listArtifacts', {
        path: { name: 'asks', attempt: 1 },
      }),
    ).toBe(200);
    const path = { name: 'asks' };
    expect((await send(EVE, 'stopRun', { path, body: STOP })).refusal).toBe(
      `Only ${OWNER} or ${ADA} can stop this run`,
    );
    const { gate, path: gatePath } = portal.findRun('asks');
    const body = {
      decision: 'reject',
      comment: 'No',
      evidenceDigest: gate.evidenceDigest,
    };
    await portal.call('decideGate', { path: gatePath, body }, EVE);
    await advance();
    const decided = await send(EVE, 'listDecidedGates');
    expect(decided.body.items).toMatchObject([path]);
    expect(await listNames(EVE, { archived: 'true' })).toEqual(['asks']);

    const { controls } = await portal.call('getWorkload', { path });
    await portal.call('runAgain', {
      path,
      body: { attempt: 1, specDigest: controls.specDigest },
    });
    expect(await listNames(EVE)).toEqual(['asks']);
    await advance();
    await portal.call('stopRun', { path, body: { ...STOP, attempt: 2 } });
    await advance();
    expect(await listNames(EVE)).toEqual(['asks']);
    expect(await listNames(EVE, { archived: 'true' })).toEqual(['asks']);
    expect(
      await statusOf(EVE, 'listArtifacts', { path: { ...path, attempt: 1 } }),
    ).toBe(200);
  });

  it('shows approvers the batches and pull requests of their runs, but no schedule', async () => {
    await start();
    const count = async (id: string, query: Call['query']) =>
      (await send(GRACE, id, { query })).body.items.length;
    expect(await count('listPullRequests', { target: 'shop' })).toBe(1);
    expect(await count('listBatches', { all: 'true' })).toBe(1);
    expect(await count('listSchedules', {})).toBe(0);
  });

  it('keeps its runs private if its name is later used for a connected namespace', async () => {
    await start();
    portal.store.connect(aConnectedNamespace({ owner: 'group:default/next' }));
    expect(await listNames(EVE, { archived: 'true' })).toEqual([]);
    expect(
      await statusOf(EVE, 'getWorkload', { path: { name: 'ended' } }),
    ).toBe(404);
  });

  it('lets governors accept a rule, but not edit the policy', async () => {
    await start(undefined, { governors: [LINUS] });
    const path = { name: PIPELINE };
    const draft = { ...PAST_GATE, actionId: 'a' };
    await portal.backend.services.gateEvaluations.add(
      portal.store.clusterUid,
      { namespace: 'demo', pipeline: PIPELINE },
      aPastGate({
        name: 'last',
        at: '2026-11-22T09:00:00Z',
        by: LINUS,
        actions: [
          {
            id: 'a',
            kind: 'refund',
            title: 'Refund',
            parameters: { amount: 10, currency: 'EUR' },
          },
        ],
      }),
    );
    const own = { ...draft, workflowUid: 'last' };
    const { id } = await portal.call('previewRule', { path, body: own }, LINUS);
    expect(
      (await send(LINUS, 'takeOffer', { path, body: { ...own, id } })).body,
    ).toEqual({});
    const { text, tests, version, editRefusal } = await portal.call(
      'getPolicy',
      { path },
      LINUS,
    );
    expect(text).toContain('refund');
    expect(editRefusal).toBe(`Only ${ADMINISTRATOR} can change this policy`);
    expect(
      await statusOf(LINUS, 'putPolicy', {
        path,
        body: { text, tests, version },
      }),
    ).toBe(403);
  });
});

describe('a request', () => {
  const read = (who: string, id: string) =>
    statusOf(who, 'getApproval', { path: { id } });

  it('is for its requester, its approvers and the administrators', async () => {
    await start();
    const { id } = (await send(EVE, 'requestApproval', { body: REQUEST })).body;
    await advance();
    const readers = [
      EVE,
      GRACE,
      ADMINISTRATOR,
      AUDITOR,
      ADA,
      ELI,
      LISTED_SERVICE,
    ];
    const answers = [];
    for (const who of readers) answers.push(await read(who, id));
    expect(answers).toEqual([200, 200, 200, 200, 404, 404, 404]);
    expect(await listNames(ADA)).not.toContain(id);
    expect((await send(ADA, 'getInsights')).body).not.toMatchObject({
      total: { longestWait: { name: id } },
    });
    expect(await statusOf(GRACE, 'withdrawApproval', { path: { id } })).toBe(
      403,
    );
    expect(await statusOf(EVE, 'withdrawApproval', { path: { id } })).toBe(200);
    await advance();
    expect(await listNames(EVE, { archived: 'true' })).toEqual([id]);
    expect(await listNames(ADA, { archived: 'true' })).not.toContain(id);
  });

  it('stays with the service that made it, from its first moment and in History', async () => {
    await start();
    const { id } = (
      await send(LISTED_SERVICE, 'requestApproval', { body: REQUEST })
    ).body;
    expect(await read(LISTED_SERVICE, id)).toBe(200);
    await advance();
    expect(
      await statusOf(LISTED_SERVICE, 'withdrawApproval', { path: { id } }),
    ).toBe(200);
    await advance();
    expect(await listNames(LISTED_SERVICE, { archived: 'true' })).toEqual([id]);
  });

  it('needs a launcher for any other pipeline, and is as private there', async () => {
    await start();
    const approvals = portal.store.templates.get({
      ...DEMO,
      name: 'approvals',
    });
    if (!approvals) throw new Error('There is no pipeline for requests');
    portal.store.put({
      ...approvals,
      metadata: { ...approvals.metadata, name: 'payments', uid: 'payments' },
    });
    const body = { ...REQUEST, pipeline: 'payments' };
    for (const who of [EVE, LISTED_SERVICE])
      expect((await send(who, 'requestApproval', { body })).refusal).toBe(
        `Only ${OWNER} can ask for approval with the pipeline payments in demo`,
      );
    setLaunchers(`${EVE},${LISTED_SERVICE}`);
    for (const who of [EVE, LISTED_SERVICE]) {
      const { id } = (await send(who, 'requestApproval', { body })).body;
      expect([await read(who, id), await read(ADA, id)]).toEqual([200, 404]);
    }
  });
});

describe('in a connected namespace', () => {
  it('shows a stranger the steps, and says who can read the rest', async () => {
    await start({});
    const path = { name: 'waiting', attempt: 1 };
    const { body } = await send(EVE, 'getAttempt', { path });
    expect(body.nodes.length).toBeGreaterThan(0);
    expect(body.parametersProblem).toBe(`Only ${OWNER} can read these values`);
    expect((await readLog(EVE)).refusal).toBe(
      `Only ${OWNER} can read these logs`,
    );
    const { controls } = (await send(EVE, 'getWorkload', { path })).body;
    expect(controls.refusals).toMatchObject({
      stop: `Only ${OWNER} can stop this run`,
      delete: `Only ${OWNER} can delete this run`,
    });
    expect(await listNames('plugin:search')).toEqual(await listNames(ADA));
  });

  it('names the permission only if the policy refuses', async () => {
    await start({});
    const path = { name: 'waiting', attempt: 1, nodeId: 'waiting-1-work' };
    const { refusal } = await send(
      ADA,
      'readLog',
      { path },
      name => !name.includes('log'),
    );
    expect(refusal).toBe(
      'You need the permission agentworkload.log.read to read these logs',
    );
  });

  it("binds owners and administrators by a template's own launchers", async () => {
    const templates = [
      { name: '*', parameters: ['*'] },
      { name: 'theirs', parameters: ['*'], launchers: [OTHER, LISTED_SERVICE] },
    ];
    await start({ templates });
    const { spec } =
      portal.store.templates.get({ ...DEMO, name: PIPELINE }) ?? {};
    portal.store.put({ ...aPipeline('theirs'), ...(spec && { spec }) });
    const pipeline = { name: 'theirs' };
    for (const who of [ADA, ADMINISTRATOR])
      expect((await launch(who, 'new', { pipeline })).refusal).toBe(
        `Only ${OTHER} or the service ${LISTED_SERVICE} can launch theirs in demo`,
      );
    expect((await launch(EVE, 'new')).status).toBe(403);
    expect((await launch(EVE, 'by-eve', { pipeline })).status).toBe(201);
    expect((await launch(LISTED_SERVICE, 'by-ci', { pipeline })).status).toBe(
      201,
    );
    await advance();
    const hasValues = async (who: string, name: string) =>
      'parameters' in
      (await send(who, 'getAttempt', { path: { name, attempt: 1 } })).body;
    expect([
      await hasValues(EVE, 'by-eve'),
      await hasValues(LISTED_SERVICE, 'by-ci'),
      await hasValues(ADA, 'by-eve'),
      await hasValues(ELI, 'by-eve'),
      await hasValues(EVE, 'by-ci'),
    ]).toEqual([true, true, true, false, false]);
    expect(
      await statusOf(ELI, 'stopRun', { path: { name: 'by-eve' }, body: STOP }),
    ).toBe(403);
    expect(
      await statusOf(EVE, 'stopRun', { path: { name: 'by-eve' }, body: STOP }),
    ).toBe(200);
  });

  it('leaves a launcher their run when its team repeats it', async () => {
    await start({
      templates: [{ name: '*', parameters: ['*'], launchers: ['*'] }],
    });
    const path = { name: 'own' };
    const listFiles = (who: string) =>
      statusOf(who, 'listArtifacts', { path: { ...path, attempt: 2 } });
    await launch(EVE, 'own');
    await advance();
    await send(EVE, 'stopRun', { path, body: STOP });
    await advance();
    expect((await runAgain(ABE, 'own')).status).toBe(200);
    await advance();
    const { body } = await send(EVE, 'getWorkload', { path });
    expect(body).toMatchObject({ attempt: 2, owner: OWNER, requester: ABE });
    expect([await listFiles(EVE), await listFiles(ELI)]).toEqual([200, 403]);
    expect(
      await statusOf(EVE, 'stopRun', { path, body: { ...STOP, attempt: 2 } }),
    ).toBe(200);
    await advance();
    expect(
      await statusOf(EVE, 'deleteWorkload', { path, query: { uid: body.uid } }),
    ).toBe(200);
    await advance();
    expect([await listFiles(EVE), await listFiles(ELI)]).toEqual([200, 403]);
  });

  it('leaves a schedule to its requester and the owner', async () => {
    await start({
      templates: [{ name: '*', parameters: ['*'], launchers: ['*'] }],
    });
    const body = { launch: portal.launch('weekly'), timing: TIMING };
    const { uid } = await portal.call('createSchedule', { body }, EVE);
    const path = { name: 'weekly' };
    const suspend = { generation: 1, timing: { ...TIMING, suspend: true } };
    expect([
      (await send(ELI, 'changeSchedule', { path, body: suspend })).refusal,
      (await send(ELI, 'runSchedule', { path, body: { generation: 1 } }))
        .refusal,
      (await send(ELI, 'deleteSchedule', { path, query: { uid } })).refusal,
    ]).toEqual(
      ['change', 'run', 'delete'].map(
        verb => `Only ${OWNER} can ${verb} this schedule`,
      ),
    );
    expect(await statusOf(ADA, 'changeSchedule', { path, body: suspend })).toBe(
      200,
    );
    expect((await send(EVE, 'getSchedule', { path })).body.refusals).toEqual(
      {},
    );
    expect(
      await statusOf(EVE, 'runSchedule', { path, body: { generation: 2 } }),
    ).toBe(201);
    expect(
      await statusOf(ADA, 'deleteSchedule', { path, query: { uid } }),
    ).toBe(200);
  });

  it('lets operators read, stop and repair, but not launch or delete', async () => {
    await start({ operators: [EVE] });
    const { path, uid } = portal.findRun('waiting');
    expect((await readLog(EVE)).status).toBe(200);
    expect(
      await statusOf(EVE, 'runCronWorkflow', { path: { name: 'backup' } }),
    ).toBe(200);
    expect((await launch(EVE, 'new')).status).toBe(403);
    expect((await runAgain(EVE, 'ended')).status).toBe(403);
    expect(
      await statusOf(EVE, 'deleteWorkload', { path, query: { uid } }),
    ).toBe(403);
    expect(
      await statusOf(EVE, 'createEmergencyStop', {
        body: { scope: DEMO, reason: 'A' },
      }),
    ).toBe(403);
    expect(await statusOf(EVE, 'stopRun', { path, body: STOP })).toBe(200);
  });

  it('counts the groups of the token while the catalog is down, and no others', async () => {
    await start({});
    await portal.clock.advance(61_000);
    jest
      .spyOn(portal.backend.services.catalog, 'getEntitiesByRefs')
      .mockRejectedValue(new Error('down'));
    expect((await readLog(ABE)).status).toBe(200);
    for (const who of [EVE, GRACE])
      expect(await readLog(who)).toMatchObject({
        status: 503,
        refusal: expect.stringContaining('The catalog is unavailable'),
      });
  });
});

describe('emergency stops', () => {
  const stop = async (who: string, scope: object) =>
    send(who, 'createEmergencyStop', { body: { scope, reason: 'A drill' } });
  const release = (who: string, { id }: { id: string }) =>
    send(who, 'releaseEmergencyStop', { path: { id } });

  it("keeps an administrator's stop beside a team's stop of the same scope", async () => {
    await start();
    const own = (await stop(ADA, DEMO)).body;
    const other = (await stop(ADMINISTRATOR, DEMO)).body;
    expect((await stop(ADA, DEMO)).body.id).toBe(own.id);
    expect((await release(ADA, other)).refusal).toBe(
      `Only ${ADMINISTRATOR} can release this stop`,
    );
    expect((await release(ABE, own)).body.state).toBe('Released');
    expect((await launch(ADA, 'new')).status).toBe(409);
    expect((await release(ADMINISTRATOR, other)).body.state).toBe('Released');
    expect((await launch(ADA, 'new')).status).toBe(201);
  });

  it("lets a pipeline's owner stop its pipeline, but not release the namespace owner's stop of it", async () => {
    await start();
    putPipelineOfOtherTeam();
    const scope = { ...DEMO, pipeline: 'theirs' };
    const [ofEve, ofAda] = [
      (await stop(EVE, scope)).body,
      (await stop(ADA, scope)).body,
    ];
    expect((await stop(EVE, DEMO)).refusal).toBe(
      `Only ${OWNER} can stop the namespace demo`,
    );
    expect((await release(ELI, ofAda)).refusal).toBe(
      `Only ${OWNER} can release this stop`,
    );
    expect((await release(ELI, ofEve)).status).toBe(200);
  });

  it('offers each user only what they may stop', async () => {
    await start();
    const offer = async (who: string) => {
      const { canStop, canStopAll } = (await send(who, 'listEmergencyStops'))
        .body;
      const { items } = (
        await send(who, 'listEnvironments', { query: { mayStop: 'true' } })
      ).body;
      return [canStop, canStopAll, items.length];
    };
    expect([
      await offer(EVE),
      await offer(ADA),
      await offer(ADMINISTRATOR),
    ]).toEqual([
      [false, false, 0],
      [true, false, 1],
      [true, true, 1],
    ]);
    expect((await stop(ADA, {})).refusal).toBe(
      `Only ${ADMINISTRATOR} can stop everything`,
    );
  });
});

describe('administrators', () => {
  it('get no vote', async () => {
    await start();
    const { path, gate } = portal.findRun('waiting');
    const body = { decision: 'approve', evidenceDigest: gate.evidenceDigest };
    expect(
      (await send(ADMINISTRATOR, 'decideGate', { path, body })).refusal,
    ).toMatch(/Only group:default\/risk can approve/);
  });

  it('can be a service, which reads everything and changes nothing', async () => {
    await start();
    expect(await listNames(AUDITOR)).toEqual(await listNames(ADMINISTRATOR));
    expect((await readLog(AUDITOR)).body).toContain('Refunding');
    const calls = [];
    for (const operation of OPERATIONS.filter(
      ({ id }) =>
        /^(create|delete|run[AS]|stop|release|decide|apply|request|withdraw)/.test(
          id,
        ) && !/Argo/.test(id),
    ))
      calls.push({
        id: operation.id,
        call: await prepareCall(portal, operation, undefined),
      });
    const before = await portal.readState();
    for (const { id, call } of calls)
      expect([id, await statusOf(AUDITOR, id, call)]).toEqual([id, 403]);
    expect(await portal.readState()).toBe(before);
  });

  it("give a team with the RBAC plugin's example roles what it had, if they are '*'", async () => {
    await start(undefined, { administrators: ['*'] });
    const rules = readFileSync(
      join(__dirname, '../../../../install/rbac-plugin/policy.csv'),
      'utf8',
    )
      .split('\n')
      .map(line => line.split(', '));
    const inGroup = (group: string) => (permission: string) =>
      rules.some(
        ([, role, name]) =>
          name === permission &&
          rules.some(
            ([, member, granted]) => member === group && granted === role,
          ),
      );
    const [developer, platform] = ['developers', 'platform'].map(name =>
      inGroup(`group:default/${name}`),
    );
    const { path, uid } = portal.findRun('waiting');
    const log = { path: { ...path, nodeId: 'waiting-1-work' } };
    const stopAll = { body: { scope: {}, reason: 'A drill' } };
    expect([
      await statusOf(EVE, 'readLog', log, developer),
      await statusOf(
        EVE,
        'createWorkload',
        { body: portal.launch('new') },
        developer,
      ),
      await statusOf(EVE, 'stopRun', { path, body: STOP }, developer),
      await statusOf(
        EVE,
        'deleteWorkload',
        { path, query: { uid } },
        developer,
      ),
      await statusOf(EVE, 'createEmergencyStop', stopAll, developer),
      await statusOf(EVE, 'deleteWorkload', { path, query: { uid } }, platform),
      await statusOf(EVE, 'createEmergencyStop', stopAll, platform),
    ]).toEqual([200, 201, 200, 403, 403, 200, 201]);
    expect(await listNames('plugin:search')).toContain('approved');
    expect(await listNames('external:other')).toEqual([]);
  });
});

it.each([
  ['an environment', undefined],
  ['a connected namespace', {}],
])(
  'costs no reader of %s more SQL statements than an administrator @exhaustive',
  async (_, connection) => {
    await start(connection);
    let statements = 0;
    portal.backend.services.db.on('query', () => (statements += 1));
    async function count(...request: Parameters<typeof send>) {
      statements = 0;
      const { status } = await send(...request);
      // A refusal isn't a page. It may look for the run in the archive first.
      return status < 400 ? statements : 0;
    }
    for (const operation of OPERATIONS.filter(
      ({ method }) => method === 'get',
    )) {
      const call = await prepareCall(portal, operation, connection);
      // A card reads more if it has no live run to show, so it must be empty for the administrator too.
      if (operation.id === 'listEntityWorkloads')
        call.query = { entityRef: 'component:default/without-runs' };
      const limit = await count(ADMINISTRATOR, operation.id, call);
      for (const who of [ABE, GRACE, EVE])
        expect([
          operation.id,
          who,
          Math.max(limit, await count(who, operation.id, call)),
        ]).toEqual([operation.id, who, limit]);
    }
  },
);
