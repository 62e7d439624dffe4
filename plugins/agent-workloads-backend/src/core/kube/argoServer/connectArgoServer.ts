import { KubeConfig, type User } from '@kubernetes/client-node';
import type { ArgoServerConfig } from '../../config/clusterConfig';
import { KubeHttp } from '../KubeHttp';
import { ArgoServer } from './ArgoServer';

/**
 * Connects to Argo's server with its own token or with that of the portal's account. The server passes a bearer token
 * on to the API server (`--auth-mode=client`). It can't pass on a client certificate.
 */
export function connectArgoServer(
  clusterName: string,
  argoServer: ArgoServerConfig,
  loadPortal: () => KubeConfig,
): ArgoServer {
  return new ArgoServer(
    new KubeHttp(() =>
      buildArgoKubeConfig(clusterName, argoServer, loadPortal()),
    ),
  );
}

function buildArgoKubeConfig(
  clusterName: string,
  argoServer: ArgoServerConfig,
  portal: KubeConfig,
): KubeConfig {
  const user = getArgoUser(argoServer, portal);
  if (!user)
    throw new Error(
      `The portal has no bearer token for the Argo server of cluster ${clusterName}. Set token or tokenFile in agentWorkloads.clusters[].argoServer`,
    );
  const name = 'argo-server';
  const config = new KubeConfig();
  config.loadFromOptions({
    clusters: [
      {
        name,
        server: argoServer.url,
        caData: argoServer.caData,
        skipTLSVerify: argoServer.insecureSkipVerify,
      },
    ],
    users: [user],
    contexts: [{ name, cluster: name, user: user.name }],
    currentContext: name,
  });
  return config;
}

function getArgoUser(
  { token }: ArgoServerConfig,
  portal: KubeConfig,
): User | undefined {
  const name = 'portal';
  if (!token) return toBearerUser(portal.getCurrentUser());
  if ('value' in token) return { name, token: token.value };
  const config = { tokenFile: token.file };
  return { name, authProvider: { name: 'tokenFile', config } };
}

/** The account without its client certificate. Undefined if nothing else is left. */
function toBearerUser(user: User | null): User | undefined {
  if (!user) return undefined;
  const { name, token, authProvider, exec } = user;
  return token || authProvider || exec
    ? { name, token, authProvider, exec }
    : undefined;
}
