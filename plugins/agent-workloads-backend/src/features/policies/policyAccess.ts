import { computeDefaultTerms } from '../../core/api/inventory/Pipelines';
import type { Allowed } from '../../core/api/permissions/authorizeBatch';
import { listOwners } from '../../core/api/permissions/roles/namespaceRule';
import { isCatalogRef } from '../../core/api/permissions/roles/isCatalogRef';
import type { NamespaceScope } from '../../core/api/permissions/roles/Roles';
import { isUserOrGroup } from '../../core/domain/pipeline/connected/launchers';
import { createTemplateLookup } from '../../core/kube/templates';
import type { PolicyServices } from './services';
import {
  authorizePipelineRead,
  type PipelineAccess,
  type PipelineRef,
  type PolicyContext,
} from './authorizePipelineRead';

/** Who is asked to accept a rule, and told about the platform's policy. Empty if the config names nobody. */
export function listGovernors({
  approvalsConfig: { governors },
  config,
}: Pick<PolicyServices, 'approvalsConfig' | 'config'>): string[] {
  return governors.length > 0
    ? [...governors]
    : config.administrators.filter(isCatalogRef);
}

/** Where the caller may add a rule that Backstage has generated. That is all that `approvals.governors` may change. */
export function getRuleAcceptance(
  { approvalsConfig }: Pick<PolicyServices, 'approvalsConfig'>,
  { editable }: PipelineAccess,
): Allowed<NamespaceScope> {
  return editable.withHolders({ lists: [approvalsConfig.governors] });
}

/** Rules and their tests quote the values of runs, so only those who are responsible for the pipeline read them. */
export async function authorizePolicyRead(
  context: PolicyContext,
  ref: PipelineRef,
): Promise<PipelineAccess> {
  const access = await authorizePipelineRead(context, ref);
  const { roles } = access.editable;
  const lookup = createTemplateLookup(access.store, ref.namespace);
  const template = lookup(ref.name, false) ?? lookup(ref.name, true);
  const terms = template && computeDefaultTerms(template, context.settings);
  const contacts = listOwners(roles.readTeam(ref), ref);
  const readers = [
    ...contacts,
    ...(terms?.approvers ?? []).filter(isUserOrGroup),
    ...context.approvalsConfig.governors,
  ];
  roles.assertAmong({ lists: [readers], contacts }, 'read this policy');
  return access;
}
