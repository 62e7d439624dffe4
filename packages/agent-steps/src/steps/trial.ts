import { setTimeout as pause } from 'node:timers/promises';
import type { Environment } from '../options';
import type { Log } from '../ports';
import { StepError } from '../StepError';
import { checkAllowed, checkBlocked, listen } from '../trial/isolation';

type Check = (environment: Environment, log: Log) => Promise<void>;

/** Some network plugins let a new pod reach everything at first, which would hide a missing rule. */
const SETTLE_MS = 3_000;

/** Each pod loads only the client that it needs. */
const SERVICES: Record<string, () => Promise<Check>> = {
  storage: async () => (await import('../trial/storage')).checkStorage,
  database: async () => (await import('../trial/database')).checkDatabase,
  browser: async () => (await import('../trial/browser')).checkBrowser,
  model: async () => (await import('../trial/model')).checkModel,
  git: async () => (await import('../trial/git')).checkGit,
};

/** One check of an environment's trial run. Each has its own pod, with the labels of the steps that use the service. */
export async function runTrial(
  environment: Environment,
  log: Log,
): Promise<void> {
  const { CHECK: name = '', KUBERNETES_SERVICE_HOST: isPod } = environment;
  if (name === 'listener') return listen();
  if (name === 'blocked') return checkBlocked(environment);
  if (name === 'allowed') return checkAllowed(environment);
  const load = SERVICES[name];
  if (!load)
    throw new StepError(
      `This image has no check "${name}". Update agentImage.`,
    );
  const [check] = await Promise.all([load(), isPod && pause(SETTLE_MS)]);
  return check(environment, log);
}
