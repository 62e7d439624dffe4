import {
  type AgentWorkloadSpec,
  CHANGE_PIPELINE,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { maskByName } from '../form/secretValues';
import { getShownState } from '../shared/theme/tone';
import type { ControlAction } from './controlActions';

type Controlled = Pick<WorkloadDetail, 'controls'>;

/** Why the user can't do this now. Undefined if they can. */
export function getDisabledReason(
  { controls }: Controlled,
  action: ControlAction | 'retry',
): string | undefined {
  return controls?.refusals[action === 'terminate' ? 'stop' : action];
}

/** True for a failed outside run in a namespace with operators, even if the user isn't one. */
export function isRepairable(run: WorkloadDetail): boolean {
  return Boolean(
    run.external?.hasOperators && run.controls && run.phase === 'Failed',
  );
}

/** True if the run failed in a connected namespace, and Backstage launched it or operators can repair it. */
export function hasRetry(run: WorkloadDetail): boolean {
  if (run.external) return isRepairable(run);
  return Boolean(run.controls && run.connection && run.phase === 'Failed');
}

export function hasRunAgain(run: WorkloadDetail): boolean {
  return !run.external || isRepairable(run);
}

/** True if Retry is the likely next action. After a stop or a rejection, it would be refused. */
export function isRetrySuggested(run: WorkloadDetail): boolean {
  return (
    hasRetry(run) &&
    getShownState(run) === 'Failed' &&
    getDisabledReason(run, 'retry') === undefined
  );
}

/** True if the next attempt would run something else than the last one did. */
export function isSpecChanged({ controls }: Controlled): boolean {
  return Object.keys(controls?.specChanges ?? {}).length > 0;
}

/** What was edited since the last attempt, without the secrets that the form hides. */
export function getShownSpecChanges({ controls }: Controlled): object {
  const changes: Partial<AgentWorkloadSpec> = controls?.specChanges ?? {};
  const { orchestration } = changes;
  if (!orchestration?.parameters) return changes;
  const parameters = Object.fromEntries(
    Object.entries(orchestration.parameters).map(([name, value]) => [
      name,
      maskByName(name, value),
    ]),
  );
  return { ...changes, orchestration: { ...orchestration, parameters } };
}

/** The spec that the next attempt runs. */
export function getNextSpec({
  spec,
  controls,
}: Controlled & Pick<WorkloadDetail, 'spec'>): WorkloadDetail['spec'] {
  const changes = Object.entries(controls?.specChanges ?? {});
  const set = changes.map(([name, value]) => [name, value ?? undefined]);
  return { ...spec, ...Object.fromEntries(set) };
}

/** The key of the text that says what an action does to a run. */
export function getEffectText(
  run: Pick<WorkloadDetail, 'connection' | 'external' | 'pipeline' | 'gates'>,
  action: ControlAction | 'retry',
  isGateless = false,
) {
  if (action === 'retry' && run.external) return 'control.effect.retryOutside';
  if (action === 'delete' && run.external) return 'control.effect.deleteRecord';
  if (action === 'runAgain' && run.external) return 'control.effect.resubmit';
  if (action === 'stop' && run.gates.some(gate => gate.beforeStart))
    return 'control.effect.stopBeforeStart';
  // The run may wait at a gate that its pipeline no longer has.
  if (action === 'stop' && isGateless && run.gates.length === 0)
    return 'control.gateless.stop';
  if (action === 'runAgain' && isGateless)
    return `control.gateless.${
      run.connection ? 'runAnew' : 'runAgain'
    }` as const;
  if (action === 'runAgain' && run.connection) return 'control.effect.runAnew';
  if (action === 'runAgain' && run.pipeline.name === CHANGE_PIPELINE)
    return 'control.effect.changeAgain';
  return `control.effect.${action}` as const;
}
