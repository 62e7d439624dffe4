import { truncate } from '../../text';
import type { ApprovalRule } from '../../pipeline/connected/Connection';
import type { GateSite } from '../../run/GateSite';
import { matchesPattern } from '../../matchesPattern';
import type { GateTerms } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** Limit of the CRD's schema. */
const MAX_REASON_LENGTH = 200;

type Values = ReadonlyArray<{ name: string; value?: string }>;
type Match = Pick<GateRule, 'reason' | 'uncertain'>;

/**
 * The rules that apply at a gate, which are all that can't be ruled out. `values` are innermost first. They can be
 * secrets, so a reason quotes only the config.
 */
export function matchApprovalRules(
  rules: readonly ApprovalRule[],
  site: GateSite,
  values: Values,
): GateRule[] {
  return rules.flatMap(({ match: { template, step, parameters }, ...rule }) => {
    const conditions = [
      ...(template ? [matchTemplate(template, site)] : []),
      ...(step ? [matchStep(step, site)] : []),
      ...Object.entries(parameters).map(([name, patterns]) =>
        site.questions.includes(name)
          ? inDoubt(`this gate asks for ${name}`)
          : matchParameter(name, patterns, values) ??
            matchEarlierOutput(name, patterns, site),
      ),
    ];
    const matches = conditions.flatMap(match => match ?? []);
    if (matches.length < conditions.length) return [];
    const reason = matches.map(match => match.reason).join(' and ');
    return {
      ...rule,
      reason: truncate(reason, MAX_REASON_LENGTH),
      ...(matches.some(match => match.uncertain) && { uncertain: true }),
    };
  });
}

/** Ignores case and surrounding whitespace, which a script may ignore too. */
export function findMatchingPattern(
  patterns: readonly string[],
  candidates: readonly string[],
): string | undefined {
  const normalize = (text: string) => text.trim().toLowerCase();
  return patterns.find(pattern =>
    candidates.some(text =>
      matchesPattern(normalize(pattern), normalize(text)),
    ),
  );
}

function inDoubt(reason: string): Match {
  return { reason, uncertain: true };
}

function matchTemplate(
  patterns: readonly string[],
  { templates, hasTemplate, isComplete }: GateSite,
): Match | undefined {
  const found = findMatchingPattern(patterns, templates);
  if (found) return { reason: `the template is ${found}` };
  if (!hasTemplate) return inDoubt('the run references no template');
  return isComplete ? undefined : inDoubt("the gate's template is unknown");
}

function matchStep(
  patterns: readonly string[],
  { steps, isComplete, startsInside }: GateSite,
): Match | undefined {
  const found = findMatchingPattern(patterns, steps);
  if (found) return { reason: `the step is ${found}` };
  if (startsInside) return inDoubt('the run starts at an inner group');
  return isComplete ? undefined : inDoubt("the gate's step is unknown");
}

function matchParameter(
  name: string,
  patterns: readonly string[],
  values: Values,
): Match | undefined {
  const levels = values.filter(each => each.name === name);
  const matches = levels.map(({ value }) =>
    value?.trim() ? findMatchingPattern(patterns, [value]) : undefined,
  );
  if (matches[0]) return { reason: `${name} is ${matches[0]}` };
  const outer = matches.find(Boolean);
  if (outer)
    return inDoubt(`${name} is ${outer} in an enclosing step or in the run`);
  if (levels.some(({ value }) => value === undefined))
    return inDoubt(`the value of ${name} can't be read`);
  return levels[0]?.value?.trim()
    ? undefined
    : inDoubt(`${name} has no value at this gate`);
}

function matchEarlierOutput(
  name: string,
  patterns: readonly string[],
  { earlierOutputs }: GateSite,
): Match | undefined {
  const values = earlierOutputs
    .filter(output => output.name === name)
    .map(({ value = '' }) => String(value));
  const found = findMatchingPattern(patterns, values);
  return found ? inDoubt(`an earlier step set ${name} to ${found}`) : undefined;
}

/** An approval rule of a connected namespace, as it applies at one gate. */
export type GateRule = NonNullable<GateTerms['rules']>[number];
