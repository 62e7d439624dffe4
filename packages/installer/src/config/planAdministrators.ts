/** What changes in `agentWorkloads.administrators`. No function here removes an entry. */
import { isAlias, isNode, isSeq } from 'yaml';
import { editSection } from './editSection';
import { GUEST } from '../parseRequest';
import {
  LOCAL,
  MAIN,
  listFilesWith,
  readClusters,
  readConfig,
} from './planConfig';
import type { AppFolder } from '../app/AppFolder';

const PATH = ['agentWorkloads', 'administrators'];
const LOCAL_COMMENT = ` Only for local development. It replaces the list in ${MAIN}.`;

function readAdministrators(app: AppFolder, file: string): unknown[] {
  const { $include, agentWorkloads: section } = readConfig(app, file);
  const list = section?.administrators ?? [];
  if ($include || section?.$include || !Array.isArray(list))
    throw new Error(
      `${file} takes its config, agentWorkloads or its administrators from somewhere else, so change them by hand.`,
    );
  return list;
}

function addEntries(app: AppFolder, file: string, entries: unknown[]): void {
  const toKey = (entry: unknown): string => JSON.stringify(entry).toLowerCase();
  const present = readAdministrators(app, file).map(toKey);
  const keys = entries.map(toKey);
  const added = entries.filter(
    (entry, index) =>
      !present.includes(toKey(entry)) && keys.indexOf(toKey(entry)) === index,
  );
  if (added.length === 0) return;
  app.edit(file, text =>
    editSection(text, 'agentWorkloads', document => {
      const list = document.getIn(PATH, true);
      if (isAlias(list) || (isNode(list) && list.anchor))
        throw new Error(
          `In ${file}, administrators has a YAML anchor or alias, so other settings may share the list. Change it by hand.`,
        );
      if (isSeq(list)) {
        list.items.push(...added.map(entry => document.createNode(entry)));
        return;
      }
      const created = document.createNode(added, { flow: true });
      if (file === LOCAL) created.comment = LOCAL_COMMENT;
      document.setIn(PATH, created);
    }),
  );
}

/** True if `yarn start` runs the plugin, and signs its guest in as a user whom no catalog has. */
function hasPlainGuest(app: AppFolder): boolean {
  const guests = [LOCAL, MAIN]
    .map(file => readConfig(app, file).auth?.providers?.guest)
    .filter(guest => guest !== undefined);
  const ref = guests.map(guest => guest?.userEntityRef).find(Boolean) ?? GUEST;
  return (
    Boolean(guests[0]) &&
    ref === GUEST &&
    [LOCAL, MAIN].some(file => readClusters(app, file).length > 0)
  );
}

/** The first file with a provisioner that no administrator could use. The local list doesn't help a deployment. */
export function findUnusableProvisioner(app: AppFolder): string | undefined {
  const lists = listFilesWith(app, 'administrators').filter(
    file => String(readConfig(app, file).agentWorkloads?.administrators) !== '',
  );
  return listFilesWith(app, 'clusters').find(
    file =>
      readClusters(app, file).some(cluster => cluster.provisioner) &&
      (file === LOCAL
        ? lists.length === 0 && !hasPlainGuest(app)
        : lists.every(one => one === LOCAL)),
  );
}

/**
 * Adds `named` to every list, because Backstage doesn't merge the lists of its files, and the guest to the local one.
 * Returns the lines for the plan.
 */
export function planAdministrators(app: AppFolder, named: string[]): string[] {
  if (named.length > 0) {
    const lists = listFilesWith(app, 'administrators');
    const files = listFilesWith(app, 'clusters');
    const home = files.find(file => file !== LOCAL) ?? files[0] ?? MAIN;
    // A new list in a later file would hide that of the main one.
    const hasMain = readAdministrators(app, MAIN).length > 0;
    for (const file of hasMain ? lists : [...lists, home])
      addEntries(app, file, named);
  }
  if (!hasPlainGuest(app)) return [];
  const hadGuest = readAdministrators(app, LOCAL).includes(GUEST);
  if (!hadGuest && app.isTracked(LOCAL))
    return [
      `Git tracks ${LOCAL}, so it could reach production. The guest is therefore no administrator, and sees no logs.`,
    ];
  addEntries(app, LOCAL, [...readAdministrators(app, MAIN), GUEST]);
  if (hadGuest) return [];
  app.ignore('*.local.yaml');
  if (app.names.includes('.dockerignore'))
    app.ignore('*.local.yaml', '.dockerignore');
  return [
    `${LOCAL} makes the guest an administrator, so that you see every run's logs in local development.`,
  ];
}
