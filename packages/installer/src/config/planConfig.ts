/** What a connection changes in a Backstage's config files. */
import { isMap, isScalar, isSeq, parseDocument, type Document } from 'yaml';
import {
  buildCluster,
  chooseCluster,
  nameCluster,
  type Cluster,
} from './clusterEntries';
import { editSection } from './editSection';
import { buildBaseConfig, CONFIG_BLOCKS } from './baseConfig';
import { KEYS } from '../app/secrets';
import { matchesPattern } from '../text';
import { withConnection } from './withConnection';
import type { AppFolder } from '../app/AppFolder';
import type { Request } from '../parseRequest';

interface Entry {
  namespace: string;
  cluster?: string;
  owner?: string;
  readOnly?: unknown;
}

type Section = { clusters?: Cluster[]; connectedNamespaces?: Entry[] } & Record<
  string,
  unknown
>;

interface Config {
  $include?: unknown;
  app?: { baseUrl?: unknown; packages?: unknown };
  agentWorkloads?: Section;
  backend?: { database?: { connection?: unknown } };
  auth?: { providers?: { guest?: { userEntityRef?: unknown } | null } };
}

export const MAIN = 'app-config.yaml';
export const LOCAL = 'app-config.local.yaml';
export const PRODUCTION = 'app-config.production.yaml';
const BY_HAND = 'See docs/how-to/connect-a-namespace.md.';

export function readConfig(app: AppFolder, file: string): Config {
  const document = parseDocument(app.read(file));
  const [error] = document.errors;
  // The library's message quotes the lines, which may have secrets.
  if (error)
    throw new Error(
      `${file} is not valid YAML, at line ${error.linePos?.[0].line} (${error.code}).`,
    );
  try {
    return document.toJS() ?? {};
  } catch {
    throw new Error(
      `${file} has an alias without an anchor, or an anchor with more than 100 aliases.`,
    );
  }
}

/** The files that set a key of our section. Those that `yarn start` reads come first, in the order of their precedence. */
export const listFilesWith = (app: AppFolder, key: string): string[] =>
  [...new Set([LOCAL, MAIN, ...app.configFiles])].filter(
    file => readConfig(app, file).agentWorkloads?.[key],
  );

export function readSectionWith(app: AppFolder, key: string): Section {
  const [file = MAIN] = listFilesWith(app, key);
  return readConfig(app, file).agentWorkloads ?? {};
}

export function readClusters(app: AppFolder, file: string): Cluster[] {
  const clusters = readConfig(app, file).agentWorkloads?.clusters;
  return Array.isArray(clusters) ? clusters : [];
}

export function assertEditable(app: AppFolder): void {
  for (const file of app.configFiles) {
    const { $include, agentWorkloads: section } = readConfig(app, file);
    const { clusters, connectedNamespaces } = section ?? {};
    const lists = [clusters ?? [], connectedNamespaces ?? []];
    if ($include || section?.$include || !lists.every(Array.isArray))
      throw new Error(
        `${file} takes its config, agentWorkloads or one of its lists from somewhere else, so connect the namespace by hand. ${BY_HAND}`,
      );
    if (file === LOCAL && clusters?.some(({ name }) => name === 'embedded'))
      throw new Error(
        `${file} has the example's cluster, which would hide yours. Remove its section agentWorkloads, and run this command again.`,
      );
  }
}

/**
 * A new installation gets what a read-only connection needs of the guide's config, and an existing one only the keys
 * for sealing and signing that it lacks.
 */
function addBaseConfig(
  app: AppFolder,
  { kubeconfig, context, account }: Request,
): void {
  const [existing] = listFilesWith(app, 'clusters');
  const base = buildBaseConfig({
    kubeconfig,
    inCluster: Boolean(account),
    name: context && nameCluster(context, []),
  });
  const section = parseDocument(base).get('agentWorkloads');
  const isMissing = (key: string): boolean =>
    listFilesWith(app, key).length === 0 &&
    (key !== 'namespaceSelector' || isMissing('namespaces'));
  const needed = [
    ...(existing ? [] : ['clusters', 'namespaceSelector']),
    ...KEYS.map(one => one.section),
  ];
  const pairs = (isMap(section) ? section.items : []).filter(
    ({ key }) => needed.includes(String(key)) && isMissing(String(key)),
  );
  const addPairs = (document: Document): void => {
    for (const { key, value } of pairs)
      if (isScalar(key)) document.setIn(['agentWorkloads', key.value], value);
  };
  app.edit(existing ?? MAIN, text =>
    editSection(text, 'agentWorkloads', addPairs, base),
  );
}

/** A new app forgets its database at each restart, and with it the archive of runs. */
function keepDatabase(app: AppFolder): void {
  const [local, main] = [LOCAL, MAIN].map(
    file => readConfig(app, file).backend?.database?.connection,
  );
  if (local || main !== ':memory:') return;
  const block = CONFIG_BLOCKS.backend;
  const path = ['backend', 'database', 'connection'];
  const connection = parseDocument(block).getIn(path);
  const addConnection = (document: Document): void => {
    if (!document.getIn(['backend', 'database']))
      document.deleteIn(['backend', 'database']);
    document.setIn(path, connection);
  };
  app.edit(LOCAL, text => editSection(text, 'backend', addConnection, block));
  app.ignore('*.local.yaml');
  app.ignore('.cache/');
}

