import type { GateTerms } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  listCallsWithGate,
  listTemplateCalls,
} from '../../pipeline/connected/listTemplateCalls';
import { listSettableUndeclared } from '../../pipeline/connected/templateParameters';
import {
  describeUnknownCalls,
  listRunCalls,
} from '../../run/calls/listRunCalls';
import type { TemplateLookup } from '../../argo/templates/resolveTemplate';
import type { WorkflowTemplate } from '../../argo/types';
import { isRecord } from '../../isRecord';
import type {
  ApprovalRule,
  Connection,
} from '../../pipeline/connected/Connection';
import { type GateSite, listCallNames } from '../../run/GateSite';
import { findMatchingPattern } from './findMatchingPattern';
import type { GateRule } from './matchApprovalRules';
import { describeCondition } from './matchParameter';

/** What a template says about all its gates together. Only a run shows which value reaches which gate. */
export interface GateOutline extends Pick<GateSite, 'templates' | 'steps'> {
  /** Why its runs may call any template. */
  unknownCalls?: string;
  parameters: string[];
  values: string[];
}

/** Undefined if the template has no gate, or is malformed. */
export function outlineGates(
  connection: Connection,
  template: WorkflowTemplate,
  lookup: TemplateLookup,
): GateOutline | undefined {
  return outlineCalls(connection, template, lookup, all => {
    const calls = listCallsWithGate(all);
    return calls.length > 0 ? calls : undefined;
  });
}

/** The same for a start gate, which any template can have, and which releases all of its steps. */
export function outlineStart(
  connection: Connection,
  template: WorkflowTemplate,
  lookup: TemplateLookup,
): GateOutline | undefined {
  return outlineCalls(connection, template, lookup, all => all);
}

type Calls = ReturnType<typeof listTemplateCalls>;

function outlineCalls(
  connection: Connection,
  template: WorkflowTemplate,
  lookup: TemplateLookup,
  select: (all: Calls) => Calls | undefined,
): GateOutline | undefined {
  try {
    const all = listTemplateCalls(connection, template, lookup);
    const calls = select(all);
    if (!calls) return undefined;
    const tasks = calls.map(({ task }) => task);
    const declared = [
      template.spec.arguments,
      ...all.map(({ callee }) => callee?.inputs),
    ].flatMap(each => each?.parameters ?? []);
    const passed = all.flatMap(({ task }) => task.arguments?.parameters ?? []);
    const values: unknown[] = [
      ...[...declared, ...passed].map(each => [each.value, each.default]),
      ...declared.map(each => each.enum),
      ...all.map(({ task }) => task.withItems),
    ].flat();
    return {
      ...listCallNames(template.metadata.name, tasks),
      unknownCalls: describeUnknownCalls(listRunCalls(template, lookup)),
      parameters: [
        ...declared,
        ...listSettableUndeclared(connection, template, lookup),
      ].map(({ name }) => name),
      values: values
        .flatMap(value =>
          isRecord(value) ? Object.values(value) : (value ?? []),
        )
        .map(String),
    };
  } catch {
    // Argo's minimal CRDs accept fields of any type.
    return undefined;
  }
}

/** The rules that may apply to a template's runs, each with its condition as the reason. They are only for display. */
export function previewApprovalRules(
  connection: Connection,
  template: WorkflowTemplate,
  lookup: TemplateLookup,
): Pick<GateTerms, 'rules'> {
  if (connection.approvalRules.length === 0) return {};
  const outline = outlineGates(connection, template, lookup);
  const rules = connection.approvalRules.flatMap(rule => {
    if (rule.beforeStart || !outline) return [];
    if (matchesNames(rule.match, outline))
      return toPreviewedRule(rule, outline);
    return rule.match.template && outline.unknownCalls
      ? toCalledRule(rule, outline, outline.unknownCalls)
      : [];
  });
  return rules.length > 0 ? { rules } : {};
}

/** The `beforeStart` rules that may hold a template's runs. The reason is empty if a rule holds them all. */
export function previewStartRules(
  connection: Connection,
  template: WorkflowTemplate,
  lookup: TemplateLookup,
): GateRule[] {
  const rules = connection.approvalRules.filter(rule => rule.beforeStart);
  if (rules.length === 0) return [];
  const outline = outlineStart(connection, template, lookup);
  return rules.flatMap(rule => {
    const { template: patterns = [], parameters } = rule.match;
    if (findMatchingPattern(patterns, [template.metadata.name]))
      return toPreviewedRule({ ...rule, match: { parameters } }, outline);
    const called = findMatchingPattern(patterns, outline?.templates ?? []);
    if (called) return toCalledRule(rule, outline, `a step calls ${called}`);
    return outline?.unknownCalls
      ? toCalledRule(rule, outline, outline.unknownCalls)
      : [];
  });
}

/** A rule for another template, which applies in doubt because of a call. */
function toCalledRule(
  rule: ApprovalRule,
  outline: GateOutline | undefined,
  call: string,
): GateRule {
  const { parameters } = rule.match;
  const own = toPreviewedRule({ ...rule, match: { parameters } }, outline);
  const reason = [call, own.reason].filter(Boolean).join(' and ');
  return { ...own, reason, uncertain: true };
}

function toPreviewedRule(
  { match, beforeStart: _beforeStart, ...rule }: ApprovalRule,
  outline: GateOutline | undefined,
): GateRule {
  const isKnown = Object.keys(match.parameters).every(name =>
    outline?.parameters.includes(name),
  );
  const reason = `${describeMatch(match)}${isKnown ? '' : ' or is missing'}`;
  return { ...rule, reason };
}

/** Says why a rule is probably misspelled. */
export function describeUnmatchedRule(
  { match, beforeStart }: ApprovalRule,
  outlines: readonly GateOutline[],
): string | undefined {
  const selected = outlines.filter(outline => matchesNames(match, outline));
  const conditions = Object.entries(match.parameters);
  const [missing] =
    conditions.find(([name]) =>
      selected.every(({ parameters }) => !parameters.includes(name)),
    ) ?? [];
  if (missing && selected.length > 0)
    return `None of its ${
      beforeStart ? 'templates' : 'gates'
    } has a parameter ${missing}, so it applies whatever their values are`;
  const isMatched = selected.some(({ parameters, values }) =>
    conditions.every(
      ([name, condition]) =>
        parameters.includes(name) &&
        // Exceptions are meant for values that no template has yet.
        (!Array.isArray(condition) || findMatchingPattern(condition, values)),
    ),
  );
  if (isMatched) return undefined;
  return beforeStart
    ? `Backstage launches no template, and has no recent run, where ${describeMatch(
        match,
      )}`
    : `No template or recent run has a gate where ${describeMatch(match)}`;
}

export function matchesNames(
  { template = ['*'], step = ['*'] }: ApprovalRule['match'],
  { templates, steps }: GateOutline,
): boolean {
  return Boolean(
    findMatchingPattern(template, templates) &&
    findMatchingPattern(step, steps),
  );
}

function describeMatch({
  template,
  step,
  parameters,
}: ApprovalRule['match']): string {
  const conditions = {
    'the template': template,
    'the step': step,
    ...parameters,
  };
  return Object.entries(conditions)
    .flatMap(([name, condition]) =>
      condition ? `${name} is ${describeCondition(condition)}` : [],
    )
    .join(' and ');
}
