import { z } from 'zod';
import {
  companyProxy,
  readOptions,
  scraperOptions,
  type Environment,
} from '../options';
import { checkConnection, toAddress } from './connections';

const gitOptions = scraperOptions
  .pick({ HTTPS_PROXY: true, NO_PROXY: true })
  .extend({ ALLOWED_REPOSITORIES: z.string() });

/** Only connects. A run checks the tokens, because they depend on its repository. */
export async function checkGit(environment: Environment): Promise<void> {
  const options = readOptions(gitOptions, environment);
  const proxy = companyProxy(options);
  const origins = options.ALLOWED_REPOSITORIES.split(',')
    .filter(url => url.startsWith('http'))
    .map(url => new URL(url).origin);
  const fix =
    'and that serviceNamespaces or serviceCidrs covers a private address';
  for (const server of [...new Set(origins)].map(toAddress)) {
    await (proxy?.leadsTo(server.host)
      ? checkConnection(
          'the proxy',
          toAddress(proxy.url),
          `Check proxyUrl, ${fix}`,
        )
      : checkConnection(
          'the Git server',
          server,
          `Check allowedRepositories, ${fix}`,
        ));
  }
}
