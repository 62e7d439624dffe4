import { findReachable } from '../findReachable';
import { listTaskDependencies } from '../argo/templates/depends';
import {
  allowsRetries,
  getRetryStrategy,
  retriesRejection,
} from '../argo/templates/retryStrategy';
import { listCalls, listHookCalls } from '../argo/templates/calls';
import type { ArgoTask, ArgoTemplate, Workflow } from '../argo/types';

/** What a default `retryStrategy` does to a run. */
export interface InheritedRetries {
  retriesRejection: boolean;
  /** The steps and groups that start after a gate, and have no strategy of their own. */
  actingTemplates: string[];
}

/** Only a run that has started shows the defaults of Argo's controller. Undefined if they retry nothing. */
export function readInheritedRetries({
  status,
}: Workflow): InheritedRetries | undefined {
  const spec = status?.storedWorkflowTemplateSpec;
  if (!spec || !allowsRetries(getRetryStrategy({}, spec))) return undefined;
  const templates = new Map(Object.entries(status?.storedTemplates ?? {}));
  for (const own of spec.templates ?? []) templates.set(own.name, own);
  // A template that can't be read has not opted out.
  const get = (key: string): ArgoTemplate =>
    templates.get(key) ?? { name: key };
  const listCallees = (key: string) =>
    listCalls(get(key)).map(({ task }) => toKey(task, key));
  const roots = [
    spec.entrypoint,
    spec.onExit,
    ...listHookCalls(spec, '', '').map(({ task }) => task.template),
  ].flatMap(name => name ?? []);
  const reached = [...findReachable(roots, listCallees)];
  const withGate = findReachable(
    reached.filter(key => get(key).suspend),
    reverseEdges(reached, listCallees),
  );
  const afterGate = [...withGate].flatMap(key =>
    listCallsAfterGate(get(key), task => withGate.has(toKey(task, key))).map(
      task => toKey(task, key),
    ),
  );
  return {
    retriesRejection: [...withGate].some(key =>
      retriesRejection(get(key), spec),
    ),
    actingTemplates: [...findReachable(afterGate, listCallees)]
      .map(get)
      .filter(({ suspend, retryStrategy }) => !suspend && !retryStrategy)
      .map(({ name }) => name)
      .sort(),
  };
}

/** The name of one of the pipeline's templates, or the key of another in `storedTemplates`. */
function toKey(
  { template, templateRef: ref }: ArgoTask,
  caller: string,
): string {
  if (!ref) return `${caller.slice(0, caller.lastIndexOf('/') + 1)}${template}`;
  const scope = ref.clusterScope ? 'cluster' : 'namespaced';
  return `${scope}/${ref.name}/${ref.template}`;
}

function listCallsAfterGate(
  { dag, steps = [] }: ArgoTemplate,
  hasGate: (task: ArgoTask) => boolean,
): ArgoTask[] {
  const gates = (dag?.tasks ?? steps.flat()).filter(hasGate);
  if (gates.length === 0) return [];
  const first = steps.findIndex(row => row.some(hasGate));
  const later = dag
    ? listDependents(dag.tasks, gates)
    : steps.slice(first + 1).flat();
  const hooks = [...gates, ...later].flatMap(task =>
    listHookCalls(task, task.name, ''),
  );
  return [...later, ...hooks.map(({ task }) => task)];
}

function listDependents(tasks: ArgoTask[], gates: ArgoTask[]): ArgoTask[] {
  const names = new Set(tasks.map(({ name }) => name));
  const waits = new Map(
    tasks.map(task => [task.name, listTaskDependencies(task, names)]),
  );
  const next = reverseEdges(names, name => waits.get(name) ?? []);
  const found = findReachable(
    gates.flatMap(({ name }) => next(name)),
    next,
  );
  return tasks.filter(({ name }) => found.has(name));
}

function reverseEdges(
  sources: Iterable<string>,
  listTargets: (source: string) => string[],
): (target: string) => string[] {
  const reversed = new Map<string, string[]>();
  for (const source of sources)
    for (const target of listTargets(source)) {
      const known = reversed.get(target) ?? [];
      known.push(source);
      reversed.set(target, known);
    }
  return target => reversed.get(target) ?? [];
}
