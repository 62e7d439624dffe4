import type { GateDossier } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { explainGate, getActionReason } from '../gate/explainGate';
import { judgedActions } from '../gate/proposal/proposal';
import type { Text } from '../shared/hooks/useText';

/** Why a gate is waiting and what the policy objects to, in the words of the gate's page. */
export function formatReasons(t: Text, dossier: GateDossier): string {
  const { gate } = dossier;
  const actions = judgedActions(dossier);
  const { sentence, objections } = explainGate(t, gate, actions);
  const context = { state: gate.state, mode: gate.terms.mode };
  const ofActions = actions.flatMap(
    action => getActionReason(t, context, action)?.message ?? [],
  );
  return [...new Set([sentence, ...objections, ...ofActions])].join(' ');
}
