import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import {
  type ConnectionPattern,
  formatLabel,
} from '../../core/domain/pipeline/connected/patterns';
import { getErrorMessage } from '../../core/domain/text';
import type { ApiServerFetch } from '../../core/kube/ApiServerFetch';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import type { PatternStatus } from '../../core/kube/patterns/PatternStatus';
import type { SetupServices } from './services';
import { skippedCheck } from '../provisioning';
import {
  checkApprovalSettings,
  checkArtifacts,
  checkOperators,
  checkPermissions,
} from './checkConnectedNamespaces';
import { checkConnectionPeople } from './checkConnectionPeople';
import { checkLaunchers } from './checkLaunchers';
import { checkListedTemplates } from './checkListedTemplates';
import { checkPatternNamespaces } from './checkPatternNamespaces';
import { checkRetryRole } from './checkRetryRole';
import { checkRollbacks } from './checkRollbacks';
import { checkStartLocks } from './checkStartLocks';
import { checkPatternLeftovers, checkWriteAccess } from './checkReadOnly';
import { describeFailedWatch } from './checkWatches';
import { formatApplyCommand } from '../../core/runtime/installerCommands';

/** The newest namespaces are those that somebody is setting up. */
const MAX_NAMESPACES = 20;

interface Context {
  services: SetupServices;
  store: ClusterStore;
  apiFetch: ApiServerFetch;
  /** The backend's Kubernetes user. */
  user: string;
}

/** Checks a cluster's patterns with a bounded number of requests, however many namespaces they connect. */
export async function checkPatterns(context: Context): Promise<SetupLine[]> {
  const { store, user } = context;
  if (store.patterns.length === 0) return [];
  const status = store.getPatternStatus();
  const what = 'The backend can watch the namespaces of its patterns';
  if (status.problem?.reason === 'Forbidden')
    return [
      {
        what,
        healthy: false,
        reason: `${status.problem.message}. Patterns need the ClusterRole agent-workloads-portal-patterns, bound to ${user}`,
        cure: [formatApplyCommand('install/connected-patterns.yaml')],
      },
    ];
  if (status.problem)
    return [describeFailedWatch(what, status.problem.message)];
  if (!store.patternsSynced)
    return [skippedCheck("the cluster hasn't listed them yet", what)];
  const patterns = await Promise.all(
    store.patterns.map(pattern => checkPattern(context, pattern, status)),
  );
  return [...patterns.flat(), ...checkPatternNamespaces(store, status, user)];
}

async function checkPattern(
  context: Context,
  pattern: ConnectionPattern,
  { namespaces }: PatternStatus,
): Promise<SetupLine[]> {
  const { store } = context;
  const name = pattern.namespace;
  const connected = namespaces
    .toSorted((a, b) =>
      b.metadata.creationTimestamp.localeCompare(a.metadata.creationTimestamp),
    )
    .flatMap(({ metadata }) => store.connections.get(metadata.name) ?? [])
    .filter(connection => connection.pattern === name);
  const sample = connected
    .filter(({ namespace }) => store.resolve(namespace).isListed)
    .slice(0, MAX_NAMESPACES);
  const findings = await Promise.all(
    sample.map((connection, index) =>
      checkNamespace(context, connection, index === 0),
    ),
  );
  const count = connected.length;
  const summary: SetupLine = {
    what: `The pattern ${name} connects ${count} ${
      count === 1 ? 'namespace' : 'namespaces'
    }`,
    healthy: true,
    ...(count === 0 && {
      note: true,
      reason: `A matching namespace is connected once it has the label ${formatLabel(
        pattern,
      )}`,
    }),
  };
  const unchecked: SetupLine = {
    what: `${name}: Older namespaces`,
    healthy: true,
    note: true,
    reason: pattern.readOnly
      ? `This page checks only the newest ${MAX_NAMESPACES} for leftover write access`
      : `This page checks the templates and approvers of the newest ${MAX_NAMESPACES}. The launch form checks them in every namespace`,
  };
  return [
    summary,
    ...(count > MAX_NAMESPACES ? [unchecked] : []),
    ...checkPatternLeftovers(store, connected),
    ...mergeFindings(name, findings.flat()),
  ];
}

interface Finding {
  namespace: string;
  line: SetupLine;
}

async function checkNamespace(
  base: Context,
  connection: Connection,
  isFirst: boolean,
): Promise<Finding[]> {
  const context = { ...base, connection };
  const run = (what: string, check: Promise<SetupLine[]>) =>
    check.catch(error => [skippedCheck(getErrorMessage(error), what)]);
  const { namespace, operators } = connection;
  const results = await Promise.all([
    checkConnectionPeople(context),
    checkApprovalSettings(context),
    // The namespaces share a bucket and a ClusterRole.
    isFirst ? run('Files', checkArtifacts(context)) : [],
    isFirst && operators ? run('Permissions', checkPermissions(context)) : [],
    run('Templates', checkListedTemplates(context)),
    run('Launchers', checkLaunchers(context)),
    run('Operators', checkOperators(context)),
    operators ? run('Retries', checkRetryRole(context)) : [],
    run('Rollbacks', checkRollbacks(context)),
    run('Locks', checkStartLocks(context)),
    run('Write access', checkWriteAccess(context)),
  ]);
  return results.flat().map(line => ({ namespace, line }));
}

/** A mistake in the entry shows in each of its namespaces, but takes one line. */
function mergeFindings(pattern: string, findings: Finding[]): SetupLine[] {
  const merged = new Map<string, { line: SetupLine; namespaces: string[] }>();
  for (const { namespace, line } of findings) {
    const key = JSON.stringify(line);
    const { namespaces = [] } = merged.get(key) ?? {};
    merged.set(key, { line, namespaces: [...namespaces, namespace] });
  }
  return [...merged.values()].map(({ line, namespaces }) => {
    const where =
      namespaces.length > 3
        ? `${namespaces[0]} and ${namespaces.length - 1} more of ${pattern}`
        : namespaces.join(', ');
    return { ...line, what: `${where}: ${line.what}` };
  });
}
