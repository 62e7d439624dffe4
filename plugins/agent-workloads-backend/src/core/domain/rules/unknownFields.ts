import { isRecord } from '../isRecord';

type Fields = Record<string, unknown>;

/** The fields that the backend reads at each level of a policy's decision. */
const KNOWN_FIELDS = {
  decision: [
    'verdict',
    'reasons',
    'actions',
    'teamsMayOverrule',
    'autoApprovalLimits',
  ],
  action: ['id', 'verdict', 'reasons'],
  reason: ['code', 'message', 'wouldPass'],
};

/** A field of a policy's decision that the backend doesn't read. */
export interface UnknownField {
  name: string;
  /** The missing field that it resembles. */
  suggestion?: string;
  /** True if ignoring it could let through what the policy meant to stop. */
  isUnsafe: boolean;
}

/** Finds the unknown fields at every level of a decision. */
export function findUnknownFields(decision: unknown): UnknownField[] {
  if (!isRecord(decision)) return [];
  const actions = filterObjects(decision.actions);
  const reasons = [decision, ...actions].flatMap(object =>
    filterObjects(object.reasons),
  );
  return [
    ...listUnknownObjectFields(decision, 'decision'),
    ...actions.flatMap(action => listUnknownObjectFields(action, 'action')),
    ...reasons.flatMap(reason => listUnknownObjectFields(reason, 'reason')),
  ];
}

/** Finds the unknown fields of one object. */
export function listUnknownObjectFields(
  object: Fields,
  level: keyof typeof KNOWN_FIELDS,
): UnknownField[] {
  const known = KNOWN_FIELDS[level];
  const missing = known.filter(field => !Object.hasOwn(object, field));
  return Object.entries(object)
    .filter(([name]) => !known.includes(name))
    .map(([name, value]) => {
      const suggestion = missing.find(field =>
        resemblesField(name, value, field),
      );
      const isUnsafe =
        (suggestion === 'actions' &&
          object.verdict !== 'deny' &&
          containsVerdicts(value)) ||
        // Without its verdict, a denied action would be open to approval.
        (suggestion === 'verdict' && value === 'deny') ||
        (suggestion === 'autoApprovalLimits' && isRecord(value));
      return { name, suggestion, isUnsafe };
    });
}

/** Splits `amount_cents` and `amountCents` into the same words. */
export function splitIdentifier(name: string): string[] {
  return name
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .split(/[^a-z]+/);
}

function resemblesField(name: string, value: unknown, field: string): boolean {
  const words = splitIdentifier(name);
  const isLike = (other: string) => isOneEditAway(words.join(''), other);
  if (field !== 'actions') return isLike(field.toLowerCase());
  return (
    ['actions', 'action', 'actionverdicts'].some(isLike) ||
    // Other names, such as `required_actions`, usually mean something else, so the content has to confirm it.
    (words.some(word => /^actions?$/.test(word)) &&
      /"verdict":"(deny|review)"/.test(JSON.stringify(value)))
  );
}

/** Tells a list of verdicts from a label such as `"action": "log"`. */
function containsVerdicts(value: unknown): boolean {
  return (
    (Array.isArray(value) && value.every(isRecord)) ||
    /"(deny|review)"/.test(JSON.stringify(value))
  );
}

/** True if the texts differ by at most one letter, or by two swapped neighbors. */
function isOneEditAway(a: string, b: string): boolean {
  let index = 0;
  while (index < a.length && a[index] === b[index]) index += 1;
  const restIsEqual = (skipA: number, skipB: number) =>
    a.slice(index + skipA) === b.slice(index + skipB);
  return (
    restIsEqual(1, 1) ||
    restIsEqual(1, 0) ||
    restIsEqual(0, 1) ||
    (a[index] === b[index + 1] &&
      a[index + 1] === b[index] &&
      restIsEqual(2, 2))
  );
}

function filterObjects(value: unknown): Fields[] {
  return Array.isArray(value) ? value.filter(isRecord) : [];
}
