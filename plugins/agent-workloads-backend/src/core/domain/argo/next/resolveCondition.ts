import { evaluateDepends, type Truth } from './evaluateConditions';

/** The values that one of Argo's variables can have. Undefined if it can have any. */
export type Variables = (name: string) => readonly string[] | undefined;

const MAX_LENGTH = 1000;
const MAX_CASES = 32;

const TAG = /\{\{([^{}]*)\}\}/g;
/** A string, or a variable such as `steps['plan-eu'].status`. */
const EXPRESSION_PART =
  /"[^"]*"|'[^']*'|\b[a-z]\w*(?:\.\w+|\[["'][-\w]+["']\])+/g;
/** The part of expr's syntax that means the same in govaluate. */
const STRING_LOGIC = /^(?:"[^"]*"|'[^']*'|[=!&|()\s])*$/;
const OPERAND = String.raw`"[^"'\\]*"|'[^"'\\]*'|\b[A-Za-z]\w*|\b\d+(?:\.\d+)?\b`;
const COMPARISON = new RegExp(
  String.raw`(${OPERAND})\s*([=!]=|[<>]=?)\s*(${OPERAND})`,
  'g',
);
/** govaluate reads strings that look like times as numbers, `in` as an operator, and `&&!` as one symbol. */
const SPECIAL = /\d:\d\d|\d{4}-\d\d-\d\d|\b(?:in|IN)\b|[&|!]!|!\s/;

/** Fills in a `when` with the known values, and says whether it holds for all values that are possible. */
export function resolveCondition(
  when: string,
  variables: Variables,
): { text: string; holds: Truth } {
  if (when.length > MAX_LENGTH) return { text: when, holds: undefined };
  const used = new Set<string>();
  const text = fillIn(when, name => {
    used.add(name);
    return variables(name);
  });
  if (text.length > MAX_LENGTH) return { text: when, holds: undefined };
  let cases: Array<Record<string, string[]>> = [{}];
  for (const name of used) {
    // Argo pastes a value in as text, so an unknown one can change the whole condition.
    const values = variables(name);
    if (!values || cases.length * values.length > MAX_CASES)
      return { text, holds: undefined };
    cases = cases.flatMap(each =>
      values.map(value => ({ ...each, [name]: [value] })),
    );
  }
  const [first, ...others] = cases.map(each =>
    evaluate(fillIn(when, name => each[name]).replace(TAG, evaluateTag)),
  );
  return {
    text,
    holds: others.every(other => other === first) ? first : undefined,
  };
}

/** Replaces the variables that have exactly one possible value. */
export function fillIn(text: string, variables: Variables): string {
  const getValue = (name: string) => {
    const values = variables(name);
    return values?.length === 1 ? values[0] : undefined;
  };
  return text.replace(TAG, (tag, content: string) => {
    if (!content.startsWith('=')) return getValue(content.trim()) ?? tag;
    return tag.replace(EXPRESSION_PART, part => {
      if (/^["']/.test(part)) return part;
      const value = getValue(part.replace(/\[.([-\w]+).\]/g, '.$1'));
      return value === undefined ? part : JSON.stringify(value);
    });
  });
}

function evaluateTag(tag: string, content: string): string {
  return content.startsWith('=') && STRING_LOGIC.test(content)
    ? String(evaluate(content.slice(1)) ?? tag)
    : tag;
}

/** Evaluates comparisons and logic as govaluate does for Argo. Anything else can be either. */
function evaluate(text: string): Truth {
  if (text.length > MAX_LENGTH || text.includes('{{')) return undefined;
  const logic = text.replace(
    COMPARISON,
    (_, left: string, operator: string, right: string) =>
      ` ${compare(parseOperand(left), operator, parseOperand(right))} `,
  );
  if (SPECIAL.test(text) || SPECIAL.test(logic)) return undefined;
  let isValid = text.split('(').length === text.split(')').length;
  const holds = evaluateDepends(logic, (word, suffix) => {
    isValid &&= /^(true|false)$/.test(word) && suffix === undefined;
    return word === 'true';
  });
  return isValid ? holds : undefined;
}

type Operand = string | number | boolean;

/** Nothing is converted later, so `"true" == true` is false. */
function parseOperand(text: string): Operand {
  if (/^["']/.test(text)) return text.slice(1, -1);
  if (/^\d/.test(text)) return Number(text);
  return text === 'true' || text === 'false' ? text === 'true' : text;
}

function compare(left: Operand, operator: string, right: Operand): Truth {
  if (operator === '==') return left === right;
  if (operator === '!=') return left !== right;
  if (typeof left !== 'number' || typeof right !== 'number') return undefined;
  if (left === right) return operator.endsWith('=');
  return operator.startsWith('<') ? left < right : left > right;
}
