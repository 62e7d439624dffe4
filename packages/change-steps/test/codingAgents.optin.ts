import { execSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { startLitellm } from './support/startLitellm';
import { KEY } from './support/startMeter';
import { Scenario } from './support/Scenario';
import { startScriptedModel } from './support/scriptedModel';

const GUIDE = join(__dirname, '../../../docs/how-to/use-a-coding-agent.md');
const prefix = resolve(process.env.CODING_AGENTS ?? '');

describe.each([
  ['OpenCode', '/v1/chat/completions'],
  ['Codex', '/v1/responses'],
])("the guide's recipe for %s", (name, path) => {
  const recipe = `## ${name}\n.*?RUN ([^\n]+).*?\`\`\`sh\n(.*?)\`\`\``;
  const [, install = '', command = ''] =
    new RegExp(recipe, 's').exec(readFileSync(GUIDE, 'utf8')) ?? [];

  beforeAll(() => {
    execSync(install, { env: { ...process.env, npm_config_prefix: prefix } });
  });

  async function runAgent(
    key: string,
    budget?: Scenario['budget'],
    throughLitellm = false,
  ) {
    const s = new Scenario({ 'api/a.txt': 'one\n' });
    s.budget = budget;
    s.target.treePath = 'trunk/api';
    s.objective = '--count to "two" in $FILE\n\nGröße';
    const model = await startScriptedModel('echo two >> a.txt', 'key');
    const litellm = throughLitellm
      ? await startLitellm({
          'acme/scripted': {
            model: 'openai/gpt-5',
            api_base: `${model.url}/v1`,
          },
        })
      : undefined;
    onTestFinished(() => litellm?.stop());
    await s.run('', {
      PATH: `${prefix}/bin:${process.env.PATH}`,
      CODING_AGENT_COMMAND: command,
      OPENAI_BASE_URL: `${(litellm ?? model).url}/v1`,
      OPENAI_API_KEY: key,
      MODEL_NAME: 'acme/scripted',
      HTTP_PROXY: model.url,
      HTTPS_PROXY: model.url,
      NO_PROXY: '127.0.0.1,localhost',
    });
    return { s, model };
  }

  it('makes the change, and talks only to the model', async () => {
    const { s, model } = await runAgent('key');
    expect(s.applyPatch()).toEqual(['M\tapi/a.txt']);
    expect(s.diff).toContain(' one\n+two\n');
    expect(model.requests).toContainEqual({
      path,
      body: expect.stringContaining(JSON.stringify(s.objective).slice(1, -1)),
    });
    expect(model.refused).toEqual([]);
    const calls = model.requests.length;
    expect(s.usage).toMatchObject({
      complete: true,
      limitReached: false,
      models: [{ calls, 'gen_ai.usage.input_tokens': calls * 100 }],
    });
  });

  it.runIf(process.env.LITELLM)(
    "works through the template's LiteLLM, and gets a price",
    async () => {
      const { s, model } = await runAgent(KEY, { usd: 1 }, true);
      expect(s.diff).toContain(' one\n+two\n');
      // LiteLLM also asks for the list of models.
      const calls = model.requests.filter(({ body }) => body).length;
      expect(s.usage).toMatchObject({
        complete: true,
        models: [{ calls, costUsd: expect.closeTo(calls * 0.000225, 9) }],
      });
    },
  );

  it('is stopped at the budget, and proposes the diff so far', async () => {
    // OpenCode first asks for a title.
    const calls = name === 'OpenCode' ? 2 : 1;
    const { s, model } = await runAgent('key', { tokens: calls * 110 });
    expect(model.requests).toHaveLength(calls);
    expect(s.diff).toContain(' one\n+two\n');
    expect(s.proposal.incomplete).toContain('reached its budget');
    expect(s.usage).toMatchObject({ complete: true, limitReached: true });
  });

  it('fails, instead of changing nothing, if the model refuses the key', async () => {
    await expect(runAgent('expired')).rejects.toThrow(/Wrong key/);
  });
});
