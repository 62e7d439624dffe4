import type { ModelAnswer } from '../ports';

const MAX_CHARACTERS = 6000;
const MIN_CHARACTERS = 10;

export type Summary =
  | { kind: 'model'; text: string; cut: boolean }
  | { kind: 'none'; reason: string };

/** Reads the model's summary. It is untrusted text: its length is limited, and it must be prose. */
export function readSummary(answer: ModelAnswer): Summary {
  if (answer.kind === 'unusable') {
    return { kind: 'none', reason: answer.reason };
  }
  const text = answer.text
    .normalize('NFC')
    // eslint-disable-next-line no-control-regex
    .replace(/[\u0000-\u0008\u000b-\u001f\u007f]/g, '')
    .trim();
  if (text.length < MIN_CHARACTERS) {
    const reason = text
      ? 'the answer of the model is too short for a summary'
      : 'the model gave an empty answer';
    return { kind: 'none', reason };
  }
  const letters = text.match(/\p{L}/gu)?.length ?? 0;
  if (letters / text.length < 0.4) {
    return {
      kind: 'none',
      reason: 'the model answered with something that is not prose',
    };
  }
  return {
    kind: 'model',
    text: text.slice(0, MAX_CHARACTERS),
    cut: answer.cut === true || text.length > MAX_CHARACTERS,
  };
}
