import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { z } from 'zod';
import { agentPath, type Environment, getVariable } from '../environment';
import { readOptionalJson, readRequest } from '../files';
import { findFolder } from '../source/splitTreePath';
import { StepError } from '../StepError';
import { identifyChange, type Identity, listBranchPrefixes } from './identity';

export const ACTION_ID = 'pull-request';
export const ACTION_KIND = 'open-pull-request';
/** Begins the approval in a pull request's description. Later runs find it by these words, so don't reword them. */
export const APPROVED_BY = 'Approved in Backstage by ';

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
  branch: z.string().optional(),
  pullRequest: z.string().optional(),
  replacesCommit: z.string().optional(),
  check: z
    .string()
    .regex(/^[\w -]+$/)
    .optional(),
});

const actionSchema = z.object({
  id: z.literal(ACTION_ID),
  kind: z.literal(ACTION_KIND),
  parameters: parametersSchema,
  evidence: z.object({ sha256: z.string() }),
});

const approvedSchema = z.object({
  by: z.array(z.string()),
  actions: z.array(actionSchema).max(1),
});

export interface ApprovedChange
  extends z.infer<typeof parametersSchema>, Identity {
  patch: Buffer;
  /** The sentence that names the approvers. */
  approval: string;
  /** The sentences about the requester, the run and the check. */
  context: string;
  folder: string;
  /** How the component's branches start. */
  prefixes: string[];
}

/** Undefined if nothing was approved. Throws if the patch or the repository is not the approved one. */
export async function readApprovedChange(
  environment: Environment,
): Promise<ApprovedChange | undefined> {
  const input = (name: string) => agentPath(environment, `in/${name}.json`);
  const approved = await readOptionalJson(input('approved'), approvedSchema);
  const action = approved?.actions[0];
  if (!approved || !action) return undefined;
  const { parameters, evidence } = action;
  const request = await readRequest(environment);
  if (parameters.repository !== request.target.repository) {
    throw new StepError(
      `The approval is for ${parameters.repository}, but the component is in ${request.target.repository}. Nothing was pushed. Repeat the run.`,
    );
  }
  const { BRANCH_PREFIX: branchPrefix } = environment;
  const patch = await readFile(getVariable(environment, 'DIFF_FILE'));
  const sha256 = createHash('sha256').update(patch).digest('hex');
  if (sha256 !== evidence.sha256 || sha256 !== parameters.patchSha256) {
    throw new StepError(
      "The patch is not the one that was approved: its SHA-256 differs. Nothing was pushed. Find out who changed the run's files in the S3 bucket, then repeat the run.",
    );
  }
  const { baseBranch, check } = parameters;
  const approvers = approved.by.map(name => `\`${name}\``).join(', ');
  return {
    ...parameters,
    ...identifyChange(request, { ...parameters, branchPrefix }),
    folder: findFolder(request.target, baseBranch),
    prefixes: listBranchPrefixes(request, baseBranch, branchPrefix),
    patch,
    approval: `${APPROVED_BY}${approvers} (workload \`${request.jobId}\`).`,
    context: [
      request.requester && `Requested by \`${request.requester}\`.`,
      request.url && `[View the run](${request.url}).`,
      check && `**The check ${check}.**`,
    ]
      .filter(Boolean)
      .join(' '),
  };
}
