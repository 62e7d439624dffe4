/** What `--service-account` changes in a Backstage's config files. */
import { isMap, isSeq, type Document } from 'yaml';
import { IN_CLUSTER_URL } from './clusterEntries';
import { editSection } from './editSection';
import { SHIPPED_ACCOUNT, toUser } from '../cluster/identity';
import {
  LOCAL,
  PRODUCTION,
  listFilesWith,
  readClusters,
  readSectionWith,
} from './planConfig';
import type { Variables } from '../app/secrets';
import type { AppFolder } from '../app/AppFolder';
import type { Kubectl, Subject } from '../cluster/Kubectl';

const CLUSTERS = ['agentWorkloads', 'clusters'];
const CREDENTIALS = [
  'url',
  'caData',
  'serviceAccountToken',
  'skipTLSVerify',
  'kubeconfig',
  'context',
];

export const usesPodAccount = (app: AppFolder, name: string): boolean =>
  listFilesWith(app, 'clusters').some(file =>
    readClusters(app, file).some(one => one.name === name && one.inCluster),
  );

/**
 * Only production's file changes, if there is one, so that `yarn start` keeps its config. Backstage doesn't merge lists,
 * so that file gets all clusters. They never come from the local file, which may have secrets.
 */
function setInCluster(app: AppFolder, name: string): void {
  const files = listFilesWith(app, 'clusters').filter(file => file !== LOCAL);
  const source = files.includes(PRODUCTION) ? PRODUCTION : files[0];
  const clusters = source ? readClusters(app, source) : [];
  const index = clusters.findIndex(one => one.name === name);
  const home = clusters.find(one => one.inCluster && one.name !== name);
  if (home)
    throw new Error(
      `${source} says that the backend's pod runs in the cluster ${home.name}, so its service account doesn't work in ${name}. Leave out --service-account, or choose another --context.`,
    );
  if (!source || index < 0)
    throw new Error(
      `Production's config has no cluster ${name}. Add it to agentWorkloads.clusters in ${
        source ?? 'app-config.yaml'
      }, and run this command again.`,
    );
  if (clusters[index]?.inCluster) return;
  const target = app.configFiles.includes(PRODUCTION) ? PRODUCTION : source;
  app.edit(target, text =>
    editSection(text, 'agentWorkloads', document => {
      if (target !== source)
        document.setIn(CLUSTERS, document.createNode(clusters));
      for (const key of CREDENTIALS)
        document.deleteIn([...CLUSTERS, index, key]);
      document.setIn([...CLUSTERS, index, 'inCluster'], true);
    }),
  );
}

/** The provisioner binds `portalUser` in new environments and Argo namespaces. False if no entry can take it. */
function setPortalUser(app: AppFolder, name: string, user: string): boolean {
  let isSet = false;
  const edit = (document: Document): void => {
    const path = ['agentWorkloads', 'provisioning', 'sharedServices'];
    const list = document.getIn(path);
    for (const entry of isSeq(list) ? list.items : []) {
      if (!isMap(entry) || entry.get('cluster') !== name) continue;
      const values = entry.get('values');
      if (!isMap(values) || values.anchor || values.has('$include')) continue;
      if (values.has('portalUser') || user !== toUser(SHIPPED_ACCOUNT))
        values.set('portalUser', user);
      isSet = true;
    }
  };
  for (const file of listFilesWith(app, 'provisioning'))
    app.edit(file, text => editSection(text, 'agentWorkloads', edit));
  return isSet;
}

/** Edits the config in `app`. Returns what people should know, and the variables to save. */
export function planPodAccount(
  app: AppFolder,
  kubectl: Kubectl,
  name: string,
  account: Subject,
): { notes: string[]; variables: Variables } {
  setInCluster(app, name);
  const { clusters = [] } = readSectionWith(app, 'clusters');
  const { connectedNamespaces = [] } = readSectionWith(
    app,
    'connectedNamespaces',
  );
  const local = clusters.find(one => one.name === name);
  const user = toUser(account);
  const isShipped = user === toUser(SHIPPED_ACCOUNT);
  const notes = [
    `Run Backstage in the namespace ${account.namespace} of this cluster, with serviceAccountName: ${account.name} and automountServiceAccountToken: true.`,
  ];
  if (
    !isShipped &&
    !kubectl.get('serviceaccount', account.name, account.namespace)
  )
    notes.push("That service account doesn't exist yet, so create it too.");
  if (
    account.name === 'default' ||
    connectedNamespaces.some(one => one.namespace === account.namespace)
  )
    notes.push(
      `Other pods or Workflows in ${account.namespace} can use that account, and so act as the backend. Prefer an account and a namespace that only Backstage uses.`,
    );
  if (local?.inCluster || !isShipped)
    notes.push(
      `Outside that pod, as with yarn start, Backstage still starts, but shows no runs of ${name}.`,
    );
  if (!setPortalUser(app, name, user) && local?.provisioner && !isShipped)
    notes.push(
      `Set portalUser: ${user} in the values of ${name} in agentWorkloads.provisioning.sharedServices, or new environments can't be created.`,
    );
  const needsUrl = local?.inCluster && !app.readVariables()[IN_CLUSTER_URL];
  return {
    notes,
    variables: needsUrl ? { [IN_CLUSTER_URL]: kubectl.server } : {},
  };
}
