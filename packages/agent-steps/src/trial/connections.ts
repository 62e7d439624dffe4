import { lookup } from 'node:dns/promises';
import { once } from 'node:events';
import { connect, isIP } from 'node:net';
import { withRetries } from '../adapters/retry';
import { withDeadline } from '../adapters/withDeadline';
import { describeError, StepError } from '../StepError';

const CONNECT_TIMEOUT_MS = 3_000;
const LOOKUP_TIMEOUT_MS = 10_000;
/** Network plugins need a moment to apply their rules to a new pod. */
const LIMITS = { totalMs: 15_000, firstDelayMs: 500, maxDelayMs: 2_000 };

const DEFAULT_PORTS: Record<string, number> = {
  'https:': 443,
  'wss:': 443,
  'postgres:': 5432,
  'postgresql:': 5432,
};

export interface Address {
  host: string;
  port: number;
}

export function toAddress(url: string): Address {
  const { hostname, port, protocol } = new URL(url);
  return {
    host: hostname.replace(/^\[|\]$/g, ''),
    port: Number(port) || (DEFAULT_PORTS[protocol] ?? 80),
  };
}

/** Retries `check` for a few seconds, and then throws what `explain` makes of its last error. */
export async function expectSoon(
  check: () => Promise<unknown>,
  explain: (cause: string) => string,
): Promise<void> {
  try {
    await withRetries(check, { limits: LIMITS, isRetryable: () => true });
  } catch (error) {
    throw new StepError(explain(describeError((error as Error).cause)));
  }
}

export async function connectOnce(address: Address): Promise<void> {
  const socket = connect(address);
  try {
    await withDeadline(
      once(socket, 'connect'),
      CONNECT_TIMEOUT_MS,
      'No answer',
    );
  } finally {
    socket.destroy();
  }
}

export function checkConnection(
  name: string,
  address: Address,
  fix: string,
): Promise<void> {
  return expectSoon(
    () => connectOnce(address),
    cause =>
      `Steps can't connect to ${name} at ${address.host}, port ${address.port} (${cause}). ${fix}.`,
  );
}

/** Fails only if no resolver answers. "No such name" is an answer. */
export async function checkDns(host: string): Promise<void> {
  if (isIP(host)) return;
  await expectSoon(
    () =>
      withDeadline(lookup(host), LOOKUP_TIMEOUT_MS, 'No answer').catch(
        error => {
          if (error.code !== 'ENOTFOUND') throw error;
        },
      ),
    cause =>
      `DNS doesn't answer (${cause}). Check that the cluster's resolver runs, and that the cluster's value dnsPeers names it.`,
  );
}
