/** Adds the settings that a read-only connection has no use for, once an installation can do more. */
import { isMap, parseDocument, type Document } from 'yaml';
import { CONFIG_BLOCKS } from './baseConfig';
import { editSection } from './editSection';
import { LOCAL, MAIN, listFilesWith, readConfig } from './planConfig';
import { sharesValues } from './withConnection';
import type { AppFolder } from '../app/AppFolder';

type Path = [section: string, key?: string];

/** Outside runs are removed without it. */
const FOR_LAUNCHES: Path[] = [['cleanup']];
/** In a connected namespace, only people approve, and only Argo limits their time. */
const FOR_AGENTS: Path[] = [
  ['approvalFloor', 'threshold'],
  ['approvalFloor', 'opaPolicy'],
  ['defaults', 'gateSeconds'],
];
const APPROVERS: Path = ['defaults', 'approvers'];

function readSetting(
  app: AppFolder,
  file: string,
  [section, key]: Path,
): unknown {
  const { $include, agentWorkloads } = readConfig(app, file);
  const value = agentWorkloads?.[section] ?? undefined;
  if ($include || agentWorkloads?.$include || Object(value).$include)
    throw new Error(
      `${file} takes its config, agentWorkloads or its ${section} from somewhere else, so set that by hand. See docs/how-to/other-ways-to-install.md#2-add-the-config.`,
    );
  return key ? Object(value)[key] : value;
}

/** Without `list`, it writes the guide's value. */
function writeSetting(
  app: AppFolder,
  file: string,
  path: Path,
  list?: string[],
): void {
  const block = CONFIG_BLOCKS.agentWorkloads;
  const fullPath = ['agentWorkloads', ...path];
  const edit = (document: Document): void => {
    const section = fullPath.slice(0, 2);
    const node = document.getIn(section);
    if (node === undefined || node === null) document.deleteIn(section);
    else if (!isMap(node) || sharesValues(node))
      throw new Error(
        `In ${file}, ${path[0]} has a YAML anchor or alias, or is no section. Change it by hand.`,
      );
    document.setIn(
      fullPath,
      list
        ? document.createNode(list, { flow: true })
        : parseDocument(block).getIn(fullPath, true),
    );
  };
  app.edit(file, text => editSection(text, 'agentWorkloads', edit, block));
}

/** A provisioner alone may only create Argo namespaces, and `approvals` also has keys for connections. */
const hasAgentsOrRequests = (app: AppFolder): boolean =>
  [MAIN, ...app.configFiles].some(file => {
    const { approvals, provisioning } =
      readConfig(app, file).agentWorkloads ?? {};
    return (
      Object(approvals).namespace ||
      [Object(provisioning).sharedServices]
        .flat()
        .some(shared => shared?.values?.agentImage)
    );
  });

/**
 * Changes no setting that a file has, except the default approvers. Agents or requests that somebody has added by hand
 * get their settings too, unless the config has a floor of its own.
 */
export function planSettings(
  app: AppFolder,
  {
    canLaunch,
    defaultApprovers,
  }: { canLaunch?: boolean; defaultApprovers?: string[] },
): void {
  const [first = MAIN, second = first] = listFilesWith(app, 'clusters');
  // What only the local file sets doesn't reach production.
  const home = first === LOCAL ? second : first;
  const files = [home, ...app.configFiles.filter(file => file !== LOCAL)];
  const lacksFloor =
    hasAgentsOrRequests(app) &&
    !listFilesWith(app, 'approvalFloor').some(file => files.includes(file));
  for (const path of [
    ...(canLaunch ? FOR_LAUNCHES : []),
    ...(lacksFloor || defaultApprovers ? FOR_AGENTS : []),
  ])
    if (files.every(file => readSetting(app, file, path) === undefined))
      writeSetting(app, home, path);
  if (!defaultApprovers) return;
  // Backstage doesn't merge lists, so another file's would hide the new one.
  for (const file of new Set([home, ...app.configFiles]))
    if (file === home || readSetting(app, file, APPROVERS) !== undefined)
      writeSetting(app, file, APPROVERS, defaultApprovers);
}
