import type { ArgoTask, ArgoTemplate } from '../types';

/** A run looks up each of its steps, and a generated one has a template for each. Cached Workflows are immutable. */
const templateIndexes = new WeakMap<object, Map<unknown, { index: number }>>();
const taskIndexes = new WeakMap<object, Map<unknown, ArgoTask>>();

export function findTemplateByName<T extends { name: string }>(
  templates: readonly T[] | undefined,
  name: string | undefined,
): T | undefined {
  if (!templates) return undefined;
  const positions =
    templateIndexes.get(templates) ??
    indexByName(templates.map((each, index) => ({ name: each.name, index })));
  templateIndexes.set(templates, positions);
  return templates[positions.get(name)?.index ?? -1];
}

export function findTaskByName(
  group: ArgoTemplate | undefined,
  name: string | undefined,
): ArgoTask | undefined {
  const source = group?.dag?.tasks ?? group?.steps;
  if (!source) return undefined;
  const index = taskIndexes.get(source) ?? indexByName(source.flat());
  taskIndexes.set(source, index);
  return index.get(name);
}

/** Of two with the same name, the first counts. */
function indexByName<T extends { name: string }>(
  items: readonly T[],
): Map<unknown, T> {
  return new Map([...items].reverse().map(item => [item.name, item]));
}
