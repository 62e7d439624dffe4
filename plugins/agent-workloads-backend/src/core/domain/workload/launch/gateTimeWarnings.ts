import {
  ANNOTATIONS,
  type AgentWorkloadSpec,
  type GateTerms,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { WorkflowTemplate } from '../../argo/types';
import { readGateSeconds } from '../../pipeline/gateSeconds';
import type { DefaultedSpec } from '../spec';

type Terms = Pick<GateTerms, 'mode' | 'onTimeout'>;

/** For a launch whose time is left to the CRD's schema. `spec` has the launch's defaults. */
export function listFallbackTimeWarnings(
  spec: AgentWorkloadSpec,
  terms: Terms,
): string[] {
  return spec.timeouts?.suspendGate === undefined && canRunOutOfTime(terms)
    ? [
        `Approvers have only 30 minutes at each gate, because no time is set. Set timeouts.suspendGate in the launch, the annotation ${ANNOTATIONS.gateSeconds} on the pipeline, or agentWorkloads.defaults.gateSeconds in app-config`,
      ]
    : [];
}

/** The API server fills in the CRD's default, so the controller can't give a workload its pipeline's time. */
export function findShortTimeWarning(
  { timeouts: { suspendGate } }: DefaultedSpec,
  terms: Terms,
  template: WorkflowTemplate | undefined,
): string | undefined {
  const seconds = (template && readGateSeconds(template)) ?? 0;
  return suspendGate < seconds && canRunOutOfTime(terms)
    ? `Approvers have only ${suspendGate} seconds at each gate, although the pipeline names ${seconds}. To give them more time, set spec.timeouts.suspendGate`
    : undefined;
}

function canRunOutOfTime({ mode, onTimeout }: Terms): boolean {
  return mode !== 'Policy' && onTimeout !== 'Hold';
}
