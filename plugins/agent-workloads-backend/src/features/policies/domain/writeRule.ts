import {
  formatMoney,
  type PolicyDraft,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  PolicyAction,
  TeamFrame,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { canonicalJson, digestOf } from '../../../core/domain/digest';
import { fit } from '../../../core/domain/text';
import type { Limits } from '../../../core/domain/rules/dailyLimits';
import { testsOf } from './editRules';
import { withAnyNumbers } from './featureTest';
import { roundNumbers, type FoundRule } from './findRule';
import { TEAM_RULES } from '../../../core/domain/rules/teamRule';

/** A rule ends after so many days, unless somebody renews it. */
export const RULE_DAYS = 90;

/** A found rule as text, with its tests. */
export interface WrittenRule extends PolicyDraft {
  /** The same for the same kind of action, so that a higher limit replaces the old one. */
  name: string;
  title: string;
  /** What the actions are called. */
  kind: string;
  limits: Limits;
}

const MAX_KIND = 80;

export function writeRule(
  found: FoundRule,
  { frame, until }: { frame: TeamFrame; until: string },
): WrittenRule {
  const { limit, word, approved, free } = found;
  const action = approved[0]?.action ?? { id: '', title: '' };
  const kind = fit(kindOf(action, word), MAX_KIND);
  const slug = kind.toLowerCase().match(/[a-z0-9]+/g) ?? ['rule'];
  const name = `${slug.join('-').slice(0, 32)}-${digestOf(found.kind).slice(
    -6,
  )}`;
  const upTo = limit
    ? ` up to ${formatMoney({ ...limit, value: String(limit.value) }, 'en')}`
    : '';
  const anything = free.length > 0 ? `, with ${free.join(', ')}` : '';
  const title = `Actions “${kind}”${upTo} pass alone${anything}`;
  const limits = limitsOf(found, frame);
  const fields = Object.entries({ until, ...limits }).map(
    ([field, value]) => `\t"${field}": ${spaced(value)},`,
  );
  const text = [
    '# METADATA',
    `# title: ${JSON.stringify(title)}`,
    `${TEAM_RULES}["${name}"] := {`,
    ...fields,
    '\t"actions": [action.id |',
    '\t\tsome action in input.actions',
    ...found.conditions.map(line => `\t\t${line}`),
    '\t],',
    '}',
  ].join('\n');
  return { name, title, kind, limits, text, tests: testsFor(name, found) };
}

function spaced(value: unknown): string {
  return JSON.stringify(value).replace('":', '": ');
}

function kindOf(action: PolicyAction, word: string | undefined): string {
  const { template, use, group, parameters = {} } = action;
  const fields = `with ${Object.keys(parameters).join(', ') || 'no values'}`;
  const named = word && (word === action.title ? word : `${word} …`);
  return [template ?? use ?? group, named].filter(Boolean).join(': ') || fields;
}

/** As much as on the busiest day, rounded up, and never more than the frame allows. */
function limitsOf({ limit, approved }: FoundRule, frame: TeamFrame): Limits {
  const byDay = new Map<string, number>();
  for (const { day, action } of approved)
    byDay.set(day, (byDay.get(day) ?? 0) + (action.amount?.value ?? 1));
  const busiest = Math.max(limit?.value ?? 1, ...byDay.values());
  const most = roundNumbers(busiest).find(round => round >= busiest) ?? busiest;
  if (!limit)
    return {
      actionsPerDay: Math.min(Math.ceil(most), frame.actionsPerDay ?? 0),
    };
  const allowed = frame.amountPerDay?.[limit.currency] ?? 0;
  return { amountPerDay: { [limit.currency]: Math.min(most, allowed) } };
}

/** The example has no texts of a real action, except those that the rule names: everybody who sees the pipeline reads it. */
function testsFor(name: string, found: FoundRule): string {
  const { limit, word = 'Example', conditions, approved } = found;
  const { use, template, group, destructive, parameters } =
    approved[0]?.action ?? {};
  const isNamed = (text: string) =>
    conditions.some(line => line.includes(text));
  const neutral = (text: string) => {
    if (isNamed(canonicalJson(text))) return text;
    const pattern = canonicalJson(withAnyNumbers(text)).slice(1, -1);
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
      `${testsOf(name)}${what} if {`,
      `\taction := ${JSON.stringify(action)}`,
      `\tdata.agent_workloads.gate.${TEAM_RULES}["${name}"].actions == ${ids} with input as {"actions": [action]}`,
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
