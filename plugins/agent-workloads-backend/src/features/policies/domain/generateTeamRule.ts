import {
  formatMoney,
  type PolicyDraft,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { computeDigest } from '../../../core/domain/digest';
import { isRecord } from '../../../core/domain/isRecord';
import type { TeamRuleLimits } from '../../../core/domain/rules/dailyLimits';
import { TEAM_RULES_ENTRYPOINT } from '../../../core/domain/rules/teamRule';
import { truncate } from '../../../core/domain/text';
import { NUMBER_PATTERN, type ActionKind } from './actionKind';
import {
  AMOUNT_PATHS,
  describeCombination,
  type Combination,
  type Parameter,
} from './combinations';
import { getRuleTestPrefix } from './editRules';

/** A rule expires after this many days unless it is renewed. */
export const RULE_LIFETIME_DAYS = 90;

/** What a rule approves. */
export interface RuleScope {
  name: string;
  kind: ActionKind;
  free: Parameter[];
  selected: Combination[];
  /** The highest amount of an action. 0 if the actions have none. */
  limit: number;
  dailyLimit: number;
}

/** A draft as Rego, with its tests. */
export interface GeneratedRule extends PolicyDraft {
  name: string;
  title: string;
  /** What it accepts beyond the approved values, so that people are told. */
  free: string[];
  limits: TeamRuleLimits;
}

/** The engine refuses lines of more than 1,024 columns. */
const MAX_LINE_BYTES = 1_000;
/** The policies of an environment share one ConfigMap. */
const MAX_RULE_BYTES = 100_000;
const MAX_TITLE_LENGTH = 200;

/** With an amount there is one rule for a kind, so that a new limit replaces the old one and doesn't add to it. */
export function getRuleName(
  { name, key, currency }: ActionKind,
  selected: readonly Combination[],
  free: readonly Parameter[],
): string {
  const words = name.toLowerCase().match(/[a-z0-9]+/g) ?? ['rule'];
  const scope = [...selected.map(one => one.id), ...free.map(one => one.name)];
  const digest = computeDigest([key, currency ?? scope.sort()]);
  return `${words.join('-').slice(0, 32)}-${digest.slice(-8)}`;
}

export function fitsPolicy({ values, ranges }: Combination): boolean {
  // The rest of a line is for the indentation.
  return fits(formatRego({ values, ranges }), 4_000, MAX_LINE_BYTES - 100);
}

export function findSizeProblem(rule: PolicyDraft): string | undefined {
  return fits(`${rule.text}\n${rule.tests}`, MAX_RULE_BYTES, MAX_LINE_BYTES)
    ? undefined
    : 'The rule is too large for a policy: it can have 100 kB, and 1,000 bytes in a line. Select fewer values.';
}

function fits(text: string, bytes: number, lineBytes: number): boolean {
  return (
    Buffer.byteLength(text) <= bytes &&
    text.split('\n').every(line => Buffer.byteLength(line) <= lineBytes)
  );
}

export function generateTeamRule(
  draft: RuleScope,
  until: string,
): GeneratedRule {
  const { name, kind, dailyLimit } = draft;
  const free = [
    ...draft.free.map(parameter => `any ${parameter.name}`),
    ...(kind.title && kind.title.length > 1 ? ['any number in the title'] : []),
  ];
  const title = formatTitle(draft, free);
  const limits = kind.currency
    ? { amountPerDay: { [kind.currency]: dailyLimit } }
    : { actionsPerDay: dailyLimit };
  const text = [
    '# METADATA',
    `# title: ${formatRego(title)}`,
    `${TEAM_RULES_ENTRYPOINT}["${name}"] := {`,
    ...Object.entries({ until, ...limits }).map(
      ([field, value]) => `\t"${field}": ${formatRego(value)},`,
    ),
    '\t"actions": [action.id |',
    indent(indent(listConditions(draft).join('\n'))),
    '\t],',
    '}',
  ].join('\n');
  return { name, title, free, limits, text, tests: generateTests(draft) };
}

function formatTitle(
  { kind: { name, currency }, selected, limit }: RuleScope,
  free: readonly string[],
): string {
  const [values = [], ...others] = selected.map(describeCombination);
  const upTo = currency
    ? ` up to ${formatMoney({ value: String(limit), currency }, 'en')}`
    : '';
  const parts = [
    ...free,
    ...(others.length > 0
      ? [`${selected.length} approved combinations of values`]
      : values),
  ];
  const what = `Auto-approve “${truncate(name, 80)}” actions${upTo}`;
  return truncate(
    parts.length > 0
      ? `${what} with ${new Intl.ListFormat('en-GB').format(parts)}`
      : what,
    MAX_TITLE_LENGTH,
  );
}

function listConditions({ kind, selected, free, limit }: RuleScope): string[] {
  const { fields, title, currency } = kind;
  const ignored = [
    ...(currency ? AMOUNT_PATHS : []),
    ...free.map(({ path }) => path),
  ];
  const ranged = selected.flatMap(one => one.ranges.map(({ path }) => path));
  const hasRanges = ranged.length > 0;
  const parents = [...ignored, ...ranged].flatMap(path =>
    path.slice(1).map((_, index) => formatRego(path.slice(0, index + 1))),
  );
  const describe = (one: Combination) => describeCombination(one).join();
  const combinations = [...selected]
    .sort((a, b) => describe(a).localeCompare(describe(b), 'en'))
    .map(({ values, ranges, maxAmount }) => ({
      values,
      ...(hasRanges && { ranges }),
      ...(currency && { maxAmount: Math.min(maxAmount, limit) }),
    }));
  return [
    `combinations := ${formatRego(combinations)}`,
    `free := ${formatRego(ignored)}`,
    hasRanges &&
      'ranged := {[range.path | some range in one.ranges] | some one in combinations}',
    'some action in input.actions',
    ...Object.entries(fields).map(
      ([field, value]) =>
        `object.get(action, "${field}", null) == ${formatRego(value)}`,
    ),
    title &&
      `regex.split(\`${NUMBER_PATTERN}\`, action.title) == ${formatRego(
        title,
      )}`,
    currency && `action.amount.currency == ${formatRego(currency)}`,
    'parameters := object.get(action, "parameters", {})',
    // A text in place of the object must not count as the object without its free fields.
    ...[...new Set(parents)].map(
      path => `is_object(object.get(parameters, ${path}, {}))`,
    ),
    // json.remove is slow, so it doesn't run for every combination.
    hasRanges && 'some paths in ranged',
    `values := json.remove(parameters, ${
      hasRanges ? 'array.concat(free, paths)' : 'free'
    })`,
    'some approved in combinations',
    'approved.values == values',
    hasRanges && '[range.path | some range in approved.ranges] == paths',
    currency && 'action.amount.value <= approved.maxAmount',
    hasRanges &&
      [
        'every range in approved.ranges {',
        '\tvalue := object.get(parameters, range.path, null)',
        '\tis_number(value)',
        '\tvalue >= range.min',
        '\tvalue <= range.max',
        '}',
      ].join('\n'),
  ].filter(line => typeof line === 'string');
}

/** Everyone who can see the pipeline can read the tests, so they have no values but those in the rule. */
function generateTests({ name, kind, selected, limit }: RuleScope): string {
  const [{ values = {}, ranges = [], maxAmount = 0 } = {}] = selected;
  const { fields, title, currency } = kind;
  const value = Math.min(maxAmount, limit);
  const example = {
    id: 'a',
    title: title?.join('1') ?? 'Example',
    ...fields,
    parameters: ranges.reduce<unknown>(
      (object, { path, max }) => setPath(object, path, max),
      values,
    ),
    ...(currency && { amount: { value, currency } }),
  };
  const test = (what: string, action: object, ids: string) =>
    [
      `${getRuleTestPrefix(name)}${what} if {`,
      indent(`action := ${formatRego(action)}`),
      `\tdata.agent_workloads.gate.${TEAM_RULES_ENTRYPOINT}["${name}"].actions == ${ids} with input as {"actions": [action]}`,
      '}',
    ].join('\n');
  const more = { ...example, amount: { value: value * 2 + 1, currency } };
  return [
    test('passes', example, '["a"]'),
    test('not_another_kind', { ...example, use: 'example:other' }, '[]'),
    ...(currency ? [test('not_more', more, '[]')] : []),
  ].join('\n\n');
}

function setPath(object: unknown, path: string[], value: number): unknown {
  const [key, ...rest] = path;
  if (key === undefined) return value;
  const parent = isRecord(object) ? object : {};
  return { ...parent, [key]: setPath(parent[key], rest, value) };
}

/** Breaks long values into lines, and escapes characters that nobody could see. */
function formatRego(value: unknown): string {
  if (typeof value !== 'object' || value === null)
    return JSON.stringify(value).replace(/[\p{C}\u2028\u2029]/gu, character =>
      character.replace(
        /[^]/g,
        unit => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
      ),
    );
  const [open, close] = Array.isArray(value) ? '[]' : '{}';
  const items = Array.isArray(value)
    ? value.map(formatRego)
    : Object.entries(value).map(
        ([key, inner]) => `${formatRego(key)}: ${formatRego(inner)}`,
      );
  const line = items.join(', ');
  return line.length <= 90 && !line.includes('\n')
    ? `${open}${line}${close}`
    : `${open}\n${indent(items.join(',\n'))},\n${close}`;
}

function indent(text: string): string {
  return text.replace(/^/gm, '\t');
}
