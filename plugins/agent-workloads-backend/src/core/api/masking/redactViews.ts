import type {
  GateView,
  NodeView,
  RunEvent,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { hasFailed } from '../../domain/argo/nodes/hasFailed';
import {
  recognizeMessage,
  redactName,
  type Disclosure,
} from '../../domain/run/masking/redactText';
import { plain } from '../../domain/run/masking/RunMessage';
import { HIDDEN_TEXT, redactMessage } from './disclosure';
import { mapImages } from './maskValues';

// Each function leaves out of a view what `getDisclosure` doesn't allow.

export function redactGateName<T extends { name: string; title?: string }>(
  gate: T,
  disclosure: Disclosure,
): T {
  return {
    ...gate,
    name: redactName(gate.name, disclosure),
    ...(gate.title && { title: redactName(gate.title, disclosure) }),
  };
}

/** Answers become the outputs of the gate's step, and comments and a policy's reasons can quote values. */
export function redactGate(gate: GateView, disclosure: Disclosure): GateView {
  const { reason, problem, policy, outcome, revision } = gate;
  const redact = (text: string) => redactMessage(plain(text), disclosure);
  const shown = {
    ...redactGateName(gate, disclosure),
    ...(reason && { reason: redact(reason) }),
    ...(problem && { problem: redact(problem) }),
  };
  if (disclosure.values) return shown;
  return {
    ...shown,
    missing: gate.missing.map(redact),
    revision: revision && {
      ...revision,
      changes: revision.changes.map(redact),
    },
    policy: policy && { ...policy, reasons: [], deniedEdit: undefined },
    outcome: outcome && redactDecision(outcome),
    decisions: gate.decisions.map(redactDecision),
  };
}

function redactDecision<T extends { comment?: string }>(decision: T): T {
  const comment = decision.comment && HIDDEN_TEXT;
  return { ...decision, selection: undefined, comment };
}

export function redactNode(node: NodeView, disclosure: Disclosure): NodeView {
  const { suspend, blocked } = node;
  const redact = <T extends Pick<NodeView, 'phase' | 'message'>>(
    step: T,
  ): T => {
    if (!step.message) return step;
    // A step that is tried again shows the message of its last try.
    const mayBeLog = !suspend && (hasFailed(step) || node.tries !== undefined);
    const isHidden = mayBeLog && !(disclosure.values && disclosure.logs);
    const message = (suspend ? plain : recognizeMessage)(step.message);
    // A pending step has no log yet, but Kubernetes can name values in any form.
    if (step.phase === 'Pending' && message.kind === 'Log')
      message.kind = 'Value';
    return {
      ...step,
      message: isHidden ? HIDDEN_TEXT : redactMessage(message, disclosure),
    };
  };
  const shown = { ...redact(node), tries: node.tries?.map(redact) };
  if (disclosure.values) return shown;
  return {
    ...redactGateName(shown, disclosure),
    displayName: redactName(node.displayName, disclosure),
    inputs: undefined,
    outputs: undefined,
    pod: mapImages(node, () => HIDDEN_TEXT),
    blocked: blocked && { message: HIDDEN_TEXT },
    // Argo fills parameters into the description of a Workflow.
    suspend: suspend && {
      ...suspend,
      description: undefined,
      questions: undefined,
    },
  };
}

export function redactEvent(event: RunEvent, disclosure: Disclosure): RunEvent {
  if (disclosure.values && disclosure.logs) return event;
  const { original, about, ...rest } = event;
  // Our wording of a pod's event names its image or Secret without quoting it.
  const isRaw = !disclosure.values && about.kind === 'Pod';
  const text = (isRaw && original) || event.message;
  // Only Argo's events repeat what a step said.
  const isPlain = about.kind === 'Pod' || about.kind === 'AgentWorkload';
  return {
    ...rest,
    about: { ...about, step: about.step && redactName(about.step, disclosure) },
    message: redactMessage(
      (isPlain ? plain : recognizeMessage)(text),
      disclosure,
    ),
  };
}
