import {
  COMMENT_OR_STRING_PATTERN,
  type RegoRule,
} from '../../../core/domain/rules/parseRegoRules';
import { TEAM_RULES_ENTRYPOINT } from '../../../core/domain/rules/teamRule';
import {
  findUnknownFields,
  listUnknownObjectFields,
  type UnknownField,
} from '../../../core/domain/rules/unknownFields';
import { truncate } from '../../../core/domain/text';
import { splitRulesByUsage } from './ruleUsage';

const MAX_WARNINGS = 20;
const MAX_NAME_LENGTH = 64;

const OBJECT_TOKEN = new RegExp(
  `(${COMMENT_OR_STRING_PATTERN.source})(\\s*:(?!=))?|[{}]`,
  'g',
);

const UNKNOWN_VERDICT =
  /"verdict"\s*:\s*"(?!(?:allow|review|deny)")([^"\\]{0,64})"/g;

/** Names the parts of a policy that have no effect. `decision` is its answer to any input. */
export function listPolicyWarnings(text: string, decision: unknown): string[] {
  const { used, unused } = splitRulesByUsage(text);
  const fields = [
    ...findUnknownFields(decision),
    ...findUnknownLiteralFields(used),
  ];
  const warnings = [
    ...unused.map(describeUnusedRule),
    ...fields.map(describeField),
    ...used
      .flatMap(({ body }) => [...body.matchAll(UNKNOWN_VERDICT)])
      .map(
        ([, verdict]) =>
          `The verdict "${verdict}" is unknown, so it denies nothing. Write "allow", "review" or "deny".`,
      ),
  ];
  return [...new Set(warnings)].slice(0, MAX_WARNINGS);
}

function describeUnusedRule({ name }: RegoRule): string {
  const rule = `The rule ${truncate(name, MAX_NAME_LENGTH)} has no effect`;
  // Policies that were saved up to 0.8.0 have this setting.
  return name === 'strict_errors'
    ? `${rule}, because an error always stops auto-approval. Delete it.`
    : `${rule}, because neither decision nor ${TEAM_RULES_ENTRYPOINT} reads it. To deny something with it, read it in decision and answer with "verdict": "deny".`;
}

function describeField({ name, suggestion }: UnknownField): string {
  const field = `The decision has the unknown field "${truncate(
    name,
    MAX_NAME_LENGTH,
  )}"`;
  if (suggestion === 'autoApprovalLimits')
    return `${field}. Did you mean "${suggestion}"? Gates stop if this field holds limits.`;
  if (/^costs?$/.test(name))
    return `${field}, which no limit counts. Put "costs" into "autoApprovalLimits", with a cost for each action ID.`;
  if (!suggestion && /limit|per_?day/i.test(name))
    return `${field}, which limits nothing. For a daily limit, write "autoApprovalLimits": {"amountPerDay": {"EUR": 500}}.`;
  if (!suggestion) return `${field}, which has no effect.`;
  return suggestion === 'actions' || suggestion === 'verdict'
    ? `${field}. Did you mean "${suggestion}"? Gates stop if this field holds a verdict.`
    : `${field}, which has no effect. Did you mean "${suggestion}"?`;
}

/** One answer shows only one branch of a policy, so this looks at the objects in its text that are shaped like answers. */
function findUnknownLiteralFields(rules: readonly RegoRule[]): UnknownField[] {
  const code = rules.map(({ body }) => body).join('\n');
  const open: string[][] = [];
  const literals: string[][] = [];
  // A field that the policy itself reads belongs to one of its own objects.
  const read = new Set(code.match(/(?<=\.|\[")\w+/g));
  for (const [token, text, colon] of code.matchAll(OBJECT_TOKEN)) {
    if (token === '{') open.push([]);
    else if (token === '}') literals.push(open.pop() ?? []);
    else if (text && colon) open.at(-1)?.push(text.slice(1, -1));
  }
  return literals
    .flatMap(keys => {
      const object = Object.fromEntries(keys.map(key => [key, null]));
      if ('verdict' in object)
        return listUnknownObjectFields(
          object,
          'id' in object ? 'action' : 'decision',
        );
      if ('code' in object && 'message' in object)
        return listUnknownObjectFields(object, 'reason');
      const asAction =
        'id' in object ? listUnknownObjectFields(object, 'action') : [];
      return asAction.filter(({ suggestion }) => suggestion === 'verdict');
    })
    .filter(({ name, suggestion }) => suggestion || !read.has(name));
}
