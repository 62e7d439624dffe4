import type { Socket } from 'node:net';
import { basename, dirname } from 'node:path';
import { z } from 'zod';
import { StepError } from '../StepError';

/** The largest diff in Base64, and some room. */
const MAX_MESSAGE_LENGTH = 12 * 1024 * 1024;

export const requestSchema = z.union([
  z.object({
    call: z.literal('change'),
    variables: z.record(z.string(), z.string()),
  }),
  z.object({ call: z.enum(['stop', 'diff', 'check']) }),
]);

export const replySchema = z.union([
  z.object({ log: z.string() }),
  z.object({ error: z.string() }),
  z.object({ patch: z.string() }),
  z.object({ exitCode: z.int(), output: z.string() }),
]);

export type SandboxRequest = z.infer<typeof requestSchema>;
export type SandboxReply = z.infer<typeof replySchema>;

export function send(
  socket: Socket,
  message: SandboxRequest | SandboxReply,
): void {
  socket.write(`${JSON.stringify(message)}\n`);
}

/** Yields one message for each line, until the other side disconnects. */
export async function* receive<T>(
  socket: Socket,
  schema: z.ZodType<T>,
): AsyncGenerator<T, undefined> {
  let rest = '';
  for await (const chunk of socket.setEncoding('utf8')) {
    const [first = '', ...others] = String(chunk).split('\n');
    const lines = [rest + first, ...others];
    rest = lines.pop() ?? '';
    if (rest.length > MAX_MESSAGE_LENGTH)
      throw new StepError('The sandbox sent a message that is too large.');
    for (const line of lines) yield schema.parse(JSON.parse(line));
  }
}

/** The path of a socket has at most 104 bytes, and folders of the embedded cluster can be longer. */
export function withShortPath<T>(path: string, use: (path: string) => T): T {
  const before = process.cwd();
  process.chdir(dirname(path));
  try {
    return use(`./${basename(path)}`);
  } finally {
    process.chdir(before);
  }
}
