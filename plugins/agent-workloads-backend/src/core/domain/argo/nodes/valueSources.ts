import type { ArgoParameter } from '../types';
import { isRecord } from '../../isRecord';

/** A parameter of a run, or an input of one of its nodes. */
export interface ScopeValue {
  name: string;
  /** Absent if it is unknown, or can still change. */
  value?: string;
  /** What Argo reads again for each step, such as `the ConfigMap settings (key target)`. */
  source?: string;
  /** What the Workflow has stored for it. Only for display, because later steps may get something else. */
  recorded?: string;
}

/** What `workflow.parameters`, `inputs.parameters` and `item` stand for. */
export interface Variables {
  workflow: readonly ScopeValue[];
  inputs?: readonly ScopeValue[];
  loop?: unknown;
}

const REFERENCE =
  /\b(workflow\.outputs|workflow|inputs)\.parameters(?:\.([-\w]+))?/g;
const PLAIN_TAG = /\{\{\s*(inputs|workflow)\.parameters\.([-\w]+)\s*\}\}/g;
const MAX_EXPANDED_TAGS = 50;
const UNSTABLE =
  /\b(workflow\.duration|now\s*\(|sprig\.(rand|uuid|shuffle|ago))/;

/**
 * Why a parameter can change. A node keeps the inputs that it started with, but Argo resolves them again at each
 * reconcile, and gives later steps the new result.
 */
export function findValueSource(
  { value, default: fallback, valueFrom }: Partial<ArgoParameter>,
  variables: Variables,
): string | undefined {
  const ref = valueFrom?.configMapKeyRef;
  if (ref) return `the ConfigMap ${ref.name} (key ${ref.key})`;
  const sources = new Set(listSources(value ?? fallback, variables));
  return [...sources].slice(0, 3).join(' and ').slice(0, 1000) || undefined;
}

/** Each item of a loop asks for the same list. */
const tagsOfLists = new WeakMap<object, string>();

function readTags(value: unknown): string {
  const cached = Array.isArray(value) ? tagsOfLists.get(value) : undefined;
  if (cached !== undefined) return cached;
  const tags = (toText(value) ?? '')
    .split('{{')
    .slice(1)
    .map(rest => rest.split('}}', 1)[0]);
  const text = [...new Set(tags)]
    .join(' ')
    .replace(/\[\\?["']([-\w]+)\\?["']\]/g, '.$1');
  if (Array.isArray(value)) tagsOfLists.set(value, text);
  return text;
}

function listSources(value: unknown, variables: Variables): string[] {
  const tags = readTags(value);
  const sources = [...tags.matchAll(REFERENCE)].flatMap(([, scope, name]) => {
    if (scope === 'workflow.outputs')
      return name ? `the global output ${name}` : 'a global output';
    const all =
      scope === 'inputs' ? (variables.inputs ?? []) : variables.workflow;
    // Without a known name, as in `workflow.parameters.json`, it can be any of them.
    const named = all.find(each => each.name === name);
    return (named ? [named] : all).flatMap(({ source }) => source ?? []);
  });
  if (UNSTABLE.test(tags)) sources.push('the time or a random value');
  const { loop, ...outside } = variables;
  return /(?<![-.\w])item\b/.test(tags)
    ? [...sources, ...listSources(loop, outside)]
    : sources;
}

/** True if a node's input no longer is what its caller passes, as after `argo retry --parameter`. */
export function isOutdated(
  input: ArgoParameter,
  passed: unknown,
  variables: Variables,
): boolean {
  let remaining = MAX_EXPANDED_TAGS;
  const current = toText(passed)?.replace(
    PLAIN_TAG,
    (tag, scope: 'inputs' | 'workflow', name) =>
      remaining-- > 0
        ? (variables[scope]?.find(each => each.name === name)?.value ?? tag)
        : tag,
  );
  return (
    current !== undefined &&
    !current.includes('{{') &&
    current !== toText(input.value)
  );
}

export function toScopeValue(
  { name, value }: ArgoParameter,
  source: string | undefined,
): ScopeValue {
  const recorded = toText(value);
  // Argo may expand a remaining tag later.
  const isFinal = !source && !recorded?.includes('{{');
  return { name, value: isFinal ? recorded : undefined, source, recorded };
}

export function toText(value: unknown): string | undefined {
  if (value === undefined || value === null) return undefined;
  return typeof value === 'string' ? value : JSON.stringify(value);
}

export function listValidParameters<T extends { name: string }>(
  list: readonly T[] | undefined,
): T[] {
  return Array.isArray(list)
    ? list.filter(item => isRecord(item) && typeof item.name === 'string')
    : [];
}
