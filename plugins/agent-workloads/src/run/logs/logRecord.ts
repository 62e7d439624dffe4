import {
  toSearchText,
  TERMINAL_CODE,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Tone } from '../../shared/theme/tone';
import { splitJsonFields } from '../../files/formatJson';

/** Part of a line in one style. */
export interface LogSpan {
  text: string;
  tone?: Tone;
  bold?: boolean;
}

/** A line of JSON as people read it. */
export interface LogRecord {
  time?: string;
  level?: string;
  tone?: Tone;
  message: string;
  /** All other fields, as formatted JSON. */
  rest?: string;
}

const TIMES = ['time', 'timestamp', 'ts', '@timestamp'];
const LEVELS = ['level', 'severity', 'lvl'];
const MESSAGES = ['message', 'msg'];

/** Reads a line of JSON that has a message. Undefined for all other lines. */
export function readRecord(line: string): LogRecord | undefined {
  if (!line.startsWith('{') || !line.trimEnd().endsWith('}')) return undefined;
  // Values stay text, because JSON.parse would round long numbers.
  const fields = splitJsonFields(line) ?? [];
  const take = (names: readonly string[]): string | undefined => {
    const [field] = names.flatMap(name =>
      fields.filter(each => each.name === name),
    );
    if (!field || /^(\{|\[|null)/.test(field.json)) return undefined;
    fields.splice(fields.indexOf(field), 1);
    return field.json.startsWith('"') ? JSON.parse(field.json) : field.json;
  };
  const message = take(MESSAGES);
  if (message === undefined) return undefined;
  const level = take(LEVELS);
  const time = take(TIMES);
  const rest = fields.map(
    ({ name, json }) => `  ${JSON.stringify(name)}: ${json}`,
  );
  return {
    time,
    level,
    tone: toneOfLevel(level),
    message,
    ...(rest.length > 0 && { rest: `{\n${rest.join(',\n')}\n}` }),
  };
}

function toneOfLevel(level = ''): Tone | undefined {
  if (/^(err|fatal|crit|panic|alert|emerg)/i.test(level)) return 'failed';
  return /^warn/i.test(level) ? 'waiting' : undefined;
}

/** The colours of terminals, as far as the page has them. */
const TONES: Record<string, Tone> = {
  1: 'failed',
  2: 'ok',
  3: 'waiting',
  4: 'running',
  5: 'rejected',
  6: 'running',
  0: 'idle',
};
/** Splits a line at the codes that colour it in a terminal. */
export function readSpans(line: string): LogSpan[] {
  const parts = line.split(TERMINAL_CODE);
  let style: Omit<LogSpan, 'text'> = {};
  const spans: LogSpan[] = [];
  // Every second part is the code before the next text.
  parts.forEach((part, index) => {
    if (index % 2 === 0) {
      if (part) spans.push({ ...style, text: part });
    } else if (part !== undefined) {
      style = part.split(';').reduce(applyCode, style);
    }
  });
  return spans;
}

function applyCode(
  style: Omit<LogSpan, 'text'>,
  code: string,
): Omit<LogSpan, 'text'> {
  if (code === '' || code === '0') return {};
  if (code === '1') return { ...style, bold: true };
  if (code === '22') return { ...style, bold: undefined };
  if (code === '39') return { ...style, tone: undefined };
  const [, color] = /^[39]([0-7])$/.exec(code) ?? [];
  return color === undefined ? style : { ...style, tone: TONES[color] };
}

/** Splits a text so that every second part is what somebody searches. Ignores case and accents. */
export function splitFound(text: string, search: string): string[] {
  const wanted = toSearchText(search);
  if (!wanted) return [text];
  const signs = text.match(/\s+|.[\u0300-\u036f]*/gsu) ?? [];
  // The searched text can have fewer or more characters, so this tells the sign of each.
  const places = signs.flatMap((sign, index) =>
    Array.from({ length: toSearchText(sign).length }, () => index),
  );
  const parts: string[] = [];
  let start = 0;
  let end = 0;
  for (const other of toSearchText(text).split(wanted).slice(0, -1)) {
    const from = places[end + other.length] ?? 0;
    end += other.length + wanted.length;
    const to = (places[end - 1] ?? 0) + 1;
    parts.push(
      signs.slice(start, from).join(''),
      signs.slice(from, to).join(''),
    );
    start = to;
  }
  return [...parts, signs.slice(start).join('')];
}
