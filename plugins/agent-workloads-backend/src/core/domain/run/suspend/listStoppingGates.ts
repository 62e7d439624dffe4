import type { Connection } from '../../pipeline/connected/Connection';
import {
  listCallsWithGate,
  listTemplateCalls,
  type ReachableCall,
} from '../../pipeline/connected/listTemplateCalls';
import type { TemplateLookup } from '../../argo/templates/resolveTemplate';
import type { WorkflowTemplate } from '../../argo/types';
import type { Call } from '../../argo/nodes/locateNode';
import {
  isTooLarge,
  compareDecisions,
  type StopCause,
} from './decideNextSteps';

export interface StoppingGate {
  gate: string;
  /** The steps that would follow the failed gate without the stop. */
  skipped: string[];
  causes: StopCause[];
}

/** The ways to a gate multiply with each level of shared templates. */
const MAX_VISITS = 200;

/** The gates of a template at which Reject will stop the run, although it has steps for a failed gate. */
export function listStoppingGates(
  connection: Connection,
  pipeline: WorkflowTemplate,
  lookup: TemplateLookup,
): StoppingGate[] {
  const all = listCallsWithGate(
    listTemplateCalls(connection, pipeline, lookup),
  );
  let visits = 0;
  const listPaths = (
    { task, caller: group }: ReachableCall,
    inner: Call[],
  ): Call[][] => {
    if (!group) return [inner];
    const isHook = !(group.dag?.tasks ?? group.steps?.flat())?.includes(task);
    const isRecursion = inner.some(call => call.group === group);
    if (isHook || isRecursion || isTooLarge(group) || ++visits > MAX_VISITS)
      return [];
    return all
      .filter(({ callee }) => callee === group)
      .flatMap(outer => listPaths(outer, [...inner, { task, group }]));
  };
  return all.flatMap(call => {
    if (!call.isGate || !call.callee) return [];
    for (const calls of listPaths(call, [])) {
      const { rejected, causes } = compareDecisions(
        pipeline.spec,
        call.callee,
        calls,
      );
      if (rejected.length > 0 && causes.length > 0)
        return {
          gate: call.task.name,
          skipped: rejected.map(({ name }) => name),
          causes,
        };
    }
    return [];
  });
}
