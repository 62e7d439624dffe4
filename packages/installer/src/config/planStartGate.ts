import { isDeepStrictEqual } from 'node:util';
import type { Request } from '../parseRequest';

interface Rule {
  name?: string;
  beforeStart?: unknown;
  match?: { template?: string | string[] };
  approvers?: string[];
}

interface Entry {
  approvers?: string[];
  approvalRules?: Rule[];
}

const NAME = 'start-gate';
/** The backend's limits, beyond which it turns the plugin off. */
const MAX_APPROVERS = 6;
const MAX_RULES = 16;
const BY_HAND = 'See docs/how-to/self-service-job.md.';

/**
 * The rule of `--start-gate` as the request leaves it, and its place among the entry's rules. One rule lists all
 * templates. It follows `--approvers`, unless somebody has given it approvers of its own.
 */
export function planStartGate(
  entry: Entry,
  request: Request,
): { index: number; rule: Rule } | undefined {
  const { namespace, startGate, templates } = request;
  const rules = entry.approvalRules ?? [];
  if (!Array.isArray(rules)) {
    if (!startGate) return undefined;
    throw new Error(
      `approvalRules of ${namespace} is not a list, so add the rule by hand. ${BY_HAND}`,
    );
  }
  const old = rules.find(({ name }) => name === NAME);
  if (!startGate && !(old?.beforeStart && request.approvers)) return undefined;
  const isForEveryLaunch =
    old?.beforeStart === true &&
    Object.keys(old.match ?? {}).join() === 'template';
  if (startGate && old && !isForEveryLaunch)
    throw new Error(
      `The rule ${NAME} of ${namespace} was edited, and wouldn't hold every launch. Rename it, or add the template to it by hand. ${BY_HAND}`,
    );
  if (!old && rules.length >= MAX_RULES)
    throw new Error(
      `${namespace} already has ${MAX_RULES} approval rules, which is the limit. Add the template to one of them by hand. ${BY_HAND}`,
    );

  const hasOwn = old && !isDeepStrictEqual(old.approvers, entry.approvers);
  const approvers =
    (hasOwn ? old.approvers : (request.approvers ?? entry.approvers)) ?? [];
  if (
    approvers.length === 0 ||
    approvers.length > MAX_APPROVERS ||
    (approvers.length > 1 && approvers.includes('{owner}'))
  )
    throw new Error(
      `A start gate needs 1 to ${MAX_APPROVERS} users or groups as approvers, or only {owner}. Name them with --approvers, or write the rule by hand. ${BY_HAND}`,
    );
  const listed = [old?.match?.template ?? []].flat();
  const added = startGate
    ? templates.map(({ name }) => name).filter(name => !listed.includes(name))
    : [];
  const template =
    added.length > 0
      ? [...new Set([...listed, ...added])]
      : old?.match?.template;
  return {
    index: old ? rules.indexOf(old) : rules.length,
    rule: { name: NAME, beforeStart: true, match: { template }, approvers },
  };
}
