import { isRepositoryAllowed } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { buffer, text } from 'node:stream/consumers';
import { createFolder, type Environment } from '../environment';
import { StepError } from '../StepError';
import { explainFailure } from './explainFailure';

const INHERITED = /^(PATH|GIT_SSL_CAINFO|(https?|no)_proxy)$/i;

const CONFIG = {
  'core.hooksPath': '/dev/null',
  'core.fsmonitor': 'false',
  'core.protectHFS': 'true',
  // A fetch stays one pack file, however small it is.
  'fetch.unpackLimit': '1',
  'gc.auto': '0',
  'maintenance.auto': 'false',
  // Git would send the token to wherever the server points.
  'http.followRedirects': 'false',
  'http.lowSpeedLimit': '1',
  'http.lowSpeedTime': '120',
};

export interface GitOptions {
  input?: Buffer | string;
  /** More variables, such as `GIT_AUTHOR_DATE` or `GIT_WORK_TREE`. */
  env?: Environment;
  signal?: AbortSignal;
}

/** `stderr` is what Git printed, without the token. */
export class GitError extends StepError {
  /** True if the server may answer later. */
  readonly isTemporary: boolean;

  constructor(
    readonly stderr: string,
    repository?: string,
  ) {
    const { message, isTemporary } = explainFailure(stderr, repository);
    super(message);
    this.isTemporary = isTemporary;
  }
}

export function assertAllowed(
  environment: Environment,
  repository: string,
): void {
  if (isRepositoryAllowed(repository, environment.ALLOWED_REPOSITORIES ?? ''))
    return;
  throw new StepError(
    `This environment doesn't allow ${repository}. Ask its owner to add the repository to allowed_repositories.`,
  );
}

/** The only way in which the steps run Git. It reads no config of the machine, runs no hooks and never prompts. */
export class Git {
  /** Creates an empty bare repository. With `repository`, which must be allowed, it has the remote `origin`. */
  static async init(
    environment: Environment,
    repository?: string,
  ): Promise<Git> {
    if (repository !== undefined) assertAllowed(environment, repository);
    const folder = createFolder(environment, 'git');
    const git = new Git(environment, folder, repository);
    await git.run(['init', '--quiet', '--bare', '--template=']);
    return git;
  }

  constructor(
    private readonly environment: Environment,
    readonly directory: string,
    private readonly repository?: string,
  ) {}

  /** Returns the bytes that Git printed, or throws a `GitError`. */
  async run(args: string[], options: GitOptions = {}): Promise<Buffer> {
    const token = this.environment.GIT_TOKEN?.trim();
    const user = this.environment.GIT_USERNAME?.trim() || 'x-access-token';
    const basic = token && Buffer.from(`${user}:${token}`).toString('base64');
    const child = spawn('git', args, {
      cwd: options.env?.GIT_WORK_TREE ?? this.directory,
      env: { ...this.getVariables(basic), ...options.env },
      signal: options.signal,
    });
    // If Git stops reading, its exit code and message say why.
    child.stdin.on('error', () => {}).end(options.input);
    const [stdout, stderr, [code]] = await Promise.all([
      buffer(child.stdout),
      text(child.stderr),
      once(child, 'close'),
    ]);
    if (code === 0) return stdout;
    throw new GitError(
      basic ? stderr.replaceAll(basic, '***').replaceAll(token, '***') : stderr,
      this.repository,
    );
  }

  /** Like `run`, for output such as an object ID. */
  async text(args: string[], options?: GitOptions): Promise<string> {
    return (await this.run(args, options)).toString().trimEnd();
  }

  /** The server's branches, and its default branch. */
  async listBranches(): Promise<string> {
    const refs = await this.text([
      'ls-remote',
      '--symref',
      'origin',
      'HEAD',
      'refs/heads/*',
    ]);
    if (!/^[0-9a-f]{64}\t/m.test(refs)) return refs;
    throw new StepError(
      `${this.repository} uses SHA-256 object names. Only repositories with SHA-1 can be changed.`,
    );
  }

  async fetch(
    depth: number,
    refspecs: string[],
    options: string[] = [],
  ): Promise<void> {
    await this.run([
      'fetch',
      '--quiet',
      '--no-tags',
      `--depth=${depth}`,
      ...options,
      'origin',
      ...refspecs.map(refspec => `+${refspec}`),
    ]);
  }

  private getVariables(basic: string | undefined): NodeJS.ProcessEnv {
    const config = Object.entries(CONFIG);
    if (this.repository) {
      // GitLab redirects a URL without ".git".
      const url = this.repository.replace(/^http.*/, '$&.git');
      config.push(['remote.origin.url', url]);
      if (basic) {
        config.push(['http.extraHeader', `Authorization: Basic ${basic}`]);
      }
    }
    return {
      // curl reads only the lowercase name.
      http_proxy: this.environment.HTTP_PROXY,
      ...Object.fromEntries([
        ...Object.entries(this.environment).filter(([name]) =>
          INHERITED.test(name),
        ),
        ...config.flatMap(([key, value], index) => [
          [`GIT_CONFIG_KEY_${index}`, key],
          [`GIT_CONFIG_VALUE_${index}`, value],
        ]),
      ]),
      GIT_CONFIG_COUNT: String(config.length),
      GIT_CONFIG_NOSYSTEM: '1',
      GIT_CONFIG_GLOBAL: '/dev/null',
      GIT_ATTR_NOSYSTEM: '1',
      GIT_ALLOW_PROTOCOL: this.repository?.split(':')[0] ?? '',
      GIT_TERMINAL_PROMPT: '0',
      GIT_LITERAL_PATHSPECS: '1',
      GIT_DIR: this.directory,
      LC_ALL: 'C',
    };
  }
}
