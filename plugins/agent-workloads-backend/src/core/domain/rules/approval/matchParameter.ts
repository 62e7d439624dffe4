import { matchesPattern } from '../../matchesPattern';
import type { ValueCondition } from '../../pipeline/connected/Connection';
import type { GateSite } from '../../run/GateSite';
import { findMatchingPattern } from './findMatchingPattern';

/** Why a condition of a rule holds. */
export interface Match {
  reason: string;
  uncertain?: true;
}

export interface ParameterSite extends Pick<
  GateSite,
  'questions' | 'overridable' | 'earlierOutputs' | 'listReleased'
> {
  /** Those of the gate, its groups and the run, innermost first. */
  values: ReadonlyArray<{ name: string; value?: string }>;
}

export function inDoubt(reason: string): Match {
  return { reason, uncertain: true };
}

/** For use after "is", such as `not dev or staging`. */
export function describeCondition(condition: ValueCondition): string {
  return Array.isArray(condition)
    ? condition.join(' or ')
    : `not ${condition.except.join(' or ')}`;
}

/** Says how a value meets a condition, with words from the config. An exception must be exact, because it lowers the terms. */
function matchValue(
  condition: ValueCondition,
  value: string,
): string | undefined {
  if (Array.isArray(condition)) return findMatchingPattern(condition, [value]);
  return condition.except.some(pattern => matchesPattern(pattern, value))
    ? undefined
    : describeCondition(condition);
}

/** Only the gate's nearest value matches for certain. Every other value of that name leaves the rule in doubt. */
export function matchParameter(
  name: string,
  condition: ValueCondition,
  site: ParameterSite,
): Match | undefined {
  if (site.questions.includes(name))
    return inDoubt(`this gate asks for ${name}`);
  const findMatch = (values: ReadonlyArray<string | undefined>) =>
    values
      .map(value => value !== undefined && matchValue(condition, value))
      .find(Boolean);
  const selectValues = (items: ParameterSite['values']) =>
    items.filter(item => item.name === name).map(({ value }) => value);

  const around = selectValues(site.values);
  const [nearest] = around;
  const own = nearest?.trim() && findMatch([nearest]);
  if (own) return { reason: `${name} is ${own}` };
  const outer = findMatch(around.slice(1));
  if (outer)
    return inDoubt(`${name} is ${outer} in an enclosing step or in the run`);
  if (site.overridable.includes(name))
    return inDoubt(`a ConfigMap may override ${name}`);
  if (around.includes(undefined))
    return inDoubt(`the value of ${name} can't be read`);
  // Exceptions can also be shown by the values of the steps after the gate alone.
  const needsOwnValue = Array.isArray(condition) || around.length > 0;
  const missing = inDoubt(
    `${name} has no value${around.length > 0 ? ' at this gate' : ''}`,
  );
  if (needsOwnValue && !nearest?.trim()) return missing;

  const earlier = findMatch(
    selectValues(site.earlierOutputs).map(value => String(value ?? '')),
  );
  if (earlier)
    return inDoubt(
      Array.isArray(condition)
        ? `an earlier step set ${name} to ${earlier}`
        : `${name} is ${earlier} in an earlier step`,
    );

  const { steps, isComplete } = site.listReleased();
  const later = steps.filter(step => step.arguments.has(name));
  for (const step of later) {
    const passed = findMatch([step.arguments.get(name)]);
    if (passed)
      return inDoubt(
        `${name} is ${passed} in the later step ${step.path.at(-1)}`,
      );
  }
  const open = later.find(step => step.arguments.get(name) === undefined);
  if (open)
    return inDoubt(
      `${name} isn't known yet for the later step ${open.path.at(-1)}`,
    );
  if (!isComplete) return inDoubt('not all steps after the gate are known');
  return around.length + later.length === 0 ? missing : undefined;
}
