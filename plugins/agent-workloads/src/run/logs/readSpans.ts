import { TERMINAL_CODE } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Tone } from '../../shared/theme/tone';

/** Part of a line in one style. Tones stand for a terminal's colors, because they are legible in both themes. */
export interface LogSpan {
  text: string;
  tone?: Tone;
  background?: Tone;
  bold?: boolean;
}

type Style = Omit<LogSpan, 'text'> & { inverse?: boolean };

/** The tones of the eight ANSI colors. Their bits are red, green and blue. White is the color of plain text. */
const TONES: ReadonlyArray<Tone | undefined> = [
  'idle',
  'failed',
  'ok',
  'waiting',
  'running',
  'rejected',
  'running',
  undefined,
];
const BLACK = 0;
const WHITE = 7;
/** One code with its arguments: 38 and 48 take one of 256 colors, or red, green and blue. */
const CODE = /[34]8;5;\d+|[34]8;2(?:;\d+){3}|\d+/g;

/** Splits a line at the codes that color it in a terminal. */
export function readSpans(line: string): LogSpan[] {
  let style: Style = {};
  const spans: LogSpan[] = [];
  // Every second part is the code before the next text.
  line.split(TERMINAL_CODE).forEach((part, index) => {
    if (index % 2 === 0) {
      if (part) spans.push(toSpan(part, style));
    } else if (part !== undefined) {
      const codes = part.replace(/^(?=;|$)/, '0').match(CODE) ?? [];
      for (const code of codes) style = applyCode(style, code);
    }
  });
  return spans;
}

function toSpan(text: string, { inverse, ...style }: Style): LogSpan {
  return inverse
    ? { text, bold: style.bold, background: style.tone ?? 'idle' }
    : { text, ...style };
}

function applyCode(style: Style, text: string): Style {
  const [code = 0, , ...values] = text.split(';').map(Number);
  if (code === 0) return {};
  if (code === 1 || code === 22) return { ...style, bold: code === 1 };
  if (code === 7 || code === 27) return { ...style, inverse: code === 7 };
  const digit = code % 10;
  const color = digit === 8 ? findBasicColor(values) : digit;
  const group = code - digit;
  if (group === 30 || group === 90) return { ...style, tone: TONES[color] };
  if (group !== 40 && group !== 100) return style;
  // Black is a terminal's own background.
  if (group === 40 && color === BLACK)
    return { ...style, background: undefined };
  return { ...style, background: color === WHITE ? 'idle' : TONES[color] };
}

/** The closest of the eight colors, for one of 256 colors or for red, green and blue. */
function findBasicColor(values: readonly number[]): number {
  const [index = WHITE] = values;
  if (values.length === 3) {
    const brightest = Math.max(...values);
    const color = values.reduce(
      (bits, value, bit) => (value > brightest / 2 ? bits + 2 ** bit : bits),
      0,
    );
    return color === WHITE && brightest < 192 ? BLACK : color;
  }
  if (index < 16) return index % 8;
  if (index >= 232) return index < 250 ? BLACK : WHITE;
  // The others form a cube with six levels of each channel.
  return findBasicColor(
    [36, 6, 1].map(size => (Math.floor((index - 16) / size) % 6) * 51),
  );
}
