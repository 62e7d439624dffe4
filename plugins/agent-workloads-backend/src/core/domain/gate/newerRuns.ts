import type {
  AgentWorkloadStatus,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { withoutTries } from '../argo/nodes/tries';
import { isStartGate } from '../run/start/startGateId';
import { truncate } from '../text';

type Values = ReadonlyArray<{ name: string; value?: string }>;

export interface GateValues {
  inputs: Values;
  groups?: ReadonlyArray<{ parameters: Values }>;
  parameters: Values;
  outputs?: ReadonlyArray<{ step: string; parameters: Values }>;
}

type GatePath = Record<'id' | 'byItem' | 'byIndex', string>;

const LOOP_ITEM = /\((\d+):([^()]*)\)/g;
const STATES = ['Waiting', 'Approved', 'Answered', 'Bypassed'] as const;
const PASSED_STATES: readonly string[] = STATES.slice(1);
const MAX_STARTED_RUNS = 3;
const MAX_DIFFERENCES = 10;
const MAX_VALUE_LENGTH = 200;
/** How much of a long value is kept before the first character that differs. */
const CONTEXT_LENGTH = 20;

interface ArchivedRun {
  status: AgentWorkloadStatus;
  nodes: readonly NodeView[];
}

/** A gate, and the run that it is in. */
interface GateInRun {
  nodeId: string;
  workflowName: string;
  createdAt: string;
  nodes: readonly NodeView[];
}

/** How a gate stands in another run. Undefined unless its Workflow may be newer, and passed it or waits there. */
export function describeNewerGate(
  { status, nodes }: ArchivedRun,
  own: GateInRun,
):
  | { nodeId: string; state: (typeof STATES)[number]; createdAt: string }
  | undefined {
  const { name = '', createdAt = '' } = status.argoWorkflow ?? {};
  // Kubernetes records only seconds, so a run with the same time may be newer.
  if (!(Date.parse(createdAt) >= Date.parse(own.createdAt))) return undefined;
  const ids = findSameGates(own, listGatePaths(name, nodes));
  const gate = status.gates?.findLast(({ nodeId }) => ids.includes(nodeId));
  const state = STATES.find(known => known === gate?.state);
  return gate && state && { nodeId: gate.nodeId, state, createdAt };
}

/** The latest few runs that may have changed something, each with its latest such attempt. `attempts` has the latest first. */
export function selectStartedRuns<
  T extends ArchivedRun & { workloadUid: string; attempt: number },
>(attempts: readonly T[], since: string): { runs: T[]; isCut: boolean } {
  const runs = attempts
    // An older run that was only approved later came in the right order.
    .filter(
      ({ attempt, status }) =>
        attempt > 1 ||
        describeOrder(status.argoWorkflow?.createdAt ?? since, since) !==
          'Older',
    )
    .filter(hasStartedSteps)
    .filter(
      ({ workloadUid }, index, all) =>
        all.findIndex(each => each.workloadUid === workloadUid) === index,
    );
  return {
    runs: runs.slice(0, MAX_STARTED_RUNS),
    isCut: runs.length > MAX_STARTED_RUNS,
  };
}

/** Newest first, and those that only wait last. */
export function compareNewerRuns(
  a: { state: string; createdAt: string },
  b: { state: string; createdAt: string },
): number {
  return (
    Number(a.state === 'Waiting') - Number(b.state === 'Waiting') ||
    b.createdAt.localeCompare(a.createdAt)
  );
}

/** False if the attempt has no Workflow, or if a gate has held it back from its beginning. */
function hasStartedSteps({ status, nodes }: ArchivedRun): boolean {
  const { argoWorkflow, gates = [] } = status;
  const holding = gates.filter(({ state }) => !PASSED_STATES.includes(state));
  if (!argoWorkflow || holding.some(({ nodeId }) => isStartGate(nodeId)))
    return false;
  return (
    holding.length === 0 ||
    nodes.some(
      ({ type, startedAt }) =>
        type !== 'Suspend' && type !== 'Skipped' && startedAt,
    )
  );
}

/** Why another run can't be called newer, from when each first ran with its values. Undefined if it is newer. */
export function describeOrder(
  createdAt: string,
  ownCreatedAt: string,
): 'SameSecond' | 'Older' | undefined {
  const difference = Date.parse(createdAt) - Date.parse(ownCreatedAt);
  if (difference === 0) return 'SameSecond';
  return difference < 0 ? 'Older' : undefined;
}

/** In a loop, the same item counts. An item that this run lacks can be another version, so its position counts instead. */
function findSameGates(own: GateInRun, others: readonly GatePath[]): string[] {
  const paths = listGatePaths(own.workflowName, own.nodes);
  const path = paths.find(({ id }) => id === own.nodeId);
  const items = new Set(paths.map(({ byItem }) => byItem));
  const same = others.filter(({ byItem }) => byItem === path?.byItem);
  const similar = others.filter(
    ({ byItem, byIndex }) => byIndex === path?.byIndex && !items.has(byItem),
  );
  return (same.length > 0 ? same : similar).map(({ id }) => id);
}

/** The paths have no rows, because an edit of the template shifts those. */
function listGatePaths(
  workflowName: string,
  nodes: readonly NodeView[],
): GatePath[] {
  return nodes
    .filter(({ suspend }) => suspend)
    .map(({ id, name }) => {
      const path = withoutTries(name.slice(workflowName.length)).replace(
        /\[\d+\]/g,
        '',
      );
      return {
        id,
        byItem: path.replace(LOOP_ITEM, '($2)'),
        byIndex: path.replace(LOOP_ITEM, '($1)'),
      };
    });
}

/**
 * The values of the other gate that differ from this one's. Of two with the same name, the nearer one counts. The
 * outputs of earlier steps come last, and count because two runs of one branch differ only in what they built. With
 * `unmasked`, two secrets differ although they have the same mask.
 */
export function listDifferences(
  own: GateValues,
  other: GateValues,
  unmasked?: { own: GateValues; other: GateValues },
): Array<{ name: string; value?: string; ownValue?: string }> {
  const [ours, theirs] = toComparedMaps(own, other);
  const [ourSecrets, theirSecrets] = unmasked
    ? toComparedMaps(unmasked.own, unmasked.other)
    : [];
  return [...new Set([...ours.keys(), ...theirs.keys()])]
    .filter(
      name =>
        ours.get(name) !== theirs.get(name) ||
        ourSecrets?.get(name) !== theirSecrets?.get(name),
    )
    .slice(0, MAX_DIFFERENCES)
    .map(name => ({
      name,
      value: shortenToDifference(theirs.get(name), ours.get(name)),
      ownValue: shortenToDifference(ours.get(name), theirs.get(name)),
    }));
}

function toComparedMaps(own: GateValues, other: GateValues) {
  const [ours, theirs] = [toMap(own), toMap(other)];
  const theirOutputs = toOutputMap(other);
  for (const [name, value] of toOutputMap(own)) {
    if (!theirOutputs.has(name)) continue;
    ours.set(name, value);
    theirs.set(name, theirOutputs.get(name));
  }
  return [ours, theirs] as const;
}

/** Keeps the part where a value begins to differ from the other one. */
export function shortenToDifference(
  value: string | undefined,
  other = '',
): string | undefined {
  if (!value || Math.max(value.length, other.length) <= MAX_VALUE_LENGTH)
    return value;
  let index = 0;
  while (index < value.length && value[index] === other[index]) index += 1;
  if (index <= CONTEXT_LENGTH) return truncate(value, MAX_VALUE_LENGTH);
  // The cut can split a surrogate pair.
  const rest = value.slice(index - CONTEXT_LENGTH).replace(/^\p{Cs}/u, '');
  return truncate(`…${rest}`, MAX_VALUE_LENGTH);
}

function toOutputMap({
  outputs = [],
}: GateValues): Map<string, string | undefined> {
  return new Map(
    outputs.flatMap(({ step, parameters }) =>
      parameters.map(
        ({ name, value }) => [`${step} / ${name}`, value] as const,
      ),
    ),
  );
}

function toMap({
  inputs,
  groups = [],
  parameters,
}: GateValues): Map<string, string | undefined> {
  const outermostFirst = [
    parameters,
    ...groups.map(group => group.parameters).reverse(),
    inputs,
  ];
  return new Map(outermostFirst.flat().map(({ name, value }) => [name, value]));
}
