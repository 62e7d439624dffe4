import {
  fillScheduledTime,
  toSearchText,
  type GateDossier,
  type ScheduledRun,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { shortenValue } from './shortenValue';

const MAX_SHOWN = 4;
const MAX_COMPARED = 64;
const MASK = '***';

/** The parameter values that a row of a list can show, by name. */
export type RowValues = ReadonlyMap<string, string>;

type Parameter = NonNullable<GateDossier['context']>['parameters'][number];

/**
 * The value of each parameter at a gate. An inner group overrides an outer one and the run. A row has no room for an
 * explanation, so it leaves out values that are uncertain.
 */
export function listRowValues(
  { context, questions }: Pick<GateDossier, 'context' | 'questions'>,
  run: ScheduledRun = {},
): RowValues {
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
    run,
  );
}

/** Undefined if Argo reads the value from a source that can change during the run, such as a ConfigMap. */
function getFixedValue({ value, source }: Parameter): string | undefined {
  return source ? undefined : value;
}

/** Leaves out empty and masked values. */
export function toRowValues(
  parameters: ReadonlyArray<{ name: string; value?: string }>,
  run: ScheduledRun = {},
): RowValues {
  return new Map(
    parameters
      .flatMap(({ name, value }) =>
        value && value !== MASK
          ? [[name, fillScheduledTime(value, run)] as const]
          : [],
      )
      .slice(0, MAX_COMPARED),
  );
}

/** The value in `name=value` is a word of its own. */
function toWords(search: string): string[] {
  return toSearchText(search).split(/[ =]/).filter(Boolean);
}

/** For each word of a search, the parameter that it names as in `name=value`, or else the first one whose value has it. */
export function findSearchedNames(values: RowValues, search: string): string[] {
  const texts = [...values].map(([name, value]) => ({
    name,
    text: toSearchText(value),
  }));
  const words = toSearchText(search)
    .replace(/: /g, '=')
    .split(' ')
    .filter(Boolean);
  return words.flatMap(word => {
    const found =
      texts.find(({ name }) => word.startsWith(`${toSearchText(name)}=`)) ??
      texts.find(({ text }) => text.includes(word));
    return found?.name ?? [];
  });
}

/**
 * The few values that fit a row, shortened: those named in `first`, those that the search found, then the others in
 * their original order.
 */
export function pickRowValues(
  values: RowValues,
  rows: readonly RowValues[],
  first: readonly string[] = [],
  search = '',
  limit = MAX_SHOWN,
): RowValues {
  const pinned = [...first, ...findSearchedNames(values, search)].flatMap(
    name => [...values].filter(([each]) => each === name),
  );
  const shown = [
    ...new Set([...pinned.map(([name]) => name), ...rankNames(values, rows)]),
  ].slice(0, limit);
  return new Map(
    [...pinned, ...[...values].filter(([name]) => shown.includes(name))].map(
      ([name, value]) => {
        const others = rows.flatMap(row => row.get(name) ?? []);
        return [name, shortenValue(value, others, toWords(search))];
      },
    ),
  );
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
