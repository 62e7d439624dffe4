import { truncate } from '../../text';
import type { ApprovalRule } from '../../pipeline/connected/Connection';
import type { GateSite } from '../../run/GateSite';
import type { GateTerms } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  describeUnknownCalls,
  mayCreateWorkflow,
} from '../../run/calls/listRunCalls';
import { findMatchingPattern } from './findMatchingPattern';
import {
  inDoubt,
  type Match,
  matchParameter,
  type ParameterSite,
} from './matchParameter';
import { type ReleasedSteps } from '../../run/suspend/listReleasedSteps';

/** Limit of the CRD's schema. */
const MAX_REASON_LENGTH = 200;

/**
 * The rules that apply at a gate, which are all that can't be ruled out. `values` are innermost first. They can be
 * secrets, so a reason quotes only the config.
 */
export function matchApprovalRules(
  rules: readonly ApprovalRule[],
  site: GateSite,
  values: ParameterSite['values'],
): GateRule[] {
  let released: ReleasedSteps | undefined;
  const listReleased = () => (released ??= site.listReleased());
  return rules.flatMap(
    ({
      match: { template, step, parameters },
      beforeStart: _beforeStart,
      ...rule
    }) => {
      const atGate = template && matchTemplate(template, site);
      // The gate then stands in for the template's own, so its steps' names say nothing.
      const afterGate =
        template && !atGate
          ? matchReleasedTemplate(template, listReleased(), site)
          : undefined;
      const conditions = [
        ...(template ? [atGate ?? afterGate] : []),
        ...(step && !afterGate ? [matchStep(step, template, site)] : []),
        ...Object.entries(parameters).map(([name, condition]) =>
          matchParameter(name, condition, { ...site, values, listReleased }),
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
    },
  );
}

function matchTemplate(
  patterns: readonly string[],
  { templates, hasTemplate, isComplete }: GateSite,
): Match | undefined {
  const found = findMatchingPattern(patterns, templates);
  if (found === '*') return { reason: 'it covers every template' };
  if (found) return { reason: `the template is ${found}` };
  if (!hasTemplate) return inDoubt('the run references no template');
  return isComplete ? undefined : inDoubt("the gate's template is unknown");
}

function matchReleasedTemplate(
  patterns: readonly string[],
  { steps, isComplete }: ReleasedSteps,
  site: GateSite,
): Match | undefined {
  const references = steps.flatMap(({ reference }) => reference ?? []);
  const found = findMatchingPattern(patterns, references.map(String));
  if (found) return inDoubt(`a step after the gate calls ${found}`);
  if (steps.some(({ called }) => mayCreateWorkflow(called?.template)))
    return inDoubt('a later step may create a Workflow from a template');
  if (isComplete) return undefined;
  const calls = site.listCalls();
  if (calls.hasComputedName)
    return inDoubt("a later step's template is chosen at run time");
  const names = calls.references.map(({ name }) => name);
  const reached = findMatchingPattern(patterns, names);
  if (reached) return inDoubt(`a later step may call ${reached}`);
  const unknown = describeUnknownCalls(calls);
  return unknown ? inDoubt(unknown) : undefined;
}

function matchStep(
  patterns: readonly string[],
  templates: readonly string[] | undefined,
  { steps, isComplete, startsInside, enteredInside }: GateSite,
): Match | undefined {
  const found = findMatchingPattern(patterns, steps);
  if (found) return { reason: `the step is ${found}` };
  if (startsInside) return inDoubt('the run starts at an inner group');
  const hidesStep = enteredInside.some(entered =>
    templates
      ? findMatchingPattern(templates, [entered.name])
      : !entered.steps || findMatchingPattern(patterns, entered.steps),
  );
  if (hidesStep) return inDoubt('the run calls an inner group of the template');
  return isComplete ? undefined : inDoubt("the gate's step is unknown");
}

/** An approval rule of a connected namespace, as it applies at one gate. */
export type GateRule = NonNullable<GateTerms['rules']>[number];
