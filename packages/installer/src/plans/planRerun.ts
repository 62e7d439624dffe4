import { checkConnections } from '../cluster/checkConnections';
import {
  findOwnCluster,
  findByServer,
  findPrefix,
} from '../config/clusterEntries';
import { checkToken, readCredentials } from '../cluster/credentials';
import { Kubectl, type Subject } from '../cluster/Kubectl';
import { assertEditable, readSectionWith } from '../config/planConfig';
import {
  applyInstallation,
  describeInstallation,
  hasChanges,
  planInstallation,
} from '../cluster/planInstallation';
import { planPodAccount, usesPodAccount } from '../config/planPodAccount';
import { describeUnsetVariables } from '../app/secrets';
import type { AppFolder } from '../app/AppFolder';
import type { Plan } from './Plan';

/** Without `--connect`, an app that has its config gets one of its clusters upgraded and checked. */
export function planRerun(
  app: AppFolder,
  { context, account }: { context?: string; account?: Subject },
): Plan {
  if (account) assertEditable(app);
  const { clusters } = readSectionWith(app, 'clusters');
  if (!Array.isArray(clusters))
    throw new Error('The config lists no agentWorkloads.clusters.');
  const kubectl = new Kubectl(context);
  const where = `${kubectl.server} (context ${kubectl.context})`;
  const cluster = findOwnCluster(clusters, app, kubectl, Boolean(context));
  if (!cluster)
    throw new Error(
      `No entry of agentWorkloads.clusters is known to be ${where}. Name the right one with --context, or add this one with --context and --connect.`,
    );
  const installation = planInstallation(kubectl, account);
  if (installation.isNew)
    throw new Error(
      `Agent Workloads isn't installed in ${where}. Install it with --connect, or choose another --context.`,
    );

  const pod = account && planPodAccount(app, kubectl, cluster.name, account);
  const known = app.readVariables();
  const usesPod = usesPodAccount(app, cluster.name);
  const prefix = usesPod ? undefined : findPrefix(cluster);
  const token = checkToken(kubectl, prefix, known, installation.subjects);
  const renewed = token.renews ? prefix : undefined;
  const { connectedNamespaces } = readSectionWith(app, 'connectedNamespaces');
  const entries = (
    Array.isArray(connectedNamespaces) ? connectedNamespaces : []
  ).filter(one => (one.cluster ?? cluster.name) === cluster.name);
  const problems = [
    ...token.notes,
    ...checkConnections(kubectl, entries, installation),
    ...describeUnsetVariables(
      [usesPod || cluster, readSectionWith(app, 'integrity').integrity],
      known,
    ),
  ];
  return {
    lines: [
      `Cluster: ${where}`,
      ...(findByServer([cluster], app, kubectl)
        ? []
        : [`Check that this is the cluster ${cluster.name} of your config.`]),
      ...describeInstallation(installation),
      ...(pod?.notes ?? []),
      ...problems,
      ...clusters
        .filter(({ name }) => name !== cluster.name)
        .map(
          ({ name }) =>
            `For the cluster ${name}, run the installer with its --context.`,
        ),
    ],
    changesCluster: hasChanges(installation),
    leavesWork:
      Boolean(installation.refusal) ||
      installation.notes.length + problems.length > 0,
    secretNames: [
      ...(renewed ? ["the cluster's URL, CA and token"] : []),
      ...Object.keys(pod?.variables ?? {}),
    ],
    apply() {
      applyInstallation(kubectl, installation);
      return {
        ...(renewed && readCredentials(kubectl, renewed)),
        ...pod?.variables,
      };
    },
  };
}
