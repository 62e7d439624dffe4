import type { Config } from '@backstage/config';
import {
  DefaultGithubCredentialsProvider,
  ScmIntegrations,
} from '@backstage/integration';
import type { Repository } from './resolveRepository';

const PAGE_SIZE = 100;
const MAX_PAGES = 20;

export interface OpenPullRequest {
  branch: string;
  url: string;
}

interface GitHubPullRequest {
  html_url: string;
  head: { ref: string; repo?: { id: number } };
  base: { repo: { id: number } };
}

interface GitLabMergeRequest {
  web_url: string;
  source_branch: string;
  source_project_id: number;
  target_project_id: number;
}

/** Asks GitHub and GitLab what Backstage's readers can't, with the integration's credentials. */
export class GitHostApi {
  readonly #integrations: ScmIntegrations;
  readonly #github: DefaultGithubCredentialsProvider;

  constructor(config: Config) {
    this.#integrations = ScmIntegrations.fromConfig(config);
    this.#github = DefaultGithubCredentialsProvider.fromIntegrations(
      this.#integrations,
    );
  }

  /** Backstage's readers decode an address, and then take what follows a slash in the branch's name for a folder. */
  async getTreeUrl(
    repository: Repository,
    signal?: AbortSignal,
  ): Promise<string> {
    const { url, branch, provider } = repository;
    if (!branch) return url;
    const name = encodeURIComponent(branch);
    if (provider === 'github') return `${url}/tree/${encodeURIComponent(name)}`;
    const { commit } = await this.#get<{ commit: { id: string } }>(
      repository,
      `repository/branches/${name}`,
      signal,
    );
    return `${url}/-/tree/${commit.id}`;
  }

  /** The newest come first. Leaves out those from forks, whose branches anybody can name. */
  async listOpenPullRequests(
    repository: Repository,
    signal?: AbortSignal,
  ): Promise<OpenPullRequest[]> {
    const path =
      repository.provider === 'github'
        ? 'pulls?state=open'
        : 'merge_requests?state=opened';
    const items: Array<GitHubPullRequest | GitLabMergeRequest> = [];
    for (let page = 1; page <= MAX_PAGES; page++) {
      const query = `${path}&per_page=${PAGE_SIZE}&page=${page}`;
      items.push(...(await this.#get<typeof items>(repository, query, signal)));
      if (items.length < page * PAGE_SIZE) break;
    }
    return items
      .filter(item =>
        'head' in item
          ? item.head.repo?.id === item.base.repo.id
          : item.source_project_id === item.target_project_id,
      )
      .map(item =>
        'head' in item
          ? { branch: item.head.ref, url: item.html_url }
          : { branch: item.source_branch, url: item.web_url },
      );
  }

  async #get<T>(
    { url, gitlab }: Repository,
    path: string,
    signal?: AbortSignal,
  ): Promise<T> {
    const { apiUrl, token } = gitlab ?? {
      apiUrl: `${
        this.#integrations.github.byUrl(url)?.config.apiBaseUrl
      }/repos${new URL(url).pathname}`,
      token: (await this.#github.getCredentials({ url })).token,
    };
    const response = await fetch(`${apiUrl}/${path}`, {
      headers: token ? { authorization: `Bearer ${token}` } : {},
      signal,
    });
    if (response.ok) return (await response.json()) as T;
    const isLimited =
      response.status === 429 || /rate limit/i.test(await response.text());
    throw new Error(
      `The host answered with status ${response.status}${
        isLimited ? ' (rate limit exceeded)' : ''
      }`,
    );
  }
}
