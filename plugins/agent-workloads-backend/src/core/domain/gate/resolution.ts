import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { computeDigest } from '../digest';
import { truncate } from '../text';
import { readSelection } from './selection';
import { START_GATE_NAME } from '../run/start/startGateId';

/** The outcome of a gate, as the controller recorded it. */
export type RecordedResolution = NonNullable<WorkloadGate['resolution']>;

/** How the controller can end a gate. */
export type ResolvedState = RecordedResolution['state'] | 'Answered';

/** An outcome as people read it. */
export interface ShownResolution extends Pick<
  RecordedResolution,
  'by' | 'comment' | 'sentBack'
> {
  state: ResolvedState;
  answers?: Record<string, string>;
}

/** The outcome that the controller wrote into a gate's node. */
export interface NodeResolution {
  state: ResolvedState;
  /** The message before the seal, e.g. `Approved by user:default/ada`. */
  text: string;
}

const RESOLVED_STATES: readonly ResolvedState[] = [
  'Approved',
  'Answered',
  'Rejected',
  'TimedOut',
];

const NODE_MESSAGE_PATTERN =
  /^((Approved|Answered|Rejected|TimedOut)\b[\s\S]*) \[resolution ([0-9a-f]{16}) ([0-9a-f]{64})\]$/;
const GATE_TITLES = new Map([
  ['gate', 'The gate'],
  [START_GATE_NAME, 'The start gate'],
]);
const MAX_TEXT_LENGTH = 400;
const MAX_ANSWER_LENGTH = 60;

/** The values of a step's supplied outputs. Answers to a proposal's questions are for its agent instead. */
export function getSuppliedAnswers(
  { proposalDigest }: Pick<WorkloadGate, 'proposalDigest'>,
  record: Pick<RecordedResolution, 'selection'> | undefined,
): Record<string, string> | undefined {
  const { answers } = proposalDigest ? {} : readSelection(record ?? {});
  return (
    answers &&
    Object.fromEntries(
      Object.entries(answers).map(([name, value]) => [name, String(value)]),
    )
  );
}

/** An answer lets the run continue like an approval, but it may well mean no. */
export function toShownResolution(
  gate: Pick<WorkloadGate, 'proposalDigest'>,
  resolution: RecordedResolution,
): ShownResolution {
  const answers = getSuppliedAnswers(gate, resolution);
  return answers && resolution.state === 'Approved'
    ? { ...resolution, state: 'Answered', answers }
    : resolution;
}

/** Says who decided what, and why. */
export function formatResolution({
  state,
  by,
  comment,
  sentBack,
  answers = {},
}: ShownResolution): string {
  const what = sentBack ? ' and sent back' : '';
  const who = by.length > 0 ? `${what} by ${by.join(', ')}` : '';
  const values = Object.entries(answers).map(
    ([name, value]) => `${name}=${truncate(value, MAX_ANSWER_LENGTH)}`,
  );
  const details = [values.join(', '), comment].filter(Boolean).join('. ');
  const text = details ? `${state}${who}: ${details}` : `${state}${who}`;
  return truncate(text.replace(/\s+/g, ' ').trim(), MAX_TEXT_LENGTH);
}

/** How a gate ended, as a sentence. Its reason begins with its state, except in newer records of a timeout. */
export function describeGateEnd({
  name,
  state,
  reason = '',
}: Pick<WorkloadGate, 'name' | 'state' | 'reason'>): string {
  const gate = GATE_TITLES.get(name) ?? `The gate ${name}`;
  if (state === 'Approved' || state === 'Answered' || state === 'Rejected')
    return `${gate} was ${state.toLowerCase()}${reason.slice(state.length)}`;
  const how = state === 'TimedOut' ? 'expired' : `was ${state.toLowerCase()}`;
  return [`${gate} ${how}`, stripTimedOutPrefix(reason)]
    .filter(Boolean)
    .join('. ');
}

/** Argo's node message starts with "TimedOut: ", but the UI already shows the state next to the reason. */
export function stripTimedOutPrefix(reason: string): string {
  return reason.replace(/^TimedOut(: |$)/, '');
}

/** The message of a node, with a short id of the outcome and its seal. */
export function formatNodeMessage(
  text: string,
  content: object,
  mac: string,
): string {
  const id = computeDigest(content).slice(
    'sha256:'.length,
    'sha256:'.length + 16,
  );
  return `${text} [resolution ${id} ${mac}]`;
}

/** Reads such a message, without checking its seal. */
export function parseNodeMessage(
  message = '',
): (NodeResolution & { mac?: string }) | undefined {
  const [, text, word, , mac] = NODE_MESSAGE_PATTERN.exec(message) ?? [];
  const state = RESOLVED_STATES.find(known => known === word);
  return text === undefined || state === undefined
    ? undefined
    : { state, text, mac };
}
