import { z } from 'zod';
import type { Environment } from '../environment';
import { StepError } from '../StepError';
import { Conflict, ForgeApi } from './ForgeApi';
import { type Provider, PROVIDERS, type PullRequest } from './providers';

/** The pull requests of one repository on GitHub, GitLab or Gitea. */
export class Forge {
  /** Undefined for the provider `git`, which has no pull requests. */
  static create(
    environment: Environment,
    repository: string,
  ): Forge | undefined {
    const name = environment.GIT_PROVIDER ?? '';
    if (name === 'git') return undefined;
    const provider = PROVIDERS.get(name);
    if (!provider || !repository.startsWith('http')) {
      throw new StepError(
        `The Git provider "${name}" can't open a pull request in ${repository}. Set the environment's provider to github, gitlab or gitea, or to git to only push a branch.`,
      );
    }
    if (!environment.GIT_TOKEN?.trim()) {
      throw new StepError(
        'A pull request needs a token. Add the key token to the Secret agent-workloads-git-write.',
      );
    }
    const apiUrl = environment.GIT_API_URL?.replace(/\/+$/, '') || undefined;
    const url = provider.locate(new URL(repository), apiUrl);
    return new Forge(provider, new ForgeApi(url, environment));
  }

  private constructor(
    private readonly provider: Provider,
    private readonly api: ForgeApi,
  ) {}

  async isArchived(): Promise<boolean> {
    const schema = z.object({ archived: z.boolean().default(false) });
    return (await this.api.call('GET', '', schema)).value.archived;
  }

  /** All open pull requests, and the recently closed ones. Anybody can open one from a fork, so those don't count. */
  async list(): Promise<PullRequest[]> {
    const { path, openQuery, recentQuery, schema } = this.provider;
    const read = (query: string) =>
      this.api.call('GET', `${path}?${query}`, z.array(schema));
    const found: PullRequest[] = [];
    for (let page = 1, more = true; more; page++) {
      const { value, hasNextPage } = await read(`${openQuery}&page=${page}`);
      found.push(...value);
      more = hasNextPage;
    }
    found.push(...(await read(recentQuery)).value);
    const latest = new Map(found.map(pull => [pull.number, pull]));
    return [...latest.values()].filter(pull => !pull.fromFork);
  }

  async open(
    branch: string,
    baseBranch: string,
    title: string,
    description: string,
  ): Promise<PullRequest> {
    const { path, schema, formatBranches, formatText } = this.provider;
    const body = {
      ...formatBranches(branch, baseBranch),
      ...formatText(title, description),
    };
    const { value: pull } = await this.api.call('POST', path, schema, body);
    const others = this.provider.allowsDuplicates ? await this.list() : [];
    const first = others.find(
      one =>
        one.state === 'open' &&
        one.branch === branch &&
        one.number < pull.number,
    );
    if (!first) return pull;
    await this.api.call('PATCH', `${path}/${pull.number}`, schema, {
      state: 'closed',
    });
    throw new Conflict(`This change already has a pull request: ${first.url}`);
  }

  async update(
    { number }: PullRequest,
    title: string,
    description: string,
  ): Promise<void> {
    const { path, schema, updateMethod, formatText } = this.provider;
    const body = formatText(title, description);
    await this.api.call(updateMethod, `${path}/${number}`, schema, body);
  }
}
