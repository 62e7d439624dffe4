type Reviver = (
  key: string,
  value: unknown,
  context?: { source?: string },
) => unknown;

/**
 * Parses JSON, and throws if a number would lose precision, because approvers would then see a different value.
 * Replaces lone surrogates in string values with U+FFFD, so that the result can be hashed.
 * @public
 */
export function exactNumbers(text: string): unknown {
  const check: Reviver = (_key, value, context) => {
    if (typeof value === 'string') return value.replace(/\p{Cs}/gu, '\ufffd');
    if (typeof value === 'number' && context?.source !== undefined) {
      if (digitsOf(context.source) !== digitsOf(String(value)))
        throw new RangeError(
          `the number ${context.source} has too many digits. Write it as a string`,
        );
    }
    return value;
  };
  return JSON.parse(text, check);
}

/** Sign, significant digits and exponent, so that 1.50 and 15e-1 are the same. */
function digitsOf(number: string): string {
  const [, sign = '', whole = '', fraction = '', exponent = '0'] =
    /^(-?)(\d+)(?:\.(\d+))?(?:[eE]([-+]?\d+))?$/.exec(number) ?? [];
  const digits = `${whole}${fraction}`.replace(/^0+/, '');
  const significant = digits.replace(/0+$/, '');
  if (significant === '') return '0';
  const scale =
    Number(exponent) - fraction.length + digits.length - significant.length;
  return `${sign}${significant}e${scale}`;
}

/** A number, also one that is written as a text. Undefined if the value is none, or if JavaScript would change it. */
export function exactNumber(value: unknown): number | undefined {
  try {
    const read = typeof value === 'string' ? exactNumbers(value) : value;
    return typeof read === 'number' ? read : undefined;
  } catch {
    return undefined;
  }
}
