import { once } from 'node:events';
import { createServer } from 'node:http';
import type { Approval } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Client } from '@modelcontextprotocol/sdk/client/index.js';
import { StreamableHTTPClientTransport } from '@modelcontextprotocol/sdk/client/streamableHttp.js';
import { expect } from '@playwright/test';
import { Webhook } from 'standardwebhooks';
import { hasEnded, isWaiting, Person, refOf, signIn } from '../Person';
import {
  approve,
  aRequester,
  ask,
  endOf,
  openGate,
  PORTAL,
  read,
} from './asking';
import { freshName } from './freshName';
import { lose } from './lose';
import { test } from './portal';

const [HOOK] = read('app-config.yaml').agentWorkloads.approvals.webhooks;

const aDatabase = (values: object, id = 'db') => ({
  id,
  title: `New database ${id}`,
  use: 'scaffolder:execute-template',
  parameters: { templateRef: 'template:default/database', values },
});

async function valuesOfTask(rita: Person, task: string | undefined) {
  const answer = await rita.ask(`/scaffolder/v2/tasks/${task}`);
  const { spec, createdBy } = await answer.json();
  return { ...spec.parameters, createdBy };
}

test('one call asks, and the webhook has the edited answer', async ({
  adam,
}) => {
  const events: Array<{ type: string; data: Approval; at: number }> = [];
  const server = createServer(async (req, res) => {
    const body = Buffer.concat(await req.toArray()).toString();
    const headers = req.headers as Record<string, string>;
    const event = new Webhook(HOOK.secret).verify(body, headers);
    events.push({ ...Object(event), at: Date.now() });
    res.end();
  }).listen(Number(new URL(HOOK.origin).port), '127.0.0.1');
  await once(server, 'listening');
  try {
    const rita = await aRequester();
    const { id, url } = await ask(rita, {
      actions: [aDatabase({ name: 'shop' }), { id: 'own', title: 'Tell Sam' }],
      files: [
        {
          name: 'plan.md',
          text: 'The shop has **grown**. See the [chart](https://shop.example/chart).',
        },
      ],
      webhook: `${HOOK.origin}/answers`,
    });
    await openGate(adam, url);
    await expect(adam.getByText('The shop has grown.')).toBeVisible();
    await expect(
      adam.getByText(/linked pages, which can change/),
    ).toBeVisible();
    await expect(
      adam.getByText('Backstage runs the template “Example: new database”'),
    ).toBeVisible();
    await adam.getByRole('button', { name: /^Edit/ }).click();
    await adam.getByRole('textbox', { name: /^Name/ }).fill('shop-eu');
    await adam.getByRole('dialog').getByRole('button').last().click();
    await approve(adam);
    await expect(
      adam.getByRole('link', { name: 'Open the task' }),
    ).toBeVisible();
    await expect
      .poll(() => events.map(({ type }) => type))
      .toEqual(['approval.decided', 'approval.done']);

    const [decided, done] = events;
    const [gate] = (await rita.client.getWorkload(refOf(id))).gateHistory;
    const decidedAt = Date.parse(gate?.decisions[0]?.at ?? '');
    test.info().annotations.push({
      type: 'ms from the decision to the webhook',
      description: String((decided?.at ?? 0) - decidedAt),
    });
    expect(done?.data).toMatchObject({
      id,
      url,
      state: 'Approved',
      by: ['user:default/adam'],
      actions: [{ result: { state: 'done' } }, { id: 'own' }],
    });
    expect(
      await valuesOfTask(rita, done?.data.actions[0]?.result?.task),
    ).toEqual({
      name: 'shop-eu',
      size: 'small',
      seconds: 1,
      fails: false,
      createdBy: 'user:default/adam',
    });
    await expect(adam.getByText('Left to the requester')).toBeVisible();

    const record = await rita.ask(
      `/agent-workloads/workloads/embedded/agent-workloads-demo/${id}/attempts/1/gates/${gate?.nodeId}/attestation`,
    );
    const { payload } = (await record.json()).dsseEnvelope;
    expect(Buffer.from(payload, 'base64').toString()).toContain(
      'ask/evidence/plan.md',
    );
  } finally {
    server.close();
  }
});

