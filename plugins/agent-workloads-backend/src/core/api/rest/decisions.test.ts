import { mockCredentials } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { ConflictError } from '@backstage/errors';
import request from 'supertest';
import { computeDigest } from '../../domain/digest';
import {
  aDecision,
  aGate,
  aTemplate,
  aWorkflow,
  aWorkload,
  NODE_IDS,
  TEST_PLACE,
  TEST_SEALS,
} from '../../../testUtils';
import { startApi } from '../../wiring/__testUtils__/startApi';

const GATE = aGate();
const PATH = `/api/agent-workloads/workloads/embedded/demo/competitors/gates/${GATE.nodeId}/decisions`;
const APPROVE = { decision: 'approve', evidenceDigest: GATE.evidenceDigest };
const REF = { namespace: 'demo', name: 'competitors' };

let api: Awaited<ReturnType<typeof startApi>>;
beforeEach(async () => {
  api = await startApi();
  put(GATE);
});
afterEach(() => api.stop());

function put(...gates: ReturnType<typeof aGate>[]) {
  const argoWorkflow = {
    name: 'competitors-1',
    namespace: 'demo',
    uid: 'workflow-uid-1',
  };
  const status = { phase: 'Suspended' as const, attempt: 1, argoWorkflow };
  api.store.put(aWorkload({ status: { ...status, gates } }));
}

const as = (user: string) =>
  mockCredentials.user.header(`user:default/${user}`);

function decide(
  options: {
    as?: string;
    body?: object;
    key?: string;
    path?: string;
  } = {},
) {
  return request(api.server)
    .post(options.path ?? PATH)
    .set('Authorization', options.as ?? as('grace'))
    .set('Idempotency-Key', options.key ?? 'key-12345')
    .send(options.body ?? APPROVE);
}

async function recorded() {
  const workload = await api.store.readWorkload(REF);
  return workload?.status?.gates?.[0]?.decisions ?? [];
}

