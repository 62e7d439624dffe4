import { once } from 'node:events';
import { rm } from 'node:fs/promises';
import { createServer, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { openWorkspace, type Workspace } from '../change/Workspace';
import { type Environment, getVariable } from '../environment';
import {
  receive,
  requestSchema,
  type SandboxReply,
  type SandboxRequest,
  send,
  withShortPath,
} from '../sandbox/protocol';

/**
 * Runs untrusted code for the step `change`, in a container that has no credential and none of Argo's files. It accepts
 * one connection, before any such code has run.
 */
export async function sandbox(environment: Environment): Promise<void> {
  // Argo would report another exit code instead of the step's own message.
  process.removeAllListeners('SIGTERM').on('SIGTERM', () => process.exit(0));
  const path = getVariable(environment, 'SANDBOX_SOCKET');
  await rm(path, { force: true });
  const server = withShortPath(path, short => createServer().listen(short));
  const [socket] = await once(server, 'connection');
  server.close();
  await serve(environment, socket);
  // Kubernetes would restart it. It ends a sidecar itself, once Argo has stored the outputs.
  await sleep(10 * 60_000);
}

async function serve(environment: Environment, socket: Socket): Promise<void> {
  const stop = new AbortController();
  let workspace: Workspace | undefined;
  const answer = async (request: SandboxRequest): Promise<SandboxReply> => {
    workspace ??= await openWorkspace(environment, log =>
      send(socket, { log }),
    );
    if (request.call === 'change')
      return workspace.change(request.variables, stop.signal);
    return request.call === 'diff'
      ? { patch: (await workspace.diff()).toString('base64') }
      : workspace.check();
  };
  try {
    for await (const request of receive(socket, requestSchema)) {
      if (request.call === 'stop') stop.abort();
      else
        void answer(request)
          .catch((error: Error) => ({ error: error.message }))
          .then(reply => send(socket, reply));
    }
  } catch {
    // The step was stopped.
  }
  stop.abort();
}
