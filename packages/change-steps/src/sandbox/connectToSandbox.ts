import { ConstantBackoff, handleAll, retry } from 'cockatiel';
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import type { Outcome } from '../change/runScript';
import type { Workspace } from '../change/Workspace';
import { StepError } from '../StepError';
import {
  receive,
  replySchema,
  type SandboxReply,
  type SandboxRequest,
  send,
  withShortPath,
} from './protocol';

const FOR_A_MINUTE = retry(handleAll, {
  maxAttempts: 600,
  backoff: new ConstantBackoff(100),
});

/** The workspace in the container `sandbox`. Only bytes from the socket reach this container: it opens no file there. */
export async function connectToSandbox(
  path: string,
  print: (text: string) => void,
): Promise<Workspace> {
  const socket = await openSocket(path);
  const replies = receive(socket, replySchema);
  const call = async (request: SandboxRequest): Promise<SandboxReply> => {
    send(socket, request);
    for (;;) {
      const { value: reply } = await replies.next().catch(throwLost);
      if (!reply) return throwLost();
      if ('error' in reply) throw new StepError(reply.error);
      if (!('log' in reply)) return reply;
      print(reply.log);
    }
  };
  const run = async (request: SandboxRequest): Promise<Outcome> => {
    const reply = await call(request);
    return 'exitCode' in reply ? reply : throwLost();
  };
  return {
    change(given, stop) {
      stop?.addEventListener('abort', () => send(socket, { call: 'stop' }));
      const variables = Object.fromEntries(
        Object.entries(given).map(([name, value = '']) => [name, value]),
      );
      return run({ call: 'change', variables });
    },
    async diff() {
      const reply = await call({ call: 'diff' });
      return 'patch' in reply
        ? Buffer.from(reply.patch, 'base64')
        : throwLost();
    },
    check: () => run({ call: 'check' }),
  };
}

function openSocket(path: string): Promise<Socket> {
  return FOR_A_MINUTE.execute(async () => {
    const socket = withShortPath(path, short => connect(short));
    await once(socket, 'connect');
    // The next read reports it.
    return socket.on('error', () => {});
  }).catch(() => {
    throw new StepError(
      "The container sandbox didn't start. Ask the environment's owner to build codingAgentImage from the current change-steps image.",
    );
  });
}

function throwLost(): never {
  throw new StepError(
    'The container that runs the command stopped answering. It probably ran out of memory, or the command ended its process.',
  );
}