/**
 * Production's list gets the cluster too, if it has the same ones, as after `--service-account`. Returns the files
 * whose lists it left alone.
 */
function addCluster(
  app: AppFolder,
  clusters: Cluster[],
  cluster: Cluster,
): string[] {
  const toNames = (list: Cluster[]): string =>
    list.map(({ name }) => name).join();
  const files = listFilesWith(app, 'clusters');
  const others = files
    .slice(1)
    .filter(
      file =>
        file !== PRODUCTION ||
        toNames(readClusters(app, file)) !== toNames(clusters),
    );
  for (const file of files.filter(one => !others.includes(one)))
    app.edit(file, text =>
      editSection(text, 'agentWorkloads', document =>
        document.addIn(
          ['agentWorkloads', 'clusters'],
          document.createNode(cluster),
        ),
      ),
    );
  if (clusters.length !== 1) return others;
  // Connections may leave out their cluster only while there is one.
  const addNames = (document: Document): void => {
    const list = document.getIn(['agentWorkloads', 'connectedNamespaces']);
    for (const entry of isSeq(list) ? list.items : [])
      if (isMap(entry) && !entry.has('cluster'))
        entry.items.splice(
          1,
          0,
          document.createPair('cluster', clusters[0]?.name),
        );
  };
  for (const one of listFilesWith(app, 'connectedNamespaces'))
    if (!others.includes(one))
      app.edit(one, text => editSection(text, 'agentWorkloads', addNames));
  return others;
}

/** Edits the config in `app`, and returns what the rest of the plan depends on. */
export function planConfig(
  app: AppFolder,
  request: Request,
  kubectl: { context: string; server: string },
): { cluster: Cluster; isNew: boolean; isReadOnly: boolean; notes: string[] } {
  const { namespace } = request;
  const isNew = listFilesWith(app, 'clusters').length === 0;
  addBaseConfig(app, request);
  if (isNew) keepDatabase(app);
  const { clusters = [] } = readSectionWith(app, 'clusters');
  const found = isNew
    ? clusters[0]
    : chooseCluster(clusters, app, kubectl, Boolean(request.context));
  const cluster =
    found ?? buildCluster(nameCluster(kubectl.context, clusters), request);
  const otherClusters = found ? [] : addCluster(app, clusters, cluster);

  // Backstage doesn't merge lists, so the entry must join the others.
  const [listFile, ...otherLists] = listFilesWith(app, 'connectedNamespaces');
  const file = listFile ?? listFilesWith(app, 'clusters')[0] ?? MAIN;
  const entries =
    readConfig(app, file).agentWorkloads?.connectedNamespaces ?? [];
  const entry = entries.find(
    one =>
      one.namespace === namespace &&
      (one.cluster ?? cluster.name) === cluster.name,
  );
  if (!entry && !request.owner)
    throw new Error(
      `Add --owner GROUP, the group in the catalog that owns the runs of ${namespace}.`,
    );
  if (typeof (entry?.readOnly ?? false) !== 'boolean')
    throw new Error(
      `In ${file}, readOnly of ${namespace} is neither true nor false, so change its entry by hand. ${BY_HAND}`,
    );
  const isReadOnly = !request.approvers && (!entry || Boolean(entry.readOnly));
  if (isReadOnly && (request.retry || request.templates.length > 0))
    throw new Error(
      '--template and --retry need a connection that can write. Add --approvers GROUP, the group that decides at its gates.',
    );
  app.edit(file, text =>
    withConnection(text, request, {
      index: entry ? entries.indexOf(entry) : entries.length,
      cluster: clusters.length > 1 || !found ? cluster.name : undefined,
    }),
  );

  const isForOwner = (launcher: string): boolean =>
    ['*', '{owner}', request.owner ?? entry?.owner].includes(launcher);
  const notes = otherLists.map(
    other =>
      `${other} has its own connectedNamespaces. Copy the entry from ${file} if you need it there.`,
  );
  if (request.launchers && !request.launchers.some(isForOwner))
    notes.push(
      "Only the launchers can launch these templates. To let the owner launch them too, add '{owner}' to --launchers.",
    );
  if (!found)
    notes.push(
      `This adds the cluster ${cluster.name}. If the config already has it at another address, answer no, and leave out --context.`,
      ...otherClusters.map(
        other =>
          `${other} has its own clusters. Add ${cluster.name} there too.`,
      ),
    );
  const pattern = entries.find(one =>
    matchesPattern(String(one.namespace), namespace),
  );
  if (!entry && pattern?.namespace.includes('*'))
    notes.push(
      `For ${namespace}, the new entry replaces that of ${pattern.namespace}, with its approvers and rules.`,
    );
  return { cluster, isNew: isNew || !found, isReadOnly, notes };
}
