import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { expect } from '@playwright/test';
import { test } from '../browser/clientFixtures';
import { ClientProcess, EXAMPLES } from '../browser/ClientProcess';
import { freshName } from '../browser/freshName';
import { isWaiting, type Person } from '../Person';

const PACKAGES = ['langgraph==1.3.7', 'openai-agents==0.30.0'];
const VENV = join(__dirname, '../../.tools/python3.15');
const PYTHON = join(VENV, 'bin/python');
const REFUNDS = [
  { customer: 'Noor', amount: 20 },
  { customer: 'Sam', amount: 35 },
];

/** Asks for both refunds with new call ids each time, and then repeats what the tools returned. */
const model = createServer(async (req, res) => {
  const { messages } = (await json(req)) as {
    messages: Array<{ role: string; content: string }>;
  };
  const results = messages.filter(({ role }) => role === 'tool');
  const calls = REFUNDS.map(refund => ({
    id: freshName('call'),
    type: 'function',
    function: { name: 'refund', arguments: JSON.stringify(refund) },
  }));
  const reply =
    results.length > 0
      ? { content: results.map(({ content }) => content).join('\n') }
      : { tool_calls: calls };
  const message = { role: 'assistant', ...reply };
  res.setHeader('content-type', 'application/json');
  res.end(JSON.stringify({ id: 'reply', choices: [{ index: 0, message }] }));
});

const pythonEnv = (folder: string) => ({
  AGENT_DIR: folder,
  APPROVED_CALLS_DB: join(folder, 'calls.db'),
  LANGSMITH_TRACING: 'false',
  OPENAI_API_KEY: 'unused',
  OPENAI_BASE_URL: `http://127.0.0.1:${(model.address() as AddressInfo).port}`,
});

const payments = ({ stdout }: ClientProcess) => stdout.match(/^Paid .*/gm);

test.beforeAll(async () => {
  execFileSync('python3.15', ['-m', 'venv', VENV]);
  execFileSync(PYTHON, [
    '-m',
    'pip',
    'install',
    '-q',
    '--no-compile',
    ...PACKAGES,
  ]);
  await once(model.listen(0, '127.0.0.1'), 'listening');
});

test.afterAll(() => model.close().closeAllConnections());

/** Returns the ids of Noor's and Sam's requests, once the approver can see both. */
async function waitForRefunds(client: ClientProcess, approver: Person) {
  const ids = await client.waitForRequests(2);
  for (const id of ids) await approver.until(id, isWaiting);
  const { title } = await approver.client.getApproval(ids[0] ?? '');
  const [noor = '', sam = ''] = title.includes('Noor') ? ids : ids.reverse();
  return { noor, sam };
}

for (const example of ['langgraph_refunds.py', 'openai_refunds.py'])
  test(`${example} asks again only after a cancellation, and pays the edited amount once`, async ({
    start,
    faultyProxy,
    approver,
    folder,
  }) => {
    const run = () => start(PYTHON, [example, 'job-1'], pythonEnv(folder));
    const cancelled = run();
    const withdrawn = await waitForRefunds(cancelled, approver);
    cancelled.kill('SIGTERM');
    expect(await cancelled.exit).not.toBe(0);
    for (const id of Object.values(withdrawn))
      expect((await approver.client.getApproval(id)).isStopped).toBe(true);

    const crashed = run();
    const { noor, sam } = await waitForRefunds(crashed, approver);
    crashed.kill('SIGKILL');
    await approver.decide(noor, {
      decision: 'approve',
      selection: { edited: { call: { customer: 'Noor', amount: 5 } } },
    });
    await approver.decide(sam, {
      decision: 'approve',
      selection: { excluded: ['call'] },
    });

    const resumed = run();
    expect(await resumed.exit, resumed.stderr).toBe(0);
    expect(payments(resumed)).toEqual(['Paid 5 EUR to Noor']);
    expect(resumed.stdout).toContain('State: Excluded');

    const repeated = run();
    expect(await repeated.exit, repeated.stderr).toBe(0);
    expect(payments(repeated)).toBeNull();
    expect(repeated.stdout).toContain('Not run again');
    expect(faultyProxy.ids.size).toBe(4);
  });

