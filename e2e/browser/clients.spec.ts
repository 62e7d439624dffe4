import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { SPOT_CHECK_REASON_CODE } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { expect } from '@playwright/test';
import { hasEnded, Person, refOf } from '../Person';
import { aRequester } from './asking';
import { test } from './clientFixtures';
import { freshName } from './freshName';

const python = (code: string) => [
  '-c',
  `import asyncio, os, sys\nfrom ask_approval import *\n${code}`,
];

const MAINTENANCE = { page: '<h1>Back soon</h1>' };

/** Each takes a title as its last argument, and exits with 0 if it may proceed. */
const CLIENTS = [
  { name: 'ask-approval.sh', program: 'sh', args: ['-x', 'ask-approval.sh'] },
  {
    name: 'ask_approval',
    program: 'python3',
    args: python('sys.exit(0 if ask_approval(sys.argv[1]) else 10)'),
  },
];

for (const { name, program, args } of CLIENTS) {
  test.describe(name, () => {
    test('asks once despite lost responses, a restart and maintenance pages, and again in the next run', async ({
      start,
      faultyProxy,
      approver,
      token,
    }) => {
      faultyProxy.faults.POST = ['lose', 404, MAINTENANCE];
      faultyProxy.faults.GET = [
        503,
        { page: '' },
        { page: '{"status": "maintenance"}' },
      ];
      const title = freshName('Deploy "Köln" $(id) `id` \\n %s');
      const first = start(program, [...args, title]);
      const [id = ''] = await first.waitForRequests();
      await approver.decide(id, { decision: 'approve' });
      expect(await first.exit).toBe(0);
      expect([...faultyProxy.ids]).toEqual([id]);
      expect((await approver.client.getApproval(id)).title).toBe(title);

      const second = start(program, [...args, title]);
      const [nextId = ''] = await second.waitForRequests();
      await expect.poll(() => faultyProxy.calls.at(-1)).toContain(nextId);
      expect(String(execFileSync('ps', ['axww']))).not.toContain(token);
      await approver.decide(nextId, { decision: 'reject', comment: 'No' });
      expect(await second.exit).toBe(10);
      expect(first.stdout + first.stderr).not.toContain(token);
    });

    for (const signal of ['SIGHUP', 'SIGINT', 'SIGTERM'] as const)
      for (const method of ['POST', 'GET'])
        test(`withdraws on ${signal} while a ${method} has no response${signal === 'SIGTERM' ? '' : ' @exhaustive'}`, async ({
          start,
          faultyProxy,
          approver,
        }) => {
          faultyProxy.faults[method] = ['hold'];
          const client = start(program, [...args, freshName('Deploy')]);
          await expect.poll(() => faultyProxy.ids.size).toBe(1);
          await expect.poll(() => faultyProxy.faults[method]).toEqual([]);
          client.kill(signal);
          const [id = ''] = faultyProxy.ids;
          await expect.poll(() => client.stderr).toContain(`Withdrew ${id}`);
          expect([
            signal,
            { SIGHUP: 129, SIGINT: 130, SIGTERM: 143 }[signal],
          ]).toContain(await client.exit);
          expect(faultyProxy.ids.size).toBe(1);
          expect((await approver.client.getApproval(id)).isStopped).toBe(true);
        });

    test('does not claim to have withdrawn a request that had ended', async ({
      start,
      faultyProxy,
      approver,
    }) => {
      faultyProxy.faults.GET = ['hold'];
      faultyProxy.faults.DELETE = [MAINTENANCE];
      const client = start(program, [...args, freshName('Deploy')]);
      const [id = ''] = await client.waitForRequests();
      await approver.decide(id, { decision: 'reject', comment: 'No' });
      await expect
        .poll(async () => (await approver.client.getApproval(id)).isEnded)
        .toBe(true);
      client.kill('SIGTERM');
      await client.exit;
      expect(client.stderr).toContain(`${id} had already ended`);
      expect(client.stderr).not.toContain('Withdrew');
    });

    test('reports why the backend refuses, and follows no redirect', async ({
      start,
      faultyProxy,
    }) => {
      const refused = start(program, [...args, 'Deploy \u001b[31m']);
      expect(await refused.exit).toBe(1);
      expect(refused.stderr).toContain('title has the control character');

      faultyProxy.faults.POST = [302];
      const redirected = start(program, [...args, 'Deploy']);
      expect(await redirected.exit).toBe(1);
      expect(redirected.stderr).toContain('HTTP 302');
      expect(faultyProxy.calls).toEqual(
        Array(2).fill('POST /api/agent-workloads/approvals'),
      );
    });
  });
}

