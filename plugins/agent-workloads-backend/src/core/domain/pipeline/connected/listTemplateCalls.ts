import type { Connection } from './Connection';
import { isGateStep } from './isGateStep';
import type {
  ArgoTask,
  ArgoTemplate,
  WorkflowTemplate,
} from '../../argo/types';
import {
  type TemplateLookup,
  createManifestSource,
  resolveTemplate,
} from '../../argo/templates/resolveTemplate';
import { listCalls, listHookCalls } from '../../argo/templates/calls';

/** A place where a template is run: the entrypoint, a task or a hook. */
export interface ReachableCall {
  task: ArgoTask;
  /** Undefined for the entrypoint and the handlers of the whole run. */
  caller?: ArgoTemplate;
  /** Undefined if the template is chosen at run time, or can't be found. */
  callee?: ArgoTemplate;
  isGate: boolean;
}

/**
 * Lists the calls that a run of a connected namespace may reach. Unlike `walkPipeline`, it refuses nothing, and reads
 * each template once however often it is called, so it needs no limit on tasks.
 */
export function listTemplateCalls(
  connection: Connection,
  pipeline: WorkflowTemplate,
  lookup: TemplateLookup,
): ReachableCall[] {
  const { spec, metadata } = pipeline;
  const calls: ReachableCall[] = [];
  const owners = new Map<ArgoTemplate, WorkflowTemplate>();
  const source = createManifestSource(lookup);
  const add = (
    task: ArgoTask,
    from: WorkflowTemplate,
    caller?: ArgoTemplate,
  ) => {
    const found = resolveTemplate(task, from, source);
    const callee =
      found && task.inline
        ? { ...found.template, name: task.name }
        : found?.template;
    const isGate =
      callee !== undefined &&
      Boolean(callee.suspend) &&
      isGateStep(connection, {
        pipeline: metadata.name,
        step: task.name,
        template: callee,
      });
    calls.push({ task, caller, callee, isGate });
    if (callee && found) owners.set(callee, found.owner);
  };
  for (const name of [spec.entrypoint, spec.onExit])
    if (name) add({ name, template: name }, pipeline);
  for (const { task } of listHookCalls(spec, '', '')) add(task, pipeline);
  // A Map's iterator also visits the keys that are added meanwhile.
  for (const [caller, owner] of owners)
    for (const { task } of listCalls(caller)) add(task, owner, caller);
  return calls;
}

/** The calls of gates, and of the groups around them. */
export function listCallsWithGate(
  calls: readonly ReachableCall[],
): ReachableCall[] {
  const byCallee = new Map<ArgoTemplate, ReachableCall[]>();
  for (const call of calls) {
    if (!call.callee) continue;
    const known = byCallee.get(call.callee) ?? [];
    known.push(call);
    byCallee.set(call.callee, known);
  }
  const groups = new Set(
    calls.flatMap(({ isGate, caller }) => (isGate && caller ? caller : [])),
  );
  for (const group of groups)
    for (const { caller } of byCallee.get(group) ?? [])
      if (caller) groups.add(caller);
  return calls.filter(
    ({ isGate, callee }) => isGate || (callee && groups.has(callee)),
  );
}
