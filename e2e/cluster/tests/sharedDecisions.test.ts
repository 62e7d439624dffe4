import { randomUUID } from 'node:crypto';
import type { DecisionRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { afterAll, beforeAll, expect, it } from 'vitest';
import {
  GateRun,
  installGatePipeline,
  type GateRunOptions,
} from './support/GateRun';
import { KubeApi } from './support/KubeApi';
import { kubectl } from './support/kubectl';
import { PortalApi, USERS } from './support/portalApi';
import { PortalProcess } from './support/portalProcess';
import { CLUSTER } from './support/portalSettings';
import {
  removeWorkloads,
  untilWorkload,
  type WorkloadRef,
} from './support/workloads';

const PORT = 25_071;
const TIMEOUT_MS = 300_000;
const APPROVERS = 'group:default/approvers';
const PLATFORM = 'group:default/platform';
const ANYBODY = `1 approval from ${APPROVERS}, ${PLATFORM}`;

const admin = KubeApi.asAdmin();
const made: WorkloadRef[] = [];
let portal: PortalProcess;
let people: Record<keyof typeof USERS, PortalApi>;

beforeAll(async () => {
  await installGatePipeline(admin);
  portal = await PortalProcess.start(admin, PORT);
  await signIn();
}, TIMEOUT_MS);

afterAll(async () => {
  if (portal?.alive) await removeWorkloads(admin, made);
  await portal?.stop();
}, 90_000);

async function signIn() {
  const [rita, adam, petra] = await Promise.all(
    [USERS.rita, USERS.adam, USERS.petra].map(user =>
      PortalApi.signIn(portal.url, user),
    ),
  );
  if (!rita || !adam || !petra) throw new Error('somebody did not sign in');
  people = { rita, adam, petra };
}

async function launch(what: string, request: GateRunOptions['request']) {
  const run = await GateRun.launch(admin, people.rita, what, { request });
  made.push(run.at);
  await run.untilSuspended();
  return run;
}

async function decide(
  who: keyof typeof USERS,
  { at }: GateRun,
  body: Omit<DecisionRequest, 'evidenceDigest'>,
) {
  const seen = await people[who].workload(at.namespace, at.name);
  const [gate] = seen.body.gateHistory;
  const { status, body: answer } = await people[who].post(
    `/workloads/${CLUSTER}/${at.namespace}/${at.name}/gates/${gate.nodeId}/decisions`,
    { ...body, evidenceDigest: gate.evidenceDigest },
    { 'idempotency-key': randomUUID() },
  );
  expect({ status, answer }).toMatchObject({ status: 201 });
}

/** The gate waits as long as an approval is missing. */
async function expectMissing(run: GateRun, ...missing: string[]) {
  const { at } = run;
  const { body } = await people.rita.workload(at.namespace, at.name);
  expect(body.gateHistory[0]).toMatchObject({
    state: 'Waiting',
    missing,
  });
  expect(run.gateWrites).toEqual([]);
}

it(
  'needs two people and one of a group, and does not count a withdrawn approval',
  async () => {
    const run = await launch('together', {
      approval: {
        mode: 'Manual',
        approvers: [APPROVERS, PLATFORM],
        requiredApprovals: 2,
        mustInclude: [PLATFORM],
      },
    });
    await decide('adam', run, { decision: 'approve' });
    await expectMissing(run, ANYBODY, `an approval from ${PLATFORM}`);
    await decide('adam', run, { decision: 'withdraw' });
    await decide('petra', run, { decision: 'approve' });
    await expectMissing(run, ANYBODY);
    await decide('adam', run, { decision: 'approve' });
    const { status } = await run.untilPhase('Completed');
    expect(
      status.gates[0].decisions.map(
        ({ decision }: DecisionRequest) => decision,
      ),
    ).toEqual(['approve', 'withdraw', 'approve', 'approve']);
    expect(run.gateWrites).toEqual(['Succeeded']);
  },
  TIMEOUT_MS,
);

it(
  'is sent back by whom an approver asked, and the next attempt is approved',
  async () => {
    const run = await launch('again', { approval: { mode: 'Manual' } });
    await decide('adam', run, { decision: 'claim' });
    const comment = 'Look at the other shop too';
    await decide('adam', run, { decision: 'sendBack', comment });
    const { status } = await untilWorkload(
      admin,
      run.at,
      'waits again',
      ({ status: now }) => now.attempt === 2 && now.phase === 'Suspended',
    );
    expect(status.runRequests).toMatchObject([
      { attempt: 2, round: 1, feedback: comment, by: USERS.rita },
    ]);
    const { name, namespace } = run.at;
    const told = await kubectl(['describe', 'aw', name, '-n', namespace]);
    expect(told.output).toContain(comment);
    await decide('adam', run, { decision: 'approve' });
    await run.untilPhase('Completed');
  },
  TIMEOUT_MS,
);

it(
  'escalates once although the portal was down, and never approves by itself',
  async () => {
    const run = await launch('late', {
      approval: {
        mode: 'Manual',
        approvers: [PLATFORM],
        onTimeout: 'Escalate',
        escalateTo: [APPROVERS],
      },
      timeouts: { suspendGate: 30 },
    });
    await portal.kill();
    portal = await portal.startAgain();
    await signIn();
    const { status } = await untilWorkload(
      admin,
      run.at,
      'escalates',
      ({ status: now }) => now.gates[0].escalation !== undefined,
    );
    const [gate] = status.gates;
    expect(gate.state).toBe('Waiting');
    await decide('adam', run, { decision: 'approve' });
    const ended = await run.untilPhase('Completed');
    expect(ended.status.gates[0].escalation).toEqual(gate.escalation);
    expect(run.gateWrites).toEqual(['Succeeded']);
  },
  TIMEOUT_MS,
);
