import { findReachable } from '../findReachable';
import { listTaskDependencies } from '../argo/templates/depends';
import {
  allowsRetries,
  getRetryStrategy,
  retriesRejection,
} from '../argo/templates/retryStrategy';
import { listCalls, listHookCalls } from '../argo/templates/calls';
import type { ArgoTask, ArgoTemplate, Workflow } from '../argo/types';
import {
  createRunSource,
  LOCAL_SCOPE,
  resolveTemplate,
  type TemplateChoice,
} from '../argo/templates/resolveTemplate';

/** What a default `retryStrategy` does to a run. */
export interface InheritedRetries {
  retriesRejection: boolean;
  /** The steps and groups that start after a gate, and have no strategy of their own. */
  actingTemplates: string[];
}

/** Only a run that has started shows the defaults of Argo's controller. Undefined if they retry nothing. */
export function readInheritedRetries(
  workflow: Workflow,
): InheritedRetries | undefined {
  const spec = workflow.status?.storedWorkflowTemplateSpec;
  if (!spec || !allowsRetries(getRetryStrategy({}, spec))) return undefined;
  const resolve = createCalleeResolver(workflow);
  const listCallees = (caller: ArgoTemplate) =>
    listCalls(caller).map(({ task }) => resolve(task, caller));
  const roots = [
    spec.entrypoint,
    spec.onExit,
    ...listHookCalls(spec, '', '').map(({ task }) => task.template),
  ].flatMap(template => (template ? resolve({ template }) : []));
  const reached = [...findReachable(roots, listCallees)];
  const withGate = findReachable(
    reached.filter(({ suspend }) => suspend),
    reverseEdges(reached, listCallees),
  );
  const afterGate = [...withGate].flatMap(group =>
    listCallsAfterGate(group, task => withGate.has(resolve(task, group))).map(
      task => resolve(task, group),
    ),
  );
  const acting = [...findReachable(afterGate, listCallees)].filter(
    ({ suspend, retryStrategy }) => !suspend && !retryStrategy,
  );
  return {
    retriesRejection: [...withGate].some(each => retriesRejection(each, spec)),
    actingTemplates: [...new Set(acting.map(({ name }) => name))].sort(),
  };
}

function createCalleeResolver(
  workflow: Workflow,
): (call: TemplateChoice, caller?: ArgoTemplate) => ArgoTemplate {
  const source = createRunSource(workflow);
  const scopes = new Map<ArgoTemplate | undefined, string>();
  return (call, caller) => {
    const { templateRef: ref, template = '' } = call;
    const found = resolveTemplate(
      call,
      scopes.get(caller) ?? LOCAL_SCOPE,
      source,
    );
    // A template that can't be read has not opted out.
    if (!found) return { name: ref ? `${ref.name}/${ref.template}` : template };
    scopes.set(found.template, found.owner);
    return found.template;
  };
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

function reverseEdges<T>(
  sources: Iterable<T>,
  listTargets: (source: T) => T[],
): (target: T) => T[] {
  const reversed = new Map<T, T[]>();
  for (const source of sources)
    for (const target of listTargets(source)) {
      const known = reversed.get(target) ?? [];
      known.push(source);
      reversed.set(target, known);
    }
  return target => reversed.get(target) ?? [];
}
