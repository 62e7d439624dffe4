import type { AgentWorkloadSpec } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readPipelineApproval } from '../../pipeline/floor';
import { readGateSeconds, readRunSeconds } from '../../pipeline/gateSeconds';
import type { WorkflowTemplate } from '../../argo/types';
import type { DomainSettings } from '../settings';
import { withPipelineDefaults } from '../spec';

/** The part of app-config that affects how long a gate waits by default. */
export type GateTimeSettings = Pick<
  DomainSettings,
  'gateSeconds' | 'longestHoldSeconds'
>;

/** Where the defaults of a launch come from, in order of precedence. */
export interface LaunchDefaults {
  template: WorkflowTemplate | undefined;
  settings: GateTimeSettings;
  /** The client's own default. */
  fallbackGateSeconds?: number;
}

/** Fills in the approval settings and time limits that a launch leaves out, whichever client it comes from. */
export function applyLaunchDefaults(
  spec: AgentWorkloadSpec,
  defaults: LaunchDefaults,
): AgentWorkloadSpec {
  const { template } = defaults;
  return withPipelineDefaults(spec, readPipelineApproval(template).defaults, {
    execution: template && readRunSeconds(template),
    suspendGate: resolveGateSeconds(defaults),
  });
}

/** How long a gate waits if the launch names no time. Undefined if that is left to the CRD's schema. */
export function resolveGateSeconds({
  template,
  settings,
  fallbackGateSeconds,
}: LaunchDefaults): number | undefined {
  return (
    (template && readGateSeconds(template)) ??
    settings.gateSeconds ??
    (fallbackGateSeconds &&
      Math.min(fallbackGateSeconds, settings.longestHoldSeconds))
  );
}