/** `play` runs scripted_agent.py, decides its requests in order, and returns what it scaled to. */
const scripted = test.extend<{
  play(
    args: string[],
    decisions?: Array<'approve' | 'reject'>,
  ): Promise<{ scaled: string; stdout: string; ids: string[] }>;
}>({
  play: ({ start, approver, faultyProxy, folder }, use) =>
    use(async (args, decisions = []) => {
      const agent = start(
        PYTHON,
        [join(__dirname, 'scripted_agent.py'), ...args],
        { ...pythonEnv(folder), PYTHONPATH: join(EXAMPLES, 'clients') },
      );
      let ids: string[] = [];
      for (const [index, decision] of decisions.entries()) {
        await expect
          .poll(() => faultyProxy.ids.size, { timeout: 90_000 })
          .toBe(index + 1);
        ids = [...faultyProxy.ids];
        await approver.decide(ids[index] ?? '', { decision, comment: 'Why' });
      }
      expect(await agent.exit, agent.stderr).toBe(0);
      const { stdout } = agent;
      const scaled = stdout.match(/(?<=^Scaled to )\d+/gm)?.join(' ') ?? '';
      return { scaled, stdout, ids };
    }),
});

const THRICE = ['approve', 'approve', 'approve'] as const;

for (const framework of ['langgraph', 'openai']) {
  scripted(
    `${framework} runs a later identical call, but no retry, even if the model takes a detour`,
    async ({ play, approver }) => {
      const turns = 'scale:2 scale:0+scale:0 scale:2';
      const first = await play([framework, 'none', turns, turns], [...THRICE]);
      expect(first.scaled).toBe('2 0 2');
      const [id = ''] = first.ids;
      expect((await approver.client.getApproval(id)).actions).toMatchObject([
        { destructive: false },
      ]);
      const { gateHistory } = await approver.until(id, () => true);
      expect(JSON.stringify(gateHistory)).toContain('PolicyThenManual');

      const retry = await play([framework, 'none', `lookup ${turns}`]);
      expect(retry.scaled).toBe('');
      expect(retry.stdout).toMatch(/Not run again.*2 replicas\n(State.*\n)?$/);
    },
  );

  scripted(
    `${framework} asks again after a rejection, also in the next run of a conversation`,
    async ({ play }) => {
      const { scaled } = await play(
        [framework, 'history', 'scale:2 scale:2', 'scale:2'],
        ['reject', 'approve', 'approve'],
      );
      expect(scaled).toBe('2 2');
    },
  );

  scripted(
    `${framework} scales to 2, 0 and 2 in runs that share no history`,
    async ({ play }) => {
      const args = [framework, 'none', 'scale:2', 'scale:0', 'scale:2'];
      expect((await play(args, [...THRICE])).scaled).toBe('2 0 2');
      expect((await play(args)).scaled).toBe('');
    },
  );
}

scripted('openai never repeats a tool that raised', async ({ play }) => {
  const args = ['openai', 'none', 'scale:99 scale:99'];
  const { scaled, stdout } = await play(args, ['approve']);
  expect(scaled).toBe('99');
  expect(stdout).toMatch(/error.*outcome is unknown.*\n.*Not run again/);
});

scripted('langgraph counts calls that were trimmed away', async ({ play }) => {
  const args = ['langgraph', 'trimmed', 'scale:2 scale:0 scale:2'];
  expect((await play(args, [...THRICE])).scaled).toBe('2 0 2');
});

scripted(
  'langgraph applies the Command of a tool, and again in a retry that does not run the tool',
  async ({ play }) => {
    const args = ['langgraph', 'none', 'save:2'];
    const result = 'Ran with the approved arguments {"count": 2}: Saved';
    expect((await play(args, ['approve'])).stdout).toBe(
      `Scaled to 2\nModel read: ${result}\nState: [2]\n`,
    );
    expect((await play(args)).stdout).toBe(
      `Model read: Not run again. ${result}\nState: [2]\n`,
    );
  },
);

