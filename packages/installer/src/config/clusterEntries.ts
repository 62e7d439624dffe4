/** Which entry of `agentWorkloads.clusters` belongs to a context of kubectl. */
import fs from 'node:fs';
import { resolve } from 'node:path';
import { parse } from 'yaml';
import type { Variables } from '../app/secrets';
import type { AppFolder } from '../app/AppFolder';

export interface Cluster {
  name: string;
  url?: string;
  caData?: string;
  serviceAccountToken?: string;
  kubeconfig?: string;
  context?: string;
  inCluster?: boolean;
  provisioner?: unknown;
}

interface Target {
  context: string;
  server: string;
}

/** An entry with `inCluster` has no address, so this variable tells later runs which context is its cluster. */
export const IN_CLUSTER_URL = 'AGENT_WORKLOADS_IN_CLUSTER_URL';

export const resolveVariables = (
  text: unknown,
  variables: Variables,
): string | undefined =>
  typeof text === 'string'
    ? text.replace(/\$\{(\w+)\}/g, (_, name) => variables[name] ?? '')
    : undefined;

export const resolveUrl = (
  text: string | undefined,
  variables: Variables,
): string | undefined => resolveVariables(text, variables)?.replace(/\/$/, '');

/** How the variables of an added cluster start. Those of the first have no cluster's name. */
const toPrefix = (name: string): string =>
  `AGENT_WORKLOADS_CLUSTER_${name.toUpperCase().replaceAll('-', '_')}`;

/** How the entry's variables start, if its token is one that the installer saves. */
export const findPrefix = ({
  serviceAccountToken = '',
}: Cluster): string | undefined =>
  /^\$\{(AGENT_WORKLOADS(?:_CLUSTER_\w+)?)_TOKEN\}$/.exec(
    serviceAccountToken,
  )?.[1];

function readKubeconfigServer(
  path: string,
  context?: string,
): string | undefined {
  try {
    const file: {
      'current-context'?: string;
      contexts: Array<{ name: string; context: { cluster: string } }>;
      clusters: Array<{ name: string; cluster: { server: string } }>;
    } = parse(fs.readFileSync(path, 'utf8'), { logLevel: 'error' });
    const wanted = context ?? file['current-context'];
    const used = file.contexts.find(({ name }) => name === wanted)?.context;
    return file.clusters.find(({ name }) => name === used?.cluster)?.cluster
      .server;
  } catch {
    // Often the file exists only in production.
    return undefined;
  }
}

/** The entry's address, if this machine knows it. */
export function findServer(
  { url, kubeconfig, context, inCluster }: Cluster,
  app: AppFolder,
): string | undefined {
  const variables = app.readVariables();
  if (inCluster) return resolveUrl(variables[IN_CLUSTER_URL], {});
  const path = resolveUrl(kubeconfig, variables);
  const server = path
    ? readKubeconfigServer(resolve(app.path, 'packages/backend', path), context)
    : url;
  return resolveUrl(server, variables) || undefined;
}

export const findByServer = (
  clusters: Cluster[],
  app: AppFolder,
  { server }: Target,
): Cluster | undefined =>
  clusters.find(one => findServer(one, app) === resolveUrl(server, {}));

/**
 * Undefined if the context is another cluster than all entries. Only an explicit `--context` can be, so that a switch
 * of the current context never adds a cluster by accident.
 */
export function chooseCluster(
  clusters: Cluster[],
  app: AppFolder,
  target: Target,
  isExplicit: boolean,
): Cluster | undefined {
  const { context, server } = target;
  // The address of a hand-written entry can be the one inside the cluster, so its name counts too.
  const named = clusters.find(
    one =>
      [one.context, one.name].includes(context) &&
      !(
        isExplicit &&
        (findPrefix(one) || one.inCluster) &&
        findServer(one, app)
      ),
  );
  const found = findByServer(clusters, app, target) ?? named;
  if (found) return found;
  const unknown = clusters.filter(one => !findServer(one, app));
  if (isExplicit && unknown.length === 0) return undefined;
  if (clusters.length === 1) return clusters[0];
  const advice = isExplicit
    ? `It may be ${unknown
        .map(({ name }) => name)
        .join(
          ' or ',
        )}, whose address this machine doesn't know. Set the variables of that entry, or connect the namespace by hand. See docs/how-to/connect-a-namespace.md.`
    : 'Choose another with --context, or name this one with --context to add it.';
  throw new Error(
    `No entry of agentWorkloads.clusters has the url ${server}, or the name or context ${context}. ${advice}`,
  );
}

/** The entry of a cluster that the app already uses. The current context may be anybody's, so an unknown address alone isn't enough. */
export const findOwnCluster = (
  clusters: Cluster[],
  app: AppFolder,
  target: Target,
  isExplicit: boolean,
): Cluster | undefined =>
  isExplicit
    ? chooseCluster(clusters, app, target, true)
    : (findByServer(clusters, app, target) ??
      clusters.find(
        one =>
          !findServer(one, app) &&
          [one.context, one.name].includes(target.context),
      ));

/** A free DNS label. The contexts of EKS and GKE end with the cluster's name. */
export function nameCluster(context: string, clusters: Cluster[]): string {
  const label =
    context
      .replace(/^arn:.*\/|^gke_.*_/, '')
      .toLowerCase()
      .replace(/[^a-z0-9]+/g, '-')
      .slice(0, 60)
      .replace(/^-|-$/g, '') || 'cluster';
  const taken = new Set(clusters.map(({ name }) => name));
  let name = label;
  for (let count = 2; taken.has(name); count++) name = `${label}-${count}`;
  return name;
}

export function buildCluster(
  name: string,
  { kubeconfig, account }: { kubeconfig?: string; account?: object },
): Cluster {
  if (account) return { name, inCluster: true };
  if (kubeconfig) return { name, kubeconfig };
  const prefix = toPrefix(name);
  return {
    name,
    url: `\${${prefix}_URL}`,
    caData: `\${${prefix}_CA}`,
    serviceAccountToken: `\${${prefix}_TOKEN}`,
  };
}
