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

/** A rule expires after this many days unless it is renewed. */
export const RULE_LIFETIME_DAYS = 90;

/** An inferred rule as Rego, with its tests. */
export interface GeneratedRule extends PolicyDraft {
  /** The same for the same kind of action, so that a higher limit replaces the old one. */
  name: string;
  title: string;
  /** The display name of the kind of action. */
  kind: string;
  limits: TeamRuleLimits;
}

const MAX_KIND_LENGTH = 80;

export function generateTeamRule(
  inferred: InferredRule,
  { frame, until }: { frame: TeamFrame; until: string },
): GeneratedRule {
  const { limit, word, approved, free } = inferred;
  const action = approved[0]?.action ?? { id: '', title: '' };
  const kind = truncate(describeActionKind(action, word), MAX_KIND_LENGTH);
  const slug = kind.toLowerCase().match(/[a-z0-9]+/g) ?? ['rule'];
  const name = `${slug.join('-').slice(0, 32)}-${computeDigest(
    inferred.kind,
  ).slice(-6)}`;
  const upTo = limit
    ? ` up to ${formatMoney({ ...limit, value: String(limit.value) }, 'en')}`
    : '';
  const anything = free.length > 0 ? `, with ${free.join(', ')}` : '';
  const title = `Auto-approve “${kind}” actions${upTo}${anything}`;
  const limits = inferDailyLimits(inferred, frame);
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
    ...inferred.conditions.map(line => `\t\t${line}`),
    '\t],',
    '}',
  ].join('\n');
  return {
    name,
    title,
    kind,
    limits,
    text,
    tests: generateRuleTests(name, inferred),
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

/** The usage of the busiest day, rounded up and capped at the platform's limits. */
function inferDailyLimits(
  { limit, approved }: InferredRule,
  frame: TeamFrame,
): TeamRuleLimits {
  const byDay = new Map<string, number>();
  for (const { day, action } of approved)
    byDay.set(day, (byDay.get(day) ?? 0) + (action.amount?.value ?? 1));
  const busiest = Math.max(limit?.value ?? 1, ...byDay.values());
  const dailyLimit =
    listRoundNumbers(busiest).find(round => round >= busiest) ?? busiest;
  if (!limit)
    return {
      actionsPerDay: Math.min(Math.ceil(dailyLimit), frame.actionsPerDay ?? 0),
    };
  const allowed = frame.amountPerDay?.[limit.currency] ?? 0;
  return { amountPerDay: { [limit.currency]: Math.min(dailyLimit, allowed) } };
}

/**
 * Everyone who can see the pipeline can read the tests, so the example contains no strings from a real action except
 * those in the rule itself.
 */
function generateRuleTests(name: string, inferred: InferredRule): string {
  const { limit, word = 'Example', conditions, approved } = inferred;
  const { use, template, group, destructive, parameters } =
    approved[0]?.action ?? {};
  const isNamed = (text: string) =>
    conditions.some(line => line.includes(text));
  const anonymize = (text: string) => {
    if (isNamed(canonicalJson(text))) return text;
    const pattern = canonicalJson(toNumberWildcardPattern(text)).slice(1, -1);
    return isNamed(pattern) ? text.replace(/\d+/g, '1') : 'example';
  };
  const example = {
    ...{ id: 'a', title: word, use, template, group, destructive },
    parameters: JSON.parse(
      JSON.stringify(parameters ?? {}, (_, value) =>
        typeof value === 'string' ? anonymize(value) : value,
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
