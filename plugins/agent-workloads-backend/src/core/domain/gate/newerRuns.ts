import type {
  AgentWorkloadStatus,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { withoutTries } from '../argo/nodes/tries';
import { truncate } from '../text';

type Values = ReadonlyArray<{ name: string; value?: string }>;

interface GateValues {
  inputs: Values;
  groups?: ReadonlyArray<{ parameters: Values }>;
  parameters: Values;
}

const STATES = ['Waiting', 'Approved', 'Answered', 'Bypassed'] as const;
const MAX_DIFFERENCES = 10;
const MAX_VALUE_LENGTH = 200;

/** The same for a gate in each run of its pipeline. It has no rows, which edits shift, and no items, which can be versions. */
export function toGatePath(workflowName: string, nodeName: string): string {
  return withoutTries(nodeName.slice(workflowName.length))
    .replace(/\((\d+):[^()]*\)/g, '($1)')
    .replace(/\[\d+\]/g, '');
}

/** How the gate with this path stands in another run. Undefined unless that run is newer, and passed it or waits there. */
export function describeNewerGate(
  {
    status,
    nodes,
  }: { status: AgentWorkloadStatus; nodes: readonly NodeView[] },
  own: { path: string; createdAt: string },
):
  | { nodeId: string; state: (typeof STATES)[number]; createdAt: string }
  | undefined {
  const { name = '', createdAt = '' } = status.argoWorkflow ?? {};
  if (!(Date.parse(createdAt) > Date.parse(own.createdAt))) return undefined;
  const ids = new Set(
    nodes
      .filter(node => node.suspend && toGatePath(name, node.name) === own.path)
      .map(({ id }) => id),
  );
  const gate = status.gates?.findLast(({ nodeId }) => ids.has(nodeId));
  const state = STATES.find(known => known === gate?.state);
  return gate && state && { nodeId: gate.nodeId, state, createdAt };
}

/** The values of the other gate that differ from this one's. Of two with the same name, the nearer one counts. */
export function listDifferences(
  own: GateValues,
  other: GateValues,
): Array<{ name: string; value?: string; ownValue?: string }> {
  const [ours, theirs] = [toMap(own), toMap(other)];
  const shorten = (value?: string) =>
    value && truncate(value, MAX_VALUE_LENGTH);
  return [...new Set([...ours.keys(), ...theirs.keys()])]
    .filter(name => ours.get(name) !== theirs.get(name))
    .slice(0, MAX_DIFFERENCES)
    .map(name => ({
      name,
      value: shorten(theirs.get(name)),
      ownValue: shorten(ours.get(name)),
    }));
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
