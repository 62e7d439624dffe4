import type { Connection } from './Connection';
import { isGateStep } from './isGateStep';
import type { ArgoTemplate, WorkflowTemplate } from '../../argo/types';
import {
  type TemplateLookup,
  createManifestSource,
} from '../../argo/templates/resolveTemplate';
import { walkCalls, type WalkedCall } from '../../argo/templates/walkCalls';

export interface ReachableCall extends WalkedCall {
  isGate: boolean;
}

/** Lists the calls of a connected namespace's template, and marks its gates. Unlike `walkPipeline`, it refuses nothing. */
export function listTemplateCalls(
  connection: Connection,
  pipeline: WorkflowTemplate,
  lookup: TemplateLookup,
): ReachableCall[] {
  return walkCalls(pipeline.spec, {
    root: pipeline,
    source: createManifestSource(lookup),
  }).map(({ task, caller, callee }) => ({
    task,
    caller,
    callee,
    isGate:
      callee !== undefined &&
      Boolean(callee.suspend) &&
      isGateStep(connection, {
        pipeline: pipeline.metadata.name,
        step: task.name,
        template: callee,
      }),
  }));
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
