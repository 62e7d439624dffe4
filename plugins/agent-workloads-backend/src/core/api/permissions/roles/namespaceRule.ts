import {
  agentWorkloadCreatePermission,
  agentWorkloadEmergencyStopPermission,
  agentWorkloadEnvironmentReadPermission,
  agentWorkloadPipelineApplyPermission,
  agentWorkloadSchedulePermission,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listLaunchers } from '../../../domain/pipeline/connected/launchers';
import type { TemplateName } from '../../../domain/pipeline/connected/listedTemplates';
import {
  EVERY_CALLER,
  isApprovalsPipeline,
  ONLY_ADMINISTRATORS,
  type Holders,
  type RuleConfig,
} from './Holders';
import type { Team } from './Team';

/** The ownership rule for the permissions on namespaces. A permission that it doesn't name is for administrators. */
export function listNamespaceHolders(
  permission: string,
  { team, template }: { team: Team; template?: TemplateName },
  approvals: RuleConfig,
): Holders {
  switch (permission) {
    case agentWorkloadEnvironmentReadPermission.name:
      return EVERY_CALLER;
    case agentWorkloadCreatePermission.name:
      return !team.connection &&
        template?.kind !== 'ClusterWorkflowTemplate' &&
        isApprovalsPipeline(approvals, team, template?.name)
        ? EVERY_CALLER
        : listLaunchHolders(team, template);
    case agentWorkloadSchedulePermission.name:
      return listLaunchHolders(team, template);
    case agentWorkloadPipelineApplyPermission.name:
    case agentWorkloadEmergencyStopPermission.name:
      return { lists: [listOwners(team, template)] };
    default:
      return ONLY_ADMINISTRATORS;
  }
}

/** The owner of the namespace, and then that of the pipeline. */
export function listOwners(team: Team, template?: TemplateName): string[] {
  return [team.owner, template && team.findPipelineOwner(template)].flatMap(
    owner => owner ?? [],
  );
}

/** Without a template, those who may launch at least one. */
function listLaunchHolders(team: Team, template?: TemplateName): Holders {
  const own = template ? listLaunchers(team.connection, template) : [];
  if (own.length > 0) return { lists: own, bindsAdministrators: true };
  const contacts = [...listOwners(team, template), ...team.launchers];
  if (template) return { lists: [contacts] };
  const others = [
    ...(team.connection?.templates ?? []).flatMap(each => each.launchers ?? []),
    ...team.listPipelineOwners().map(({ owner }) => owner),
  ];
  return { lists: [[...contacts, ...others]], contacts };
}
