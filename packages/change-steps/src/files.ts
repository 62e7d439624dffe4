import { budgetSchema } from '@agent-workloads/model-meter';
import { existsSync } from 'node:fs';
import { mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { z } from 'zod';
import { agentPath, type Environment } from './environment';
import { StepError } from './StepError';

const requestSchema = z.object({
  objective: z.string(),
  jobId: z.string(),
  attempt: z.number().default(1),
  series: z.string().optional(),
  batch: z.string().optional(),
  requester: z.string().optional(),
  url: z.string().optional(),
  parameters: z.record(z.string(), z.string()).default({}),
  feedback: z.string().optional(),
  budget: budgetSchema,
  target: z.object(
    {
      entityRef: z.string(),
      owner: z.string().optional(),
      repository: z.string(),
      treePath: z.string().default(''),
    },
    'the pipeline needs the annotation agent-workloads.io/target-parameter',
  ),
});

export type Request = z.infer<typeof requestSchema>;

export async function readJson<T>(
  file: string,
  schema: z.ZodType<T>,
): Promise<T> {
  try {
    return schema.parse(JSON.parse(await readFile(file, 'utf8')));
  } catch (error) {
    const reason = error instanceof z.ZodError ? z.prettifyError(error) : error;
    throw new StepError(`Can't read ${basename(file)}: ${reason}`);
  }
}

export const readOptionalJson = async <T>(
  file: string,
  schema: z.ZodType<T>,
): Promise<T | undefined> =>
  existsSync(file) ? readJson(file, schema) : undefined;

export const readRequest = (environment: Environment): Promise<Request> =>
  readJson(agentPath(environment, 'in/request.json'), requestSchema);

/** Writes a whole file below `$AGENT_DIR/out`, or none. Anything but text and bytes becomes JSON. */
export async function writeOutput(
  environment: Environment,
  name: string,
  content: Buffer | string | object,
): Promise<void> {
  const file = agentPath(environment, `out/${name}`);
  const isRaw = typeof content === 'string' || Buffer.isBuffer(content);
  await mkdir(dirname(file), { recursive: true });
  await writeFile(`${file}.tmp`, isRaw ? content : JSON.stringify(content));
  await rename(`${file}.tmp`, file);
}
