// @ts-check
'use strict';
/** Adds the settings that a read-only connection has no use for, once an installation can do more. */
const { isMap, parseDocument } = require('yaml');
const { readConfigBlock } = require('./baseConfig');
const { editSection } = require('./editSection');
const { LOCAL, MAIN, listFilesWith, readConfig } = require('./planConfig');
const { sharesValues } = require('./withConnection');

/**
 * @typedef {InstanceType<typeof import('./AppFolder').AppFolder>} AppFolder
 * @typedef {[section: string, key?: string]} Path
 */

/** Outside runs are removed without it. @type {Path[]} */
const FOR_LAUNCHES = [['cleanup']];
/** In a connected namespace, only people approve, and only Argo limits their time. @type {Path[]} */
const FOR_AGENTS = [
  ['approvalFloor', 'threshold'],
  ['approvalFloor', 'opaPolicy'],
  ['defaults', 'gateSeconds'],
];
/** @type {Path} */
const APPROVERS = ['defaults', 'approvers'];

/** @type {(app: AppFolder, file: string, path: Path) => unknown} */
function readSetting(app, file, [section, key]) {
  const { $include, agentWorkloads } = readConfig(app, file);
  const value = agentWorkloads?.[section] ?? undefined;
  if ($include || agentWorkloads?.$include || Object(value).$include)
    throw new Error(
      `${file} takes its config, agentWorkloads or its ${section} from somewhere else, so set that by hand. See docs/how-to/other-ways-to-install.md#3-configure-them.`,
    );
  return key ? Object(value)[key] : value;
}

/** Without `list`, it writes the guide's value. @type {(app: AppFolder, file: string, path: Path, list?: string[]) => void} */
function writeSetting(app, file, path, list) {
  const block = readConfigBlock('agentWorkloads');
  const fullPath = ['agentWorkloads', ...path];
  /** @type {(document: import('yaml').Document) => void} */
  const edit = document => {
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

/**
 * A provisioner alone may only create Argo namespaces, and `approvals` also has keys for connections.
 * @type {(app: AppFolder) => boolean}
 */
const hasAgentsOrRequests = app =>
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
 * @type {(app: AppFolder, named: { canLaunch?: boolean, defaultApprovers?: string[] }) => void}
 */
function planSettings(app, { canLaunch, defaultApprovers }) {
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

module.exports = { planSettings };
