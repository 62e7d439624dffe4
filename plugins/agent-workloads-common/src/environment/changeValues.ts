import { checkedText, flag, text, url } from './valueSchemas';

/** Name of the pipeline that changes a component of the catalog. @public */
export const CHANGE_PIPELINE = 'change-component';

/** Values of an environment with the pipeline `change-component`. @public */
export interface ChangeEnvironmentValues {
  gitProvider: string;
  gitApiUrl: string;
  /** URLs of repositories or organizations, with commas between them. */
  allowedRepositories: string;
  changeImage: string;
  codingAgentImage: string;
  codingAgentCommand: string;
  defaultCommand: string;
  pipelineDescription: string;
}

export const IMAGE =
  /^[a-z0-9][-a-zA-Z0-9_./:]*(:[a-zA-Z0-9_][-a-zA-Z0-9_.]*|@sha256:[0-9a-f]{64})$/;

export const splitUrls = (urls: string): string[] =>
  urls.split(/[\s,]+/).filter(Boolean);

/** Commands can have several lines, because the skeleton writes them as JSON strings. */
const SCRIPT = /^([^\p{Cc}\p{Zl}\p{Zp}]|[\n\t])*$/u;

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
  // Commands need no model.
  litellmUrl: url(['https:', 'http:'], ''),
};
