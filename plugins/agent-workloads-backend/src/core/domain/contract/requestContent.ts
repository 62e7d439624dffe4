import {
  exactNumbers,
  isSafeKey,
  MAX_PROPOSAL_BYTES,
  parseProposal,
  taskPath,
  type ApprovalRequest,
  type Proposal,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { InputError } from '@backstage/errors';
import { isRecord } from '../isRecord';

/**
 * The content of a client's request. Gate digests cover these bytes, so the same request must always produce the same
 * ones.
 */
export interface RequestContent {
  /** The text of `proposal.json`. */
  proposal: string;
  /** Names of the evidence files, with their content in Base64. */
  evidence: Array<[name: string, base64: string]>;
  /** What the policy sees as the outputs of the step `ask`. */
  outputs: { template: string; parameters: string };
  /** IDs of the actions that the asking template can run only as proposed. */
  requiredActions?: string[];
  /** True if it is unknown whether the template follows a partial approval. */
  readsWholeOutput?: true;
  /** Which steps of the template may ignore a partial approval. */
  stepWarnings?: string[];
}

type Origin = Partial<
  Record<keyof NonNullable<ApprovalRequest['origin']>, unknown>
>;
type RequestFileInput = NonNullable<ApprovalRequest['files']>[number];

const MAX_BYTES = 512 * 1024;
const ORIGIN_FILE = 'request.md';

/** True if an approval leaves nothing for the client to do. */
export function isRunByBackend(content: RequestContent): boolean {
  const reading = parseProposal(content.proposal);
  const actions = 'proposal' in reading ? reading.proposal.actions : [];
  return actions.length > 0 && actions.every(({ use }) => use !== undefined);
}

/** Throws the errors that the gate would report, before any approver is asked. */
export function buildRequestContent(request: ApprovalRequest): {
  content: RequestContent;
  proposal: Proposal;
} {
  const { description: summary, confidence, actions, questions } = request;
  const text = JSON.stringify({ summary, confidence, actions, questions });
  const bytes = Buffer.byteLength(text);
  if (bytes > MAX_PROPOSAL_BYTES)
    throw buildTooLargeError(
      'The actions and questions',
      bytes,
      MAX_PROPOSAL_BYTES,
    );
  const reading = parseProposal(text);
  if ('problem' in reading)
    throw new InputError(`Nobody could approve this: ${reading.problem}`);
  const { proposal } = reading;
  if (proposal.actions.length + (proposal.questions?.length ?? 0) === 0)
    throw new InputError(
      'Nobody could approve this: it has no action and no question',
    );
  const { origin } = request;
  const unknownId = origin?.requiredActions?.find(
    id => !proposal.actions.some(action => action.id === id),
  );
  if (unknownId !== undefined)
    throw new InputError(
      `origin.requiredActions has ${JSON.stringify(
        unknownId,
      )}, but no action has this id`,
    );
  const files = [
    ...(origin ? [buildOriginFile(origin)] : []),
    ...(request.files ?? []).map(decodeRequestFile),
  ];
  const duplicate = files.find(
    ([name], index) => files.findIndex(([other]) => other === name) < index,
  );
  if (duplicate)
    throw new InputError(`Two files have the name ${duplicate[0]}`);
  const total = files.reduce((sum, [, file]) => sum + file.length, bytes);
  if (total > MAX_BYTES)
    throw buildTooLargeError('Proposal and files', total, MAX_BYTES);
  return { proposal, content: toRequestContent(text, files, origin ?? {}) };
}

/** Parses a request that a client split across parameters. If it is not JSON, the gate reports that. */
export function parseChunkedRequest(text: string): RequestContent {
  let request: unknown;
  try {
    request = exactNumbers(text);
  } catch {
    return toRequestContent(text, [], {});
  }
  const { proposal = null, ...origin } = isRecord(request) ? request : {};
  return toRequestContent(
    JSON.stringify(proposal),
    [buildOriginFile(origin)],
    origin,
  );
}

function toRequestContent(
  proposal: string,
  files: ReadonlyArray<[string, Buffer]>,
  {
    template = '',
    parameters = {},
    requiredActions,
    readsWholeOutput,
    stepWarnings,
  }: Origin,
): RequestContent {
  return {
    proposal,
    evidence: files.map(([name, file]) => [name, file.toString('base64')]),
    outputs: {
      template: String(template),
      parameters: JSON.stringify(parameters),
    },
    ...(Array.isArray(requiredActions) && {
      requiredActions: requiredActions.map(String),
    }),
    ...(readsWholeOutput === true && { readsWholeOutput }),
    ...(Array.isArray(stepWarnings) && {
      stepWarnings: stepWarnings.map(String),
    }),
  };
}

function decodeRequestFile({
  name,
  text,
  base64,
}: RequestFileInput): [string, Buffer] {
  if (name.includes('/') || !isSafeKey(`files/${name}`, 'files'))
    throw new InputError(
      `Unsupported file name ${JSON.stringify(
        name,
      )}. Remove folders, invisible characters and percent signs from it`,
    );
  if ((text && base64) || typeof (text ?? base64) !== 'string')
    throw new InputError(`The file ${name} needs either text or base64`);
  if (typeof text === 'string' && !base64) return [name, Buffer.from(text)];
  // The `base64` command wraps lines. Node would skip any other invalid character too, so approvers would see a
  // different file.
  const packed = (base64 ?? '').replace(/\s/g, '');
  if (!/^[-\w+/]*={0,2}$/.test(packed))
    throw new InputError(
      `The file ${name} is not in Base64. Send a text as text, and leave out a prefix such as "data:"`,
    );
  return [name, Buffer.from(packed, 'base64')];
}

/** Shows the values of a template's form verbatim: Markdown in them is escaped. */
function buildOriginFile({
  template = '',
  task,
  parameters,
}: Origin): [string, Buffer] {
  const answers = Object.entries(isRecord(parameters) ? parameters : {}).map(
    ([name, value]) =>
      `- **${escapeMarkdown(name)}**: ${escapeMarkdown(value)}`,
  );
  const link =
    typeof task === 'string' && /^[-\w]+$/.test(task)
      ? `[Open the task of the template](${taskPath(task)})`
      : '';
  const lines = [escapeMarkdown(template), '', ...answers, '', link];
  return [ORIGIN_FILE, Buffer.from(lines.join('\n'))];
}

function escapeMarkdown(value: unknown): string {
  return (typeof value === 'string' ? value : JSON.stringify(value))
    .trim()
    .replace(/[!-/:-@[-`{-~]/g, '\\$&')
    .replace(/\r?\n/g, '\\\n  ');
}

function buildTooLargeError(
  what: string,
  bytes: number,
  maxBytes: number,
): InputError {
  return new InputError(
    `${what} have ${Math.ceil(bytes / 1024)} KiB, and ${
      maxBytes / 1024
    } KiB are possible. Send less, or a link`,
  );
}
