import {
  labelsOf,
  type ProposedAction,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isEqual } from '../../shared/isEqual';

/** The parameters of an action by name. */
export type Parameters = NonNullable<ProposedAction['parameters']>;

/** A parameter's value before and after a change. Undefined where it is absent. */
export type ParameterPair = { name: string; before: unknown; after: unknown };

/** Pairs the old and new value of every parameter in either set. */
export function pairParameters(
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

/**
 * Selects the parameters to display, and their schema. For a software template,
 * these are its form values.
 */
export function getParameterView({
  use,
  schema,
}: Pick<ProposedAction, 'use' | 'schema'>): {
  select(parameters: Parameters | undefined): Parameters | undefined;
  schema: ProposedAction['schema'];
  isPart?: true;
} {
  if (use !== 'scaffolder:execute-template')
    return { select: all => all, schema };
  return {
    isPart: true,
    select: all => all && Object(all.values),
    schema: Object(
      ['properties', 'values'].reduce<unknown>(getOwnProperty, schema),
    ),
  };
}

export function isChanged({ before, after }: ParameterPair): boolean {
  return !isEqual(before, after);
}

/** True for different values that differ only in their kind, e.g. `7` and `"7"`. */
export function looksAlike(one: unknown, other: unknown): boolean {
  const normalize = (value: unknown) =>
    stringifyValue(value).replace(/["\s]/g, '');
  return !isEqual(one, other) && normalize(one) === normalize(other);
}

/** The label of each parameter: its title in the schema, or else its name in words. */
export function createParameterLabeler(
  names: readonly string[],
  schema: ProposedAction['schema'],
): (name: string) => string {
  const humanize = labelsOf(names);
  const labels = new Map(
    names.map(name => {
      const title = ['properties', name, 'title'].reduce<unknown>(
        getOwnProperty,
        schema,
      );
      return [
        name,
        typeof title === 'string' && title.trim() ? title : humanize(name),
      ];
    }),
  );
  const areDistinct = new Set(labels.values()).size === labels.size;
  return name => (areDistinct && labels.get(name)) || humanize(name);
}

function getOwnProperty(parent: unknown, name: string): unknown {
  return typeof parent === 'object' &&
    parent !== null &&
    Object.hasOwn(parent, name)
    ? Reflect.get(parent, name)
    : undefined;
}

/** Longer values get several lines. */
const MAX_LINE_LENGTH = 80;

/** Texts stay as they are. Everything else is JSON. */
export function stringifyValue(value: unknown): string {
  if (value === undefined) return '–';
  if (typeof value === 'string') return value;
  const line = JSON.stringify(value);
  return line.length <= MAX_LINE_LENGTH ? line : JSON.stringify(value, null, 2);
}
