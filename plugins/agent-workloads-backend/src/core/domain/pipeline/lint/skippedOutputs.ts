import { parseDepends } from '../../argo/templates/depends';
import { isLoop, listTemplateTasks } from '../../argo/templates/calls';
import { warning, type LintFinding } from './finding';
import { mapUpstreamTasks, listIndexedTemplates } from './parts';
import type { TemplateResolver } from './references';
import type { Pipeline, PipelineTask, PipelineTemplate } from './shape';

/** An argument that is an output of another task. */
const OUTPUT_REFERENCE_PATTERN =
  /^\{\{\s*(?:tasks|steps)\.([\w-]+)\.outputs\.(?:parameters|artifacts)\.([\w.-]+)\s*\}\}$/;

/** Input parameters with one of these fields need no argument. For an artifact, the argument itself must be optional. */
const DEFAULT_VALUE_FIELDS = ['value', 'default', 'valueFrom'];

/**
 * Finds tasks that need an output of a task that a condition can skip. Argo then ends the run. Reports only what is
 * certain: a condition or an expression of the later task may know better.
 */
export function checkSkippedOutputs(
  pipeline: Pipeline,
  resolveTemplate: TemplateResolver,
): LintFinding[] {
  return listIndexedTemplates(pipeline).flatMap(({ template, path }) => {
    const tasks = listTemplateTasks(template);
    const canRunWithout = createSkipPredicate(template);
    return tasks.flatMap(({ task, field }) =>
      (['parameters', 'artifacts'] as const).flatMap(kind =>
        (task.arguments?.[kind] ?? []).flatMap((argument, index) => {
          const text = String(argument.value ?? argument.from);
          const [, name = '', output] =
            OUTPUT_REFERENCE_PATTERN.exec(text) ?? [];
          const source = tasks.find(other => other.task.name === name)?.task;
          if (!source?.when || isLoop(source) || argument.optional) return [];
          const [producer, consumer] = [
            resolveTemplate(source),
            resolveTemplate(task),
          ];
          if (typeof producer !== 'object' || typeof consumer !== 'object')
            return [];
          const hasValue =
            producer.outputs?.parameters?.some(
              other =>
                other.name === output && other.valueFrom?.default !== undefined,
            ) ||
            consumer.inputs?.[kind]?.some(
              input =>
                input.name === argument.name &&
                DEFAULT_VALUE_FIELDS.some(key => input[key] !== undefined),
            );
          return hasValue || !canRunWithout(task, name)
            ? []
            : warning(
                'skipped-output',
                `${path}.${field}.arguments.${kind}[${index}]`,
                `If the condition of ${name} is false, ${text} has no value and the run fails. Give ${
                  task.name
                } the same condition, or ${
                  kind === 'parameters'
                    ? 'the output a valueFrom.default'
                    : 'the argument and the input optional: true'
                }`,
              );
        }),
      ),
    );
  });
}

/** Tells if a task can run although an earlier one was skipped. */
function createSkipPredicate({ dag }: PipelineTemplate) {
  const before = mapUpstreamTasks(dag?.tasks ?? []);
  return (task: PipelineTask, skipped: string): boolean => {
    const earlier = before.get(task.name);
    const between = (dag?.tasks ?? []).filter(
      ({ name }) => earlier?.has(name) && before.get(name)?.has(skipped),
    );
    return [task, ...between].every(({ when, depends = '' }) => {
      const waits = parseDepends(depends).waits.filter(
        ({ name }) => name === skipped,
      );
      const acceptsSkip =
        !depends.includes('!') &&
        waits.some(({ result }) => result === 'Skipped');
      return (
        when === undefined &&
        (acceptsSkip ||
          waits.every(({ result, required }) => required && !result))
      );
    });
  };
}