test('an AI tool asks for a template, and reads the result', async ({
  adam,
}) => {
  await aRequester();
  const token = await signIn(PORTAL, 'user:default/rita');
  const client = new Client({ name: 'test', version: '1' });
  await client.connect(
    new StreamableHTTPClientTransport(
      new URL(`${PORTAL}/api/mcp-actions/v1/gated`),
      { requestInit: { headers: { authorization: `Bearer ${token}` } } },
    ),
  );
  const { tools } = await client.listTools();
  const destructive = tools.filter(tool => tool.annotations?.destructiveHint);
  expect(destructive.map(({ name }) => name)).toEqual([
    'agent-workloads.withdraw-approval',
  ]);
  const call = async (action: string, input: Record<string, unknown>) => {
    const { name = '' } = tools.find(tool => tool.name.endsWith(action)) ?? {};
    const { content } = await client.callTool({ name, arguments: input });
    const [{ text }] = Object(content);
    return JSON.parse(text.replace(/^```json|```$/g, ''));
  };
  const { id, url } = await call('request-approval', {
    idempotencyKey: freshName('tool-call'),
    title: 'A database for the tool',
    actions: [aDatabase({ name: 'tool' })],
  });
  await openGate(adam, url);
  await approve(adam);
  await expect
    .poll(() => call('get-approval', { id }))
    .toMatchObject({
      state: 'Approved',
      isEnded: true,
      by: ['user:default/adam'],
      actions: [{ id: 'db', result: { state: 'done' } }],
    });
  await client.close();
});

test('an agent proposes a template, and no later attempt runs it again', async () => {
  const rita = await aRequester('agent.yaml');
  const { name } = await rita.client.launch(
    {
      ...refOf(freshName('database')),
      objective: 'A database from an agent',
      pipeline: { name: 'database-agent' },
    },
    { idempotencyKey: freshName('launch') },
  );
  const adam = await Person.signIn(PORTAL, 'adam');
  const values = { name: 'shop', size: 'small', seconds: 1, fails: false };
  const edited = { db: aDatabase(values).parameters };
  await adam.decide(name, { decision: 'approve', selection: { edited } });
  const { state, gateHistory, controls } = await rita.until(name, hasEnded);
  const place = { attempt: 1, nodeId: gateHistory[0]?.nodeId ?? '' };
  const { actions } = await rita.client.getGate(refOf(name), place);
  expect(state).toBe('Completed');
  expect(await valuesOfTask(rita, actions[0]?.portal?.result?.task)).toEqual({
    ...values,
    createdBy: 'user:default/adam',
  });

  const specDigest = controls?.specDigest ?? '';
  await rita.client.runAgain(refOf(name), { attempt: 1, specDigest });
  const again = await rita.until(
    name,
    now => now.attempt > 1 && isWaiting(now),
  );
  const next = { attempt: 2, nodeId: again.gateHistory[0]?.nodeId ?? '' };
  const [second] = (await rita.client.getGate(refOf(name), next)).actions;
  expect([second?.before?.kind, second?.runs]).toEqual(['done', undefined]);
});

