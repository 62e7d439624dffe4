import type {
  AgentWorkloadStatus,
  Phase,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { changedWords, evidenceChanged } from '../gate/changedEvidence';
import type { NewCondition } from './conditions';
import { blockedText, STEP_BLOCKED } from '../run/blockedStep';
import { endReason } from '../run/endReason';
import { retriedText, STEP_RETRIED } from '../run/retriedStep';
import {
  isAtWork,
  replacedAfterApproval,
  type ObservedGate,
} from '../gate/observedGates';
import { NOTHING_FOUND, whyNothing } from './nothingFound';
import type { Observed } from './observed';
import type { Problem } from '../pipeline/problem';
import { currentItem, workWords } from '../portalActions/work';
import { isIgnored } from '../run/runTime';
import { resultDiffers } from './resultProblems';
import { endWords, resolutionText } from '../gate/resolution';

/** The message and the conditions of a pass. */
export interface Outcome {
  message: string;
  conditions: NewCondition[];
}

interface Seen {
  phase: Phase;
  gates: readonly WorkloadGate[];
  status: AgentWorkloadStatus;
}

/** Builds the conditions, and the message that people read first. */
export function outcomeOf(o: Observed, seen: Seen): Outcome {
  const { problems } = o;
  const end = endReason(o, seen);
  const conditions = [
    accepted(o, problems),
    workflowCreated(o, problems),
    ...approved(seen.gates),
    succeeded(o, seen.phase, end),
    ...tampered(o),
    ...evidenceChanged(o.gates, seen),
    ...resultDiffers(o.resultProblems),
  ];
  return { message: messageOf(o, seen, problems, end), conditions };
}

function accepted(o: Observed, problems: readonly Problem[]): NewCondition {
  const [first] = problems;
  if (first)
    return {
      type: 'Accepted',
      status: 'False',
      reason: first.code,
      message: inWords(problems),
    };
  return {
    type: 'Accepted',
    status: 'True',
    reason: o.tightened.length > 0 ? 'TermsTightened' : 'Valid',
    message:
      o.tightened.length > 0
        ? `The approval floor is stricter than this workload, so the portal changed these terms: ${o.tightened.join(
            '; ',
          )}`
        : 'The workload is valid',
  };
}

function workflowCreated(
  o: Observed,
  problems: readonly Problem[],
): NewCondition {
  const type = 'WorkflowCreated' as const;
  if (o.stage !== 'new')
    return {
      type,
      status: 'True',
      reason: 'Created',
      message: `Workflow ${
        o.run?.name ?? o.workload.status?.argoWorkflow?.name
      }`,
    };
  const trouble = o.trouble ?? (o.nameTaken ? nameTaken(o) : undefined);
  if (trouble)
    return {
      type,
      status: 'False',
      reason: trouble.code,
      message: trouble.message,
    };
  return {
    type,
    status: 'False',
    reason: problems.length > 0 ? 'NotAccepted' : 'Creating',
    message:
      problems.length > 0
        ? 'The portal creates nothing until the workload is accepted'
        : 'The portal creates the Workflow now',
  };
}

function nameTaken(o: Observed): Problem {
  return {
    code: 'WorkflowNameTaken',
    field: 'metadata.name',
    message: `Workflow ${o.workload.metadata.name}-${o.attempt} exists, but belongs to something else. Delete it, or use another name for the workload`,
  };
}

function approved(gates: readonly WorkloadGate[]): NewCondition[] {
  const type = 'Approved' as const;
  const refused = gates.find(
    ({ state }) => state !== 'Waiting' && state !== 'Approved',
  );
  if (refused)
    return [
      {
        type,
        status: 'False',
        reason: refused.state,
        message: endWords(refused),
      },
    ];
  const waiting = gates.filter(({ state }) => state === 'Waiting');
  if (waiting.length > 0)
    return [
      {
        type,
        status: 'Unknown',
        reason: 'Waiting',
        message: `Waiting at ${waiting.map(({ name }) => name).join(', ')}`,
      },
    ];
  const last = gates.at(-1);
  return last
    ? [
        {
          type,
          status: 'True',
          reason: 'Approved',
          message: last.reason ?? 'Approved',
        },
      ]
    : [];
}

function succeeded(
  { run, gates }: Observed,
  phase: Phase,
  end: Problem | undefined,
): NewCondition {
  const type = 'Succeeded' as const;
  if (phase === 'Completed')
    return { type, status: 'True', ...completionOf(gates) };
  if (phase === 'Failed')
    return {
      type,
      status: 'False',
      reason: end?.code ?? 'RunFailed',
      message: end?.message ?? 'The run failed',
    };
  if (run?.nodesProblem)
    return {
      type,
      status: 'Unknown',
      reason: 'NodesOutOfReach',
      message: run.nodesProblem,
    };
  const blocked =
    closedGate(gates) ?? waitingWork(gates) ?? (run && blockedText(run.graph));
  if (blocked)
    return { type, status: 'Unknown', reason: STEP_BLOCKED, message: blocked };
  const retried = run && retriedText(run.graph);
  if (retried)
    return { type, status: 'Unknown', reason: STEP_RETRIED, message: retried };
  return {
    type,
    status: 'Unknown',
    reason: phase,
    message: 'The run has not ended',
  };
}

/** Reason and message of a run that completed. */
function completionOf(
  gates: readonly ObservedGate[],
): Pick<NewCondition, 'reason' | 'message'> {
  const reasons = whyNothing(gates);
  return reasons
    ? { reason: NOTHING_FOUND, message: reasons.join('\n') || 'Nothing found' }
    : { reason: 'Completed', message: 'The run completed' };
}

function tampered(o: Observed): NewCondition[] {
  const found = [
    ...o.tampered,
    ...o.gates.flatMap(gate => gate.tampered),
    ...replacedAfterApproval(o).map(
      ({ record }) =>
        `somebody changed the steps of the run after the approval at gate ${record?.name}`,
    ),
  ];
  if (found.length === 0) return [];
  return [
    {
      type: 'GateTampered',
      status: 'True',
      reason: 'SealBroken',
      message: `Somebody other than the portal wrote these records, so they do not count: ${found.join(
        '; ',
      )}`,
    },
  ];
}

function messageOf(
  o: Observed,
  { phase, gates }: Seen,
  problems: readonly Problem[],
  end: Problem | undefined,
): string {
  if (end) return end.message;
  if (phase === 'Completed')
    return [completionOf(o.gates).message, ...(o.resultProblems ?? [])].join(
      '. ',
    );
  if (o.trouble) return o.trouble.message;
  if (problems.length > 0) return inWords(problems);
  if (!o.run)
    return o.nameTaken ? nameTaken(o).message : 'Creating the Workflow';
  if (o.run.nodesProblem) return o.run.nodesProblem;
  const closed = closedGate(o.gates);
  if (closed !== undefined) return closed;
  const words = o.gates.flatMap(gate => waitingWords(gate, gates));
  if (words.length > 0) return words.join('; ');
  if (isIgnored(o.run, o.now))
    return 'Argo has not started the run for some minutes. Check that its controller runs. If the controller has an instanceID, the pipeline needs the label workflows.argoproj.io/controller-instanceid';
  if (o.run.phase === 'Pending')
    return `Argo has not started the run${
      o.run.message ? `: ${o.run.message}` : ''
    }`;
  return blockedText(o.run.graph) ?? retriedText(o.run.graph) ?? 'Running';
}

/** Says which approved action waits for an approver. */
function waitingWork(gates: readonly ObservedGate[]): string | undefined {
  const { work = [] } =
    gates
      .filter(isAtWork)
      .find(gate => currentItem(gate.work ?? [])?.state === 'waiting') ?? {};
  return workWords(work);
}

/** Why a gate can't open. */
function closedGate(gates: readonly ObservedGate[]): string | undefined {
  return gates
    .map(({ opening }) =>
      opening && 'problem' in opening ? opening.problem : undefined,
    )
    .find(Boolean);
}

function waitingWords(
  gate: ObservedGate,
  records: readonly WorkloadGate[],
): string[] {
  const record = records.find(other => other.nodeId === gate.nodeId);
  const { work = [] } = gate;
  // While people decide, the status says what they must do. A rejection waits only for an action that runs.
  const isHeld = gate.resolution && currentItem(work)?.state === 'running';
  const working = (isAtWork(gate) || isHeld) && workWords(work);
  if (working) return [working];
  if (record && isAtWork(gate) && gate.otherGates?.length)
    return [
      `Gate ${
        record.name
      } is approved, and its actions also need ${gate.otherGates
        .map(({ name }) => `gate ${name}`)
        .join(' and ')}`,
    ];
  if (record?.state !== 'Waiting' || !gate.node) return [];
  if (gate.record && !gate.trusted)
    return [
      `Gate ${record.name} can't be approved, because the seal of its record is not valid`,
    ];
  const { check, judgement } = gate;
  if (record.evidenceChanged) return [changedWords(record, check)];
  if (record.problem !== undefined)
    return [`Nobody can approve at the gate ${record.name}. ${record.problem}`];
  if (record.resolution)
    return [
      endWords({
        name: record.name,
        state: record.resolution.state,
        reason: resolutionText(record.resolution),
      }),
    ];
  if (judgement?.kind !== 'waiting') return [];
  const problem = check?.kind === 'unreadable' ? ` (${check.problem})` : '';
  return [
    `Gate ${record.name} waits for ${judgement.missing.join(
      ' and ',
    )}${problem}`,
  ];
}

function inWords(problems: readonly Problem[]) {
  return problems
    .map(({ field, message }) => (field ? `${field}: ${message}` : message))
    .join('. ');
}
