import {
  LABELS,
  type SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { computeConnectionTerms } from '../../core/api/inventory/toConnectedPipelineView';
import { listRefProblems } from '../../core/api/callers/ApproverValidator';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import { getErrorMessage } from '../../core/domain/text';
import type { ApiServerFetch } from '../../core/kube/ApiServerFetch';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import type { SetupServices } from './services';
import { skippedCheck } from '../provisioning';
import { checkConnectionPeople } from './checkConnectionPeople';
import { checkLaunchers } from './checkLaunchers';
import { checkListedTemplates } from './checkListedTemplates';
import { checkApprovalRules } from './checkApprovalRules';
import { checkConnectedRbac } from './checkRbac';
import { checkLeftovers, checkWriteAccess } from './checkReadOnly';
import { checkRetryRole } from './checkRetryRole';
import { checkRollbacks } from './checkRollbacks';
import { checkStartLocks } from './checkStartLocks';

const CONFIG_KEY = 'agentWorkloads.connectedNamespaces';
const S3_TIMEOUT_MS = 5_000;
/** Each takes dozens of requests to its cluster. */
const CONCURRENT_NAMESPACES = 10;

interface CheckedCluster {
  store: ClusterStore;
  apiFetch: ApiServerFetch;
  /** The backend's Kubernetes user. */
  user: string;
}

type Context = CheckedCluster & {
  services: SetupServices;
  connection: Connection;
};

const failure = (what: string, reason: string, cure?: string[]): SetupLine => ({
  what,
  healthy: false,
  reason,
  ...(cure && { cure }),
});
const warning = (what: string, reason: string): SetupLine => ({
  what,
  healthy: true,
  warning: true,
  reason,
});

/** One line for each namespace that has an entry of its own, and what needs attention there. */
export async function checkConnectedNamespaces(
  services: SetupServices,
  cluster: CheckedCluster,
): Promise<SetupLine[]> {
  const pending = [...cluster.store.connections.values()].filter(
    ({ pattern, namespace }) =>
      !pattern && !cluster.store.isTerminating(namespace),
  );
  const lines: SetupLine[] = [];
  while (pending.length > 0) {
    const checks = pending
      .splice(0, CONCURRENT_NAMESPACES)
      .map(connection => checkConnection({ ...cluster, services, connection }));
    lines.push(...(await Promise.all(checks)).flat());
  }
  return lines;
}

async function checkConnection(context: Context): Promise<SetupLine[]> {
  const { namespace, readOnly } = context.connection;
  const run = (what: string, check: Promise<SetupLine[]>) =>
    check.catch(error => [skippedCheck(getErrorMessage(error), what)]);
  const results = await Promise.all([
    run('Namespace', checkNamespace(context)),
    run('Permissions', checkPermissions(context)),
    checkConnectionPeople(context),
    checkApprovalSettings(context),
    run('Approval rules', checkApprovalRules(context)),
    run('Files', checkArtifacts(context)),
    run('Templates', checkListedTemplates(context)),
    run('Launchers', checkLaunchers(context)),
    run('Operators', checkOperators(context)),
    run('Rollbacks', checkRollbacks(context)),
    run('Locks', checkStartLocks(context)),
    run('Retries', checkRetryRole(context)),
    run('Write access', checkWriteAccess(context)),
    checkLeftovers(context.store, context.connection),
  ]);
  const findings = results
    .flat()
    .map(line => ({ ...line, what: `${namespace}: ${line.what}` }));
  return findings.every(({ healthy }) => healthy)
    ? [
        {
          what: `The namespace ${namespace} is connected${
            readOnly ? ' read-only' : ''
          }`,
          healthy: true,
        },
        ...findings,
      ]
    : findings;
}

async function checkNamespace({
  store,
  connection: { namespace },
}: Context): Promise<SetupLine[]> {
  const found = await store.network.readNamespace(namespace);
  if (!found)
    return [
      failure(
        'Namespace',
        `It doesn't exist. Create it, or correct its name in ${CONFIG_KEY}`,
      ),
    ];
  if (found.metadata.labels?.[LABELS.environment] !== 'true') return [];
  return [
    failure(
      'Namespace',
      `It has the label ${LABELS.environment}, which lets the provisioner read its Secrets and delete it. Remove the label, and any RoleBinding of the provisioner there`,
      [`kubectl label namespace ${namespace} ${LABELS.environment}-`],
    ),
  ];
}

export async function checkPermissions({
  apiFetch,
  user,
  connection,
}: Context): Promise<SetupLine[]> {
  const problems = await checkConnectedRbac(apiFetch, user, connection);
  return problems.map(({ what, cure }) => failure('Permissions', what, cure));
}

export async function checkOperators({
  services,
  connection: { operators },
}: Context): Promise<SetupLine[]> {
  if (!operators) return [];
  const users = await services.members.expandToUsers(operators);
  const problems = listRefProblems(operators, users);
  const advice = `Correct the catalog, or operators in ${CONFIG_KEY}`;
  return problems.length > 0
    ? [failure('Operators', [...problems, advice].join('. '))]
    : [];
}

/** Warns of settings that keep a namespace's approvers from being asked. */
export function checkApprovalSettings({
  services: { settings },
  connection,
}: Pick<Context, 'services' | 'connection'>): SetupLine[] {
  if (connection.readOnly) return [];
  const terms = computeConnectionTerms(connection, settings, '');
  const lines: SetupLine[] = [];
  if ((connection.unknownRequester ?? settings.unknownRequester) === 'refuse')
    lines.push(
      warning(
        "Runs that start outside Backstage can't be approved here",
        `Their requester is unknown. To approve them, set unknownRequester to allow or twoApprovers in ${CONFIG_KEY}`,
      ),
    );
  const effective = (terms.approvers ?? []).map(ref => ref.toLowerCase());
  const excluded = connection.approvers.filter(
    ref => !effective.includes(ref.toLowerCase()),
  );
  if (excluded.length > 0)
    lines.push(
      warning(
        `The minimum approval requirements exclude ${excluded.join(', ')}`,
        `Its gates ask ${effective.join(
          ', ',
        )}. Add the others to agentWorkloads.approvalFloor.approvers, or remove them from ${CONFIG_KEY}`,
      ),
    );
  return lines;
}

/** Nobody can approve a gate whose files are in a store that the backend can't read. */
export async function checkArtifacts({
  services,
  store,
  connection: { namespace, artifacts },
}: Pick<Context, 'services' | 'store' | 'connection'>): Promise<SetupLine[]> {
  if (!artifacts) return [];
  const files = services.artifactStores.forNamespace(store, namespace);
  if (!files)
    return [
      failure(
        'Files',
        `No S3 storage is configured. Set agentWorkloads.artifacts.s3, or remove artifacts from ${CONFIG_KEY}`,
      ),
    ];
  try {
    await files.list(
      {
        bucket: artifacts.bucket,
        key: `${artifacts.prefix}agent-workloads-setup`,
      },
      { signal: AbortSignal.timeout(S3_TIMEOUT_MS), limit: 1 },
    );
    return [];
  } catch (error) {
    return [failure('Files', getErrorMessage(error))];
  }
}
