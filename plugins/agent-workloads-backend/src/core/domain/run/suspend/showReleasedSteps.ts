import type { NextStep } from '../../argo/next/followGroupInTemplate';
import { truncate } from '../../text';
import { withoutUndefined } from '../../withoutUndefined';
import { MAX_LISTED_STEPS, type NextSteps } from './decideNextSteps';
import type { ReleasedStep } from './listReleasedSteps';
import { SECRET } from './stepArguments';

type ShownStep = NextSteps['afterApprove'][number];
type ShownArguments = NonNullable<ShownStep['arguments']>;

const MAX_VALUES = 50;
const MAX_VALUE_LENGTH = 1000;

/** Returns a function that adds its arguments and inner steps to the step with this key in a preview. */
export function showReleasedSteps(
  released: readonly ReleasedStep[],
): (key: string, step: NextStep) => ShownStep {
  const byKey = Map.groupBy(released, ({ path }) => splitPath(path).key);
  return (key, step) => {
    const calls = byKey.get(key) ?? [];
    const byName = Map.groupBy(calls, ({ path }) =>
      splitPath(path).inner.join(' / '),
    );
    const steps = [...byName]
      .filter(([name]) => name)
      .map(([name, own]) => ({ name, arguments: mergeArguments(own) }));
    const own = mergeArguments(byName.get('') ?? []);
    return withoutUndefined({
      ...step,
      arguments: own.length > 0 ? own : undefined,
      steps: steps.length > 0 ? steps.slice(0, MAX_LISTED_STEPS) : undefined,
      moreSteps: Math.max(0, steps.length - MAX_LISTED_STEPS) || undefined,
    });
  };
}

/** A preview lists the steps of an exit handler one by one, and other groups as a whole. */
function splitPath([node, first = '', ...rest]: readonly string[]): {
  key: string;
  inner: string[];
} {
  if (first.startsWith('hooks.'))
    return { key: `${node}.${first}`, inner: rest };
  if (first !== 'onExit') return { key: `${node}/${first}`, inner: rest };
  const [step, ...inner] = rest;
  return { key: `${node}.onExit${step ? `/${step}` : ''}`, inner };
}

/** Joins the items of a loop. */
function mergeArguments(calls: readonly ReleasedStep[]): ShownArguments {
  const byName = Map.groupBy(
    calls.flatMap(call => [...call.arguments]),
    ([name]) => name,
  );
  return [...byName].map(([name, entries]) => {
    const all = new Set(entries.map(([, value]) => value));
    const isOpen = all.delete(undefined);
    const values = [...all]
      .slice(0, MAX_VALUES)
      .map((value = '') =>
        truncate(value.replaceAll(SECRET, '***'), MAX_VALUE_LENGTH),
      );
    return {
      name,
      values,
      ...(all.size > MAX_VALUES && { moreValues: all.size - MAX_VALUES }),
      ...(isOpen && { isOpen }),
    };
  });
}
