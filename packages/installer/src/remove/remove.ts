import fs from 'node:fs';
import { join } from 'node:path';
import type { AppFolder } from '../app/AppFolder';
import { SECRETS_FILE } from '../app/secrets';
import { SYSTEM_NAMESPACE } from '../cluster/identity';
import { Kubectl } from '../cluster/Kubectl';
import { findOwnCluster, resolveVariables } from '../config/clusterEntries';
import { readConfig, readSectionWith } from '../config/planConfig';
import { assertOnly, type Options } from '../options';
import { confirm, showChanges } from '../terminal';
import { getErrorMessage, withRetryAdvice } from '../text';
import {
  type ClusterRemoval,
  type Instance,
  planClusterRemoval,
} from './planClusterRemoval';
import {
  BACKUP_FILE,
  buildBackup,
  listClusters,
  removeCluster,
  removeConfig,
} from './removeConfig';
import { removePackages } from './removePackages';

const SKIP_CLUSTER =
  'If a cluster is gone, or should keep the installation, delete its entry from agentWorkloads.clusters first.';

/** Undoes the installation in one cluster, and with the last cluster also in the app. */
export async function remove(app: AppFolder, options: Options): Promise<void> {
  assertOnly(options, 'remove', ['context', 'config-only', 'yes']);
  if (app.configFiles.length === 0)
    throw new Error(
      `${app.path} is not the root of a Backstage: there is no app-config.yaml.`,
    );
  assertReadable(app);
  const cluster = planCluster(app, options);
  const remaining = listClusters(app)
    .map(({ name }) => name)
    .filter(name => name !== cluster?.name);
  const backup = buildBackup(app);
  if (cluster && remaining.length > 0) removeCluster(app, cluster.name);
  else removeConfig(app);
  const isLast = remaining.length === 0;
  const { paths, notes } =
    isLast && !options['config-only']
      ? removePackages(app)
      : { paths: [], notes: [] };
  const savesBackup = backup !== app.read(BACKUP_FILE);
  if (savesBackup) app.protect(BACKUP_FILE, '*.local.yaml');
  if (
    app.listChanges().length + paths.length === 0 &&
    !cluster?.changesCluster
  ) {
    console.log([...notes, 'Nothing to remove.'].join('\n'));
    return;
  }

  showChanges(app);
  const leftovers = [
    ...(cluster?.leftovers ?? []),
    ...(isLast ? listLeftovers(app) : []),
  ];
  console.log(
    [
      ...paths.map(path => `delete ${path}`),
      ...(savesBackup
        ? [`save the removed config in ${BACKUP_FILE}, which only you can read`]
        : []),
      '',
      ...(cluster?.lines ?? []),
      '\nThese stay:',
      ...leftovers.map(line => `  ${line}`),
      ...notes,
      '',
    ].join('\n'),
  );
  if (!(await confirm(options))) {
    process.exitCode = 1;
    return;
  }
  if (cluster?.changesCluster) console.log('Removing it from the cluster…');
  // The config goes last, because it tells the next run which cluster is this app's.
  withRetryAdvice(() => {
    cluster?.apply();
    app.save({}, savesBackup ? { [BACKUP_FILE]: backup } : {});
    for (const path of paths)
      fs.rmSync(join(app.path, path), { recursive: true, force: true });
  });
  if (!isLast)
    console.log(
      `Next, run this command with the --context of ${remaining.join(' and of ')}. The last run also removes the packages.`,
    );
  else
    console.log(
      `Agent Workloads is removed. ${options['config-only'] ? 'Restart' : 'Run `yarn install`, and restart or deploy'} Backstage.`,
    );
}

/** A cluster that the installer can't see would keep the installation, and nothing would name it any more. */
function assertReadable(app: AppFolder): void {
  for (const file of app.configFiles) {
    const { $include, agentWorkloads: section } = readConfig(app, file);
    if (
      $include ||
      section?.$include ||
      !Array.isArray(section?.clusters ?? [])
    )
      throw new Error(
        `${file} takes its config, agentWorkloads or its clusters from somewhere else. Move agentWorkloads into ${file}, and run this command again.`,
      );
  }
}

function planCluster(
  app: AppFolder,
  { context }: Options,
): (ClusterRemoval & { name: string }) | undefined {
  const clusters = listClusters(app);
  if (clusters.length === 0) return undefined;
  const kubectl = connect(context);
  const cluster = findOwnCluster(clusters, app, kubectl, Boolean(context));
  if (!cluster)
    throw new Error(
      `No entry of agentWorkloads.clusters is known to be ${kubectl.server} (context ${kubectl.context}). Name the right one with --context. ${SKIP_CLUSTER}`,
    );
  return {
    ...planClusterRemoval(kubectl, readInstance(app)),
    name: cluster.name,
  };
}

function connect(context: string | undefined): Kubectl {
  try {
    const kubectl = new Kubectl(context);
    kubectl.get('namespace', SYSTEM_NAMESPACE);
    return kubectl;
  } catch (error) {
    throw new Error(`${getErrorMessage(error)}\n${SKIP_CLUSTER}`);
  }
}

function readInstance(app: AppFolder): Instance {
  const variables = app.readVariables();
  const { instance } = readSectionWith(app, 'instance');
  const { leaseNamespace } = Object(
    readSectionWith(app, 'reconciler').reconciler,
  );
  return {
    name: resolveVariables(instance, variables) || 'default',
    leaseNamespace:
      resolveVariables(leaseNamespace, variables) || SYSTEM_NAMESPACE,
  };
}

function listLeftovers(app: AppFolder): string[] {
  const mentions = app.configFiles.filter(file =>
    /agent-?workloads/i.test(app.read(file)),
  );
  return [
    "the plugin's database, with History and the records of decisions",
    `your keys${app.read(SECRETS_FILE) ? ` in ${SECRETS_FILE}, and` : ''} wherever you have stored them for production. Without them, those records can't be verified`,
    'the files in S3',
    ...mentions.map(file => `your own mentions of the plugin in ${file}`),
  ];
}
