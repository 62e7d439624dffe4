import { once } from 'node:events';
import { createServer } from 'node:net';
import { z } from 'zod';
import { readOptions, type Environment } from '../options';
import {
  checkConnection,
  connectOnce,
  expectSoon,
  type Address,
} from './connections';

/** A rule that opens the API server's usual port to every address must fail the test too. */
const PORT = 6443;

const options = z.object({ LISTENER_IP: z.union([z.ipv4(), z.ipv6()]) });

const readListener = (environment: Environment): Address => ({
  host: readOptions(options, environment).LISTENER_IP,
  port: PORT,
});

/** Accepts connections until the pod is stopped. */
export async function listen(): Promise<void> {
  await once(createServer(socket => socket.destroy()).listen(PORT), 'close');
}

export function checkBlocked(environment: Environment): Promise<void> {
  const listener = readListener(environment);
  return expectSoon(
    async () => {
      // One lost packet must not look like isolation.
      const attempts = [1, 2, 3].map(() => connectOnce(listener));
      const results = await Promise.allSettled(attempts);
      if (results.some(({ status }) => status === 'fulfilled'))
        throw new Error('connected');
    },
    () =>
      "An ordinary step reached a pod that it must not reach. Turn on NetworkPolicy enforcement in the cluster's network plugin. If it is on, a rule is too wide: set apiServerCidrs to ranges without pods, and keep this namespace out of serviceNamespaces.",
  );
}

/** Runs after `checkBlocked`, to show that the listener was there. */
export function checkAllowed(environment: Environment): Promise<void> {
  return checkConnection(
    'the test pod',
    readListener(environment),
    'Isolation is therefore untested. Apply the environment again to restore the NetworkPolicies trial-listener and trial-to-listener',
  );
}
