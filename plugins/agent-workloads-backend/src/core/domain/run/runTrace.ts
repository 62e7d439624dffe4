import { sha256Hex } from '../digest';
import type { ArgoNode, ArgoParameter, Workflow } from '../argo/types';
import { getEffectiveSpec } from '../argo/effectiveSpec';
import {
  linkExitHandlers,
  type ExitEdges,
} from '../argo/nodes/linkExitHandlers';
import { linkRetriedGroups } from '../argo/nodes/linkRetriedGroups';
import type { NodeScope } from '../argo/nodes/listScopes';
import type { UnreadArtifact } from './RunArtifact';
import { walkUpstream, type NodeEdges } from '../argo/nodes/upstreamNodes';
import {
  listValidParameters,
  toScopeValue,
  type ScopeValue,
} from '../argo/nodes/valueSources';
import { toDictionary } from '../toDictionary';
import { isStartGate } from './start/startGateId';

const MAX_VALUE_LENGTH = 256 * 1024;
/** Once the values of a run have this length together, further ones are cut to `MIN_VALUE_LENGTH`. */
const MAX_TOTAL_LENGTH = 1024 * 1024;
/** More than the evidence quotes of an output, so that the digest doesn't depend on other branches. */
const MIN_VALUE_LENGTH = 9000;
/** Kept in addition, because plans and test reports end with their summary. */
const END_LENGTH = 4096;

export interface TracedValues {
  /** Covers the whole values, also those that are cut. */
  digest: string;
  items: Array<{
    name: string;
    value?: string;
    source?: string;
    fullLength?: number;
    /** The end of a value that is cut. Absent in older records. */
    end?: string;
  }>;
}

export interface TracedStep extends Pick<
  ArgoNode,
  'id' | 'name' | 'displayName' | 'startedAt' | 'finishedAt'
> {
  /** Only of gates. */
  inputs?: TracedValues;
  /** Only of gates: the IDs of the groups around it, innermost first. */
  groups?: string[];
  outputs?: TracedValues;
  /** What a script printed. */
  result?: TracedValues;
}

/** What led to the gates of a run. The archive stores it, so it gives the same evidence as the Workflow. */
export interface RunTrace {
  /** Argo's own edges, and `exitEdges`. Those of the graph are simplified and limited. */
  nodes: NodeEdges;
  /** The edges that Argo lacks: to exit handlers, and out of retried groups. */
  exitEdges?: ExitEdges;
  /** The groups around gates that have inputs, by node ID. Absent in older records. */
  groups?: Record<string, { name: string; inputs: TracedValues }>;
  /** The gates, and the steps before them. */
  steps: TracedStep[];
  parameters?: TracedValues;
  unreadArtifacts: UnreadArtifact[];
  /** Stores the run's kind. Read it with `getArchivedKind`. */
  isConnected?: true;
}

export function traceRun(run: {
  nodes: Readonly<Record<string, ArgoNode>>;
  steps: readonly ArgoNode[];
  parameters: readonly ArgoParameter[];
  readScopes(gate: ArgoNode): NodeScope[];
  linksExitHandlers: boolean;
}): Omit<RunTrace, 'unreadArtifacts'> {
  const gates = run.steps.filter(({ type }) => type === 'Suspend');
  if (gates.length === 0) return { nodes: {}, steps: [] };
  const exitEdges = run.linksExitHandlers
    ? linkExitHandlers(run.nodes, gates)
    : {};
  // In an environment, `correctRetryNodes` adds these, because they also decide which proposal a gate has.
  if (run.linksExitHandlers)
    for (const [id, next] of Object.entries(linkRetriedGroups(run.nodes)))
      exitEdges[id] = [...(exitEdges[id] ?? []), ...next];
  const edges: Record<string, NodeEdges[string]> = toDictionary(
    Object.entries(run.nodes),
  );
  for (const [id, handlers] of Object.entries(exitEdges))
    edges[id] = { id, children: [...(edges[id]?.children ?? []), ...handlers] };
  const scopes = new Map(gates.map(gate => [gate.id, run.readScopes(gate)]));
  const ids = new Set([
    ...scopes.keys(),
    ...walkUpstream(edges, [...scopes.keys()]),
  ]);
  const trace = createValueTracer();
  const ofRun = [...scopes.values()][0]?.at(-1);
  const parameters = trace(run.parameters, ofRun?.values);
  const groups: NonNullable<RunTrace['groups']> = {};
  const traceGroup = ({ nodeId = '', name, values }: NodeScope): string[] => {
    const node = run.nodes[nodeId];
    // The run's parameters have the inputs of the entrypoint.
    if (!node || node.name.replace(/\(\d+\)$/, '') === ofRun?.name) return [];
    const inputs =
      groups[nodeId]?.inputs ?? trace(node.inputs?.parameters, values);
    if (!inputs) return [];
    groups[nodeId] = { name, inputs };
    return [nodeId];
  };
  const traceStep = (node: ArgoNode): TracedStep => {
    const { id, name, displayName = name, inputs, outputs } = node;
    const [own, ...around] = scopes.get(id) ?? [];
    return {
      id,
      name,
      displayName,
      startedAt: node.startedAt,
      finishedAt: node.finishedAt,
      inputs: own && trace(inputs?.parameters, own.values),
      groups: own && around.flatMap(traceGroup),
      outputs: trace(outputs?.parameters),
      result: outputs?.result
        ? trace([{ name: 'result', value: outputs.result }])
        : undefined,
    };
  };
  return {
    nodes: toDictionary(
      [...ids].map(id => [id, { id, children: edges[id]?.children }]),
    ),
    exitEdges,
    parameters,
    // The last steps matter most, so they are the last to be cut.
    steps: run.steps
      .filter(({ id }) => ids.has(id))
      .reverse()
      .map(traceStep)
      .reverse(),
    groups,
  };
}

