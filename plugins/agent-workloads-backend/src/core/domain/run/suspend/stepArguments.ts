import { toText, listValidParameters } from '../../argo/nodes/valueSources';
import { fillIn, type Variables } from '../../argo/next/resolveCondition';
import { isLoop } from '../../argo/templates/calls';
import type { ArgoTask, ArgoTemplate } from '../../argo/types';
import { isRecord } from '../../isRecord';
import { MAX_VALUE_LENGTH } from './groupVariables';

/** The values that a step will receive, by name. Undefined for one that isn't known yet. */
export type Arguments = ReadonlyMap<string, string | undefined>;

/** Stands for a secret. As a tag, it leaves every condition open, so that no comparison reveals the secret. */
export const SECRET = '{{***}}';

/** What a task passes, and the defaults of the template that it calls. */
export function readArguments(
  task: Pick<ArgoTask, 'arguments'>,
  template: ArgoTemplate | undefined,
  variables: Variables,
): Arguments {
  const read = (values: ArgoTask['arguments'], known: Variables) =>
    listValidParameters(values?.parameters).map(
      ({ name, value, default: preset, valueFrom }) =>
        [
          name,
          valueFrom ? undefined : substitute(value ?? preset, known),
        ] as const,
    );
  // In a default, `inputs` are those of the called template, and not the caller's.
  const inDefaults: Variables = name =>
    name.startsWith('inputs.') ? undefined : variables(name);
  return new Map([
    ...read(template?.inputs, inDefaults),
    ...read(task.arguments, variables),
  ]);
}

/** The variables for each item of a literal loop, or for the one call of another task. Undefined for other loops. */
export function listItemVariables(
  task: ArgoTask,
  outer: Variables,
): Variables[] | undefined {
  const { withItems } = task;
  if (!isLoop(task)) return [outer];
  if (!Array.isArray(withItems) || withItems.length === 0) return undefined;
  return withItems.map(item => name => {
    const [, isItem, key] = /^(item)(?:\.(.+))?$/.exec(name) ?? [];
    if (!isItem) return outer(name);
    const field = key && isRecord(item) ? item[key] : undefined;
    const value = substitute(key ? field : item, outer);
    return value === undefined ? undefined : [value];
  });
}

/** The variables inside a group that gets these arguments. */
export function toInnerVariables(
  inputs: Arguments,
  outer: Variables,
): Variables {
  return name => {
    if (name.startsWith('workflow.')) return outer(name);
    const [, input = ''] = /^inputs\.parameters\.(.+)$/.exec(name) ?? [];
    const value = inputs.get(input);
    return value === undefined ? undefined : [value];
  };
}

function substitute(value: unknown, variables: Variables): string | undefined {
  const text = toText(value);
  const filled = text && fillIn(text, variables);
  if (filled && filled !== text && filled.length > MAX_VALUE_LENGTH)
    return undefined;
  return filled?.replaceAll(SECRET, '').includes('{{') ? undefined : filled;
}
