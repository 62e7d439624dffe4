import { checkedText, flag, text, url } from './valueSchemas';

/**
 * The name of the built-in pipeline that changes the repository of a catalog component, and opens a pull request once
 * the change is approved.
 * @public
 */
export const CHANGE_PIPELINE = 'change-component';

/**
 * The additional settings of an environment that runs the `change-component` pipeline, which changes code and opens
 * pull requests. They include the Git provider, the allowed repositories and the coding agent.
 * @public
 */
export interface ChangeEnvironmentValues {
  /** The kind of Git server: `github`, `gitlab`, `gitea`, or `git`, which pushes a branch but opens no pull request. */
  gitProvider: string;
  /** The URL of the Git provider's API. If empty, it is derived from the repository's URL. */
  gitApiUrl: string;
  /** Comma-separated URLs of the repositories or organizations that the pipeline may change. */
  allowedRepositories: string;
  /** The container image with the pipeline's steps, built from `packages/change-steps`. */
  changeImage: string;
  /** The container image in which commands and the coding agent run. If empty, they run in `changeImage`. */
  codingAgentImage: string;
  /** The shell command that starts the coding agent. If empty, every launch needs a command of its own. */
  codingAgentCommand: string;
  /** The shell command with which the launch form is prefilled. Default: none. */
  defaultCommand: string;
  /** The description that the launch form shows for the pipeline. Default: a general one. */
  pipelineDescription: string;
  /** The author's name in the commits that the pipeline pushes. Default: `Agent Workloads`. */
  commitAuthorName: string;
  /** The author's email address in the commits that the pipeline pushes. Default: `agent-workloads@noreply.invalid`. */
  commitAuthorEmail: string;
  /** The start of the names of pushed branches. It must end with `/`, `-` or `_`. Default: `agent-workloads/`. */
  branchPrefix: string;
  /** Whether to add a `Signed-off-by` line to commit messages. Default: `false`. */
  signOff: boolean;
  /** Whether to sign commits with the SSH key in the Secret `agent-workloads-git-signing`. */
  signCommits: boolean;
  /** The ID of the GitHub App that issues Git tokens. Empty if static tokens are used. */
  githubAppId: string;
  /** The maximum size of a diff in KiB, not counting lockfiles and generated files. */
  maxDiffKib: string;
}

export const IMAGE =
  /^[a-z0-9][-a-zA-Z0-9_./:]*(:[a-zA-Z0-9_][-a-zA-Z0-9_.]*|@sha256:[0-9a-f]{64})$/;

export const splitUrls = (urls: string): string[] =>
  urls.split(/[\s,]+/).filter(Boolean);

/** Commands can have several lines, because the skeleton writes them as JSON strings. */
const SCRIPT = /^([^\p{Cc}\p{Zl}\p{Zp}]|[\n\t])*$/u;

const MAX_DIFF_KIB = 2048;

const repositoryUrl = url(['https:', 'http:', 'file:']);

/** A change environment has no database and no browser, whatever the platform shares. */
export const WITHOUT_WEB_SERVICES = {
  installPostgres: flag.transform(() => false),
  installBrowserless: flag.transform(() => false),
  postgresDsn: text(/^/, '').transform(() => ''),
  browserlessUrl: text(/^/, '').transform(() => ''),
};

export const CHANGE_FIELDS = {
  gitProvider: text(/^(github|gitlab|gitea|git)$/),
  gitApiUrl: url(['https:', 'http:'], ''),
  allowedRepositories: checkedText(value =>
    splitUrls(value).length > 0 &&
    splitUrls(value).every(item => repositoryUrl.safeParse(item).success)
      ? undefined
      : 'must be URLs without credentials, e.g. https://github.com/acme',
  ).transform(value => splitUrls(value).join(',')),
  changeImage: text(IMAGE),
  codingAgentImage: text(IMAGE, ''),
  codingAgentCommand: checkedText(() => undefined, '', SCRIPT),
  defaultCommand: checkedText(
    value =>
      value.includes('{{')
        ? 'must not contain {{, which Argo reads as a template'
        : undefined,
    '',
    SCRIPT,
  ),
  pipelineDescription: text(
    /^/,
    "Changes a component's repository with a command or a coding agent, and opens a pull request after its owner approves the diff.",
  ),
  commitAuthorName: text(/^[^<>]{1,100}$/, 'Agent Workloads'),
  commitAuthorEmail: text(
    /^(?=.{3,254}$)[^\s<>@]+@[^\s<>@]+$/,
    'agent-workloads@noreply.invalid',
  ),
  branchPrefix: text(
    /^(?=.{2,60}$)(\w[-\w]*\/)*\w[-\w]*[-_/]$/,
    'agent-workloads/',
  ),
  signOff: flag,
  signCommits: flag,
  githubAppId: text(/^[\w.]{1,40}$/, ''),
  maxDiffKib: checkedText(
    value =>
      /^[1-9]\d*$/.test(value) && Number(value) <= MAX_DIFF_KIB
        ? undefined
        : `must be a whole number up to ${MAX_DIFF_KIB}`,
    '512',
  ),
  // Commands need no model.
  litellmUrl: url(['https:', 'http:'], ''),
};
