import type { ArgoTask, ArgoTemplate } from '../types';
import { listTaskDependencies, parseDepends } from './depends';

/** A problem in the order of a DAG's tasks that Argo refuses. */
export interface OrderProblem {
  rule: 'depends-syntax' | 'unknown-dependency' | 'cycle' | 'duplicate-task';
  /** Field inside the template, e.g. `dag.tasks[2].depends`. */
  field: string;
  message: string;
}

/** Results of a task that `depends` can name. */
const TASK_RESULTS = [
  'Succeeded',
  'Failed',
  'Errored',
  'Skipped',
  'Omitted',
  'Daemoned',
  'AnySucceeded',
  'AllFailed',
];

/** Finds all problems in the order of a DAG's tasks that keep Argo from running them. */
export function checkTaskOrder(template: ArgoTemplate): OrderProblem[] {
  const tasks = template.dag?.tasks ?? [];
  const names = new Set(tasks.map(task => task.name));
  const problems = tasks.flatMap((task, index) =>
    checkTask(task, `dag.tasks[${index}]`, template.name, names),
  );
  const seen = new Set<string>();
  tasks.forEach(({ name }, index) => {
    if (seen.has(name))
      problems.push({
        rule: 'duplicate-task',
        field: `dag.tasks[${index}].name`,
        message: `Template ${template.name} has two tasks with the name ${name}. Rename one of them`,
      });
    seen.add(name);
  });
  const cycle = findCycle(tasks, names);
  if (cycle)
    problems.push({
      rule: 'cycle',
      field: `dag.tasks[${tasks.findIndex(({ name }) => name === cycle[0])}]`,
      message:
        cycle.length === 1
          ? `Task ${cycle[0]} of ${template.name} depends on itself. Remove this dependency`
          : `The tasks of ${template.name} wait for each other: ${[
              ...cycle,
              cycle[0],
            ].join(' → ')}. Remove one of these dependencies`,
    });
  return problems;
}

function checkTask(
  task: ArgoTask,
  field: string,
  owner: string,
  names: ReadonlySet<string>,
): OrderProblem[] {
  const problems: OrderProblem[] = [];
  const add = (rule: OrderProblem['rule'], subfield: string, message: string) =>
    problems.push({ rule, field: `${field}.${subfield}`, message });
  const missing = (subfield: string, name: string) =>
    add(
      'unknown-dependency',
      subfield,
      `Task ${task.name} of ${owner} depends on ${name}, but there is no such task. Correct the name, or add the task`,
    );
  (task.dependencies ?? []).forEach((name, index) => {
    if (!names.has(name)) missing(`dependencies[${index}]`, name);
  });
  if (task.depends === undefined) return problems;
  if (task.dependencies?.length)
    add(
      'depends-syntax',
      'depends',
      `Task ${task.name} of ${owner} has both depends and dependencies. Argo uses only one of them. Remove the other`,
    );
  const { waits, problem } = parseDepends(task.depends);
  if (problem)
    add(
      'depends-syntax',
      'depends',
      `Argo can't read the depends of task ${task.name} of ${owner}: ${problem}`,
    );
  for (const { name, result } of waits) {
    if (!names.has(name)) missing('depends', name);
    else if (result !== undefined && !TASK_RESULTS.includes(result))
      add(
        'depends-syntax',
        'depends',
        `Task ${
          task.name
        } of ${owner} depends on ${name}.${result}, but this result does not exist. Use one of ${TASK_RESULTS.join(
          ', ',
        )}`,
      );
  }
  return problems;
}

/** Finds a dependency cycle among the tasks. Undefined if there is none. */
function findCycle(
  tasks: readonly ArgoTask[],
  names: ReadonlySet<string>,
): string[] | undefined {
  // One iterator per task, so that no dependency is followed twice.
  const before = new Map(
    tasks.map(task => [task.name, listTaskDependencies(task, names).values()]),
  );
  const ended = new Set<string>();
  for (const start of before.keys()) {
    const stack = ended.has(start) ? [] : [start];
    const onStack = new Set(stack);
    for (let last = stack.at(-1); last !== undefined; last = stack.at(-1)) {
      const next = before.get(last)?.next().value;
      if (next === undefined) {
        stack.pop();
        onStack.delete(last);
        ended.add(last);
      } else if (onStack.has(next)) {
        return stack.slice(stack.indexOf(next));
      } else if (!ended.has(next)) {
        stack.push(next);
        onStack.add(next);
      }
    }
  }
  return undefined;
}
