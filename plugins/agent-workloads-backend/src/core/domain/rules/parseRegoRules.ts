import { parse } from 'yaml';
import { z } from 'zod';
import { truncate } from '../text';
import { TEAM_RULES_ENTRYPOINT } from './teamRule';

/** A rule of a Rego text. */
export interface RegoRule {
  /** Its lines, from the comment directly above it. */
  first: number;
  last: number;
  name: string;
  /** Its text without comments. */
  body: string;
  /** The key of `pass_alone["key"]`. */
  teamRule?: string;
  title?: string;
  /** What its author must correct. */
  problem?: string;
  /** The reason codes that appear in it as string literals. */
  codes: string[];
}

const MAX_TITLE_LENGTH = 240;

/** Comments and strings may contain brackets. */
export const COMMENT_OR_STRING_PATTERN = /#.*|"(?:[^"\\\n]|\\.)*"|`[^`]*`/g;
const RULE_HEAD_PATTERN = /^\s*(?:default\s+)?([A-Za-z_]\w*)/;
/** A rule can continue on the next line without an open bracket. */
const CONTINUATION_PATTERN = /^\s*(else|if|contains|with|in)\b/;
const UNFINISHED_LINE_PATTERN =
  /([-+*/%&|=<>,]|(?<![\w.])(else|if|contains|not|in|as))$/;
const TEAM_RULE_KEY_PATTERN = new RegExp(
  `^\\s*${TEAM_RULES_ENTRYPOINT}\\["([^"]+)"\\]`,
);
const REASON_CODE_PATTERN = /"code"\s*:\s*"([^"\\]+)"/g;
const COMMENT = /^\s*#/;
/** YAML would refuse such a title, or cut it off. Authors mean the whole line. */
const PLAIN_TITLE = /^( ?title: +)([^"'>|\s].*(?:: | #).*)$/;

const metadataSchema = z.object({ title: z.string().optional() }).nullable();

export function splitPolicyLines(text: string): string[] {
  return text.replace(/^\ufeff/, '').split(/\r?\n/);
}

/** Finds the rules of a text. The engine has no function for annotations, and only it says whether the text is valid. */
export function parseRegoRules(text: string): RegoRule[] {
  const lines = splitPolicyLines(text);
  const plain = lines.join('\n');
  const bare = plain
    .replace(COMMENT_OR_STRING_PATTERN, token =>
      token.startsWith('#') ? '' : token.replace(/[^\n]+/g, '""'),
    )
    .split('\n');
  const code = plain
    .replace(COMMENT_OR_STRING_PATTERN, token =>
      token.startsWith('#') ? '' : token,
    )
    .split('\n');
  const spans: Array<{ head: number; last: number }> = [];
  let depth = 0;
  for (const [lineIndex, line] of bare.entries()) {
    const current = spans.at(-1);
    const isContinued =
      CONTINUATION_PATTERN.test(line) ||
      UNFINISHED_LINE_PATTERN.test(
        bare[current?.last ?? -1]?.trimEnd().slice(-16) ?? '',
      );
    if (depth === 0 && RULE_HEAD_PATTERN.test(line) && !isContinued)
      spans.push({ head: lineIndex, last: lineIndex });
    else if (current && line.trim() !== '') current.last = lineIndex;
    depth += line.split(/[{[(]/).length - line.split(/[}\])]/).length;
  }
  return spans
    .map(({ head, last }, index): RegoRule => {
      const after = (spans[index - 1]?.last ?? -1) + 1;
      const above = lines.slice(after, head);
      const body = code.slice(head, last + 1).join('\n');
      const metadata = above.findLastIndex(line =>
        /^#\s*METADATA\s*$/.test(line),
      );
      const comment = above.findLastIndex(line => !COMMENT.test(line)) + 1;
      return {
        first: after + (metadata < 0 ? comment : Math.min(metadata, comment)),
        last,
        body,
        name: RULE_HEAD_PATTERN.exec(body)?.[1] ?? '',
        teamRule: TEAM_RULE_KEY_PATTERN.exec(body)?.[1],
        codes: [
          ...new Set(
            [...body.matchAll(REASON_CODE_PATTERN)].map(
              ([, reasonCode = '']) => reasonCode,
            ),
          ),
        ],
        ...(metadata >= 0 &&
          parseMetadataTitle(above.slice(metadata + 1), after + metadata + 1)),
      };
    })
    .filter(({ name }) => name !== 'package' && name !== 'import')
    .map(flagDuplicateRule);
}

/** The engine merges two rules with the same name, and fails at the first gate where they differ. */
function flagDuplicateRule(
  rule: RegoRule,
  index: number,
  all: RegoRule[],
): RegoRule {
  const { teamRule } = rule;
  return teamRule && all.findIndex(other => other.teamRule === teamRule) < index
    ? {
        ...rule,
        problem: `The text has two rules ${teamRule}. Give the one in line ${
          rule.first + 1
        } another name`,
      }
    : rule;
}

function parseMetadataTitle(
  lines: readonly string[],
  line: number,
): Pick<RegoRule, 'title' | 'problem'> {
  const end = [...lines, ''].findIndex(text => !COMMENT.test(text));
  const yaml = lines.slice(0, end).map(text =>
    text
      .replace(COMMENT, '')
      // Text pasted from web pages can contain non-breaking spaces.
      .replaceAll('\u00a0', ' ')
      .replace(PLAIN_TITLE, (_, key, title) => key + JSON.stringify(title)),
  );
  try {
    const { title } = metadataSchema.parse(parse(yaml.join('\n'))) ?? {};
    return title?.trim()
      ? { title: truncate(title.trim(), MAX_TITLE_LENGTH) }
      : {};
  } catch {
    return {
      problem: `The METADATA in line ${line} is not YAML with a text as title. Put the title in quotes`,
    };
  }
}
