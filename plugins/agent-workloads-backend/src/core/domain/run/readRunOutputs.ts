import type { ArgoInputsOutputs, ArgoNode, Workflow } from '../argo/types';
import { readLocation } from './artifactLocation';
import type { RunArtifact } from './RunArtifact';
import type { TracedValues } from './runTrace';
import { isLogArtifact } from './stepLog';
import { listTries } from '../argo/nodes/tries';
import { listValidParameters, toText } from '../argo/nodes/valueSources';

const MAX_VALUE_LENGTH = 16_384;
/** Kept in addition, because reports end with their summary. */
const END_LENGTH = 2048;

/** What a Workflow as a whole produced. The values aren't masked. */
export interface RunOutputs {
  parameters: TracedValues['items'];
  /** `nodeId` and `artifact` name the step's artifact that has the content, if the backend may read it. */
  artifacts: Array<{ name: string; nodeId?: string; artifact?: string }>;
}

/** The outputs of the entrypoint, then the global ones that don't repeat them. Undefined if there are none. */
export function readRunOutputs(
  { metadata, status }: Workflow,
  nodes: Readonly<Record<string, ArgoNode>>,
  stored: readonly RunArtifact[],
): RunOutputs | undefined {
  const root = nodes[metadata.name];
  const entry = root?.type === 'Retry' ? listTries(root, nodes).at(-1) : root;
  // A gate's outputs are the approvers' answers.
  const own = entry?.type === 'Suspend' ? undefined : entry?.outputs;
  const parameters = merge(
    listParameters(own),
    listParameters(status?.outputs),
  ).map(({ name, content }) => toItem(name, content));
  const artifacts = merge(
    listArtifacts(own),
    listArtifacts(status?.outputs),
  ).map(({ name, content: key }) => {
    // Argo copies a step's artifact under another name, with the same key.
    const source = stored.find(each => trimSlash(each.key) === key);
    return source
      ? { name, nodeId: source.nodeId, artifact: source.artifact }
      : { name };
  });
  return parameters.length + artifacts.length > 0
    ? { parameters, artifacts }
    : undefined;
}

interface Output {
  name: string;
  globalName?: unknown;
  /** A parameter's value, or an artifact's key. */
  content: string;
}

function merge(own: readonly Output[], global: readonly Output[]): Output[] {
  const isRepeated = ({ name, content }: Output) =>
    own.some(
      each =>
        each.content === content && [each.name, each.globalName].includes(name),
    );
  return [...own, ...global.filter(each => !isRepeated(each))];
}

/** Until a step has ended, Argo lists its outputs without values. */
function listParameters(outputs: ArgoInputsOutputs | undefined): Output[] {
  return [
    ...listValidParameters(outputs?.parameters),
    ...(outputs?.result ? [{ name: 'result', value: outputs.result }] : []),
  ].flatMap(({ value, ...names }) => {
    const content = toText(value);
    return content === undefined ? [] : { ...names, content };
  });
}

/** Without logs, and without the optional artifacts that no step wrote. */
function listArtifacts(outputs: ArgoInputsOutputs | undefined): Output[] {
  return listValidParameters(outputs?.artifacts).flatMap(output => {
    const { name, globalName } = output;
    const key = readLocation(output)?.key;
    return key === undefined || isLogArtifact({ artifact: name, key })
      ? []
      : { name, globalName, content: trimSlash(key) };
  });
}

function trimSlash(key: string): string {
  return key.replace(/\/$/, '');
}

function toItem(name: string, value: string): RunOutputs['parameters'][number] {
  return value.length > MAX_VALUE_LENGTH + END_LENGTH
    ? {
        name,
        value: value.slice(0, MAX_VALUE_LENGTH),
        end: value.slice(-END_LENGTH),
        fullLength: value.length,
      }
    : { name, value };
}
