import type { KubeConfig, User } from '@kubernetes/client-node';
import type { ArgoServerConfig } from '../../config/clusterConfig';
import { clientNode } from '../clientNode';
import { KubeHttp, type WriteGuard } from '../KubeHttp';
import { ArgoServer } from './ArgoServer';

/**
 * Connects to the Argo server with a dedicated token or the backend's own. The server forwards a
 * bearer token to the API server (`--auth-mode=client`), but can't forward a client certificate.
 */
export function connectArgoServer(
  clusterName: string,
  argoServer: ArgoServerConfig,
  loadBackendConfig: () => KubeConfig,
  beforeWrite?: WriteGuard,
): ArgoServer {
  return new ArgoServer(
    new KubeHttp(
      () => buildArgoKubeConfig(clusterName, argoServer, loadBackendConfig()),
      { beforeWrite },
    ),
  );
}

function buildArgoKubeConfig(
  clusterName: string,
  argoServer: ArgoServerConfig,
  backendConfig: KubeConfig,
): KubeConfig {
  const user = getArgoUser(argoServer, backendConfig);
  if (!user)
    throw new Error(
      `The backend has no bearer token for the Argo server of cluster ${clusterName}. Set token or tokenFile in agentWorkloads.clusters[].argoServer`,
    );
  const name = 'argo-server';
  const config = new clientNode.KubeConfig();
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
  backendConfig: KubeConfig,
): User | undefined {
  const name = 'portal';
  if (!token) return toBearerUser(backendConfig.getCurrentUser());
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
