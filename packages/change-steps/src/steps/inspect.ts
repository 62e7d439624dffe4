import { type Environment, reportProgress } from '../environment';
import { readRequest, type Request, writeOutput } from '../files';
import { checkSignatures } from '../pullRequest/checkSignatures';
import { createCommit } from '../pullRequest/commit';
import { connect } from '../pullRequest/connect';
import { listBranchPrefixes, toComponentKey } from '../pullRequest/identity';
import { keepTrying } from '../pullRequest/keepTrying';
import {
  type Access,
  accessSchema,
  assertMayOpenPullRequests,
} from '../pullRequest/permissions';
import { type ServerState, serverStateSchema } from '../pullRequest/planChange';
import { readServerState } from '../pullRequest/readServerState';
import { addComparedFields } from '../pullRequest/unchanged';
import { splitTreePath } from '../source/splitTreePath';
import { StepError } from '../StepError';

/**
 * Reads what the last step will find on the Git server, so that nobody reviews a change that can't be pushed. It has the
 * credential that can write, so it takes nothing from other steps, and only reads.
 */
export async function inspect(environment: Environment): Promise<void> {
  const request = await readRequest(environment);
  reportProgress(`Looking at ${request.target.repository}`);
  const state = await keepTrying(2, () => readServer(environment, request));
  // The schema drops the pull requests' texts.
  await writeOutput(
    environment,
    'server.json',
    serverStateSchema.and(accessSchema).parse(state),
  );
}

async function readServer(
  environment: Environment,
  request: Request,
): Promise<ServerState & Access> {
  const { target } = request;
  const { git, forge, appPermissions } = await connect(
    environment,
    target.repository,
  );
  const refs = await git.listBranches();
  const { baseBranch } = splitTreePath(target, refs);
  // It has nothing to send, but the server checks whether the token may push.
  await git.run(['push', '--dry-run', 'origin', 'refs/none/*:refs/none/*']);
  const prefixes = listBranchPrefixes(
    request,
    baseBranch,
    environment.BRANCH_PREFIX,
  );
  const blocker = refs
    .match(/(?<=\trefs\/heads\/).+/g)
    ?.find(name => prefixes[0]?.startsWith(`${name}/`));
  if (blocker) {
    throw new StepError(
      `Git allows no branch below ${blocker}/, because the repository has a branch named ${blocker}. Rename it, or change the environment's branch prefix.`,
    );
  }
  if (environment.COMMIT_SIGNING_KEY) {
    const tree = await git.text(['write-tree']);
    await createCommit(git, environment, {
      tree,
      parents: [],
      message: 'Test',
    });
  }
  const permissions =
    forge && (appPermissions ?? (await forge.readPermissions()));
  assertMayOpenPullRequests(permissions);
  const signatureWarning =
    forge &&
    (await checkSignatures(environment, forge, {
      repository: target.repository,
      baseBranch,
      newBranch: `${prefixes[0]}new`,
    }));
  const componentKey = toComponentKey(request);
  const query = { baseBranch, prefixes, componentKey, isPartial: true };
  const found = await readServerState(environment, { git, forge }, query);
  const state = await addComparedFields(environment, git, found);
  return { ...state, permissions, signatureWarning };
}
