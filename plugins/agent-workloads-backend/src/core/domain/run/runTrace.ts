import { sha256Hex } from '../digest';
import type { ArgoNode, ArgoParameter, Workflow } from './argo';
import { getEffectiveSpec } from './effectiveSpec';
import { isRecord } from './nodeShape';
import type { UnreadArtifact } from './RunArtifact';
import { walkUpstream, type NodeEdges } from './upstreamNodes';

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
    fullLength?: number;
    /** The end of a value that is cut. Absent in older records. */
    end?: string;
  }>;
}

export interface TracedStep
  extends Pick<
    ArgoNode,
    'id' | 'name' | 'displayName' | 'startedAt' | 'finishedAt'
  > {
  /** Only of gates. */
  inputs?: TracedValues;
  outputs?: TracedValues;
  /** What a script printed. */
  result?: TracedValues;
}

/** What led to the gates of a run. The archive stores it, so it gives the same evidence as the Workflow. */
export interface RunTrace {
  /** Argo's own edges. Those of the graph are simplified and limited. */
  nodes: NodeEdges;
  /** The gates, and the steps before them. */
  steps: TracedStep[];
  parameters?: TracedValues;
  unreadArtifacts: UnreadArtifact[];
  isConnected?: true;
}

export function traceRun(run: {
  nodes: Readonly<Record<string, ArgoNode>>;
  steps: readonly ArgoNode[];
  parameters: readonly ArgoParameter[];
}): Pick<RunTrace, 'nodes' | 'steps' | 'parameters'> {
  const gates = run.steps
    .filter(({ type }) => type === 'Suspend')
    .map(({ id }) => id);
  if (gates.length === 0) return { nodes: {}, steps: [] };
  const ids = new Set([...gates, ...walkUpstream(run.nodes, gates)]);
  const trace = createValueTracer();
  return {
    nodes: Object.fromEntries(
      [...ids].map(id => [id, { id, children: run.nodes[id]?.children }]),
    ),
    parameters: trace(run.parameters),
    // The last steps matter most, so they are the last to be cut.
    steps: run.steps
      .filter(({ id }) => ids.has(id))
      .reverse()
      .map(
        ({
          id,
          name,
          displayName = name,
          type,
          startedAt,
          finishedAt,
          inputs,
          outputs,
        }) => ({
          id,
          name,
          displayName,
          startedAt,
          finishedAt,
          inputs: type === 'Suspend' ? trace(inputs?.parameters) : undefined,
          outputs: trace(outputs?.parameters),
          result: outputs?.result
            ? trace([{ name: 'result', value: outputs.result }])
            : undefined,
        }),
      )
      .reverse(),
  };
}

/** The arguments of the run over those of its template, and the defaults of the entrypoint's inputs. */
export function listEffectiveParameters(
  workflow: Workflow,
  root: ArgoNode | undefined,
): ArgoParameter[] {
  const byName = new Map<string, ArgoParameter>();
  for (const source of [
    workflow.spec.arguments,
    getEffectiveSpec(workflow).arguments,
    root?.inputs,
  ])
    for (const { name, value, default: fallback } of listValid(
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
  return steps.filter(
    ({ id, name }) => before.has(id) && !gate?.name.startsWith(`${name}(`),
  );
}

function createValueTracer(): (
  list: readonly ArgoParameter[] | undefined,
) => TracedValues | undefined {
  let remaining = MAX_TOTAL_LENGTH;
  return list => {
    const parameters = listValid(list);
    if (parameters.length === 0) return undefined;
    // A gate's questions come from the other fields.
    const covered = parameters.map(item => [
      item.name,
      item.value,
      item.default,
      item.enum,
      item.description,
    ]);
    const items = parameters.map(({ name, value }) => {
      if (value === undefined || value === null) return { name };
      const text = typeof value === 'string' ? value : JSON.stringify(value);
      const limit = Math.max(
        MIN_VALUE_LENGTH,
        Math.min(MAX_VALUE_LENGTH, remaining),
      );
      remaining -= Math.min(text.length, limit);
      return text.length > limit + END_LENGTH
        ? {
            name,
            value: text.slice(0, limit),
            end: text.slice(-END_LENGTH),
            fullLength: text.length,
          }
        : { name, value: text };
    });
    return { digest: `sha256:${sha256Hex(JSON.stringify(covered))}`, items };
  };
}

function listValid(
  list: readonly ArgoParameter[] | undefined,
): ArgoParameter[] {
  return Array.isArray(list)
    ? list.filter(item => isRecord(item) && typeof item.name === 'string')
    : [];
}
