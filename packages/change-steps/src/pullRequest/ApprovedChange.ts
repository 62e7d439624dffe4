import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { z } from 'zod';
import { agentPath, type Environment, workPath } from '../environment';
import { readJson, readOptionalJson, readRequest } from '../files';
import { StepError } from '../StepError';
import { identifyChange, type Identity } from './identity';

export const ACTION_ID = 'pull-request';
export const ACTION_KIND = 'open-pull-request';

const parametersSchema = z.object({
  title: z
    .string()
    .transform(title => title.replace(/\s+/g, ' ').trim())
    .pipe(z.string().min(1)),
  description: z.string().default(''),
  repository: z.string(),
  baseBranch: z.string(),
  baseCommit: z.string().regex(/^[0-9a-f]{40,64}$/),
  patchSha256: z.string(),
});

const actionSchema = z.object({
  id: z.literal(ACTION_ID),
  // Earlier versions proposed no kind.
  kind: z.literal(ACTION_KIND).optional(),
  parameters: parametersSchema,
});

const approvedSchema = z.object({
  by: z.array(z.string()),
  actions: z.array(actionSchema).max(1),
});

export interface ApprovedChange
  extends z.infer<typeof parametersSchema>,
    Identity {
  patch: Buffer;
  /** The sentence that names the approvers. */
  approval: string;
}

/** Undefined if nothing was approved. Throws if the patch or the repository is not the approved one. */
export async function readApprovedChange(
  environment: Environment,
): Promise<ApprovedChange | undefined> {
  const input = (name: string) => agentPath(environment, `in/${name}.json`);
  const approved = await readOptionalJson(input('approved'), approvedSchema);
  const parameters = approved?.actions[0]?.parameters;
  if (!parameters) return undefined;
  const request = await readRequest(environment);
  if (parameters.repository !== request.target.repository) {
    throw new StepError(
      `The approval is for ${parameters.repository}, but the component is in ${request.target.repository}. Nothing was pushed. Run the workload again.`,
    );
  }
  const patch = await readFile(workPath(environment, 'change.patch'));
  if (
    createHash('sha256').update(patch).digest('hex') !== parameters.patchSha256
  ) {
    throw new StepError(
      "The patch is not the one that was approved: its SHA-256 differs. Nothing was pushed. Find out who changed the run's files in the S3 bucket, then run the workload again.",
    );
  }
  const { series = request.jobId } = await readJson(
    input('request'),
    z.object({ series: z.string().optional() }),
  );
  const approvers = approved.by.map(name => `\`${name}\``).join(', ');
  return {
    ...parameters,
    ...identifyChange({ ...request, series }, parameters),
    patch,
    approval: `Approved in Backstage by ${approvers} (workload \`${request.jobId}\`).`,
  };
}
