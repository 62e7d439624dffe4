import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { GroupMembership } from '../../core/api/permissions/roles/GroupMembership';
import { getViewerPermissions } from '../../core/api/callers/viewer';
import { findPipelineOwner } from '../../core/api/inventory/findPipelineOwner';
import { mayApprove } from '../../core/domain/gate/authors';
import { getCurrentApprovers } from '../../core/domain/gate/deadlines';
import { listPendingApprovers } from '../../core/domain/gate/evaluateGate';
import type { TemplateName } from '../../core/domain/pipeline/connected/listedTemplates';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { getConnection } from '../../core/kube/namespaces/getConnection';
import { createTemplateLookup } from '../../core/kube/templates';
import type { AttemptRecord } from '../../core/storage/history/records';

/** Backstage's notification service accepts no more recipients per call. */
export const MAX_NOTIFICATION_RECIPIENTS = 1_000;

/** Who can fix a run. A workload from Git or kubectl has no requester. */
export function getRequesterOrOwner(
  store: ClusterStore,
  run: AttemptRecord,
): string | undefined {
  return (
    run.requester ??
    (run.schedule ? findScheduleOwner(store, run) : run.owner?.toLowerCase())
  );
}

/** In an environment, a schedule that names no owner has that of its pipeline or environment. */
export function findScheduleOwner(
  store: ClusterStore,
  {
    namespace,
    owner,
    pipeline,
  }: { namespace: string; owner?: string; pipeline: TemplateName },
): string | undefined {
  if (owner && !getConnection(store, namespace)) return owner.toLowerCase();
  const lookup = createTemplateLookup(store, namespace);
  const template = lookup(
    pipeline.name,
    pipeline.kind === 'ClusterWorkflowTemplate',
  );
  try {
    return findPipelineOwner(store, namespace, template);
  } catch {
    // The annotation is no entity ref.
    return undefined;
  }
}

/** Everybody who could decide on the gate's page now. */
export async function listEligibleApprovers(
  gate: WorkloadGate,
  members: Pick<GroupMembership, 'expandToUsers'>,
  now: Date,
  authors?: readonly string[],
): Promise<string[]> {
  return (await listApproverUsers(gate, members))
    .filter(person => canApproverDecide(gate, person, now, authors))
    .slice(0, MAX_NOTIFICATION_RECIPIENTS);
}

/** Everyone who could continue the approved actions, leaving room for the requester. */
export async function listContinueRecipients(
  gate: WorkloadGate,
  members: Pick<GroupMembership, 'expandToUsers'>,
): Promise<string[]> {
  return (await listApproverUsers(gate, members))
    .filter(person => mayApprove(gate.terms, person))
    .slice(0, MAX_NOTIFICATION_RECIPIENTS - 1);
}

/** Everybody whom the gate's terms name, also those who have voted. */
export async function listAllApprovers(
  gate: WorkloadGate,
  members: Pick<GroupMembership, 'expandToUsers'>,
): Promise<string[]> {
  const usersByRef = await members.expandToUsers([
    ...getCurrentApprovers(gate),
    ...(gate.terms.rules ?? []).flatMap(({ approvers }) => approvers),
  ]);
  return [
    ...new Set([...usersByRef.values()].flatMap(users => [...(users ?? [])])),
  ].slice(0, MAX_NOTIFICATION_RECIPIENTS);
}

async function listApproverUsers(
  gate: WorkloadGate,
  members: Pick<GroupMembership, 'expandToUsers'>,
): Promise<string[]> {
  // The others can still reject, but nobody waits for them.
  const approvers = gate.terms.rules
    ? listPendingApprovers(gate)
    : getCurrentApprovers(gate);
  const usersByRef = await members.expandToUsers(approvers);
  return [
    ...new Set(approvers.flatMap(ref => [...(usersByRef.get(ref) ?? [])])),
  ];
}

/** Assumes that the user is one of the gate's approvers. */
export function canApproverDecide(
  gate: WorkloadGate,
  userEntityRef: string,
  now: Date,
  authors?: readonly string[],
): boolean {
  const ownershipEntityRefs = getCurrentApprovers(gate);
  const viewer = {
    userEntityRef,
    ownershipEntityRefs,
    permitted: true,
    authors,
  };
  return getViewerPermissions(gate, viewer, now).mayDecide;
}
