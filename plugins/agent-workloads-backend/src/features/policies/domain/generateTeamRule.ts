import {
  formatMoney,
  type PolicyDraft,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  PolicyAction,
  TeamFrame,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { canonicalJson, computeDigest } from '../../../core/domain/digest';
import { truncate } from '../../../core/domain/text';
import type { TeamRuleLimits } from '../../../core/domain/rules/dailyLimits';
import { getRuleTestPrefix } from './editRules';
import { toNumberWildcardPattern } from './featureCondition';
import { listRoundNumbers, type InferredRule } from './inferTeamRule';
import { TEAM_RULES_ENTRYPOINT } from '../../../core/domain/rules/teamRule';

/** A rule ends after so many days, unless somebody renews it. */
export const RULE_LIFETIME_DAYS = 90;

/** A found rule as text, with its tests. */
export interface GeneratedRule extends PolicyDraft {
  /** The same for the same kind of action, so that a higher limit replaces the old one. */
  name: string;
  title: string;
  /** What the actions are called. */
  kind: string;
  limits: TeamRuleLimits;
}

const MAX_KIND_LENGTH = 80;

export function generateTeamRule(
  found: InferredRule,
  { frame, until }: { frame: TeamFrame; until: string },
): GeneratedRule {
  const { limit, word, approved, free } = found;
  const action = approved[0]?.action ?? { id: '', title: '' };
  const kind = truncate(describeActionKind(action, word), MAX_KIND_LENGTH);
  const slug = kind.toLowerCase().match(/[a-z0-9]+/g) ?? ['rule'];
  const name = `${slug.join('-').slice(0, 32)}-${computeDigest(
    found.kind,
  ).slice(-6)}`;
  const upTo = limit
    ? ` up to ${formatMoney({ ...limit, value: String(limit.value) }, 'en')}`
    : '';
  const anything = free.length > 0 ? `, with ${free.join(', ')}` : '';
  const title = `Actions “${kind}”${upTo} pass alone${anything}`;
  const limits = inferDailyLimits(found, frame);
  const fields = Object.entries({ until, ...limits }).map(
    ([field, value]) => `\t"${field}": ${formatRegoValue(value)},`,
  );
  const text = [
    '# METADATA',
    `# title: ${JSON.stringify(title)}`,
    `${TEAM_RULES_ENTRYPOINT}["${name}"] := {`,
    ...fields,
    '\t"actions": [action.id |',
    '\t\tsome action in input.actions',
    ...found.conditions.map(line => `\t\t${line}`),
    '\t],',
    '}',
  ].join('\n');
  return {
    name,
    title,
    kind,
    limits,
    text,
    tests: generateRuleTests(name, found),
  };
}

function formatRegoValue(value: unknown): string {
  return JSON.stringify(value).replace('":', '": ');
}

function describeActionKind(
  action: PolicyAction,
  word: string | undefined,
): string {
  const { template, use, group, parameters = {} } = action;
  const fields = `with ${Object.keys(parameters).join(', ') || 'no values'}`;
  const named = word && (word === action.title ? word : `${word} …`);
  return [template ?? use ?? group, named].filter(Boolean).join(': ') || fields;
}

/** As much as on the busiest day, rounded up, and never more than the frame allows. */
function inferDailyLimits(
  { limit, approved }: InferredRule,
  frame: TeamFrame,
): TeamRuleLimits {
  const byDay = new Map<string, number>();
  for (const { day, action } of approved)
    byDay.set(day, (byDay.get(day) ?? 0) + (action.amount?.value ?? 1));
  const busiest = Math.max(limit?.value ?? 1, ...byDay.values());
  const most =
    listRoundNumbers(busiest).find(round => round >= busiest) ?? busiest;
  if (!limit)
    return {
      actionsPerDay: Math.min(Math.ceil(most), frame.actionsPerDay ?? 0),
    };
  const allowed = frame.amountPerDay?.[limit.currency] ?? 0;
  return { amountPerDay: { [limit.currency]: Math.min(most, allowed) } };
}

/** The example has no texts of a real action, except those that the rule names: everybody who sees the pipeline reads it. */
function generateRuleTests(name: string, found: InferredRule): string {
  const { limit, word = 'Example', conditions, approved } = found;
  const { use, template, group, destructive, parameters } =
    approved[0]?.action ?? {};
  const isNamed = (text: string) =>
    conditions.some(line => line.includes(text));
  const neutral = (text: string) => {
    if (isNamed(canonicalJson(text))) return text;
    const pattern = canonicalJson(toNumberWildcardPattern(text)).slice(1, -1);
    return isNamed(pattern) ? text.replace(/\d+/g, '1') : 'example';
  };
  const example = {
    ...{ id: 'a', title: word, use, template, group, destructive },
    parameters: JSON.parse(
      JSON.stringify(parameters ?? {}, (_, value) =>
        typeof value === 'string' ? neutral(value) : value,
      ),
    ),
    amount: limit,
  };
  const test = (what: string, action: object, ids: string) =>
    [
      `${getRuleTestPrefix(name)}${what} if {`,
      `\taction := ${JSON.stringify(action)}`,
      `\tdata.agent_workloads.gate.${TEAM_RULES_ENTRYPOINT}["${name}"].actions == ${ids} with input as {"actions": [action]}`,
      '}',
    ].join('\n');
  const more = limit && { ...limit, value: limit.value + 1 };
  return [
    test('passes', example, '["a"]'),
    test(
      'not_another_kind',
      { ...example, group: `other ${group ?? 'group'}` },
      '[]',
    ),
    ...(more ? [test('not_more', { ...example, amount: more }, '[]')] : []),
  ].join('\n\n');
}