/** The groups around a gate that have inputs, innermost first. */
export function listGroupsAround(
  { steps, groups }: RunTrace,
  gateId: string,
): Array<{ nodeId: string; name: string; inputs: TracedValues }> {
  return (steps.find(({ id }) => id === gateId)?.groups ?? []).flatMap(
    nodeId => {
      const group = groups?.[nodeId];
      return group ? { nodeId, ...group } : [];
    },
  );
}

/** What the digest covers of a run's parameters. Never show it: it has defaults that Argo may not use. */
export function listDeclaredParameters(
  workflow: Workflow,
  root: ArgoNode | undefined,
): ArgoParameter[] {
  const byName = new Map<string, ArgoParameter>();
  for (const source of [
    workflow.spec.arguments,
    getEffectiveSpec(workflow).arguments,
    root?.inputs,
  ])
    for (const { name, value, default: fallback } of listValidParameters(
      source?.parameters,
    ))
      byName.set(name, {
        name,
        value: byName.get(name)?.value ?? value ?? fallback,
      });
  return [...byName.values()];
}

/** The steps before a gate, without the retried groups that it is in: those get their outputs after the gate. */
export function listStepsBefore(
  { nodes, steps }: RunTrace,
  nodeId: string,
): TracedStep[] {
  const before = walkUpstream(nodes, [nodeId]);
  const gate = steps.find(({ id }) => id === nodeId);
  const isAround = ({ name, finishedAt }: TracedStep) =>
    isStartGate(nodeId)
      ? !(Date.parse(finishedAt ?? '') <= Date.parse(gate?.startedAt ?? ''))
      : gate?.name.startsWith(`${name}(`);
  return steps.filter(step => before.has(step.id) && !isAround(step));
}

function createValueTracer(): (
  list: readonly ArgoParameter[] | undefined,
  resolved?: readonly ScopeValue[],
) => TracedValues | undefined {
  let remaining = MAX_TOTAL_LENGTH;
  return (list, resolved) => {
    const parameters = listValidParameters(list);
    if (parameters.length === 0) return undefined;
    // A gate's questions come from the other fields.
    const covered = parameters.map(item => [
      item.name,
      item.value,
      item.default,
      item.enum,
      item.description,
    ]);
    const shown =
      resolved ?? parameters.map(each => toScopeValue(each, undefined));
    const items = shown.map(({ name, source, recorded: text }) => {
      const item = { name, ...(source && { source }) };
      if (text === undefined) return item;
      const limit = Math.max(
        MIN_VALUE_LENGTH,
        Math.min(MAX_VALUE_LENGTH, remaining),
      );
      remaining -= Math.min(text.length, limit);
      return text.length > limit + END_LENGTH
        ? {
            ...item,
            value: text.slice(0, limit),
            end: text.slice(-END_LENGTH),
            fullLength: text.length,
          }
        : { ...item, value: text };
    });
    return { digest: `sha256:${sha256Hex(JSON.stringify(covered))}`, items };
  };
}