test('ask-approval.sh tells a partial approval, a send-back and a stop apart', async ({
  start,
  approver,
  token,
  faultyProxy,
  folder,
}) => {
  const file = join(folder, 'request.json');
  const actions = ['a', 'b'].map(id => ({ id, title: freshName(id) }));
  writeFileSync(file, JSON.stringify({ title: 'Deploy', actions }));
  const ask = async () => {
    const client = start('./ask-approval.sh', ['--file', file]);
    const [id = ''] = await client.waitForRequests();
    return { client, id };
  };
  const [partial, sentBack, stopped] = await Promise.all([ask(), ask(), ask()]);
  const comment = 'Later\n::error::no ###[error]no';
  await approver.decide(partial.id, {
    decision: 'approve',
    selection: { excluded: ['b'] },
  });
  await approver.decide(sentBack.id, { decision: 'sendBack', comment });
  await fetch(
    `${faultyProxy.url}/api/agent-workloads/approvals/${stopped.id}`,
    {
      method: 'DELETE',
      headers: { authorization: `Bearer ${token}` },
    },
  );

  expect(await partial.client.exit).toBe(13);
  expect(await sentBack.client.exit).toBe(11);
  expect(await stopped.client.exit).toBe(14);
  const { stdout, stderr } = sentBack.client;
  expect(JSON.parse(stdout).comments[0].text).toBe(comment);
  expect(stdout + stderr).not.toMatch(/^::|##/m);
});

test('ask_approval_async renews its token, and withdraws when its task is cancelled', async ({
  start,
  approver,
}) => {
  const client = start(
    'python3',
    python(`
import signal
tokens = ["expired"]
async def main():
    token = lambda: tokens.pop() if tokens else os.environ["BACKSTAGE_TOKEN"]
    task = asyncio.create_task(ask_approval_async("Deploy", token=token))
    asyncio.get_running_loop().add_signal_handler(signal.SIGUSR1, task.cancel)
    await asyncio.wait([task])
    print(task.cancelled())
asyncio.run(main())`),
  );
  const [id = ''] = await client.waitForRequests();
  client.kill('SIGUSR1');
  expect(await client.exit).toBe(0);
  expect(client.stdout).toBe('True\n');
  expect((await approver.client.getApproval(id)).isStopped).toBe(true);
});

test('run_if_approved resumes a request without a step or mode, and repeats it at no step', async ({
  start,
  approver,
  folder,
}) => {
  const program = (options: string) =>
    python(`
import approved_call
async def pay(arguments):
    print("Paid")
for step in (1, 2):
    asyncio.run(approved_call.run_if_approved("job", "pay", {"order": 1}, {}, pay, ${options}))`);
  const env = { APPROVED_CALLS_DB: join(folder, 'calls.db') };
  const crashed = start('python3', program(''), env);
  const [id = ''] = await crashed.waitForRequests(1);
  crashed.kill('SIGKILL');
  await approver.decide(id, { decision: 'approve' });
  const options = 'step=step, mode="PolicyThenManual", destructive=False';
  const resumed = start('python3', program(options), env);
  expect(await resumed.exit, resumed.stderr).toBe(0);
  expect(resumed.stdout).toBe('Paid\n');
});

test('run_if_approved runs only approved calls, with their edits, and only once', async ({
  start,
  approver,
  faultyProxy,
  folder,
}) => {
  const program = python(`
from approved_call import run_if_approved
async def pay(arguments):
    print("Paid", arguments["amount"])
async def main():
    schema = {"type": "object", "properties": {"amount": {"type": "integer"}}}
    for amount in (20, 21, 22, 23):
        print(await run_if_approved("job", "pay", {"amount": amount}, schema, pay))
asyncio.run(main())`);
  const env = { APPROVED_CALLS_DB: join(folder, 'calls.db') };
  const decisions: Array<Parameters<typeof approver.decide>[1]> = [
    { decision: 'approve', selection: { edited: { call: { amount: 5 } } } },
    { decision: 'approve', selection: { excluded: ['call'] } },
    { decision: 'reject', comment: 'It arrived' },
    { decision: 'sendBack', comment: 'Too much' },
  ];
  const first = start('python3', program, env);
  for (const [index, decision] of decisions.entries()) {
    const ids = await first.waitForRequests(index + 1);
    await approver.decide(ids[index] ?? '', decision);
  }
  expect(await first.exit, first.stderr).toBe(0);
  expect(first.stdout.match(/^Paid.*/gm)).toEqual(['Paid 5']);
  const [paid = ''] = await first.waitForRequests(4);
  const { actions } = await approver.client.getApproval(paid);
  expect(actions).toMatchObject([{ kind: 'pay', parameters: { amount: 5 } }]);
  expect(first.stdout).toMatch(
    /Excluded.*\n.*Rejected.*It arrived.*\n.*SentBack.*Too much/,
  );

  const second = start('python3', program, env);
  expect(await second.exit, second.stderr).toBe(0);
  expect(second.stdout).not.toContain('Paid');
  expect(faultyProxy.ids.size).toBe(4);
});

test('run_if_approved repeats a call at a new step, unless an outcome is unknown', async ({
  start,
  approver,
  faultyProxy,
  folder,
}) => {
  const env = { APPROVED_CALLS_DB: join(folder, 'calls.db') };
  const run = (steps: string) =>
    start(
      'python3',
      python(`
from approved_call import run_if_approved
async def run_tests(arguments):
    if step == "crash":
        os._exit(9)
    return f"result {step}"
for step in ${steps}:
    print(asyncio.run(run_if_approved("job", "run_tests", {}, {}, run_tests, step=step)), flush=True)`),
      env,
    );
  const first = run('[0, 1, 2, 1, None, "crash"]');
  const decisions = ['reject', 'approve', 'approve', 'approve'] as const;
  for (const [index, decision] of decisions.entries()) {
    const ids = await first.waitForRequests(index + 1);
    await approver.decide(ids.at(-1) ?? '', { decision, comment: 'Why' });
  }
  expect(await first.exit, first.stderr).toBe(9);
  const ran = 'Ran with the approved arguments {}: result';
  expect(first.stdout.trim().split('\n')).toEqual([
    expect.stringContaining('Rejected'),
    `${ran} 1`,
    `${ran} 2`,
    `Not run again. ${ran} 1`,
    `Not run again. ${ran} 2`,
  ]);

  const second = run('["crash", 3, None]');
  expect(await second.exit, second.stderr).toBe(0);
  expect(second.stdout.match(/outcome is unknown/g)).toHaveLength(3);
  expect(faultyProxy.ids.size).toBe(4);
});

test('find_step counts earlier calls, and tells a retried run from one that returns to a call', async ({
  start,
}) => {
  const client = start(
    'python3',
    python(`
from collections import Counter
from call_steps import find_step
def count_steps(job, runs):
    steps = set()
    for run, calls in enumerate(runs):
        for turn, call in enumerate(calls):
            steps.add((call, find_step(job, call, Counter(calls[:turn]), (run, turn))))
    return "".join(sorted(call for call, _ in steps))
print(count_steps(1, ["aba", "aba", "caba"]), count_steps(2, ["a", "a", "b", "a"]))`),
  );
  expect(await client.exit, client.stderr).toBe(0);
  expect(client.stdout).toBe('aabc aab\n');
});

test('a team rule auto-approves a call of run_if_approved, if its author allows it', async ({
  start,
  approver,
  portal,
  folder,
}) => {
  const pipeline = freshName('tools');
  await aRequester('pipeline.yaml', pipeline);
  const petra = await Person.signIn(portal, 'petra');
  const call = async (options: string) => {
    const client = start(
      'python3',
      python(`
import approved_call, functools
approved_call.ask_approval_async = functools.partial(ask_approval_async, pipeline="${pipeline}")
async def restart(arguments):
    print("Restarted")
from_model = {"mode": "PolicyThenManual", "destructive": False}
asyncio.run(approved_call.run_if_approved("${freshName(
        'job',
      )}", "restart", from_model, {}, restart, ${options}))`),
      { APPROVED_CALLS_DB: join(folder, 'calls.db') },
    );
    const [id = ''] = await client.waitForRequests();
    const { gateHistory } = await approver.until(
      id,
      run =>
        hasEnded(run) ||
        run.gateHistory.some(
          ({ state, policy }) =>
            state === 'Waiting' && policy?.verdict === 'review',
        ),
    );
    const [gate] = gateHistory;
    if (gate?.state === 'Waiting')
      await approver.decide(id, { decision: 'approve', onPage: true });
    expect(await client.exit, client.stderr).toBe(0);
    expect(client.stdout).toBe('Restarted\n');
    const { by } = await approver.client.getApproval(id);
    const isSpotCheck = gate?.policy?.reasons?.some(
      ({ code }) => code === SPOT_CHECK_REASON_CODE,
    );
    return { gate, by, isSpotCheck };
  };
  const allowed = 'mode="PolicyThenManual", destructive=False';

  const { workflowUid = '', nodeId = '' } = (await call(allowed)).gate ?? {};
  const source = { workflowUid, nodeId, actionId: 'call' };
  const offer = await petra.client.previewRule(refOf(pipeline), source);
  expect(offer).toMatchObject({ kind: 'restart', approved: 1, spared: 1 });
  await petra.client.takeOffer(refOf(pipeline), { ...source, id: offer.id });

  // This also takes the time until the rule applies, which is the next second.
  expect((await call('')).by).toEqual(['user:default/adam']);
  let covered = await call(allowed);
  while (covered.isSpotCheck) covered = await call(allowed);
  expect(covered.by).toEqual(['policy']);
});