/** Runs both steps of a recipe after changing its source, and approves everything in between. */
async function runRecipe(
  folder: string,
  recipe: string,
  changes: Array<[from: RegExp, to: string]>,
  tamper = (proposal: string) => proposal,
) {
  const file = join(folder, 'recipe.py');
  let source = readFileSync(join(EXAMPLES, 'agents', recipe), 'utf8');
  for (const [from, to] of changes) {
    expect(source).toMatch(from);
    source = source.replace(from, to);
  }
  writeFileSync(file, source);
  for (const name of ['in', 'out']) mkdirSync(join(folder, name));
  writeFileSync(join(folder, 'in/request.json'), '{"objective": "Refund"}');
  const read = (name: string) => readFileSync(join(folder, name), 'utf8');

  const propose = new ClientProcess(
    PYTHON,
    [file, 'propose'],
    pythonEnv(folder),
  );
  expect(await propose.exit, propose.stderr).toBe(0);
  writeFileSync(
    join(folder, 'in/approved.json'),
    tamper(read('out/proposal.json')),
  );
  const act = new ClientProcess(PYTHON, [file, 'act'], pythonEnv(folder));
  const code = await act.exit;
  return { act, code, done: JSON.parse(read('out/result.json')).done };
}

test('the OpenAI recipe awaits an async tool, and reports a failing one', async ({
  folder,
}) => {
  const { act, code, done } = await runRecipe(folder, 'openai_agent.py', [
    [/def refund/, 'async def refund'],
    [/print\(f"Paid/, 'assert customer != "Noor", "No account"; $&'],
  ]);
  expect(payments(act)).toEqual(['Paid 35 EUR to Sam']);
  expect(done).toMatchObject([
    { ok: false, message: expect.stringContaining('No account') },
    { ok: true },
  ]);
  expect(code).toBe(1);
});

for (const recipe of ['openai_agent.py', 'langgraph_agent.py'])
  for (const [what, field, ok] of [
    ['runs its own kind', '$&', true],
    ['refuses an action without a kind', '', false],
    ['refuses another kind', '"kind": "lookup",', false],
  ] as const)
    test(`${recipe} ${what}`, async ({ folder }) => {
      const { act, done } = await runRecipe(folder, recipe, [], proposal => {
        expect(proposal).toContain('"kind": "refund",');
        return proposal.replaceAll('"kind": "refund",', field);
      });
      expect(done[0].ok).toBe(ok);
      expect(payments(act) !== null).toBe(ok);
    });

test('the LangGraph recipe continues each parallel interrupt, and fails at a later one', async ({
  folder,
}) => {
  const graph = `
async def fail(state):
    raise ValueError("No account")

builder = StateGraph(State)
for id, after in [("T-1", fail), ("T-2", pay), ("T-3", review)]:
    action = {"id": id, "kind": id, "title": id, "parameters": {"customer": id, "amount": 20}}
    builder.add_node(id, lambda state, action=action: {"refunds": interrupt([action])})
    builder.add_node(after).add_edge("__start__", id).add_edge(id, after.__name__)
graph = builder.compile(checkpointer=InMemorySaver())`;
  const { act, code, done } = await runRecipe(folder, 'langgraph_agent.py', [
    [/^graph = .*/m, graph],
    [/^nodes = .*/m, 'nodes = {id: id for id in ("T-1", "T-2", "T-3")}'],
  ]);
  expect(payments(act)).toEqual(['Paid 20 EUR to T-2']);
  expect(done).toEqual([
    { id: 'T-1', ok: false, message: "ValueError('No account')" },
    { id: 'T-2', ok: true },
  ]);
  expect(act.stderr).toContain('T-3 reached a second interrupt()');
  expect(code).toBe(1);
});
