import { ITEM } from './loopItems';
import { plain, type RunMessage } from './RunMessage';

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

/**
 * How Argo's messages and events start, and the messages that releases up to 0.8.0 stored without a kind. In these, the
 * patterns above find every quotation. A new message of ours needs no entry, because the status has its kind.
 */
const KNOWN_FORMS = [
  FAILED_ITEMS,
  /^Step (?:(?!: ).)+(?:: | is tried again$)/,
  /^[-\w /×()]+ failed(?: with exit code \d+(?: in container [-\w]+)?(?: \(tried \d+ times\))?)?(?:$|\. (?:Steps? |In |\d+ other ))/,
  /^After the decision, [^:]+ failed\. Step [^:]+: /,
  /^The (?:run|step) (?:failed: |completed(?:$|\. )|started$|took too long$)/,
  /^The (?:whole )?run (?:was stopped|is about to start|is suspended)/,
  /^(?:The start gate|The gate|Gate) [^:]*?(?:waits for|was \w+ed|expired|can['’]t|has failed, and)\b/,
  /^(?:Nobody can approve at the gate|No Argo controller|Argo has not started the run|Argo keeps this run’s nodes|status\.compressedNodes)\b/,
  /^The (?:namespace \S+ is connected read-only|\w*WorkflowTemplate \S+ doesn't exist)/,
  /^(?:Pending|Running|Completed|Failed|PodInitializing|ContainerCreating)$/,
  /^(?:[-\w]+: )?\w+ \(exit code -?\d+\)(?:$|: )/,
  /^(?:when '|omitted: |Skipped, |Waiting for |Backoff for |child '|invalid spec: |error in entry template execution: )/,
  /^(?:Stopped with strategy|workflow shutdown with strategy|Workflow processing has been postponed)/,
  /^(?:Max duration limit exceeded|Step exceeded its deadline|No more retries left)$/,
];

/** A message whose writer gave it no kind. If its form is unknown, all of it may be a line of a log. */
export function recognizeMessage(message: string): RunMessage {
  const text = message.replace(ITEM, '');
  return KNOWN_FORMS.some(form => form.test(text))
    ? plain(message)
    : { message, kind: 'Log', unquoted: '' };
}

/** Hides the items of loops in the name of a step or gate. */
export function redactName(
  name: string,
  { values }: Pick<Disclosure, 'values'>,
): string {
  return values ? name : name.replace(ITEM, '($1:***)');
}

/**
 * Selects the text of a message that the caller may see, and puts `hint` in place of the rest. The known forms of
 * quotations can only shorten that text. Searching for values instead would miss those that a step has changed.
 */
export function redactText(
  { message, kind, unquoted }: RunMessage,
  disclosure: Disclosure,
  hint: string,
): string {
  if (disclosure.values && disclosure.logs) return message;
  const isWhole = kind === 'Plain' || (kind === 'Value' && disclosure.values);
  const selected = isWhole ? message : unquoted;
  const [count = ''] = FAILED_ITEMS.exec(selected) ?? [];
  const text = redactName(selected.slice(count.length), disclosure);
  const end = disclosure.values
    ? QUOTED_LOG.exec(text)?.[0].length
    : QUOTED_VALUE.exec(text)?.index;
  const shown = `${count}${text.slice(0, end)}`;
  if (isWhole && end === undefined) return shown;
  return shown ? `${shown}: ${hint}` : hint;
}
