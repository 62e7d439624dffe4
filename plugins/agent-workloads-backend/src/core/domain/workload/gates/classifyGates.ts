import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Run } from '../../run/Run';
import type { WorkloadSeals, VerifiedGate } from '../seals/WorkloadSeals';
import type { ObservedGate, InheritedOutcome } from '../../gate/gateStates';
import type { ArgoNode } from '../../argo/types';
import type { NodeResolution } from '../../gate/resolution';
import { haveOutputsChanged } from '../../gate/outputDigests';
import { pickRevisedFields } from '../../gate/revision';
import { isFromBeforeRetry } from '../externalRun';

interface Options {
  /** Gate records of the workload, from all attempts. */
  records: readonly WorkloadGate[];
  run: Run | undefined;
  attempt: number;
  seals: WorkloadSeals;
}

/** Joins the nodes and the records of the attempt's gates, checks their seals, and decides their states. */
export function classifyGates(options: Options): ObservedGate[] {
  const { run, attempt } = options;
  const records = options.records.filter(gate => gate.attempt === attempt);
  const nodes = run?.gates ?? [];
  const belongsTo = (record: WorkloadGate, node: ArgoNode) =>
    record.nodeId === node.id && record.workflowUid === run?.uid;
  return [
    ...nodes.map((node): ObservedGate => {
      const record = records.find(one => belongsTo(one, node));
      if (record) return classifyRecordedGate(options, record, node);
      const nodeResolution = readNodeResolution(options, node);
      const inherited = !nodeResolution && readEarlierOutcome(options, node);
      return {
        state: 'opening',
        nodeId: node.id,
        node,
        nodeResolution,
        ...(inherited && { inherited }),
        tampered: [],
      };
    }),
    ...records
      .filter(record => !nodes.some(node => belongsTo(record, node)))
      .map(record => classifyRecordedGate(options, record, undefined)),
  ];
}

function classifyRecordedGate(
  options: Options,
  stored: WorkloadGate,
  node: ArgoNode | undefined,
): ObservedGate {
  const { run, seals } = options;
  const verified = seals.readGate(stored);
  const { record, trusted, decisions, resolution } = verified;
  const nodeResolution = node && readNodeResolution(options, node);
  const inherited =
    node && !nodeResolution && readEarlierOutcome(options, node);
  const gate = {
    nodeId: record.nodeId,
    record,
    ...(record.revision && { frozen: pickRevisedFields(stored) }),
    decisions,
    nodeResolution,
    ...(inherited && { inherited }),
    pipelineChanged: trusted && run !== undefined && !run.hasSameSteps(record),
    tampered: listInvalidSeals(
      node?.displayName ?? record.name,
      stored,
      verified,
    ),
  };
  if (!trusted) return { ...gate, state: 'forged', node, resolution };
  if (!node) return { ...gate, state: 'missing', resolution };
  if (node.phase !== 'Running') {
    const outputsChanged =
      nodeResolution !== undefined &&
      haveApprovedOutputsChanged(options, verified, node);
    return { ...gate, state: 'ended', node, resolution, outputsChanged };
  }
  const open = { ...gate, node, actionRecords: [], otherGates: [] };
  if (!resolution) return { ...open, state: 'waiting' };
  return resolution.state === 'Approved' && record.state === 'Approved'
    ? { ...open, state: 'executing', resolution }
    : { ...open, state: 'resolving', resolution };
}

/** False for an approval of an older release, which has no digests, and after a retry, which may run steps again. */
function haveApprovedOutputsChanged(
  { run, seals }: Options,
  { record, resolution }: VerifiedGate,
  node: ArgoNode,
): boolean {
  if (!run || !resolution || node.phase !== 'Succeeded') return false;
  if (isFromBeforeRetry(node, run)) return false;
  const digests = seals.readApprovedOutputs(record, resolution);
  return (
    digests !== undefined &&
    haveOutputsChanged(run, record, resolution, digests)
  );
}

function readNodeResolution(
  { run, attempt, seals }: Options,
  node: ArgoNode,
): NodeResolution | undefined {
  const key = { workflowUid: run?.uid ?? '', nodeId: node.id, attempt };
  return seals.readNodeMessage(key, node.message);
}

/** A retry keeps the gates that its Workflow has passed. Their messages are sealed for the attempt that passed them. */
function readEarlierOutcome(
  options: Options,
  node: ArgoNode,
): InheritedOutcome | undefined {
  if (options.run?.kind.name !== 'connected' || node.phase !== 'Succeeded')
    return undefined;
  for (let attempt = options.attempt - 1; attempt > 0; attempt--) {
    const { state, text = '' } =
      readNodeResolution({ ...options, attempt }, node) ?? {};
    if (state)
      return {
        state,
        reason: text.replace(state, `${state} in attempt ${attempt}`),
        at: node.finishedAt ?? undefined,
      };
  }
  return undefined;
}

function listInvalidSeals(
  name: string,
  stored: WorkloadGate,
  { record, trusted, decisions }: VerifiedGate,
): string[] {
  const forged = (record.decisions ?? []).filter(
    decision => !decisions.includes(decision),
  );
  return [
    ...(trusted ? [] : ['the record of']),
    ...(stored.escalation === record.escalation ? [] : ['the escalation of']),
    ...(stored.revision === record.revision ? [] : ['the revision of']),
    ...forged.map(({ id, by }) => `decision ${id} by ${by} at`),
  ].map(part => `${part} gate ${name} has an invalid seal`);
}
