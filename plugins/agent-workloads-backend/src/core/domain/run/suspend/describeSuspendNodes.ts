import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Connection } from '../../pipeline/connected/Connection';
import {
  isGateStep,
  listSuppliedOutputs,
} from '../../pipeline/connected/isGateStep';
import type { ArgoNode, ArgoTemplate, Workflow } from '../../argo/types';
import { addSeconds, getEffectiveSpec } from '../../argo/effectiveSpec';
import { isRecord } from '../../isRecord';
import { truncate } from '../../text';
import { withoutUndefined } from '../../withoutUndefined';
import {
  parseDurationSeconds,
  resolveDuration,
} from '../../argo/nodes/duration';
import { isInExitHandler, locateNode } from '../../argo/nodes/locateNode';
import { decideNextSteps } from './decideNextSteps';
import { toQuestion } from './questions';
import { isEndedSuspend, toPauseKey, type Pauses } from './trackPauses';
import type { RunKind } from '../runKind';

export type SuspendDetails = NonNullable<NodeView['suspend']>;

interface SuspendContext {
  kind: RunKind;
  connection?: Connection;
  /** The nodes that have a gate record in this attempt. */
  recordedGates?: readonly string[];
  pauses?: Pauses;
}

const DESCRIPTION_ANNOTATION = 'workflows.argoproj.io/description';
const MAX_DESCRIPTION_LENGTH = 4096;

/** Says what each suspend node of a run waits for. Outside a connected namespace, each is a gate without questions. */
export function describeSuspendNodes(
  workflow: Workflow,
  nodes: Readonly<Record<string, ArgoNode>>,
  context: SuspendContext,
): Map<string, SuspendDetails> {
  return new Map(
    Object.values(nodes)
      .filter(({ type }) => type === 'Suspend')
      .map(node => [
        node.id,
        describeSuspendNode(workflow, nodes, node, context),
      ]),
  );
}

function describeSuspendNode(
  workflow: Workflow,
  nodes: Readonly<Record<string, ArgoNode>>,
  node: ArgoNode,
  { kind, connection, recordedGates = [], pauses }: SuspendContext,
): SuspendDetails {
  const spec = getEffectiveSpec(workflow);
  const location = locateNode(workflow, nodes, node);
  const template = location.template ?? {
    name: node.templateName ?? '',
    outputs: node.outputs,
  };
  const duration = resolveDuration(location.template, node, spec);
  const isRecorded = recordedGates.includes(node.id);
  const wasPause =
    isEndedSuspend(node) && pauses?.ended.includes(toPauseKey(node));
  const isGate =
    !kind.usesConnection ||
    // Without its connection, a gate that is already open can't be told from a pause.
    !connection ||
    // A gate from before the connection became read-only must still record how it ends.
    (connection.readOnly === true && isRecorded) ||
    ((isRecorded || !wasPause) &&
      isGateStep(connection, {
        pipeline: workflow.spec.workflowTemplateRef?.name,
        step: location.calls?.[0]?.task.name ?? node.displayName,
        template: { ...template, suspend: { duration } },
      }));
  const supplied =
    !kind.hasProposals && isGate ? listSuppliedOutputs(template) : [];
  const allowRollback = kind.allowsRollback;
  const remaining = isInExitHandler(node)
    ? { ...spec, onExit: undefined, hooks: undefined }
    : spec;
  return withoutUndefined({
    isGate,
    description: findDescription(workflow, template),
    continuesAt: addSeconds(node.startedAt, parseDurationSeconds(duration)),
    questions:
      supplied.length > 0
        ? supplied.map(output => toQuestion(output, node))
        : undefined,
    next: isGate
      ? decideNextSteps(remaining, location, { allowRollback })
      : undefined,
  });
}

function findDescription(
  workflow: Workflow,
  template: ArgoTemplate,
): string | undefined {
  for (const owner of [template, template.metadata, workflow.metadata]) {
    const text =
      isRecord(owner) &&
      isRecord(owner.annotations) &&
      owner.annotations[DESCRIPTION_ANNOTATION];
    if (typeof text === 'string') return truncate(text, MAX_DESCRIPTION_LENGTH);
  }
  return undefined;
}
