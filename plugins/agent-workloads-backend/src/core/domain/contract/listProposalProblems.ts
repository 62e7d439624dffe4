import {
  parseProposalJson,
  problemOf,
  withoutNulls,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ZodError } from 'zod';
import { proposalSchema } from './proposal';

type Issue = ZodError['issues'][number];

/** Any other key may be data, such as a token or an address. */
const FIELD_NAME_PATTERN = /^[$_A-Z]?[a-z]{1,14}([_ A-Z-][a-z]{1,14}){0,2}$/;
const MAX_COUNTED_ISSUES = 10_000;

/**
 * Lists the distinct problems of a proposal for its author. `parseProposal` names only the first, in words that digests
 * cover. The list quotes no values, because it goes into events, logs and emails.
 */
export function listProposalProblems(text: string): string[] {
  const reading = parseProposalJson(text);
  if ('value' in reading) return listSchemaProblems(reading.value);
  if (reading.isTooDeep) return [reading.problem];
  if (text.trim() === '') return ['it is empty'];
  const [start, end] = [text.indexOf('{'), text.lastIndexOf('}') + 1];
  const before = text.slice(0, start).trim();
  if (start < 0 || end < start || before === '' || before.startsWith('['))
    return [withoutQuotedText(reading.problem)];
  return [
    `it has ${
      before.includes('```') ? 'a Markdown code fence around' : 'text before'
    } the JSON`,
    // Blanks keep the positions in a syntax error right.
    ...listProposalProblems(
      text.slice(0, start).replace(/[^\n]/g, ' ') + text.slice(start, end),
    ),
  ];
}

function withoutQuotedText(problem: string): string {
  return problem
    .replace(/[,:] (\.\.\.)?".*is not valid JSON$/s, '')
    .replace(/the number \S+/, 'a number')
    .replace(/[\p{Cc}\p{Cs}]/gu, '\ufffd');
}

/** The same mistake in several items of a list counts once. */
function listSchemaProblems(value: unknown): string[] {
  const { error } = proposalSchema.safeParse(withoutNulls(value));
  const issues = error?.issues.slice(0, MAX_COUNTED_ISSUES) ?? [];
  const groups = new Map<string, { first: string; count: number }>();
  for (const problem of issues.flatMap(describeIssue)) {
    const key = problem.replace(/\[\d+\]/g, '[]');
    const { first = problem, count = 0 } = groups.get(key) ?? {};
    groups.set(key, { first, count: count + 1 });
  }
  return [...groups.values()].map(({ first, count }) =>
    count > 1 ? `${first} (and ${count - 1} more like it)` : first,
  );
}

function describeIssue(issue: Issue): string[] {
  const messages =
    issue.code === 'unrecognized_keys'
      ? issue.keys.map(key =>
          FIELD_NAME_PATTERN.test(key)
            ? `unknown field "${key}"`
            : 'unknown field',
        )
      : [issue.message.replace(/the id ".*" too$/s, 'the same id')];
  return messages.map(message =>
    problemOf(
      new ZodError([{ code: 'custom', path: issue.path, message }]),
    ).replace(/(Invalid input|Too big|Too small): /, ''),
  );
}
