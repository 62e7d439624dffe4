import type { GateDossier } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { explainGate, getActionReason } from '../gate/explainGate';
import { getEvaluatedActions } from '../gate/proposal/proposal';
import type { Text } from '../shared/hooks/useText';

/** Why a gate is waiting and what the policy objects to, in the words of the gate's page. */
export function formatReasons(t: Text, dossier: GateDossier): string {
  const { gate } = dossier;
  const actions = getEvaluatedActions(dossier);
  const { sentence, objections } = explainGate(t, gate, actions);
  const context = { state: gate.state, mode: gate.terms.mode };
  // The gate's own sentence already says that the confidence is low.
  const isLow = gate.policy?.reasons.some(
    ({ code }) => code === 'confidence-low',
  );
  const actionReasons = actions
    .flatMap(action => getActionReason(t, context, action) ?? [])
    .filter(({ code }) => !(isLow && code === 'action-confidence-low'))
    .map(({ message }) => message);
  return [...new Set([sentence, ...objections, ...actionReasons])].join(' ');
}
