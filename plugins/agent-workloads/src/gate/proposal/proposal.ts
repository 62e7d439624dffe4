import {
  toSearchText,
  type GateDossier,
  type ProposedAction,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isChanged, pairParameters } from './parameters';

type ActionEvaluation = Omit<
  GateDossier['actions'][number],
  'proposed' | 'runs'
>;

/** An action with what the backend knows about it. */
export type EvaluatedAction = ProposedAction & ActionEvaluation;

export const getEvaluatedActions = ({
  actions,
}: Pick<GateDossier, 'actions'>): readonly EvaluatedAction[] =>
  actions.map(({ proposed, runs: _runs, ...facts }) => ({
    ...proposed,
    ...facts,
  }));

/** True if an earlier attempt did the action, or may have done it. Then it only runs again if somebody includes it. */
export const isExcludedByDefault = ({ before }: ActionEvaluation): boolean =>
  before !== undefined && before.kind !== 'changed';

/** True if the backend began the action before people decided. Nobody can exclude or edit it. */
export const isEarly = ({ portal }: ActionEvaluation): boolean =>
  portal?.isEarly === true;

/** True if an approver decides whether the action runs. */
export const isSelectable = (action: ActionEvaluation): boolean =>
  action.verdict !== 'deny' && !isEarly(action);

/** True if an approver can exclude or edit the action. */
export const isChangeable = (action: ActionEvaluation): boolean =>
  isSelectable(action) && !action.isRequired;

/** True if the policy has left the action to people. */
export const needsReview = (action: ActionEvaluation): boolean =>
  isSelectable(action) && action.verdict !== 'allow';

/** True if an earlier gate of the run has started the same action. */
export const hasStarted = ({ portal }: ActionEvaluation): boolean =>
  (portal?.result?.state ?? 'notDone') !== 'notDone';

/** True if an approval runs the action with the permissions of the last approver. */
export const needsPermissions = (action: ActionEvaluation): boolean =>
  action.portal !== undefined && !isEarly(action) && !hasStarted(action);

/** True if no list may hide the action: it is destructive, runs with an approver's permissions, or somebody objected. */
export const mustStayVisible = (action: EvaluatedAction): boolean =>
  action.destructive === true ||
  action.objection !== undefined ||
  (action.portal !== undefined && !isEarly(action));

const VERDICTS: readonly ActionEvaluation['verdict'][] = [
  'review',
  'deny',
  'allow',
];

/** An order of the actions. `most` and `least` sort by a parameter. */
export type SortOrder =
  | { by: 'verdict' | 'proposed' | 'title' }
  | { by: 'most' | 'least'; name: string };

/** Limits the numeric parameters in the sort menu. */
const MAX_NUMBERS = 3;
/** Sorting by an ID isn't useful. */
const IS_ID = /(^|[^a-zA-Z])id$|Id$|ID$/;

/** Some clients write decimals as texts. */
function toNumber(value: unknown): number {
  return typeof value === 'number' ||
    (typeof value === 'string' && /^-?\d/.test(value))
    ? Number(value)
    : NaN;
}

/** The numeric parameters that more than half of the actions have. */
function listNumericParameters(
  actions: readonly ProposedAction[],
): readonly string[] {
  const counts = new Map<string, number>();
  for (const { parameters = {} } of actions) {
    for (const [name, value] of Object.entries(parameters)) {
      if (!Number.isNaN(toNumber(value)) && !IS_ID.test(name)) {
        counts.set(name, (counts.get(name) ?? 0) + 1);
      }
    }
  }
  return [...counts]
    .filter(([, count]) => count > actions.length / 2)
    .map(([name]) => name)
    .slice(0, MAX_NUMBERS);
}

export function listSortOrders(
  actions: readonly ProposedAction[],
): readonly SortOrder[] {
  return [
    { by: 'verdict' },
    { by: 'proposed' },
    { by: 'title' },
    ...listNumericParameters(actions).flatMap((name): SortOrder[] => [
      { by: 'most', name },
      { by: 'least', name },
    ]),
  ];
}

/** By verdict, actions that run with the approver's permissions come first, and then those that need approval. */
export function sortActions(
  actions: readonly EvaluatedAction[],
  order: SortOrder,
): readonly EvaluatedAction[] {
  switch (order.by) {
    case 'proposed':
      return actions;
    case 'title':
      return [...actions].sort((a, b) =>
        a.title.localeCompare(b.title, undefined, { numeric: true }),
      );
    case 'verdict': {
      const rank = (action: EvaluatedAction) =>
        needsPermissions(action) && isSelectable(action)
          ? -1
          : VERDICTS.indexOf(action.verdict ?? 'review');
      return [...actions].sort((a, b) => rank(a) - rank(b));
    }
    default: {
      const sign = order.by === 'most' ? -1 : 1;
      // Actions without the number come last.
      const rank = ({ parameters }: EvaluatedAction) => {
        const value = toNumber(parameters?.[order.name]);
        return Number.isNaN(value) ? Number.MAX_VALUE : sign * value;
      };
      return [...actions].sort((a, b) => rank(a) - rank(b));
    }
  }
}

/** Actions that have all words of a text in any field. */
export function findActions<T extends ProposedAction>(
  actions: readonly T[],
  text: string,
): readonly T[] {
  const words = toSearchText(text).split(/\s+/).filter(Boolean);
  if (words.length === 0) return actions;
  return actions.filter(action => {
    const all = toSearchText(JSON.stringify(action));
    return words.every(word => all.includes(word));
  });
}

/** Puts actions of the same group together. Those without a group come first, so that they don't seem to be in one. */
export function groupActions<T extends ProposedAction>(
  actions: readonly T[],
): Array<{ name?: string; actions: T[] }> {
  const groups = new Map<string | undefined, T[]>([[undefined, []]]);
  for (const action of actions) {
    const name = action.group || undefined;
    const members = groups.get(name);
    if (members) members.push(action);
    else groups.set(name, [action]);
  }
  return [...groups]
    .filter(([, members]) => members.length > 0)
    .map(([name, members]) => ({ name, actions: members }));
}

/** What is different from the proposal of another attempt. */
export type ProposalChanges = {
  isNew: ReadonlySet<string>;
  /** How changed actions were in the other attempt, by id. */
  before: ReadonlyMap<string, ProposedAction>;
  gone: readonly ProposedAction[];
};

export function compareProposals(
  before: readonly ProposedAction[],
  now: readonly ProposedAction[],
): ProposalChanges {
  const old = new Map(before.map(action => [action.id, action]));
  const ids = new Set(now.map(({ id }) => id));
  // Some agents generate new IDs in each run, so also match actions by content.
  const gone = new Map<string, ProposedAction[]>();
  for (const action of before.filter(({ id }) => !ids.has(id))) {
    const content = getContentKey(action);
    gone.set(content, [...(gone.get(content) ?? []), action]);
  }
  const isNew = now.filter(
    action => !old.has(action.id) && !gone.get(getContentKey(action))?.pop(),
  );
  return {
    isNew: new Set(isNew.map(({ id }) => id)),
    before: new Map(
      now.flatMap(action => {
        const other = old.get(action.id);
        const hasChanged =
          other &&
          (other.title !== action.title ||
            other.kind !== action.kind ||
            other.description !== action.description ||
            pairParameters(other.parameters, action.parameters).some(
              isChanged,
            ));
        return hasChanged ? [[action.id, other] as const] : [];
      }),
    ),
    gone: [...gone.values()].flat(),
  };
}

function getContentKey({ title, kind, parameters }: ProposedAction): string {
  return JSON.stringify([title, kind, parameters]);
}
