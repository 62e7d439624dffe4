import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { KubeConfig } from '@kubernetes/client-node';
import type { ClusterConfig } from '../config/readConfig';
import { clientNode } from './clientNode';

interface TokenFiles {
  users?: Array<{ name: string; user?: { tokenFile?: string } }>;
}

/**
 * Loads a cluster's address and the backend's credentials. Reads token files again every minute, because their issuer
 * renews them. `podRoot` is the root folder of a pod's own files.
 */
export function loadKubeConfig(
  { access, name }: ClusterConfig,
  podRoot = '',
): KubeConfig {
  const config = new clientNode.KubeConfig();
  if (access.kind === 'inCluster') loadInCluster(config, name, podRoot);
  else if (access.kind === 'kubeconfig') loadFile(config, name, access);
  else
    config.loadFromClusterAndUser(
      {
        name,
        server: access.url,
        caData: access.caData,
        skipTLSVerify: access.skipTLSVerify,
      },
      { name: 'portal', token: access.serviceAccountToken },
    );
  return config;
}

function loadInCluster(
  config: KubeConfig,
  cluster: string,
  podRoot: string,
): void {
  if (!process.env.KUBERNETES_SERVICE_HOST)
    throw new Error(
      `Cluster ${cluster} has inCluster: true, but the backend does not run in a pod. Use kubeconfig or url in agentWorkloads.clusters`,
    );
  config.loadFromCluster(podRoot);
}

function loadFile(
  config: KubeConfig,
  cluster: string,
  { path, context }: { path: string; context?: string },
): void {
  try {
    config.loadFromFile(path);
    addTokenFiles(config, path);
  } catch (error) {
    throw new Error(
      `Can't read the kubeconfig ${path} of cluster ${cluster}. Check agentWorkloads.clusters`,
      { cause: error },
    );
  }
  if (context === undefined) return;
  if (!config.getContextObject(context))
    throw new Error(
      `The kubeconfig ${path} of cluster ${cluster} has no context ${context}. Check agentWorkloads.clusters`,
    );
  config.setCurrentContext(context);
}

/** client-node does not know kubectl's `tokenFile`, only `token-file`, and reads that once. */
function addTokenFiles(config: KubeConfig, path: string): void {
  const { users = [] } = clientNode.loadYaml<TokenFiles>(
    readFileSync(path, 'utf8'),
  );
  const files = new Map(users.map(({ name, user }) => [name, user?.tokenFile]));
  config.users = config.users.map(user => {
    const file = files.get(user.name);
    if (!file) return user;
    const tokenFile = resolve(dirname(path), file);
    return {
      ...user,
      authProvider: { name: 'tokenFile', config: { tokenFile } },
    };
  });
}
