import { listGroupsAround } from '../../domain/run/runTrace';
import { isStartGate } from '../../domain/run/start/startGateId';
import type { AttemptSnapshot } from '../read/AttemptReader';
import type { TextMask } from '../masking/maskValues';
import { MAX_VALUE_LENGTH, MAX_VALUES } from './listRowValues';

export interface GateValue {
  name: string;
  value: string;
}

/**
 * The masked values that tell a gate from others of its run: those of the groups around it, innermost first, and its own
 * inputs. The start gate of a retry has those of the gates that it stands for.
 */
export function listGateValues(
  attempt: AttemptSnapshot,
  nodeId: string,
  mask: TextMask,
): GateValue[] {
  const trace = attempt.files?.trace;
  if (!trace) return [];
  const ids = isStartGate(nodeId)
    ? (attempt.listPassedGates?.(nodeId) ?? []).toReversed()
    : [nodeId];
  const items = ids.flatMap(id => {
    const own = trace.steps.find(step => step.id === id)?.inputs?.items ?? [];
    const { questions = [] } =
      attempt.view.nodes.find(node => node.id === id)?.suspend ?? {};
    return [
      ...listGroupsAround(trace, id).flatMap(({ inputs }) => inputs.items),
      // The input of a question only prefills its answer.
      ...own.filter(({ name }) => questions.every(each => each.id !== name)),
    ];
  });
  return [...Map.groupBy(items, ({ name }) => name).values()]
    .flatMap(([item]) =>
      item?.value && !item.source && item.value.length <= MAX_VALUE_LENGTH
        ? { name: item.name, value: mask(item.value, item.name) }
        : [],
    )
    .slice(0, MAX_VALUES);
}
