import { ITEM } from './loopItems';

/** What somebody may see of a run, or of a schedule. */
export interface Disclosure {
  values: boolean;
  logs: boolean;
}

/** Our messages put a colon before whatever they quote. Argo's own also use quotation marks, and name locks. */
const QUOTED_VALUE =
  /: |(?:^| )(?=['"])| (?=\S+\/(?:Mutex|ConfigMap|Database)\/)/;
/** A step's message can be the end of its log. Argo puts that after the exit code, and our messages after the step. */
const QUOTED_LOG =
  /^.*?(?:\bStep (?:(?!: ).)+(?<! (?:can|couldn)’t start)|\(exit code -?\d+\)|^The (?:step|run) failed)(?=: )/s;

/** How the message of a failed loop starts. It has a colon, but quotes nothing. */
const FAILED_ITEMS = /^[-\w]+(?: \/ [-\w]+)*: \d+ of \d+ failed(?=\. |$)/;

/** Hides the items of loops in the name of a step or gate. */
export function redactName(
  name: string,
  { values }: Pick<Disclosure, 'values'>,
): string {
  return values ? name : name.replace(ITEM, '($1:***)');
}

/**
 * Replaces the part of a message that may quote a value or a log with `hint`. It goes by the message's form, because
 * searching for values would miss those that a step has changed, and messages that older releases stored.
 */
export function redactText(
  message: string,
  disclosure: Disclosure,
  hint: string,
): string {
  if (disclosure.values && disclosure.logs) return message;
  const [count = ''] = FAILED_ITEMS.exec(message) ?? [];
  const text = redactName(message.slice(count.length), disclosure);
  const end = disclosure.values
    ? QUOTED_LOG.exec(text)?.[0].length
    : QUOTED_VALUE.exec(text)?.index;
  if (end === undefined) return `${count}${text}`;
  return end === 0 ? hint : `${count}${text.slice(0, end)}: ${hint}`;
}
