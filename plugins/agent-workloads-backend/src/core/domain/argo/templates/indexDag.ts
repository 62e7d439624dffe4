import type { ArgoTask } from '../types';
import { listTaskDependencies } from './depends';

export interface DagIndex {
  byName: ReadonlyMap<string, ArgoTask>;
  positions: ReadonlyMap<string, number>;
  /** The tasks that a task waits for. */
  listBefore(name: string): string[];
  /** The tasks that wait for it. */
  listDependents(name: string): string[];
}

/** Each suspend step of a DAG asks what follows it. Cached Workflows are immutable. */
const indexes = new WeakMap<readonly ArgoTask[], DagIndex>();

export function indexDag(tasks: readonly ArgoTask[]): DagIndex {
  const cached = indexes.get(tasks);
  if (cached) return cached;
  const byName = new Map(tasks.map(task => [task.name, task]));
  const names = new Set(byName.keys());
  const before = new Map(
    tasks.map(task => [task.name, listTaskDependencies(task, names)]),
  );
  const dependents = new Map([...names].map(name => [name, Array<string>()]));
  for (const [name, others] of before)
    for (const other of others) dependents.get(other)?.push(name);
  const index: DagIndex = {
    byName,
    positions: new Map([...names].map((name, position) => [name, position])),
    listBefore: name => before.get(name) ?? [],
    listDependents: name => dependents.get(name) ?? [],
  };
  indexes.set(tasks, index);
  return index;
}
