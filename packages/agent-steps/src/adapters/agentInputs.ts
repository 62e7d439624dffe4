import { type Budget, budgetSchema } from '@agent-workloads/model-meter';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { type Approval, parseApproval } from '../model/approval';
import { identifier } from '../options';
import { describeError, StepError } from '../StepError';

const requestSchema = z.object({
  series: identifier.optional(),
  budget: budgetSchema,
});

/** Reads what the portal wrote for the step after the gate. Undefined if the portal approved nothing. */
export function readApproval(
  agentFolder: string,
): Promise<Approval | undefined> {
  return readInput(join(agentFolder, 'in/approved.json'), {
    what: 'approval',
    parse: parseApproval,
  });
}

/** The id that all runs of a schedule share. Undefined if the step has no request, as in a Workflow that Backstage didn't launch. */
export async function readSeries(
  agentFolder: string,
): Promise<string | undefined> {
  return (await readRequest(agentFolder))?.series;
}

export async function readBudget(agentFolder: string): Promise<Budget> {
  return (await readRequest(agentFolder))?.budget ?? {};
}

function readRequest(
  agentFolder: string,
): Promise<z.infer<typeof requestSchema> | undefined> {
  return readInput(join(agentFolder, 'in/request.json'), {
    what: 'request',
    parse: text => requestSchema.parse(JSON.parse(text)),
  });
}

async function readInput<T>(
  file: string,
  { what, parse }: { what: string; parse(text: string): T },
): Promise<T | undefined> {
  try {
    // Kubernetes mounts the file as a link, so this must follow links.
    return parse(await readFile(file, 'utf8'));
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') {
      return undefined;
    }
    throw new StepError(
      `The ${what} ${file} can't be read: ${describeError(error).slice(
        0,
        500,
      )}. No report is written.`,
      { cause: error },
    );
  }
}
