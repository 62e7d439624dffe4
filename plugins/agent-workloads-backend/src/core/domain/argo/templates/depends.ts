import type { ArgoTask } from '../types';

/** A task in a `depends` expression, and the result that it must have. */
export interface TaskDependency {
  name: string;
  result?: string;
  /** True if the expression can't be true without this result. False if that is not certain. */
  required: boolean;
}

const TOKEN = /&&|\|\||[!()]|[A-Za-z0-9_-]+(?:\.[A-Za-z]+)?|[^\s]/g;
const TASK_NAME_PATTERN = /^[A-Za-z0-9_-]/;

/**
 * Reads a `depends` expression: tasks joined by `&&`, `||`, `!` and parentheses. `problem` is the first reason why Argo
 * can't read it. `waits` has all tasks even then, so that nobody can hide a dependency behind a mistake.
 */
export function parseDepends(text: string): {
  waits: TaskDependency[];
  problem?: string;
} {
  const waits: TaskDependency[] = [];
  let problem: string | undefined;
  let depth = 0;
  let wantsTask = true;
  let isNegated = false;
  let hasChoice = false;
  for (const [token] of text.matchAll(TOKEN)) {
    const isTask = TASK_NAME_PATTERN.test(token);
    const opens = token === '!' || token === '(';
    const joins = token === '&&' || token === '||' || token === ')';
    if (token === '(') depth += 1;
    if (token === ')') depth -= 1;
    if (isTask) {
      const [name = '', result] = token.split('.');
      waits.push({
        name,
        ...(result !== undefined && { result }),
        required: depth === 0 && !isNegated,
      });
    }
    if (token === '||' && depth === 0) hasChoice = true;
    if (!isTask && !opens && !joins)
      problem ??= `"${token}" is not a task or an operator`;
    else if (wantsTask === joins)
      problem ??= `"${token}" is in the wrong place`;
    else if (depth < 0)
      problem ??= 'a closing parenthesis has no opening parenthesis';
    isNegated = token === '!';
    wantsTask = opens || token === '&&' || token === '||';
  }
  if (wantsTask) problem ??= 'a task is missing at the end';
  if (depth > 0)
    problem ??= 'an opening parenthesis has no closing parenthesis';
  if (hasChoice || problem !== undefined)
    for (const wait of waits) wait.required = false;
  return { waits, ...(problem !== undefined && { problem }) };
}

/** Names of the tasks that a task waits for. */
export function listTaskDependencies(
  task: Pick<ArgoTask, 'depends' | 'dependencies'>,
  known: ReadonlySet<string>,
): string[] {
  const names = task.dependencies?.length
    ? task.dependencies
    : parseDepends(task.depends ?? '').waits.map(({ name }) => name);
  return [...new Set(names)].filter(name => known.has(name));
}
