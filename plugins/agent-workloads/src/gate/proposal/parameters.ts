import {
  labelsOf,
  type ProposedAction,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isEqual } from '../../shared/isEqual';

/** The parameters of an action by name. */
export type Parameters = NonNullable<ProposedAction['parameters']>;

/** The value of a parameter in two places. Undefined where it does not exist. */
export type ParameterPair = { name: string; before: unknown; after: unknown };

/** All parameters that at least one of both places has. */
export function pairsOf(
  before: Parameters = {},
  after: Parameters = {},
): readonly ParameterPair[] {
  const names = new Set([...Object.keys(before), ...Object.keys(after)]);
  return [...names].map(name => ({
    name,
    before: before[name],
    after: after[name],
  }));
}

/** The part of parameters that a list shows, with its schema. Of a template, people read the values of its form. */
export function shownPart({
  use,
  schema,
}: Pick<ProposedAction, 'use' | 'schema'>): {
  of(parameters: Parameters | undefined): Parameters | undefined;
  schema: ProposedAction['schema'];
  isPart?: true;
} {
  if (use !== 'scaffolder:execute-template') return { of: all => all, schema };
  return {
    isPart: true,
    of: all => all && Object(all.values),
    schema: Object(['properties', 'values'].reduce<unknown>(partOf, schema)),
  };
}

export function isChanged({ before, after }: ParameterPair): boolean {
  return !isEqual(before, after);
}

/** True for different values that differ only in their kind, e.g. `7` and `"7"`. */
export function looksAlike(one: unknown, other: unknown): boolean {
  const signsOf = (value: unknown) => valueText(value).replace(/["\s]/g, '');
  return !isEqual(one, other) && signsOf(one) === signsOf(other);
}

/** The label of each parameter: its title in the schema, or else its name in words. */
export function parameterLabels(
  names: readonly string[],
  schema: ProposedAction['schema'],
): (name: string) => string {
  const inWords = labelsOf(names);
  const labels = new Map(
    names.map(name => {
      const title = ['properties', name, 'title'].reduce<unknown>(
        partOf,
        schema,
      );
      return [
        name,
        typeof title === 'string' && title.trim() ? title : inWords(name),
      ];
    }),
  );
  const areDistinct = new Set(labels.values()).size === labels.size;
  return name => (areDistinct && labels.get(name)) || inWords(name);
}

function partOf(whole: unknown, name: string): unknown {
  return typeof whole === 'object' &&
    whole !== null &&
    Object.hasOwn(whole, name)
    ? Reflect.get(whole, name)
    : undefined;
}

/** Longer values get several lines. */
const LINE = 80;

/** Texts stay as they are. Everything else is JSON. */
export function valueText(value: unknown): string {
  if (value === undefined) return '–';
  if (typeof value === 'string') return value;
  const line = JSON.stringify(value);
  return line.length <= LINE ? line : JSON.stringify(value, null, 2);
}
