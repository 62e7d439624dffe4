import type { ArgoTask, ArgoTemplate } from '../types';

/** A task or a hook, which runs a template. */
export interface Call {
  task: ArgoTask;
  field: string;
  isHook?: boolean;
}

/** The tasks of a template, and their hooks. */
export function listCalls(template: ArgoTemplate): Call[] {
  return listTemplateTasks(template).flatMap(({ task, field }) => [
    { task, field },
    ...listHookCalls(task, `${task.name}.`, `${field}.`),
  ]);
}

/** `onExit` of a task is a hook too. That of a pipeline is the exit handler. */
export function listHookCalls(
  { hooks, onExit }: Pick<ArgoTask, 'hooks' | 'onExit'>,
  owner: string,
  field: string,
): Call[] {
  return [
    ...Object.entries(hooks ?? {}).map(([name, hook]) => ({
      task: { ...hook, name: `${owner}${name}` },
      field: `${field}hooks.${name}`,
      isHook: true,
    })),
    ...(owner && typeof onExit === 'string' && onExit !== ''
      ? [
          {
            task: { template: onExit, name: `${owner}onExit` },
            field: `${field}onExit`,
            isHook: true,
          },
        ]
      : []),
  ];
}

/** The tasks of a template with their fields. */
export function listTemplateTasks<T>(template: {
  dag?: { tasks: T[] };
  steps?: T[][];
}): Array<{ task: T; field: string }> {
  return [
    ...(template.dag?.tasks ?? []).map((task, index) => ({
      task,
      field: `dag.tasks[${index}]`,
    })),
    ...(template.steps ?? []).flatMap((row, outer) =>
      row.map((task, inner) => ({ task, field: `steps[${outer}][${inner}]` })),
    ),
  ];
}

/** True if a parameter or an expression names the task's template. */
export function isChosenAtRunTime({
  template,
  templateRef,
}: ArgoTask): boolean {
  return [template, templateRef?.name, templateRef?.template].some(name =>
    String(name).includes('{{'),
  );
}

export const isLoop = (task: ArgoTask): boolean =>
  ['withItems', 'withParam', 'withSequence'].some(
    key => task[key] !== undefined,
  );

/** True for a `steps` or `dag` template. */
export function isGroupTemplate(template: ArgoTemplate | undefined): boolean {
  return Boolean(template?.dag ?? template?.steps);
}
