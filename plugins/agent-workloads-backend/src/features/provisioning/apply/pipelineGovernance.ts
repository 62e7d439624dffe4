import { isDeepStrictEqual } from 'node:util';
import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listTemplateTasks } from '../../../core/domain/argo/templates/calls';
import { listTaskDependencies } from '../../../core/domain/argo/templates/depends';
import { findReachable } from '../../../core/domain/findReachable';
import { isRecord } from '../../../core/domain/isRecord';
import { listStepsAfterGate } from '../../../core/domain/pipeline/lint/parts';
import {
  readPipeline,
  type Pipeline,
  type PipelineTask,
  type PipelineTemplate,
} from '../../../core/domain/pipeline/lint/shape';

/** Only people read these. Argo's `display-name` isn't among them, because policies know a step by that name. */
const COSMETIC_ANNOTATIONS: readonly string[] = [
  ANNOTATIONS.title,
  ANNOTATIONS.description,
  'workflows.argoproj.io/title',
  'workflows.argoproj.io/description',
];

/**
 * Names the changed parts of a pipeline that affect decisions: its floor, its gates, and which tasks wait for them.
 * Ignores what the tasks do, and new tasks. Also ignores wording and formatting: a form writes the whole pipeline again
 * from today's skeleton, and that must not lock out the author of an older one.
 */
export function listGovernanceChanges(
  before: unknown,
  after: unknown,
): string[] {
  const previous = readPipeline(before);
  const current = readPipeline(after);
  if ('problems' in previous || 'problems' in current)
    return ['an unreadable pipeline'];
  const currentParts = extractGovernedParts(current.pipeline);
  return [...extractGovernedParts(previous.pipeline)]
    .filter(
      ([what, value]) => !isDeepStrictEqual(currentParts.get(what), value),
    )
    .map(([what]) => what);
}

function extractGovernedParts({
  metadata,
  spec,
}: Pipeline): Map<string, unknown> {
  const { annotations = {} } = metadata;
  const parts = new Map<string, unknown>([
    ['its approval floor', parseTerms(annotations[ANNOTATIONS.approvalFloor])],
    [
      'its approval defaults',
      parseTerms(annotations[ANNOTATIONS.approvalDefaults]),
    ],
  ]);
  const templates = spec.templates ?? [];
  const leadsToGate = createGateFinder(templates);
  for (const template of templates) {
    if (template.suspend)
      parts.set(`the gate ${template.name}`, omitCosmetics(template));
    for (const task of listGatedTasks(template, leadsToGate))
      parts.set(`the task ${task.name} of ${template.name}`, task);
  }
  if (parts.size > 2) {
    parts.set('its entrypoint', spec.entrypoint);
    parts.set(
      'the default duration of its gates',
      spec.templateDefaults?.suspend?.duration,
    );
  }
  return parts;
}

function parseTerms(text = '{}'): { terms: unknown } | { unreadable: string } {
  try {
    return { terms: JSON.parse(text) };
  } catch {
    return { unreadable: text };
  }
}

function omitCosmetics(gate: PipelineTemplate): PipelineTemplate {
  const { metadata = {} } = gate;
  return {
    ...gate,
    annotations: omitCosmeticAnnotations(gate.annotations),
    metadata: isRecord(metadata)
      ? {
          ...metadata,
          annotations: omitCosmeticAnnotations(metadata.annotations),
        }
      : metadata,
  };
}

function omitCosmeticAnnotations(annotations: unknown = {}): unknown {
  if (!isRecord(annotations)) return annotations;
  return Object.fromEntries(
    Object.entries(annotations).filter(
      ([key]) => !COSMETIC_ANNOTATIONS.includes(key),
    ),
  );
}

type LeadsToGate = (task: PipelineTask) => boolean;

/** A reference to another WorkflowTemplate may lead to a gate. */
function createGateFinder(templates: readonly PipelineTemplate[]): LeadsToGate {
  const callers = new Map<string, string[]>();
  const gates: string[] = [];
  for (const template of templates) {
    if (template.suspend) gates.push(template.name);
    for (const { task } of listTemplateTasks(template)) {
      if (task.templateRef) gates.push(template.name);
      appendToKey(callers, task.template ?? '', template.name);
    }
  }
  const holders = findReachable(gates, name => callers.get(name) ?? []);
  return ({ template = '', templateRef }) =>
    templateRef !== undefined || holders.has(template);
}

/** The tasks of a template that lead to a gate or wait for one, without their arguments. */
function listGatedTasks(
  template: PipelineTemplate,
  leadsToGate: LeadsToGate,
): Array<Partial<PipelineTask>> {
  const tasks = listTemplateTasks(template).map(({ task }) => task);
  const gates = tasks.filter(leadsToGate);
  const waiting = template.dag
    ? findTasksAfterGates(tasks, gates)
    : listStepsAfterGate(template.steps ?? [], leadsToGate);
  return [
    // Tasks before the first gate may change.
    ...gates
      .filter(task => !waiting.has(task))
      .map(({ depends: _, dependencies: __, ...task }) => task),
    ...waiting,
  ].map(({ arguments: _, ...task }) => task);
}

function findTasksAfterGates(
  tasks: readonly PipelineTask[],
  gates: readonly PipelineTask[],
): Set<PipelineTask> {
  const names = new Set(tasks.map(({ name }) => name));
  const followers = new Map<string, string[]>();
  for (const task of tasks)
    for (const before of listTaskDependencies(task, names))
      appendToKey(followers, before, task.name);
  const next = (name: string) => followers.get(name) ?? [];
  const waiting = findReachable(
    gates.flatMap(({ name }) => next(name)),
    next,
  );
  return new Set(tasks.filter(({ name }) => waiting.has(name)));
}

function appendToKey(
  lists: Map<string, string[]>,
  key: string,
  value: string,
): void {
  const list = lists.get(key);
  if (list) list.push(value);
  else lists.set(key, [value]);
}
