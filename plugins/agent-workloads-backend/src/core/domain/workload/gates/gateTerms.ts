import type { GateTerms } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { matchApprovalRules } from '../../rules/approval/matchApprovalRules';
import type { ArgoNode } from '../../argo/types';
import type { Run } from '../../run/Run';
import type { ObservedWorkload } from '../observed';
import { computeEffectiveTerms, type TermsSettings } from './terms';

export interface GateTermsSource
  extends Pick<ObservedWorkload, 'spec' | 'connection'> {
  /** The terms of the attempt, or those that the gate has so far. */
  terms: GateTerms;
  settings: TermsSettings;
  run?: Pick<Run, 'kind' | 'listScopes' | 'readGateSite'>;
}

/** The terms of one gate. In a connected namespace, they follow today's config. Elsewhere, they are the attempt's. */
export function computeGateTerms(
  { terms: sealed, spec, settings, connection, run }: GateTermsSource,
  { id }: Pick<ArgoNode, 'id'>,
): GateTerms {
  // A run whose start has no valid seal has no approvers, and must not gain any.
  if (!run?.kind.usesConnection || !connection || !sealed.approvers?.length)
    return sealed;
  const { terms } = computeEffectiveTerms({
    spec,
    settings,
    connection,
    pipelineFloor: {},
    requester: sealed.requester,
  });
  if (connection.approvalRules.length === 0) return terms;
  const rules = matchApprovalRules(
    connection.approvalRules,
    run.readGateSite(id),
    run.listScopes(id).flatMap(({ values }) => values),
  );
  if (rules.length === 0) return terms;
  // The rules imply this number. Policies and clients that don't know rules read only that.
  const requiredApprovals = Math.max(
    terms.requiredApprovals,
    ...rules.map(rule => (rule.uncertain ? 0 : rule.requiredApprovals)),
  );
  return { ...terms, requiredApprovals, rules };
}
