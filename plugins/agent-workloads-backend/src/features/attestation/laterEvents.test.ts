import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mockCredentials } from '@backstage/backend-test-utils';
import request from 'supertest';
import { buildRequestContent } from '../../core/domain/contract/requestContent';
import { backUp } from '../../core/storage/restore/__testUtils__/restorableDatabase';
import { startPipeline } from '../../core/wiring/__testUtils__/startPipeline';
import { openRecord } from '../../testUtils/openRecord';
import { generatePrivateKey, Signer } from './Signer';
import { openTestDatabase } from '../../testUtils/openTestDatabase';

const signer = new Signer(generatePrivateKey());
const ID = 'approval-0123456789abcdef';
const WORKLOAD = `/workloads/embedded/demo/${ID}`;
const ADA = 'user:default/ada';
const TASKS = [
  { name: 'propose', proposes: true },
  { name: 'gate', gate: true, after: ['propose'] },
];
const MAIL = { id: 'mail', title: 'The client sends a mail' };

let portal: Awaited<ReturnType<typeof startPipeline>>;
beforeEach(async () => {
  portal = await startPipeline(openTestDatabase(), { signer });
});
afterEach(() => portal.api.stop());

async function call(
  method: 'get' | 'post' | 'delete',
  path: string,
  content?: object,
) {
  const { body } = await request(portal.api.server)
    [method](`/api/agent-workloads${path}`)
    .set('Authorization', mockCredentials.user.header(ADA))
    .send(content);
  expect(body.error).toBeUndefined();
  return body;
}

const stopEverything = () =>
  call('post', '/emergency-stops', { scope: {}, reason: 'Wrong amounts' });

async function ask(verdict: 'allow' | 'review', action: ProposedAction = MAIL) {
  portal.policy.verdict = verdict;
  const { requests } = portal.api.services.execution;
  const run = portal.launch(TASKS, [action], {}, undefined, ID);
  await requests.add(
    {
      id: ID,
      cluster: 'embedded',
      namespace: 'demo',
      callDigest: 'digest',
      createdAt: '2026-11-23T12:10:00Z',
    },
    buildRequestContent({ title: 'Mail', actions: [action] }).content,
  );
  await requests.bindToWorkload(ID, `uid-of-${ID}`);
  await portal.settle();
  const path = `${WORKLOAD}/attempts/1/gates/${
    run.gate('gate')?.nodeId
  }/attestation`;
  const readRecord = async () =>
    openRecord(await call('get', path), signer.keys[0]?.publicKey ?? '')
      ?.predicate;
  return { run, readRecord };
}

it('names the revision that auto-approved, and who revoked the approval first', async () => {
  portal.policy.revision = 'sha256:0123';
  const { run, readRecord } = await ask('allow');
  expect(await readRecord()).not.toHaveProperty('revocation');
  await stopEverything();
  await call('delete', `/approvals/${ID}`);
  const revocation = { by: ADA, at: portal.api.clock.now().toISOString() };
  expect(await call('get', WORKLOAD)).toMatchObject({ revocation });
  await run.delete();
  await portal.settle();
  expect(await readRecord()).toMatchObject({
    outcome: { state: 'Approved', by: ['policy'] },
    revocation,
    reported: { policy: { revision: 'sha256:0123', verdict: 'allow' } },
  });
});

it('has a revocation that a restored database has lost', async () => {
  const { run, readRecord } = await ask('allow');
  const restore = await backUp(portal.api.services.db);
  await run.delete();
  await portal.settle();
  await restore();
  expect(await readRecord()).toHaveProperty(
    'revocation.by',
    'user:default/grace',
  );
});

it('has no revocation if the backend had done everything before the deletion', async () => {
  const { run, readRecord } = await ask('allow', {
    id: 'refund',
    title: 'Refund',
    use: 'shop:refund',
  });
  await run.delete();
  await portal.settle();
  expect((await run.answer()).mayProceed).toBe(true);
  expect(await readRecord()).not.toHaveProperty('revocation');
  expect(await call('get', WORKLOAD)).not.toHaveProperty('revocation');
});

it('has the deadline that an emergency stop has moved', async () => {
  const { run, readRecord } = await ask('review');
  const { id } = await stopEverything();
  await portal.settle();
  await portal.api.clock.advance(60_000);
  await call('post', `/emergency-stops/${id}/release`);
  await portal.settle();
  await run.decide('gate');
  await portal.settle();
  const { deadline, extension } = run.gate('gate') ?? {};
  expect(await readRecord()).toMatchObject({
    gate: {
      deadline: extension?.deadline,
      originalDeadline: deadline,
      deadlineMovedBy: 'emergencyStop',
    },
  });
});

it('says who withdrew a request, and approves nothing', async () => {
  const { readRecord } = await ask('review');
  await call('delete', `/approvals/${ID}`);
  await portal.settle();
  const record = await readRecord();
  expect(record).toMatchObject({
    outcome: { state: 'Cancelled', by: [ADA] },
    stop: { by: ADA },
  });
  expect(Object.keys(record?.files ?? {})).toEqual(['evidence.json']);
});
