import type { Environment } from '../environment';
import type { Git } from '../git/Git';
import type { Forge } from './Forge';
import { listBranchRoots } from './identity';
import type { Branch } from './planChange';
import type { PullRequest } from './providers';
import { type BranchQuery, readBranches } from './readBranches';

export interface FullServerState {
  branches: Branch[];
  pulls?: PullRequest[];
}

/** The branches and pull requests of a component's folder, and its recent ones from a folder that it had before. */
export async function readServerState(
  environment: Environment,
  { git, forge }: { git: Git; forge?: Forge },
  query: BranchQuery & { componentKey: string },
): Promise<FullServerState> {
  const branches = await readBranches(git, query);
  if (!forge) return { branches };
  const roots = listBranchRoots(environment.BRANCH_PREFIX);
  const all = await forge.list({ ...query, prefixes: roots }, branches);
  const isElsewhere = ({ state, branch }: PullRequest) =>
    state === 'open' && !query.prefixes.some(one => branch.startsWith(one));
  const pulls = all.filter(
    pull => !isElsewhere(pull) || pull.keys.includes(query.componentKey),
  );
  const prefixes = pulls.filter(isElsewhere).map(({ branch }) => branch);
  if (prefixes.length > 0)
    branches.push(...(await readBranches(git, { ...query, prefixes })));
  return { branches, pulls };
}
