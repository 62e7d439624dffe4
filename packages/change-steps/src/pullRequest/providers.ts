import { z } from 'zod';
import { Unavailable } from '../StepError';
import type { ForgeApi } from './ForgeApi';
import { parseKeys } from './identity';
import { type Permissions, toGrant } from './permissions';
import type { PullRequestState } from './planChange';

export interface PullRequest extends PullRequestState {
  title: string;
  description: string;
  fromFork: boolean;
}

/** How one provider's API differs from the others. */
export interface Provider {
  /** The repository's URL in the API. */
  locate(repository: URL, apiUrl?: string): string;
  path: string;
  /** Finds the open pull requests of a branch. Gitea has no such query. */
  branchQuery?(branch: string, owner: string): string;
  /** The rules that apply to a branch. Only GitHub shows them to a token without administrative rights. */
  rulesPath?: string;
  /** Pull requests in any state, the last updated first. */
  recentQuery: string;
  updateMethod: string;
  /** Whether two simultaneous requests can both open a pull request from one branch. */
  allowsDuplicates?: boolean;
  schema: z.ZodType<PullRequest>;
  /** Of a token that can push. */
  readPermissions(api: ForgeApi): Promise<Permissions>;
  formatText(title: string, description: string): object;
  formatBranches(branch: string, baseBranch: string): object;
}

const side = z.object({
  ref: z.string(),
  // Null after a fork was deleted.
  repo: z.object({ id: z.number() }).nullish(),
});

export const github: Provider = {
  locate: ({ host, origin, pathname }, apiUrl) => {
    const isCloud = /^github\.com$|\.ghe\.com$/.test(host);
    const root = isCloud ? `https://api.${host}` : `${origin}/api/v3`;
    return `${apiUrl ?? root}/repos${pathname}`;
  },
  path: '/pulls',
  branchQuery: (branch, owner) =>
    `state=open&head=${encodeURIComponent(`${owner}:${branch}`)}`,
  rulesPath: '/rules/branches',
  recentQuery: 'state=all&sort=updated&direction=desc&per_page=100',
  updateMethod: 'PATCH',
  schema: z
    .object({
      number: z.number(),
      html_url: z.string(),
      state: z.enum(['open', 'closed']),
      merged_at: z.string().nullish(),
      title: z.string(),
      body: z.string().nullish(),
      head: side,
      base: side,
    })
    .transform(pull => ({
      number: pull.number,
      url: pull.html_url,
      state: pull.merged_at ? 'merged' : pull.state,
      branch: pull.head.ref,
      baseBranch: pull.base.ref,
      keys: parseKeys(pull.body ?? ''),
      title: pull.title,
      description: pull.body ?? '',
      fromFork: pull.head.repo?.id !== pull.base.repo?.id,
    })),
  async readPermissions(api) {
    const { headers } = await api.call('GET', '', z.unknown());
    // Only classic tokens list their scopes. One that allows a push also allows pull requests.
    const scopes = String(headers['x-oauth-scopes'] ?? '').match(/[\w:]+/g);
    return scopes
      ? {
          pullRequests: 'granted',
          workflows: toGrant(scopes.includes('workflow')),
        }
      : { pullRequests: 'unknown', workflows: 'unknown' };
  },
  formatText: (title, body) => ({ title, body }),
  formatBranches: (head, base) => ({ head, base }),
};

const gitea: Provider = {
  ...github,
  locate: ({ origin, pathname }, apiUrl) => {
    const name = pathname.split('/').slice(-2).join('/');
    const root = `${origin}${pathname.slice(0, -name.length)}api/v1`;
    return `${apiUrl ?? root}/repos/${name}`;
  },
  // One scope covers pushes and pull requests.
  readPermissions: async () => ({
    pullRequests: 'granted',
    workflows: 'granted',
  }),
  allowsDuplicates: true,
  branchQuery: undefined,
  rulesPath: undefined,
  recentQuery: 'state=all&sort=recentupdate&limit=50',
};

const gitlab: Provider = {
  locate: ({ origin, pathname }, apiUrl = `${origin}/api/v4`) => {
    // Only the API's URL tells a GitLab below /gitlab/ from a group with that name.
    const root = new URL(apiUrl).pathname.replace(/api\/v4$/, '');
    const project = pathname.slice(pathname.startsWith(root) ? root.length : 1);
    return `${apiUrl}/projects/${project.replaceAll('/', '%2F')}`;
  },
  path: '/merge_requests',
  branchQuery: branch =>
    `state=opened&source_branch=${encodeURIComponent(branch)}`,
  recentQuery: 'state=all&order_by=updated_at&sort=desc&per_page=100',
  updateMethod: 'PUT',
  schema: z
    .object({
      iid: z.number(),
      web_url: z.string(),
      state: z.enum(['opened', 'locked', 'closed', 'merged']),
      title: z.string(),
      description: z.string().nullish(),
      source_branch: z.string(),
      target_branch: z.string(),
      source_project_id: z.number().nullish(),
      target_project_id: z.number(),
    })
    .transform(({ state, ...request }) => ({
      number: request.iid,
      url: request.web_url,
      state: state === 'closed' || state === 'merged' ? state : 'open',
      branch: request.source_branch,
      baseBranch: request.target_branch,
      keys: parseKeys(request.description ?? ''),
      title: request.title,
      description: request.description ?? '',
      fromFork: request.source_project_id !== request.target_project_id,
    })),
  async readPermissions(api) {
    const schema = z.object({ scopes: z.array(z.string()) });
    // This also describes group and project tokens, but no OAuth tokens.
    const token = await api
      .getParent(2)
      .find('/personal_access_tokens/self', schema)
      .catch(error =>
        error instanceof Unavailable ? Promise.reject(error) : undefined,
      );
    const scopes = token?.scopes ?? [];
    // With neither, it reads the API through something other than its scopes.
    const isKnown = scopes.includes('api') || scopes.includes('read_api');
    return {
      pullRequests: isKnown ? toGrant(scopes.includes('api')) : 'unknown',
      workflows: 'granted',
    };
  },
  formatText: (title, description) => ({
    title,
    // GitLab would run a line such as "/merge" with the token's permissions. It ignores carriage returns.
    description: description
      .replaceAll('\r', '')
      .replace(/^([ \t]*)(\/\w+)(?=\s|$)/gm, '$1\\$2'),
  }),
  formatBranches: (branch, baseBranch) => ({
    source_branch: branch,
    target_branch: baseBranch,
  }),
};

export const PROVIDERS = new Map(Object.entries({ github, gitlab, gitea }));
