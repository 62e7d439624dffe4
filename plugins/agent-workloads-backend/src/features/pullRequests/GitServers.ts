import {
  DefaultGithubCredentialsProvider,
  getGiteaRequestOptions,
  getGitLabRequestOptions,
  type GithubCredentialsProvider,
  type ScmIntegrations,
} from '@backstage/integration';
import { gitea, github, gitlab, type Provider } from './providers';

export interface RepositoryApi {
  provider: Provider;
  url: string;
  /** Set for a GitHub App, which has a separate rate limit for each owner. */
  installation?: string;
  getHeaders(): Promise<Record<string, string> | undefined>;
}

/** Finds a repository's API and credentials in Backstage's `integrations`, and nowhere else. */
export class GitServers {
  readonly #readIntegrations: () => ScmIntegrations;
  #integrations?: ScmIntegrations;
  /** It caches the tokens of Apps. */
  #githubCredentials?: GithubCredentialsProvider;

  constructor(readIntegrations: () => ScmIntegrations) {
    this.#readIntegrations = readIntegrations;
  }

  /** Throws if the config has no credentials for the repository's host. */
  getApi(repository: string): RepositoryApi {
    const integrations = (this.#integrations ??= this.#readIntegrations());
    const { host, pathname } = new URL(repository);
    const missing = new Error(
      `Backstage has no credentials for ${host}. Ask an administrator to add them under integrations in app-config`,
    );
    // The server itself can be below a path.
    const getName = (baseUrl: string = `https://${host}`) => {
      const root = new URL(baseUrl).pathname.replace(/\/?$/, '/');
      return pathname.slice(pathname.startsWith(root) ? root.length : 1);
    };
    const getRepoPath = (baseUrl?: string) => {
      if (getName(baseUrl).split('/').length !== 2)
        throw new Error(`${repository} is not the URL of a repository`);
      return `/repos/${getName(baseUrl)}`;
    };

    const hub = integrations.github.byHost(host)?.config;
    if (hub?.token || hub?.apps?.length) {
      if (!hub.apiBaseUrl)
        throw new Error(
          `The integration for ${host} has no apiBaseUrl. Ask an administrator to add it in app-config`,
        );
      const credentials = (this.#githubCredentials ??=
        DefaultGithubCredentialsProvider.fromIntegrations(integrations));
      return {
        provider: github,
        url: hub.apiBaseUrl + getRepoPath(),
        installation: hub.apps?.length
          ? `${host}/${pathname.split('/')[1]}`.toLowerCase()
          : undefined,
        async getHeaders() {
          const { headers } = await credentials.getCredentials({
            url: repository,
          });
          if (!headers) throw missing;
          return headers;
        },
      };
    }
    const lab = integrations.gitlab.byHost(host)?.config;
    if (lab?.token)
      return {
        provider: gitlab,
        url: `${lab.apiBaseUrl}/projects/${getName(lab.baseUrl).replaceAll(
          '/',
          '%2F',
        )}`,
        getHeaders: async () => getGitLabRequestOptions(lab).headers,
      };
    const tea = integrations.gitea.byHost(host)?.config;
    if (!tea?.password) throw missing;
    return {
      provider: gitea,
      url: `${tea.baseUrl}/api/v1${getRepoPath(tea.baseUrl)}`,
      getHeaders: async () => getGiteaRequestOptions(tea).headers,
    };
  }
}
