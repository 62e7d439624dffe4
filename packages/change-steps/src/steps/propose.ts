import { describeLimit, limitSchema } from '@agent-workloads/model-meter';
import { z } from 'zod';
import { type Environment, workPath } from '../environment';
import {
  readJson,
  readOptionalJson,
  readRequest,
  type Request,
  writeOutput,
} from '../files';
import { diffIndex, readPatch } from '../git/diffIndex';
import type { GitError } from '../git/Git';
import {
  buildProposal,
  type CheckReport,
  DIFF_FILE,
} from '../propose/buildProposal';
import { describeFiles, refuseLargeDiff } from '../propose/describeFiles';
import { refuseUnsupported } from '../propose/refuseUnsupported';
import { reportComparison } from '../propose/reportComparison';
import { accessSchema, checkAccess } from '../pullRequest/permissions';
import { serverStateSchema } from '../pullRequest/planChange';
import { readReviews } from '../reviews';
import { openSource, readSource } from '../source/source';
import { StepError } from '../StepError';

const checkSchema = z.object({
  exitCode: z.int(),
  output: z.string().max(64_000),
});

/** Computes the diff itself, so that approvers see what the patch does, not what the agent wrote into it. */
export async function propose(environment: Environment): Promise<void> {
  const request = await readRequest(environment);
  const source = await readSource(environment);
  const input = await readPatch(workPath(environment, 'untrusted.patch'));
  const git = await openSource(environment, source);
  if (input.length > 0) {
    await git
      .run(['apply', '--cached', '--whitespace=nowarn'], { input })
      .catch(({ stderr }: GitError) => {
        throw new StepError(
          `The agent's patch was refused. It must apply to the base commit, and can't touch .git. Git reported: ${stderr.trim()}`,
        );
      });
  }
  const diff = await diffIndex(git, source.baseCommit);
  await refuseUnsupported(git, diff, source);
  const paths = await describeFiles(git, diff, source);
  const maxKib = environment.MAX_DIFF_KIB;
  await refuseLargeDiff(git, diff, { ...source, ...paths, maxKib });
  const incomplete = await explainIncomplete(environment, request);
  if (diff.patch.length === 0) {
    const summary = incomplete
      ? 'The agent was stopped before it changed anything'
      : 'Nothing to change';
    const proposal = { summary, incomplete, actions: [] };
    await writeOutput(environment, 'proposal.json', proposal);
    return;
  }
  const check = await reportCheck(environment, request.parameters.check);
  const reviews = await readReviews(environment);
  const { approved } = reviews;
  const server = await readOptionalJson(
    workPath(environment, 'server.json'),
    serverStateSchema.and(accessSchema),
  );
  const proposal = buildProposal({
    request,
    reviews,
    comparison:
      approved &&
      (await reportComparison(environment, {
        git,
        base: source.baseCommit,
        approved,
        diff,
      })),
    source,
    diff,
    paths,
    check,
    server,
    warnings: checkAccess(server ?? {}, diff.files),
    branchPrefix: environment.BRANCH_PREFIX,
  });
  await writeOutput(environment, `evidence/${DIFF_FILE}`, diff.patch);
  await writeOutput(environment, 'proposal.json', { ...proposal, incomplete });
}

async function explainIncomplete(
  environment: Environment,
  { budget }: Request,
): Promise<string | undefined> {
  const file = workPath(environment, 'check.json');
  const schema = z.object({ limit: limitSchema });
  const { limit } = (await readJson(file, schema).catch(() => undefined)) ?? {};
  return (
    limit &&
    `The agent was stopped before it finished. ${describeLimit(limit, budget)}`
  );
}

/** Writes the check's output as evidence. */
async function reportCheck(
  environment: Environment,
  command: string | undefined,
): Promise<CheckReport> {
  if (!command?.trim()) return { sentence: 'No check was run.' };
  const file = workPath(environment, 'check.json');
  const check = await readJson(file, checkSchema).catch(() => undefined);
  if (!check) {
    const sentence = "The agent's step reported no readable check result.";
    return { sentence, problem: 'has no readable result' };
  }
  const { exitCode, output } = check;
  const outcome = exitCode ? `failed with exit code ${exitCode}` : 'passed';
  const result = `The check ${outcome}, as reported by the agent's step.`;
  const evidence = `$ ${command}\n${output}\n`;
  await writeOutput(environment, 'evidence/check.txt', evidence);
  return {
    sentence: result,
    ...(exitCode !== 0 && { problem: outcome, file: 'check.txt' }),
  };
}
