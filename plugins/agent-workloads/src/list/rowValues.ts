import type { GateDossier } from '@agent-workloads/backstage-plugin-agent-workloads-common';

const MAX_SHOWN = 4;
const MAX_COMPARED = 64;
const MAX_LENGTH = 41;
const MASK = '***';

/** Values by their names. */
export type RowValues = ReadonlyMap<string, string>;

/** The innermost value of each name at a gate. A row has no room to explain doubts, so it leaves such names out. */
export function listRowValues({
  context,
  questions,
}: Pick<GateDossier, 'context' | 'questions'>): RowValues {
  const { inputs = [], groups = [], parameters = [] } = context ?? {};
  const values = new Map<string, string | undefined>();
  const around = [...groups.flatMap(group => group.parameters), ...parameters];
  for (const { name, value, source } of around)
    if (!values.has(name)) values.set(name, source ? undefined : value);
  for (const { name, value, source } of inputs) {
    // The input of a question only prefills its answer.
    if (questions.some(({ id }) => id === name)) continue;
    // No other step gets the gate's own inputs, so they don't overrule its group.
    const isContradicted = values.has(name) && values.get(name) !== value;
    values.set(name, source || isContradicted ? undefined : value);
  }
  const names = new Set([...inputs, ...around].map(({ name }) => name));
  return toRowValues(
    [...names].map(name => ({ name, value: values.get(name) })),
  );
}

/** Shortens the values, and leaves out those that say nothing. */
export function toRowValues(
  parameters: ReadonlyArray<{ name: string; value?: string }>,
): RowValues {
  return new Map(
    parameters
      .flatMap(({ name, value }) =>
        value && value !== MASK ? [[name, shorten(value)] as const] : [],
      )
      .slice(0, MAX_COMPARED),
  );
}

/** Keeps both ends, because images and URLs differ at their end. */
function shorten(value: string): string {
  if (value.length <= MAX_LENGTH) return value;
  const half = (MAX_LENGTH - 1) / 2;
  // Without its middle, a text of several lines would look like one with a stray line end.
  const text = value.trim().includes('\n') ? value.trim() : value;
  const ends = `${text.slice(0, half)}…${text.slice(-half)}`;
  return ends.replace(/\p{Surrogate}/gu, '');
}

/** The few values that fit a row: those it needs to stand out from the other rows, then others that differ, then the first. */
export function pickRowValues(
  values: RowValues,
  rows: readonly RowValues[],
): RowValues {
  const needed: string[] = [];
  const differing: string[] = [];
  let alike = rows;
  for (const [name, value] of values) {
    const isSame = (row: RowValues) => row.get(name) === value;
    if (!alike.every(isSame)) needed.push(name);
    else if (!rows.every(isSame)) differing.push(name);
    alike = alike.filter(isSame);
  }
  const ranked = new Set([...needed, ...differing, ...values.keys()]);
  const shown = [...ranked].slice(0, MAX_SHOWN);
  return new Map([...values].filter(([name]) => shown.includes(name)));
}