test('after a failure or without a right, the rest waits for Continue', async ({
  adam,
  petra,
}) => {
  const rita = await aRequester();
  const { id, url } = await ask(rita, {
    approvers: ['user:default/adam', 'user:default/petra'],
    actions: [
      aDatabase({ name: 'broken', fails: true }),
      {
        id: 'look',
        title: 'See what a removal would delete',
        use: 'agent-workloads:delete-environment',
        parameters: {
          cluster: 'embedded',
          namespace: 'agent-workloads-demo',
          dryRun: true,
        },
      },
    ],
  });
  await openGate(adam, url);
  await approve(adam);
  const paused = adam.getByRole('alert').filter({ hasText: 'paused' });
  await expect(adam.getByText(/^Can.t start$/)).toBeVisible();
  await expect(paused).toHaveText([/“New database db” failed before it/]);
  await lose(
    adam,
    () => paused.getByRole('button', { name: 'Continue' }).click(),
    paused.getByText(/Adam Osei doesn't have permission to run it/),
  );
  await expect(paused).toHaveCount(1);
  const gate = (await rita.client.getWorkload(refOf(id))).gateHistory[0];
  await expect(
    rita.client.continueActions(refOf(id), gate?.nodeId ?? ''),
  ).rejects.toThrow("You can't approve your own request");

  await openGate(petra, url);
  await petra.getByRole('button', { name: 'Continue' }).click();
  expect((await endOf(rita, id)).actions.map(({ result }) => result)).toEqual([
    expect.objectContaining({
      state: 'failed',
      message: expect.stringContaining('no-such-folder'),
    }),
    expect.objectContaining({ by: 'user:default/petra' }),
  ]);
  expect((await rita.client.getWorkload(refOf(id))).standing).toBe('Differs');
});

test('the policy alone runs only what the config lists', async () => {
  const pipeline = freshName('plain');
  const rita = await aRequester('pipeline.yaml', pipeline);
  const alone = { pipeline, mode: 'PolicyThenManual', confidence: 1 };
  const look = {
    id: 'look',
    title: 'Look',
    use: 'catalog:get-catalog-entity',
    parameters: { kind: 'User', name: 'adam' },
  };
  const claimed = await ask(rita, { ...alone, actions: [look] });
  await expect
    .poll(() => rita.client.getApproval(claimed.id))
    .toMatchObject({
      state: 'Waiting',
      policyReasons: expect.arrayContaining([
        expect.stringContaining('what a request says about itself'),
      ]),
    });
  await rita.client.withdrawApproval(claimed.id);

  const { client } = await Person.signIn(PORTAL, 'petra');
  const { version } = await client.getPolicy(refOf(pipeline));
  const text = `package agent_workloads.gate
decision := {"verdict": "allow"} if input.requester == "user:default/rita"`;
  await client.putPolicy(refOf(pipeline), { text, tests: '', version });
  const listed = await ask(rita, { ...alone, actions: [look] });
  expect((await endOf(rita, listed.id)).actions[0]?.result).toMatchObject({
    state: 'done',
    by: 'policy',
    output: { metadata: { name: 'adam' } },
  });
  const actions = [{ ...aDatabase({ name: 'shop' }), destructive: false }];
  const other = await ask(rita, { ...alone, actions });
  await expect
    .poll(() => rita.client.getApproval(other.id))
    .toMatchObject({ state: 'Waiting', actions: [] });
  const [gate] = (await rita.client.getWorkload(other.workload)).gateHistory;
  expect(gate?.policy?.reasons.map(({ code }) => code)).toContain(
    'needs-person',
  );
});

test('a program that sends its request in parameters gets its answer', async () => {
  const rita = await aRequester();
  const proposal = { actions: [{ id: '1', title: 'Delete the old logs' }] };
  const text = JSON.stringify({ template: 'my-program', proposal });
  const { name } = await rita.client.launch(
    {
      ...refOf(freshName('parts')),
      objective: 'Old logs',
      pipeline: { name: 'approvals' },
      parameters: { request_01: text.slice(0, 40), request_02: text.slice(40) },
    },
    { idempotencyKey: freshName('launch') },
  );
  await (
    await Person.signIn(PORTAL, 'adam')
  ).decide(name, { decision: 'approve' });
  expect((await rita.until(name, hasEnded)).state).toBe('Completed');
  expect(await rita.client.getApproval(refOf(name))).toMatchObject(proposal);
});
