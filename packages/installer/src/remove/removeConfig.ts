import { isSeq } from 'yaml';
import type { AppFolder } from '../app/AppFolder';
import { editSection, matchSection } from '../config/editSection';
import { withoutExample } from '../config/exampleConfig';
import type { Cluster } from '../config/clusterEntries';
import { listFilesWith, readClusters, readConfig } from '../config/planConfig';

const SECTION = 'agentWorkloads';
/** Backstage doesn't load it, and its name keeps it out of Git. */
export const BACKUP_FILE = 'agent-workloads-removed.local.yaml';

/** Adds each file's section to the earlier backups, because it may have keys or rules that exist nowhere else. */
export function buildBackup(app: AppFolder): string {
  return app.configFiles.reduce((backup, file) => {
    const section = matchSection(`${app.read(file)}\n`, SECTION)?.[0];
    const entry = `--- # ${file}\n${section}`;
    return section && !backup.includes(entry) ? backup + entry : backup;
  }, app.read(BACKUP_FILE));
}

/** Also removes the empty line before the section. */
function withoutSection(text: string): string {
  const match = matchSection(`${text}\n`, SECTION);
  if (!match) return text;
  const before = text.slice(0, match.index).replace(/(?<=\n)\n$/, '');
  const after = text.slice(match.index + match[0].length);
  return before ? before + after : after.replace(/^\n/, '');
}

export function removeConfig(app: AppFolder): void {
  for (const file of app.configFiles) {
    app.edit(file, text => withoutExample(withoutSection(text)));
    // Another section may use one of its anchors.
    readConfig(app, file);
  }
}

/** Removes one of several clusters, with everything that names it. */
export function removeCluster(app: AppFolder, name: string): void {
  const lists = [
    { path: ['clusters'], key: 'name' },
    { path: ['connectedNamespaces'], key: 'cluster' },
    { path: ['provisioning', 'sharedServices'], key: 'cluster' },
  ];
  for (const file of app.configFiles) {
    if (!readConfig(app, file).agentWorkloads) continue;
    app.edit(file, text =>
      editSection(text, SECTION, document => {
        for (const { path, key } of lists) {
          const list = document.getIn([SECTION, ...path]);
          if (isSeq(list))
            list.items = list.items.filter(
              (_, index) => list.getIn([index, key]) !== name,
            );
        }
      }),
    );
  }
}

/** The clusters of all config files, as the first file with each has it. The example's needs no removal. */
export function listClusters(app: AppFolder): Cluster[] {
  const all = listFilesWith(app, 'clusters').flatMap(file =>
    readClusters(app, file),
  );
  return all.filter(
    ({ name }, index) =>
      name !== 'embedded' && all.findIndex(one => one.name === name) === index,
  );
}
