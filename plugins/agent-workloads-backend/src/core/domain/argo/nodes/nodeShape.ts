import type { ArgoNode } from '../types';
import { isRecord } from '../../isRecord';
import { toDictionary } from '../../toDictionary';

const isAbsent = (value: unknown) => value === undefined || value === null;
const isTime = (value: unknown) =>
  typeof value === 'string' && /^\d{4}-\d\d-\d\dT/.test(value);
const isNamedList = (value: unknown) =>
  Array.isArray(value) &&
  value.every(item => isRecord(item) && typeof item.name === 'string');

/** Checks only the fields that the backend reads. Argo writes null for times that it does not know yet. */
function isNode(node: unknown): boolean {
  if (!isRecord(node)) return false;
  const { startedAt, finishedAt, children, outputs } = node;
  return (
    ['id', 'name', 'type'].every(key => typeof node[key] === 'string') &&
    [startedAt, finishedAt].every(time => isAbsent(time) || isTime(time)) &&
    (isAbsent(children) || Array.isArray(children)) &&
    (isAbsent(outputs) ||
      (isRecord(outputs) &&
        [outputs.parameters, outputs.artifacts].every(
          list => isAbsent(list) || isNamedList(list),
        )))
  );
}

/**
 * Drops invalid nodes. Many clients write Workflows, and one invalid entry must not hide the others.
 */
export function filterValidNodes(nodes: unknown): Record<string, ArgoNode> {
  const valid = Object.entries(nodes ?? {}).filter(([, node]) => isNode(node));
  return toDictionary(valid);
}
