import { checkedText, flag, text, url } from './valueSchemas';

/** Name of the pipeline that changes a component of the catalog. @public */
export const CHANGE_PIPELINE = 'change-component';

/** Values of an environment with the pipeline `change-component`. @public */
export interface ChangeEnvironmentValues {
  gitProvider: string;
  gitApiUrl: string;
  /** Comma-separated URLs of the repositories or organizations that the pipeline may change. */
  allowedRepositories: string;
  changeImage: string;
  codingAgentImage: string;
  codingAgentCommand: string;
  defaultCommand: string;
  pipelineDescription: string;
  commitAuthorName: string;
  commitAuthorEmail: string;
  branchPrefix: string;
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
