import {
  parseRegoRules,
  COMMENT_OR_STRING_PATTERN,
  type RegoRule,
} from '../../../core/domain/rules/parseRegoRules';
import { TEAM_RULES_ENTRYPOINT } from '../../../core/domain/rules/teamRule';

/** The rules that the backend evaluates. */
const ENTRY_POINTS = ['decision', TEAM_RULES_ENTRYPOINT];

/** A name with its fields. The lookbehind skips fields of other values, as in `input.actions[0].deny`. */
const REFERENCE = /(?<![\w.])[A-Za-z_][\w.]*/g;
const IMPORT = /^[ \t]*import +([\w.]+)(?: +as +(\w+))?/gm;
const PACKAGE = /^[ \t]*package +([\w.]+)/m;
/** Variables, which hide rules of the same name. */
const DECLARATION =
  /\b(?:some|every) +(\w+(?: *, *\w+)*)|[{;|\n][ \t]*(\w+) *:=/g;
const ARGUMENTS = /^\s*[\w.]+\(([^)]*)\)/;

/**
 * Splits the rules of a policy into those that `decision` or `pass_alone` read, directly or through other rules, and the
 * rest. It works on the text, because the engine doesn't expose its syntax tree.
 */
export function splitRulesByUsage(text: string): {
  used: RegoRule[];
  unused: RegoRule[];
} {
  const resolve = createReferenceResolver(stripCommentsAndStrings(text));
  const rules = parseRegoRules(text);
  const pending = new Map<string, Array<{ rule: RegoRule; path: string }>>();
  for (const rule of rules) {
    const [path = ''] = stripCommentsAndStrings(rule.body)
      .replace(/^\s*default\s/, '')
      .match(REFERENCE) ?? [rule.name];
    if (!pending.has(rule.name)) pending.set(rule.name, []);
    pending.get(rule.name)?.push({ rule, path });
  }
  const used = new Set<RegoRule>();
  // The loop also visits the references that it adds.
  const references = new Set(ENTRY_POINTS);
  for (const reference of references) {
    const [name = ''] = reference.split('.');
    const candidates =
      name === '' ? [...pending.values()].flat() : (pending.get(name) ?? []);
    for (const { rule, path } of candidates) {
      if (used.has(rule) || !pathsOverlap(reference, path)) continue;
      used.add(rule);
      for (const next of listRuleReferences(rule).flatMap(resolve))
        references.add(next);
    }
  }
  return {
    used: rules.filter(rule => used.has(rule)),
    unused: rules.filter(rule => !used.has(rule)),
  };
}

/** Removes comments and strings, and writes `a["b"]` as `a.b`. */
function stripCommentsAndStrings(code: string): string {
  return code
    .replace(COMMENT_OR_STRING_PATTERN, token => {
      if (token.startsWith('#')) return '';
      return /^"\w+"$/.test(token) ? token : '""';
    })
    .replace(/(?<=[\w\]])\["(\w+)"\]/g, '.$1')
    .replace(/"\w*"/g, '""');
}

function listRuleReferences({ body }: RegoRule): string[] {
  const code = stripCommentsAndStrings(body);
  const variables = new Set(
    [
      ARGUMENTS.exec(code)?.[1],
      ...[...code.matchAll(DECLARATION)].map(
        ([, some, assigned]) => some ?? assigned,
      ),
    ].flatMap(names => names?.match(/\w+/g) ?? []),
  );
  return (code.match(REFERENCE) ?? []).filter(
    reference => !variables.has(reference.replace(/\..*/, '')),
  );
}

/** Makes references relative to the package. The empty one stands for the whole package. */
function createReferenceResolver(
  code: string,
): (reference: string) => string[] {
  const packagePath = `data.${PACKAGE.exec(code)?.[1]}`;
  const imports = new Map(
    [...code.matchAll(IMPORT)].map(([, path = '', alias]) => [
      alias ?? path.replace(/.*\./, ''),
      path,
    ]),
  );
  return reference => {
    const path = reference.replace(/^\w+/, name => imports.get(name) ?? name);
    if (!pathsOverlap(path, 'data')) return [path];
    return pathsOverlap(path, packagePath)
      ? [path.slice(packagePath.length + 1)]
      : [];
  };
}

/** True if one path contains the other. */
function pathsOverlap(a: string, b: string): boolean {
  return a === '' || `${a}.`.startsWith(`${b}.`) || b.startsWith(`${a}.`);
}
