import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';

const MAIN = join(__dirname, '../../dist/main.js');
/** Prints its variables, and runs until its input ends. */
const WAIT = `process.on('SIGTERM', () => process.exit(7));
  console.log(JSON.stringify(process.env)); process.stdin.resume()`;

export const KEY = 'sk-the-real-key-of-the-gateway';

const messages = [{ role: 'user', content: 'Hello' }];
export const REQUESTS = {
  'chat/completions': { messages },
  responses: { input: 'Hello' },
  messages: { messages, max_tokens: 4000 },
  embeddings: { input: 'Hello' },
};
export type Api = keyof typeof REQUESTS;

export function createAgentFolder(budget?: object): string {
  const folder = fs.mkdtempSync(join(tmpdir(), 'meter-'));
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
  fs.mkdirSync(join(folder, 'in'));
  fs.writeFileSync(join(folder, 'in/request.json'), JSON.stringify({ budget }));
  return folder;
}

export function spawnMeter(
  command: string[],
  variables: Record<string, string>,
) {
  const env = { PATH: process.env.PATH, OPENAI_API_KEY: KEY, ...variables };
  const child = spawn(process.execPath, [MAIN, 'meter', '--', ...command], {
    env,
  });
  const exited = Promise.all([once(child, 'exit'), text(child.stderr)]).then(
    ([[exitCode], log]) => ({ exitCode, log }),
  );
  // The meter writes its file once more when it ends, so its folder must outlast it.
  onTestFinished(async () => {
    child.stdin.end();
    await exited;
  });
  return { child, exited };
}

/** Starts the real wrapper around a command that waits, so that the test can make the command's calls. */
export async function startMeter(
  gateway: string,
  budget?: object,
  variables: Record<string, string> = {},
) {
  const folder = variables.AGENT_DIR ?? createAgentFolder(budget);
  const { child, exited } = spawnMeter([process.execPath, '-e', WAIT], {
    AGENT_DIR: folder,
    OPENAI_BASE_URL: `${gateway}/v1`,
    ...variables,
  });
  const [line] = await Promise.race([
    once(child.stdout, 'data'),
    exited.then(({ log }) => [JSON.stringify({ log })]),
  ]);
  const env: Record<string, string> = JSON.parse(line);
  if (env.log) throw new Error(env.log);
  const file = join(folder, 'out/usage.json');
  const readUsage = () => JSON.parse(fs.readFileSync(file, 'utf8'));
  return {
    child,
    exited,
    env,
    folder,
    file,
    readUsage,
    call: (api: Api, fields: object = {}, signal?: AbortSignal) =>
      fetch(`${env.OPENAI_BASE_URL}/${api}`, {
        method: 'POST',
        headers: {
          'content-type': 'application/json',
          ...(api === 'messages'
            ? { 'x-api-key': `${env.ANTHROPIC_API_KEY}` }
            : { authorization: `Bearer ${env.OPENAI_API_KEY}` }),
        },
        body: JSON.stringify({ model: 'gpt-4o', ...REQUESTS[api], ...fields }),
        signal,
      }),
    /** Lets the command exit, and returns the final usage file. */
    async finish() {
      child.stdin.end();
      await exited;
      return readUsage();
    },
  };
}
