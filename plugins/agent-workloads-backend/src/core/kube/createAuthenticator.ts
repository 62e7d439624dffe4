import { isError } from '@backstage/errors';
import type { KubeConfig, RequestContext } from '@kubernetes/client-node';
import { getErrorMessage } from '../domain/text';
import { systemClock } from '../runtime/Clock';
import { raceWithTimeout } from '../runtime/raceWithTimeout';

const EXEC_TIMEOUT_MS = 20_000;

/**
 * Returns a function that adds a kubeconfig's credentials to a request. While client-node has no valid token, it starts
 * the `exec` command for every request, and waits without a limit. Here, concurrent requests wait for one command.
 */
export function createAuthenticator() {
  let pending: Promise<void> | undefined;
  return async (config: KubeConfig, request: RequestContext): Promise<void> => {
    const authenticate = () => config.applySecurityAuthentication(request);
    const command: unknown = config.getCurrentUser()?.exec?.command;
    if (typeof command !== 'string') return authenticate();
    if (pending) {
      await pending;
      return waitForCommand(command, authenticate());
    }
    pending = waitForCommand(command, authenticate()).finally(() => {
      pending = undefined;
    });
    return pending;
  };
}

async function waitForCommand(
  command: string,
  result: Promise<void>,
): Promise<void> {
  try {
    await raceWithTimeout(result, EXEC_TIMEOUT_MS, systemClock);
  } catch (error) {
    // A parser's error quotes the output, which may be a token.
    const reason =
      isError(error) && error.name === 'SyntaxError'
        ? 'its output is not an ExecCredential in JSON'
        : getErrorMessage(error).trim();
    throw new Error(
      `the kubeconfig's command ${command} gave no credentials: ${reason}`,
    );
  }
}
