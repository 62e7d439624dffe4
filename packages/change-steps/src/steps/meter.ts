import {
  type UsageEntry,
  usageSchema,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { budgetSchema } from '@agent-workloads/model-meter';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { z } from 'zod';
import { getExitCode } from '../change/runScript';
import { agentPath, type Environment } from '../environment';
import { readOptionalJson } from '../files';
import { withMeter } from '../meter/withMeter';
import { StepError } from '../StepError';

const SIGNALS = ['SIGTERM', 'SIGINT', 'SIGHUP', 'SIGQUIT'] as const;

/** Runs any command with the model behind the meter, and returns its exit code. */
export async function meter(
  environment: Environment,
  [separator, program, ...args]: string[],
): Promise<number> {
  if (separator !== '--' || !program) {
    throw new StepError('Usage: main.js meter -- COMMAND [ARGUMENT...]');
  }
  const request = await readOptionalJson(
    agentPath(environment, 'in/request.json'),
    z.object({ budget: budgetSchema }),
  );
  if (!request)
    console.error('No budget applies: request.json is not mounted.');
  const earlier = environment.EARLIER_USAGE?.split(':') ?? [];
  const options = {
    budget: request?.budget ?? {},
    earlier: (await Promise.all(earlier.map(readEntries))).flat(),
    own: await readEntries(agentPath(environment, 'out/usage.json')),
  };
  const { result } = await withMeter(environment, options, async variables => {
    const env = { ...environment, ...variables };
    const child = spawn(program, args, { env, stdio: 'inherit' });
    // The command decides how it ends.
    for (const name of SIGNALS) {
      process.removeAllListeners(name).on(name, () => child.kill(name));
    }
    await once(child, 'exit').catch((error: Error) => {
      throw new StepError(`Can't start ${program}: ${error.message}`);
    });
    return getExitCode(child);
  });
  return result;
}

async function readEntries(file: string): Promise<UsageEntry[]> {
  return (await readOptionalJson(file, usageSchema))?.models ?? [];
}
