import type { GateDossier } from '@agent-workloads/backstage-plugin-agent-workloads-common';

const MAX_SHOWN = 4;
const MAX_COMPARED = 64;
const MAX_LENGTH = 41;
const MASK = '***';

/** The parameter values that a row of a list can show, by name. */
export type RowValues = ReadonlyMap<string, string>;

type Parameter = NonNullable<GateDossier['context']>['parameters'][number];

/**
 * The value of each parameter at a gate. An inner group overrides an outer one and the run. A row has no room for an
 * explanation, so it leaves out values that are uncertain.
 */
export function listRowValues({
  context,
  questions,
}: Pick<GateDossier, 'context' | 'questions'>): RowValues {
  const {
    inputs = [],
    groups = [],
    parameters = [],
    ruleParameters = [],
  } = context ?? {};
  // Innermost first.
  const inherited = [
    ...groups.flatMap(group => group.parameters),
    ...parameters,
  ];
  const values = new Map<string, string | undefined>();
  for (const parameter of inherited) {
    const { name } = parameter;
    if (!values.has(name)) values.set(name, getFixedValue(parameter));
  }
  for (const input of inputs) {
    const { name, value } = input;
    // The input of a question only prefills its answer.
    if (questions.some(({ id }) => id === name)) continue;
    // No other step gets the gate's own inputs, so they don't override its group.
    const hasConflict = values.has(name) && values.get(name) !== value;
    values.set(name, hasConflict ? undefined : getFixedValue(input));
  }
  const names = new Set([
    ...ruleParameters,
    ...[...inputs, ...inherited].map(({ name }) => name),
  ]);
  return toRowValues(
    [...names].map(name => ({ name, value: values.get(name) })),
  );
}

/** Undefined if Argo reads the value from a source that can change during the run, such as a ConfigMap. */
function getFixedValue({ value, source }: Parameter): string | undefined {
  return source ? undefined : value;
}

/** Shortens the values, and leaves out empty and masked ones. */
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

/** The few values that fit a row: those named in `first`, then the others in their original order. */
export function pickRowValues(
  values: RowValues,
  rows: readonly RowValues[],
  first: readonly string[] = [],
): RowValues {
  const pinned = first.flatMap(name =>
    [...values].filter(([each]) => each === name),
  );
  const shown = [
    ...new Set([...pinned.map(([name]) => name), ...rankNames(values, rows)]),
  ].slice(0, MAX_SHOWN);
  return new Map([
    ...pinned,
    ...[...values].filter(([name]) => shown.includes(name)),
  ]);
}

/** First the names that are needed to tell this row from the others, then others whose values vary, then the rest. */
function rankNames(values: RowValues, rows: readonly RowValues[]): string[] {
  const distinguishing: string[] = [];
  const varying: string[] = [];
  // The rows that have the same values as this one for all names so far.
  let matchingRows = rows;
  for (const [name, value] of values) {
    const hasSameValue = (row: RowValues) => row.get(name) === value;
    if (!matchingRows.every(hasSameValue)) distinguishing.push(name);
    else if (!rows.every(hasSameValue)) varying.push(name);
    matchingRows = matchingRows.filter(hasSameValue);
  }
  return [...new Set([...distinguishing, ...varying, ...values.keys()])];
}
