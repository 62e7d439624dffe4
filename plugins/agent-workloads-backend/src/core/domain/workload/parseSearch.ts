import { toSearchText } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  MAX_WORKFLOW_NAME_LENGTH,
  type NamedAttempt,
  parseWorkflowName,
} from '../run/workflowNames';

/** As in the output of `kubectl get -o name`, and in its short forms. */
const KIND = /^(?:workflows?(?:\.argoproj\.io)?|wf|pods?)\/(?=\S+$)/i;
const OBJECT_NAME = /^[a-z0-9][-.a-z0-9]*$/;
/** The name of a pod starts with that of its Workflow, and ends with a 32-bit hash. */
const POD_HASH = /-\d{4,10}$/;
/** A row shows a value as `name: value`. */
const PAIR = /^([\w.-]+)(?:=|:\s+)([^\s=].*)$/s;
/** People quote a phrase, or paste a value from a command. Any text with the quotes also matches without them. */
const QUOTED = /^["'`“”„‘’«»]*(.+?)["'`“”‘’«»]*$/s;
const WORD = /(?:[\w.-]+:\s+)?\S+/g;
/** Between the values of a row. */
const SEPARATOR = '·';
const MAX_TERMS = 8;

/** What somebody typed or pasted to find a run. A run must match every term. */
export interface Search {
  terms: SearchTerm[];
}

export interface SearchTerm {
  text: string;
  /** Set if the text may name a parameter and its value. */
  pair?: { name: string; value: string };
  /** The Workflows that the text may name, itself or by one of their pods. */
  workflowNames: string[];
  /** The attempts whose Workflows have these names, if Backstage launched them. */
  attempts: NamedAttempt[];
}

/** Each word is a term. To bound the work, the last term holds all the words that are left. */
export function parseSearch(input: string): Search {
  const terms = Array.from(input.matchAll(WORD))
    .filter(([word]) => word !== SEPARATOR)
    .slice(0, MAX_TERMS)
    .map(({ 0: word, index }, position) =>
      parseTerm(position < MAX_TERMS - 1 ? word : input.slice(index).trim()),
    );
  return { terms };
}

function parseTerm(word: string): SearchTerm {
  const text = unquote(word);
  const [, parameter, value] = PAIR.exec(text) ?? [];
  const pair =
    parameter && value ? { name: parameter, value: unquote(value) } : undefined;
  const name = toSearchText(text.replace(KIND, ''));
  const starts = POD_HASH.test(name)
    ? Array.from(name.matchAll(/-/g), ({ index }) => name.slice(0, index))
    : [];
  const workflowNames = [name, ...starts].filter(
    each => OBJECT_NAME.test(each) && each.length <= MAX_WORKFLOW_NAME_LENGTH,
  );
  const attempts = workflowNames.flatMap(parseWorkflowName);
  return { text, pair, workflowNames, attempts };
}

function unquote(text: string): string {
  return text.replace(QUOTED, '$1');
}
