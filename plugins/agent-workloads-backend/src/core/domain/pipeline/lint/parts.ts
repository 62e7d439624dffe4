import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { reached } from '../../reached';
import { dependenciesOf } from '../depends';
import { tasksOf } from '../walkPipeline';
import type {
  Call,
  Pipeline,
  PipelineContainer,
  PipelineTask,
  PipelineTemplate,
} from './shape';

/** A template and its field. */
export interface Placed {
  template: PipelineTemplate;
  path: string;
}

export function templatesOf({ spec }: Pipeline): Placed[] {
  return (spec.templates ?? []).map((template, index) => ({
    template,
    path: `spec.templates[${index}]`,
  }));
}

/** Containers of a template's pod, with their fields. */
export function containersOf({
  template,
  path,
}: Placed): Array<{ container: PipelineContainer; path: string }> {
  const list = (containers: PipelineContainer[] | undefined, field: string) =>
    (containers ?? []).map((container, index) => ({
      container,
      path: `${path}.${field}[${index}]`,
    }));
  return [
    ...(template.container
      ? [{ container: template.container, path: `${path}.container` }]
      : []),
    ...(template.script
      ? [{ container: template.script, path: `${path}.script` }]
      : []),
    ...list(template.containerSet?.containers, 'containerSet.containers'),
    ...list(template.initContainers, 'initContainers'),
    ...list(template.sidecars, 'sidecars'),
  ];
}

/** What the hooks and the exit handler of a task or pipeline run, with their fields. */
export function hooksOf(
  holder: Pick<PipelineTask, 'hooks' | 'onExit'>,
  path: string,
): Array<{ call: Call; path: string }> {
  return [
    ...(holder.onExit === undefined
      ? []
      : [{ call: { template: holder.onExit }, path: `${path}.onExit` }]),
    ...Object.entries(holder.hooks ?? {}).map(([name, call]) => ({
      call,
      path: `${path}.hooks.${name}`,
    })),
  ];
}

/** All hooks and exit handlers of a pipeline and its tasks, with their fields. */
export function allHooks(
  pipeline: Pipeline,
): Array<{ call: Call; path: string }> {
  return [
    ...hooksOf({ hooks: pipeline.spec.hooks }, 'spec'),
    ...templatesOf(pipeline).flatMap(({ template, path }) =>
      tasksOf(template).flatMap(({ task, field }) =>
        hooksOf(task, `${path}.${field}`),
      ),
    ),
  ];
}

/** The steps in the rows after the first gate. */
export function stepsAfterGate(
  rows: readonly PipelineTask[][],
  isGate: (step: PipelineTask) => boolean,
): Set<PipelineTask> {
  const first = rows.findIndex(row => row.some(isGate));
  return new Set(first < 0 ? [] : rows.slice(first + 1).flat());
}

/** For each task of a DAG, all tasks that end before it starts. */
export function tasksBefore(
  tasks: ReadonlyArray<Pick<PipelineTask, 'name' | 'depends' | 'dependencies'>>,
): Map<string, ReadonlySet<string>> {
  const names = new Set(tasks.map(({ name }) => name));
  const before = new Map(
    tasks.map(task => [task.name, dependenciesOf(task, names)]),
  );
  const waitsFor = (name: string) => before.get(name) ?? [];
  return new Map(
    tasks.map(({ name }) => [name, reached(waitsFor(name), waitsFor)]),
  );
}

/** True if the author says that no step does what is approved. */
export function endsAtGate({ metadata }: Pipeline): boolean {
  return metadata.annotations?.[ANNOTATIONS.endsAtGate] === 'true';
}
