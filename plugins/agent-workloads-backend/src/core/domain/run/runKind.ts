import {
  type AgentWorkload,
  ANNOTATIONS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Connection } from '../pipeline/connected/Connection';
import type { Workflow } from '../argo/types';

/** The rules that a run follows. They are fixed when it starts, so no change of the config can alter them. */
export interface RunKind {
  name: 'environment' | 'connected' | 'external';
  /** The backend created the Workflow, and sealed its start. */
  isLaunched: boolean;
  /** Approvers, files and the choice of gates come from the namespace's connection, instead of an environment. */
  usesConnection: boolean;
  /** The steps follow the agent contract: they propose actions, and read what was approved. */
  hasProposals: boolean;
  /** The backend limits the run's time and its number of gates. Otherwise, only Argo's own limits apply. */
  enforcesLimits: boolean;
  /** All steps are known at the start. The digest covers them, and a change after an approval ends the run. */
  hasFixedSteps: boolean;
  /** The run can go on after a rejection. */
  allowsRollback: boolean;
  /** Resuming or stopping the run in Argo is the team's right, and no sign of tampering. */
  allowsArgoCommands: boolean;
  /** A waiting gate asks again if its files or the configured terms change. */
  asksAgain: boolean;
}

const TEAM_WORKFLOW = {
  usesConnection: true,
  hasProposals: false,
  enforcesLimits: false,
  hasFixedSteps: false,
  allowsRollback: true,
  allowsArgoCommands: true,
  asksAgain: true,
};

export const RUN_KINDS: Readonly<Record<RunKind['name'], RunKind>> = {
  environment: {
    name: 'environment',
    isLaunched: true,
    usesConnection: false,
    hasProposals: true,
    enforcesLimits: true,
    hasFixedSteps: true,
    allowsRollback: false,
    allowsArgoCommands: false,
    asksAgain: false,
  },
  connected: { name: 'connected', isLaunched: true, ...TEAM_WORKFLOW },
  external: { name: 'external', isLaunched: false, ...TEAM_WORKFLOW },
};

/** Takes the kind from the most reliable record of an attempt. Today's config counts only if there is none. */
export function getRunKind(
  { spec }: Pick<AgentWorkload, 'spec'>,
  sources: {
    start?: { kind?: RunKind['name'] };
    workflow?: Workflow;
    connection?: Connection;
  },
): RunKind {
  const { start, workflow, connection } = sources;
  if (spec.orchestration.workflowRef) return RUN_KINDS.external;
  if (start?.kind) return RUN_KINDS[start.kind];
  if (workflow) return getUnsealedKind(workflow);
  return connection ? RUN_KINDS.connected : RUN_KINDS.environment;
}

/** The archive has no field for the kind. It marks the trace instead. */
export function getArchivedKind({
  spec,
  trace,
}: Pick<AgentWorkload, 'spec'> & { trace?: { isConnected?: true } }): RunKind {
  if (spec.orchestration.workflowRef) return RUN_KINDS.external;
  return trace?.isConnected ? RUN_KINDS.connected : RUN_KINDS.environment;
}

/** Every release sets the prefix annotation only in an environment, and the admission policy protects it. */
export function getUnsealedKind({ metadata }: Workflow): RunKind {
  const { annotations = {} } = metadata;
  // A run that has lost all its annotations must not escape the limits.
  return ANNOTATIONS.terms in annotations &&
    !(ANNOTATIONS.prefix in annotations)
    ? RUN_KINDS.connected
    : RUN_KINDS.environment;
}

/** Releases up to 0.4.0 sealed no kind. */
export function isFromOlderRelease({ metadata }: Workflow): boolean {
  try {
    return !JSON.parse(metadata.annotations?.[ANNOTATIONS.terms] ?? '').kind;
  } catch {
    return false;
  }
}

/** Why nobody can approve, if the namespace was connected or disconnected after the run started. */
export function describeConnectionChange(run: {
  kind: RunKind;
  connection?: Connection;
}): string | undefined {
  if (run.kind.usesConnection === Boolean(run.connection)) return undefined;
  return run.connection
    ? "The run started in an environment, whose files and policies Backstage can't read now that the namespace is connected. Remove it from connectedNamespaces until the run has ended"
    : 'The namespace is no longer connected, so it has no approvers. Connect it again. Except at a start gate, argo resume also continues the run';
}
