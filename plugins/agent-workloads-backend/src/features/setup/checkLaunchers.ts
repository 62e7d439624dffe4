import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listRefProblems } from '../../core/api/callers/ApproverValidator';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import {
  EVERY_USER,
  isUserOrGroup,
  listLaunchers,
} from '../../core/domain/pipeline/connected/launchers';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { listConnectedTemplates } from '../../core/kube/templates';
import type { SetupServices } from './services';

const ADVICE =
  'Correct the catalog, or launchers in agentWorkloads.connectedNamespaces';

/** Names the launchers that the catalog doesn't know, and the templates whose overlapping entries leave no launcher. */
export async function checkLaunchers(context: {
  services: { members: Pick<SetupServices['members'], 'expandToUsers'> };
  store: ClusterStore;
  connection: Connection;
}): Promise<SetupLine[]> {
  const { services, store, connection } = context;
  const all = connection.templates.flatMap(({ launchers = [] }) => launchers);
  if (all.length === 0) return [];
  const users = await services.members.expandToUsers([
    ...all.filter(isUserOrGroup),
    ...all.flatMap(listFullRefs),
  ]);
  const lines: SetupLine[] = [];
  const report = (name: string, problems: string[]) =>
    lines.push({
      what: `Launchers of ${name}`,
      healthy: false,
      reason: [...problems, ADVICE].join('. '),
    });
  for (const { name, launchers = [] } of connection.templates) {
    const problems = listRefProblems(launchers.filter(isUserOrGroup), users);
    if (problems.length > 0) report(name, problems);
    for (const launcher of launchers) {
      const meant = listFullRefs(launcher).find(ref => users.get(ref));
      // Only a warning, because a service can have the name of a group.
      if (meant)
        lines.push({
          what: `The launcher ${launcher} of ${name} counts as a service`,
          healthy: true,
          warning: true,
          reason: `If you mean ${meant}, write that under launchers in agentWorkloads.connectedNamespaces`,
        });
    }
  }
  // Otherwise the lines above have named the cause.
  if (lines.some(({ healthy }) => !healthy)) return lines;
  const expand = (list: string[]) =>
    new Set(list.flatMap(entry => [...(users.get(entry) ?? [entry])]));
  for (const { kind, metadata } of listConnectedTemplates(store, connection)) {
    const { name } = metadata;
    const [first, ...others] = listLaunchers(connection, { kind, name })
      .filter(list => !list.includes(EVERY_USER))
      .map(expand);
    if (first && ![...first].some(one => others.every(set => set.has(one))))
      report(name, [
        'Several entries with launchers match this template, and nobody is in all of them',
      ]);
  }
  return lines;
}

/** What a launcher would mean if it were a short ref, as in a catalog file's `owner`. */
export function listFullRefs(launcher: string): string[] {
  const [, namespace = 'default', name] =
    /^(?:([-\w]+)\/)?([-\w.]+)$/.exec(launcher) ?? [];
  return name
    ? ['group', 'user'].map(kind => `${kind}:${namespace}/${name}`)
    : [];
}
