import type { GateDossier } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Evidence } from '../../domain/gate/evidence';
import { formatNodeTitle } from '../../domain/argo/nodes/formatNodeTitle';
import { maskLoopItems } from '../../domain/run/masking/loopItems';
import {
  listGroupsAround,
  listStepsBefore,
  type TracedValues,
} from '../../domain/run/runTrace';
import { sortNearestFirst } from '../../storage/runFiles/listNearestFiles';
import { trimAfterCut, trimBeforeCut } from '../masking/cutEdges';
import type { TextMask } from '../masking/maskValues';
import type { AttemptSnapshot } from '../read/AttemptReader';
import { isStartGate } from '../../domain/run/start/startGateId';

export type GateContext = NonNullable<GateDossier['context']>;
export type GateValues = Pick<
  GateContext,
  'inputs' | 'groups' | 'parameters' | 'outputs' | 'problem'
>;

export const MAX_GATE_STEPS = 100;

/** The masked values that led to a gate. With `covered`, only those in its evidence, which has fewer for older gates. */
export function showGateValues(
  { view, files }: AttemptSnapshot,
  nodeId: string,
  mask: TextMask,
  covered?: Evidence['values'],
): GateValues {
  const trace = files?.trace;
  const gate = trace?.steps.find(({ id }) => id === nodeId);
  if (!trace || !gate)
    return {
      inputs: [],
      parameters: [],
      outputs: [],
      problem: trace
        ? "The values can't be shown, because the gate's step can't be read from the run."
        : "The values can't be shown, because History doesn't have them.",
    };
  const show = (values: TracedValues | undefined) =>
    (values?.items ?? []).map(item => ({
      name: item.name,
      value: showValue(item, mask),
      ...(item.source && { source: mask(item.source) }),
    }));
  const steps = listStepsBefore(trace, nodeId)
    .map(step => ({ ...step, nodeId: step.id }))
    .filter(({ outputs, result }) => outputs ?? result)
    .filter(({ id }) => !covered || id in covered.steps);
  const groups =
    covered && !covered.groups ? [] : listGroupsAround(trace, nodeId);
  return {
    inputs: isStartGate(nodeId) ? [] : show(gate.inputs),
    ...(groups.length > 0 && {
      groups: groups.map(group => ({
        nodeId: group.nodeId,
        step: maskLoopItems(group.name, mask),
        parameters: show(group.inputs),
      })),
    }),
    parameters: show(isStartGate(nodeId) ? gate.inputs : trace.parameters),
    outputs: sortNearestFirst(steps, trace, nodeId)
      .slice(0, MAX_GATE_STEPS)
      .map(step => ({
        nodeId: step.id,
        step: maskLoopItems(
          formatNodeTitle(view.workflowName ?? '', step.name) ??
            step.displayName,
          mask,
        ),
        parameters: [...show(step.outputs), ...show(step.result)],
      })),
    ...(steps.length > MAX_GATE_STEPS && {
      problem: `Only the outputs of the nearest ${MAX_GATE_STEPS} of ${steps.length} steps are shown.`,
    }),
  };
}

/** The masked inputs of the gates that a retry's start gate stands for, and of the groups around them, the latest first. */
export function showPassedGateInputs(
  attempt: AttemptSnapshot,
  nodeId: string,
  mask: TextMask,
): NonNullable<GateValues['groups']> {
  const passed = attempt.listPassedGates?.(nodeId) ?? [];
  const groups = passed
    .slice(-MAX_GATE_STEPS)
    .reverse()
    .flatMap(id => {
      const { inputs, groups: around = [] } = showGateValues(attempt, id, mask);
      const step = maskLoopItems(getGateTitle(attempt, id), mask);
      return [{ nodeId: id, step, parameters: inputs }, ...around];
    })
    .filter(({ parameters }) => parameters.length > 0);
  return [...new Map(groups.map(group => [group.nodeId, group])).values()];
}

export function getGateTitle(
  { view, files }: AttemptSnapshot,
  nodeId: string,
): string {
  const { name = '', displayName = nodeId } =
    files?.trace?.steps.find(({ id }) => id === nodeId) ?? {};
  return formatNodeTitle(view.workflowName ?? '', name) ?? displayName;
}

export function showValue(
  { name, value, end = '', fullLength }: TracedValues['items'][number],
  mask: TextMask,
): string | undefined {
  if (!value || !fullLength) return value && mask(value, name);
  return [
    trimBeforeCut(mask(value, name)),
    `[Cut here. The whole value has ${fullLength} characters.]`,
    trimAfterCut(mask(end, name)),
  ]
    .filter(Boolean)
    .join('\n');
}
