import type { ObservedWorkload } from '../domain/workload/observed';
import type { Run } from '../domain/run/Run';
import type { ReconcilerPorts } from './ports';
import { RunFiles } from '../storage/runFiles/RunFiles';
import type { ObservedGate } from '../domain/gate/gateStates';
import { getRunBucket } from '../domain/workload/getRunBucket';

/** One reconcile of an attempt that has a run. */
export interface RunContext {
  observed: ObservedWorkload;
  run: Run;
  /** Aborts when the reconcile is aborted. */
  signal: AbortSignal;
}

/** Opens the files of the run that is being reconciled. */
export function openRunFiles(
  { artifacts, execution, artifactTimeoutMs: timeoutMs }: ReconcilerPorts,
  { observed, run, signal }: RunContext,
): RunFiles {
  const stored = {
    ...run,
    bucket: getRunBucket(observed),
  };
  return new RunFiles(artifacts, stored, { timeoutMs, signal, execution });
}

/** Changes each gate of a run that hasn't ended in the status, one after the other. */
export async function mapGates(
  observed: ObservedWorkload,
  signal: AbortSignal,
  change: (gate: ObservedGate, context: RunContext) => Promise<ObservedGate>,
): Promise<ObservedGate[]> {
  const { run, stage } = observed;
  if (!run || stage === 'ended') return observed.gates;
  const gates: ObservedGate[] = [];
  for (const gate of observed.gates)
    gates.push(await change(gate, { observed, run, signal }));
  return gates;
}
