import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import type { Git } from '../../packages/change-steps/src/git/Git';
import { createCommit } from '../../packages/change-steps/src/pullRequest/commit';
import { ForgeApi } from '../../packages/change-steps/src/pullRequest/ForgeApi';
import { keepTrying } from '../../packages/change-steps/src/pullRequest/keepTrying';
import { splitTreePath } from '../../packages/change-steps/src/source/splitTreePath';
import type { Options } from './readOptions';

/** Does what people would do on the Git server, and only to the branches below its own random prefix. */
export class ScratchRepository {
  readonly id = `test-${randomBytes(6).toString('hex')}`;
  readonly prefix = `agent-workloads/${this.id}/`;
  readonly baseBranch = `${this.prefix}base`;
  readonly file = `${this.id}.txt`;
  private readonly api: ForgeApi;

  constructor(
    private readonly git: Git,
    private readonly options: Options,
  ) {
    this.api = new ForgeApi(options.repositoryApiUrl, options.environment);
  }

  /** Copies the default branch, so that the test can merge without changing that one. */
  async createBaseBranch(): Promise<void> {
    const target = { repository: this.options.repository, treePath: '' };
    const { baseBranch } = splitTreePath(target, await this.git.listBranches());
    await this.pushToBase(await this.fetch(baseBranch));
  }

  async commitToBase(input: string): Promise<void> {
    const { git, file } = this;
    const parent = await this.fetch(this.baseBranch);
    const blob = await git.text(['hash-object', '-w', '--stdin'], { input });
    await git.run(['read-tree', parent]);
    await git.run([
      'update-index',
      '--add',
      '--cacheinfo',
      `100644,${blob},${file}`,
    ]);
    const commit = await createCommit(git, this.options.environment, {
      tree: await git.text(['write-tree']),
      parents: [parent],
      message: 'test: cause a conflict\n',
    });
    await this.pushToBase(commit);
  }

  async readFromBase(): Promise<string> {
    const commit = await this.fetch(this.baseBranch);
    return this.git.text(['cat-file', 'blob', `${commit}:${this.file}`]);
  }

  async setState(number: number, state: 'open' | 'closed'): Promise<void> {
    const { path, updateMethod } = this.options.provider;
    const event = state === 'open' ? 'reopen' : 'close';
    const body =
      this.options.providerName === 'gitlab'
        ? { state_event: event }
        : { state };
    await this.api.call(updateMethod, `${path}/${number}`, z.unknown(), body);
  }

  async merge(number: number): Promise<void> {
    const path = `${this.options.provider.path}/${number}`;
    const { value: pull } = await this.api.call(
      'GET',
      path,
      this.options.provider.schema,
    );
    if (pull.baseBranch !== this.baseBranch)
      throw new Error(`${pull.url} no longer targets the test's branch.`);
    if (pull.state === 'merged') return;
    if (this.options.providerName === 'gitea')
      await this.api.call('POST', `${path}/merge`, z.unknown(), {
        Do: 'merge',
      });
    else await this.api.call('PUT', `${path}/merge`, z.unknown(), {});
  }

  /** Asks the server what exists, because a step that failed may not have reported what it created. */
  async cleanUp(): Promise<void> {
    try {
      await keepTrying(2, () => this.closePullRequests());
    } finally {
      await keepTrying(2, () => this.deleteBranches());
    }
  }

  private async closePullRequests(): Promise<void> {
    const { path, recentQuery, schema } = this.options.provider;
    const { value: pulls } = await this.api.call(
      'GET',
      `${path}?${recentQuery}`,
      z.array(schema),
    );
    for (const { number, state, branch, fromFork } of pulls)
      if (state === 'open' && !fromFork && branch.startsWith(this.prefix))
        await this.setState(number, 'closed');
  }

  private async deleteBranches(): Promise<void> {
    const refs = (await this.git.listBranches())
      .split(/[\t\n]/)
      .filter(ref => ref.startsWith(`refs/heads/${this.prefix}`));
    if (refs.length > 0)
      await this.git.run(['push', '--delete', 'origin', ...refs]);
  }

  private async fetch(branch: string): Promise<string> {
    await this.git.fetch(1, [`refs/heads/${branch}:refs/fetched`]);
    return this.git.text(['rev-parse', 'refs/fetched']);
  }

  private async pushToBase(commit: string): Promise<void> {
    await this.git.run([
      'push',
      'origin',
      `${commit}:refs/heads/${this.baseBranch}`,
    ]);
  }
}
