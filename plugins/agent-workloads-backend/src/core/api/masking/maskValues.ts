import {
  withoutTerminalCodes,
  type NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isTruncatedValue } from '../../domain/run/buildStepGraph';
import { maskLoopItems } from '../../domain/run/masking/loopItems';
import { trimBeforeCut } from './cutEdges';
import { LogMask } from './LogMask';

type SuspendDetails = NonNullable<NodeView['suspend']>;
/** `name` is that of the parameter whose value the text is. */
export type TextMask = (text: string, name?: string) => string;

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
      ...(mask(String(value), question.enum ? undefined : question.id) ===
        String(value) && { default: value }),
    })),
  };
}

/** Everybody sees the options of a question, so its name doesn't make the chosen one a secret. */
export function toAnswerMask(
  mask: TextMask,
  { questions = [] }: Pick<SuspendDetails, 'questions'> = {},
): TextMask {
  return (text, name) =>
    mask(text, questions.find(({ id }) => id === name)?.enum ? '' : name);
}

/** Masks a text that may name steps. */
export function maskSentence(text: string, mask: TextMask): string {
  return mask(maskLoopItems(text, mask));
}

export function maskNodeValues(node: NodeView, mask: TextMask): NodeView {
  const maskAll = (values: NodeView['inputs'], using = mask) =>
    values?.map(({ name, value }) => ({
      name,
      value: value && maskValue(value, name, using),
    }));
  const maskItems = (name: string) => maskLoopItems(name, mask);
  return {
    ...maskMessage(node, mask),
    name: maskItems(node.name),
    displayName: maskItems(node.displayName),
    title: node.title && maskItems(node.title),
    inputs: maskAll(node.inputs),
    // A gate's outputs are the approvers' answers.
    outputs: maskAll(node.outputs, toAnswerMask(mask, node.suspend)),
    tries: node.tries?.map(each => maskMessage(each, mask)),
    pod: mapImages(node, mask),
    blocked: node.blocked && maskMessage(node.blocked, mask),
    suspend: node.suspend && maskSuspend(node.suspend, mask),
  };
}

/** An image can have the value of a parameter. */
export function mapImages(
  { pod }: NodeView,
  replace: (image: string) => string,
): NodeView['pod'] {
  return (
    pod && {
      ...pod,
      containers: pod.containers.map(({ name, image }) => ({
        name,
        image: image && replace(image),
      })),
    }
  );
}

function maskMessage<T extends { message?: string }>(
  item: T,
  mask: TextMask,
): T {
  return item.message
    ? { ...item, message: maskSentence(item.message, mask) }
    : item;
}

function maskValue(value: string, name: string, mask: TextMask): string {
  const masked = mask(value, name);
  return isTruncatedValue(value) && masked !== '***'
    ? `${trimBeforeCut(masked)}…`
    : masked;
}