describe('POST …/gates/{nodeId}/decisions', () => {
  it('records an approval, sealed, and audits it', async () => {
    const response = await decide({
      body: { ...APPROVE, comment: ' Looks right ' },
    });
    expect(response.status).toBe(201);
    expect(response.body).toEqual({
      id: expect.stringMatching(/^[0-9a-f]{32}$/),
      by: 'user:default/grace',
      decision: 'approve',
      comment: 'Looks right',
      at: '2026-11-23T12:10:00.000Z',
    });
    const [decision] = await recorded();
    expect(decision).toMatchObject({ evidenceDigest: GATE.evidenceDigest });
    expect(decision && TEST_SEALS.hasRecorded(GATE, decision)).toBe(true);
    expect(api.auditor.createEvent).toHaveBeenCalledWith(
      expect.objectContaining({
        eventId: 'gate-decide',
        severityLevel: 'high',
        meta: expect.objectContaining({ decision: 'approve' }),
      }),
    );
    expect(api.auditEvent.success).toHaveBeenCalledWith({
      meta: { decisionId: response.body.id, by: 'user:default/grace' },
    });
  });

  it('accepts a comment that ends with half an emoji, as programs cut it', async () => {
    const { status, body } = await decide({
      body: { ...APPROVE, comment: 'Looks good \ud83d' },
    });
    expect([status, body.comment]).toEqual([201, 'Looks good \ufffd']);
  });

  it('ignores an assignee in an approval', async () => {
    const body = { ...APPROVE, assignee: 'user:default/nobody' };
    expect((await decide({ body })).status).toBe(201);
    expect((await recorded())[0]?.assignee).toBeUndefined();
  });

  it('returns what was recorded when the same request comes again, also after the gate was resolved', async () => {
    const first = await decide();
    const again = await decide();
    expect(again.status).toBe(201);
    expect(again.body).toEqual(first.body);
    expect(await recorded()).toHaveLength(1);

    const workload = await api.store.readWorkload(REF);
    const [gate] = workload?.status?.gates ?? [];
    put({ ...GATE, ...gate, state: 'Approved' });
    expect((await decide()).body).toEqual(first.body);
  });

  it('takes no approval of evidence that was changed, and says so; a rejection it takes', async () => {
    put({ ...GATE, evidenceChanged: true });
    const approval = await decide();
    expect(approval.status).toBe(409);
    expect(approval.body.error.message).toContain('evidence changed');
    expect(await recorded()).toEqual([]);

    const { body } = await request(api.server)
      .get('/api/agent-workloads/workloads/embedded/demo/competitors')
      .set('Authorization', as('grace'));
    expect(body.gateHistory).toMatchObject([
      {
        evidenceChanged: true,
        viewer: { mayDecide: true },
        missing: [
          'its evidence as it was when it opened',
          expect.stringContaining('1 approval'),
        ],
      },
    ]);

    const rejection = await decide({
      key: 'key-67890',
      body: { ...APPROVE, decision: 'reject', comment: 'Changed' },
    });
    expect(rejection.status).toBe(201);
  });

  it('asks no cluster about a namespace that the portal does not watch', async () => {
    const readWorkload = jest.spyOn(api.store, 'readWorkload');
    const path = PATH.replace('/demo/', '/elsewhere/');
    expect((await decide({ path })).status).toBe(404);
    expect(readWorkload).not.toHaveBeenCalled();
  });

  it('answers later decisions with who decided, as soon as the outcome is recorded', async () => {
    const resolution = TEST_SEALS.sealResolution(GATE, {
      state: 'Approved',
      by: ['user:default/linus'],
      at: '2026-11-23T12:09:00Z',
    });
    put({ ...GATE, resolution });
    const rejection = await decide({
      body: { ...APPROVE, decision: 'reject', comment: 'Too late' },
    });
    expect(rejection.status).toBe(409);
    expect(rejection.body.error.message).toContain(
      'Approved by user:default/linus',
    );
    expect(await recorded()).toEqual([]);
  });

  it('is not closed by an outcome that somebody else wrote', async () => {
    const resolution = {
      state: 'Approved' as const,
      by: ['user:default/eve'],
      at: '2026-11-23T12:09:00Z',
      mac: 'forged',
    };
    put({ ...GATE, resolution });
    expect((await decide()).status).toBe(201);
  });

  it('lets an approver reject once the evidence turned out to be changed', async () => {
    await decide();
    const [approval] = await recorded();
    put({ ...GATE, decisions: approval && [approval], evidenceChanged: true });
    const rejection = await decide({
      key: 'key-67890',
      body: { ...APPROVE, decision: 'reject', comment: 'Changed' },
    });
    expect(rejection.status).toBe(201);
  });

  it.each([
    ['decision', { decision: 'reject', comment: 'no' }],
    ['selection', { selection: { excluded: ['T-1'] } }],
  ])('refuses the same key for another %s', async (_what, change) => {
    await decide();
    const response = await decide({ body: { ...APPROVE, ...change } });
    expect(response.status).toBe(409);
    expect(response.body.error.message).toContain('Idempotency-Key');
  });

  it('lets one person decide once', async () => {
    await decide();
    const response = await decide({ key: 'key-67890' });
    expect(response.status).toBe(409);
    expect(response.body.error.message).toContain('already submitted');
    expect((await decide({ as: as('linus') })).status).toBe(201);
    expect(await recorded()).toHaveLength(2);
  });

  it('lets one person decide once, however many requests come at the same time', async () => {
    const answers = await Promise.all(
      ['key-1aaaa', 'key-2aaaa', 'key-3aaaa'].map(key => decide({ key })),
    );
    expect(answers.map(({ status }) => status).sort()).toEqual([201, 409, 409]);
    expect(await recorded()).toHaveLength(1);
  });

  it('tries again when the reconciler wrote in between', async () => {
    let conflicts = 3;
    api.store.beforeWrite = write => {
      if (write === 'appendDecision' && conflicts > 0) {
        conflicts -= 1;
        throw new ConflictError('somebody wrote first');
      }
    };
    expect((await decide()).status).toBe(201);
    expect(await recorded()).toHaveLength(1);
  });

  it('gives up when every try conflicts', async () => {
    api.store.beforeWrite = () => {
      throw new ConflictError('somebody wrote first');
    };
    expect((await decide()).status).toBe(409);
  });

  it.each([
    { why: 'no token', header: mockCredentials.none.header(), status: 401 },
    {
      why: 'a service',
      header: mockCredentials.service.header(),
      status: 403,
    },
    {
      why: 'a program on behalf of a person',
      header: `Bearer ${mockCredentials.user.token('user:default/grace', {
        actor: { subject: 'plugin:scaffolder' },
      })}`,
      status: 403,
    },
    { why: 'the requester', header: as('ada'), status: 403 },
    { why: 'who is no approver', header: as('mallory'), status: 403 },
  ])('refuses $why with $status', async ({ header, status }) => {
    const response = await decide({ as: header });
    expect(response.status).toBe(status);
    expect(await recorded()).toEqual([]);
  });

  it('audits refusals, too', async () => {
    await decide({ as: as('ada') });
    expect(api.auditEvent.fail).toHaveBeenCalledWith({
      error: expect.objectContaining({ name: 'NotAllowedError' }),
    });
    await decide({ as: mockCredentials.service.header() });
    expect(api.auditEvent.fail).toHaveBeenCalledTimes(2);
  });

  it('refuses who lacks the permission, and hides what may not be read', async () => {
    api.decisions['agentworkload.gate.decide'] = {
      result: AuthorizeResult.DENY,
    };
    expect((await decide()).status).toBe(403);
    api.decisions['agentworkload.read'] = { result: AuthorizeResult.DENY };
    const response = await decide();
    expect(response.status).toBe(404);
    expect(JSON.stringify(response.body)).not.toContain('suspend-gate');
  });

  it.each([
    {
      why: 'another evidence than the gate has',
      body: { ...APPROVE, evidenceDigest: `sha256:${'b'.repeat(64)}` },
      status: 409,
    },
    {
      why: 'a rejection without a comment',
      body: { ...APPROVE, decision: 'reject' },
      status: 400,
    },
    {
      why: 'a rejection with a blank comment',
      body: { ...APPROVE, decision: 'reject', comment: ' \n ' },
      status: 400,
    },
    {
      why: 'a comment over 1 KiB of UTF-8',
      body: { ...APPROVE, comment: 'é'.repeat(600) },
      status: 400,
    },
    {
      why: 'a comment over 8 KiB for Send back',
      body: { ...APPROVE, decision: 'sendBack', comment: 'é'.repeat(4097) },
      status: 400,
    },
    {
      why: 'a decision that there is none of',
      body: { ...APPROVE, decision: 'send-back' },
      status: 400,
    },
    { why: 'no evidence', body: { decision: 'approve' }, status: 400 },
    {
      why: 'a name of its own choice',
      body: { ...APPROVE, by: 'user:default/linus' },
      status: 400,
    },
  ])('refuses $why with $status', async ({ body, status }) => {
    expect((await decide({ body })).status).toBe(status);
    expect(await recorded()).toEqual([]);
  });

  describe('Send back with a comment of 8 KiB', () => {
    const body = {
      ...APPROVE,
      decision: 'sendBack',
      comment: 'é'.repeat(4096),
    };

    it('is recorded once in an attempt, which still takes short comments', async () => {
      const other = aGate({ nodeId: 'other' });
      put(GATE, other);
      await decide({ body }).expect(201);
      expect(await recorded()).toMatchObject([{ comment: body.comment }]);
      const path = PATH.replace(GATE.nodeId, other.nodeId);
      const { text } = await decide({ body, path }).expect(409);
      expect(text).toContain('already sent back with a long comment');
      await decide({ body: { ...body, comment: 'Less' }, path }).expect(201);
    });

    it('takes the room of three decisions', async () => {
      const decisions = Array.from({ length: 29 }, (_, n) =>
        aDecision(GATE, { id: `release-${n}`, decision: 'release' }),
      );
      put(aGate({ decisions }));
      const { text } = await decide({ body }).expect(409);
      expect(text).toContain('no room');
      await decide({ body: { ...body, comment: 'Less' } }).expect(201);
    });
  });

  it('needs an Idempotency-Key', async () => {
    const response = await request(api.server)
      .post(PATH)
      .set('Authorization', as('grace'))
      .send(APPROVE);
    expect(response.status).toBe(400);
  });

  it.each([
    {
      why: 'in Policy mode',
      gate: aGate({ terms: { mode: 'Policy' } }),
      status: 403,
    },
    { why: 'when resolved', gate: aGate({ state: 'Rejected' }), status: 409 },
    {
      why: 'after the deadline',
      gate: aGate({ deadline: '2026-11-23T12:10:00Z' }),
      status: 409,
    },
    {
      why: 'when the record was forged',
      gate: {
        ...GATE,
        terms: { ...GATE.terms, approvers: ['user:default/x'] },
      },
      status: 409,
    },
  ])('refuses everybody $why with $status', async ({ gate, status }) => {
    put(gate);
    const response = await decide();
    expect(response.status).toBe(status);
    expect(await recorded()).toEqual([]);
  });

  it('ignores a forged decision: its "maker" may still decide', async () => {
    const forged = { ...aDecision(GATE), mac: 'f'.repeat(64) };
    put({ ...GATE, decisions: [forged] });
    expect((await decide()).status).toBe(201);
  });

  it("takes no gate's seal at another workload", async () => {
    put(aGate({ scope: { ...TEST_PLACE, workloadUid: 'another' } }));
    expect((await decide()).status).toBe(409);
  });

  it.each([
    PATH.replace(GATE.nodeId, 'competitors-1-999'),
    PATH.replace('/competitors/', '/other/'),
    PATH.replace('/demo/', '/other/'),
    PATH.replace('/embedded/', '/other/'),
  ])('knows no %s', async path => {
    expect((await decide({ path })).status).toBe(404);
  });
});

