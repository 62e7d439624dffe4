import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findReachable } from '../../findReachable';
import { listTaskDependencies } from '../../argo/templates/depends';
import { listTemplateTasks } from '../../argo/templates/calls';
import {
  readCheckedPatch,
  type TemplateCall,
  type Pipeline,
  type PipelineContainer,
  type PipelineTask,
  type PipelineTemplate,
} from './shape';

/** A template and its field path. */
export interface IndexedTemplate {
  template: PipelineTemplate;
  path: string;
}

export function listIndexedTemplates({ spec }: Pipeline): IndexedTemplate[] {
  return (spec.templates ?? []).map((template, index) => ({
    template,
    path: `spec.templates[${index}]`,
  }));
}

/** Containers of a template's pod, with their fields. */
export function listContainers({
  template,
  path,
}: IndexedTemplate): Array<{ container: PipelineContainer; path: string }> {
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
    ...list(
      readCheckedPatch(template.podSpecPatch)?.initContainers,
      'podSpecPatch.initContainers',
    ).filter(({ container }) => container.name !== 'init'),
  ];
}

/** What the hooks and the exit handler of a task or pipeline run, with their fields. */
export function listHooks(
  holder: Pick<PipelineTask, 'hooks' | 'onExit'>,
  path: string,
): Array<{ call: TemplateCall; path: string }> {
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
export function listAllHooks(
  pipeline: Pipeline,
): Array<{ call: TemplateCall; path: string }> {
  return [
    ...listHooks({ hooks: pipeline.spec.hooks }, 'spec'),
    ...listIndexedTemplates(pipeline).flatMap(({ template, path }) =>
      listTemplateTasks(template).flatMap(({ task, field }) =>
        listHooks(task, `${path}.${field}`),
      ),
    ),
  ];
}

/** The steps in the rows after the first gate. */
export function listStepsAfterGate(
  rows: readonly PipelineTask[][],
  isGate: (step: PipelineTask) => boolean,
): Set<PipelineTask> {
  const first = rows.findIndex(row => row.some(isGate));
  return new Set(first < 0 ? [] : rows.slice(first + 1).flat());
}

/** For each task of a DAG, all tasks that end before it starts. */
export function mapUpstreamTasks(
  tasks: ReadonlyArray<Pick<PipelineTask, 'name' | 'depends' | 'dependencies'>>,
): Map<string, ReadonlySet<string>> {
  const names = new Set(tasks.map(({ name }) => name));
  const before = new Map(
    tasks.map(task => [task.name, listTaskDependencies(task, names)]),
  );
  const waitsFor = (name: string) => before.get(name) ?? [];
  return new Map(
    tasks.map(({ name }) => [name, findReachable(waitsFor(name), waitsFor)]),
  );
}

/** True if the author declares that no step executes the approved actions. */
export function endsAtGate({ metadata }: Pipeline): boolean {
  return metadata.annotations?.[ANNOTATIONS.endsAtGate] === 'true';
}

/** True for the path of a field inside a `podSpecPatch`. */
export const isInPatch = (path: string): boolean =>
  path.includes('.podSpecPatch.');
