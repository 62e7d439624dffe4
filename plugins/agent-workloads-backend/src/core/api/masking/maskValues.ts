import {
  withoutTerminalCodes,
  type NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isTruncatedValue } from '../../domain/run/buildStepGraph';
import { trimBeforeCut } from './cutEdges';
import { LogMask } from './LogMask';

type SuspendDetails = NonNullable<NodeView['suspend']>;
export type TextMask = (text: string) => string;

/** Removes terminal codes first, because one in the middle of a secret would hide it from the mask. */
export function createTextMask(secrets: readonly string[]): TextMask {
  const mask = new LogMask(secrets);
  return text => mask.maskText(withoutTerminalCodes(text));
}

/** The options of a question stay as they are, because an answer must equal one of them. */
export function maskSuspend(
  suspend: SuspendDetails,
  mask: TextMask,
): SuspendDetails {
  return {
    ...suspend,
    description: suspend.description && mask(suspend.description),
    questions: suspend.questions?.map(({ default: value, ...question }) => ({
      ...question,
      text: mask(question.text),
      // A form would submit a masked default as the answer.
      ...(mask(String(value)) === String(value) && { default: value }),
    })),
  };
}

export function maskNodeValues(node: NodeView, mask: TextMask): NodeView {
  const maskAll = (values: NodeView['inputs']) =>
    values?.map(({ name, value }) => ({
      name,
      value: value && maskValue(value, mask),
    }));
  return {
    ...node,
    inputs: maskAll(node.inputs),
    outputs: maskAll(node.outputs),
    suspend: node.suspend && maskSuspend(node.suspend, mask),
  };
}

function maskValue(value: string, mask: TextMask): string {
  return isTruncatedValue(value)
    ? `${trimBeforeCut(mask(value))}…`
    : mask(value);
}

export function withoutNodeValues({
  inputs: _inputs,
  outputs: _outputs,
  suspend,
  ...node
}: NodeView): NodeView {
  return { ...node, suspend: suspend && { ...suspend, questions: undefined } };
}
