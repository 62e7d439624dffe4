import { REQUEST_PARAMETERS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { checkParameters } from '../../domain/pipeline/preflightParameters';
import {
  repeatValues,
  type ParameterChange,
  type RepeatedValues,
} from '../../domain/workload/launch/repeatValues';
import { deriveLineage, type Lineage } from '../../domain/workload/lineage';
import { getNextAttemptSpec } from '../../domain/workload/runAgain';
import type { RunSpec } from '../../domain/workload/spec';
import { getConnection } from '../../kube/namespaces/getConnection';
import { findWorkloadTemplate } from '../../kube/templates';
import type { AttemptBrief } from '../../storage/history/attemptBrief';
import { readAttemptHistory } from '../../storage/history/readAttemptHistory';
import type { LiveWorkload } from './LiveWorkloads';

const EFFECTS: Record<ParameterChange['effect'], string> = {
  kept: 'keeps its last value, although its default has changed',
  invalid: "can't keep its last value",
  dropped: 'is left out, because the pipeline no longer has it',
  fixed: "gets the pipeline's new value",
  added: 'is new, and gets its default',
  unknown: "gets the current default, because its last value wasn't recorded",
};

/** What the controller would repeat if the next attempt started now, and what that attempt would inherit. */
export function computeNextValues(
  live: LiveWorkload,
  records: readonly AttemptBrief[],
  spec?: RunSpec,
): RepeatedValues<RunSpec> & { lineage: Lineage } {
  const repeated = repeatLastValues(live, records, spec);
  const attempt = live.attempt + 1;
  const history = readAttemptHistory(live, records);
  return {
    ...repeated,
    lineage: deriveLineage({ ...repeated, attempt }, history),
  };
}

/** The same without the lineage, so `records` need only go back to the last attempt that started. Newest first. */
export function repeatLastValues(
  live: LiveWorkload,
  records: readonly AttemptBrief[],
  spec: RunSpec = getNextAttemptSpec(live.stored, live.requests),
): RepeatedValues<RunSpec> {
  const { store, stored, status } = live;
  const from = records.find(({ workflow }) => workflow)?.attempt;
  const { attempts } = readAttemptHistory(live, records, from);
  const last = attempts.find(({ hasStarted }) => hasStarted);
  const unrecorded = status.argoWorkflow && { spec: live.spec };
  return repeatValues(last ?? unrecorded, {
    spec,
    template: findWorkloadTemplate(store, stored),
    connection: getConnection(store, stored.metadata.namespace),
  });
}

/** Why the next round would never start, so that the agent would never get the comment. */
export function findSendBackProblem(
  live: LiveWorkload,
  records: readonly AttemptBrief[],
): string | undefined {
  const { store, stored, spec } = live;
  const template = findWorkloadTemplate(store, stored);
  const hasRounds =
    !getConnection(store, stored.metadata.namespace) &&
    !spec.orchestration.parameters?.[REQUEST_PARAMETERS.digest];
  if (!template || !hasRounds) return undefined;
  const next = repeatLastValues(live, records);
  const names = [
    ...next.problems,
    ...checkParameters({ workload: { ...stored, spec: next.spec }, template }),
  ]
    .filter(({ field }) => field.startsWith('spec.'))
    .map(({ field }) => field.split('.').at(-1))
    .join(', ');
  return names
    ? `This run can't be sent back, because its values no longer fit the pipeline (${names}). If you reject it, the requester can run it again with other values`
    : undefined;
}

/** For callers that saw no dialog. */
export function describeParameterChange({
  name,
  effect,
}: ParameterChange): string {
  return `The parameter ${name} ${EFFECTS[effect]}`;
}