describe('an approval that changes the proposal', () => {
  const schema = { type: 'object', properties: { amount: { type: 'number' } } };
  const proposal = {
    actions: [
      { id: 'T-1', title: 'Refund', parameters: { amount: 20 }, schema },
      { id: 'T-2', title: 'Refund' },
    ],
    questions: [{ id: 'why', text: 'Why?', type: 'string' }],
  };
  const proposalDigest = computeDigest(proposal);
  const selection = {
    excluded: ['T-2'],
    edited: { 'T-1': { amount: 15 } },
    answers: { why: 'Late' },
  };

  beforeEach(() => {
    const workflow = aWorkflow('waiting');
    const node = workflow.status?.nodes?.[NODE_IDS.dom];
    const key = `runs/demo/workload-uid-1/competitors/workflow-uid-1/dom/proposal.json`;
    if (node) node.outputs = { artifacts: [{ name: 'proposal', s3: { key } }] };
    api.store.put(workflow);
    api.artifactStore.put('artifacts', key, JSON.stringify(proposal));
    put(aGate({ proposalDigest }));
  });

  it('is recorded as a whole', async () => {
    const { status, body } = await decide({ body: { ...APPROVE, selection } });
    expect([status, body.selection]).toEqual([201, selection]);
    const [decision] = await recorded();
    expect(JSON.parse(decision?.selection ?? '')).toEqual(selection);
  });

  it("isn't sent back to a pipeline that couldn't start the next round", async () => {
    const pipeline = aTemplate();
    pipeline.spec.arguments?.parameters?.push({ name: 'region' });
    api.store.put(pipeline);
    const { status, body } = await decide({
      body: { ...APPROVE, decision: 'sendBack', comment: 'Less' },
    });
    expect([status, body.error.message]).toEqual([
      409,
      expect.stringContaining('region'),
    ]);
    expect(await recorded()).toEqual([]);
  });

  it('can be sent back without answers, but not with values that break the schema', async () => {
    const sendBack = (edited: object) =>
      decide({
        body: {
          ...APPROVE,
          decision: 'sendBack',
          comment: 'Like this',
          selection: { excluded: ['T-2'], edited: { 'T-1': edited } },
        },
      });
    expect((await sendBack({ amount: 'all' })).status).toBe(400);
    const { status, body } = await sendBack({ amount: 15 });
    expect([status, body.selection]).toEqual([
      201,
      { excluded: ['T-2'], edited: { 'T-1': { amount: 15 } } },
    ]);
  });

  it.each([
    ['no answer to a question', {}, {}, 'Answer the question \\"Why?\\"'],
    [
      'a value that does not fit the schema',
      { selection: { ...selection, edited: { 'T-1': { amount: 'all' } } } },
      {},
      "The action T-1 can't run like this: amount",
    ],
    [
      'no proposal file',
      { selection },
      { proposalDigest: undefined },
      'only if the agent wrote it to a file',
    ],
    [
      'too many changes for the resource',
      {
        selection: {
          excluded: Array.from({ length: 999 }, (_, n) => `action-${n}`),
        },
      },
      {},
      'At most 8192 are allowed',
    ],
    [
      'a rejection',
      { selection, decision: 'reject', comment: 'no' },
      {},
      'Only approve and sendBack can have a selection',
    ],
  ])('is refused with %s', async (_why, more, gate, message) => {
    put(aGate({ proposalDigest, ...gate }));
    const { status, text } = await decide({ body: { ...APPROVE, ...more } });
    expect([status, text]).toEqual([400, expect.stringContaining(message)]);
    expect(await recorded()).toEqual([]);
  });
});
