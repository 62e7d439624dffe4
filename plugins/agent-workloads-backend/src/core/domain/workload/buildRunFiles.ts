import {
  BUILT_IN_USER_PARAMETERS,
  type AgentWorkload,
  type GateDecision,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { RecordedResolution } from '../gate/resolution';
import { readSelection } from '../gate/selection';
import {
  buildActionResultsField,
  type ActionRecord,
} from '../actions/actionRecords';
import type { Budget } from '../pipeline/budget';
import type { ArgoWorkflowSpec } from '../argo/types';
import { truncate } from '../text';
import type { StepReport } from '../contract/result';
import type {
  AgentRequest,
  ResultsFileContent,
  PreviousFileContent,
} from '../contract/agentFiles';
import type { Proposal } from '../contract/proposal';
import {
  type RunFile,
  REQUEST_MOUNT,
  PREVIOUS_MOUNT,
  RESULTS_MOUNT,
  MAX_FILE_BYTES,
} from '../contract/runFiles';

const MAX_PREVIOUS_RESULTS = 1000;
const MAX_RESULT_MESSAGE_LENGTH = 256;

/** `request.json`: what the workload asks for. Empty if no step reads it. */
export function buildRequestFile(options: {
  workflowName: string;
  workload: Pick<AgentWorkload, 'metadata' | 'spec'>;
  pipeline: ArgoWorkflowSpec;
  mounted: ReadonlySet<string>;
  attempt: number;
  series: string;
  origin?: Pick<AgentRequest, 'requester' | 'url' | 'batch'>;
  feedback?: string;
  repeatedValues?: Readonly<Record<string, string>>;
  target?: AgentRequest['target'];
  budget?: Budget;
}): RunFile[] {
  const { workflowName, workload, pipeline, attempt, feedback } = options;
  if (!options.mounted.has(REQUEST_MOUNT)) return [];
  const { spec, metadata } = workload;
  const { runUsd, runTokens: tokens, monthUsd } = options.budget ?? {};
  // Steps refuse a model without a price only under a limit in dollars, and a monthly budget can't count its calls.
  const usd = runUsd ?? monthUsd;
  const toBudget = (limit: number | undefined) =>
    (limit ?? tokens) === undefined ? undefined : { usd: limit, tokens };
  const filled = new Set<string>(BUILT_IN_USER_PARAMETERS);
  const declared = (pipeline.arguments?.parameters ?? []).flatMap(
    ({ name, value, default: preset }) => {
      const given = value ?? preset;
      return filled.has(name) || given === undefined
        ? []
        : [[name, String(given)]];
    },
  );
  const request: Omit<AgentRequest, 'series'> = {
    objective: spec.objective,
    jobId: spec.jobId ?? metadata.name,
    attempt,
    parameters: {
      ...Object.fromEntries(declared),
      ...options.repeatedValues,
      ...spec.orchestration.parameters,
    },
    ...(spec.targetUrls && { targetUrls: spec.targetUrls }),
    ...(feedback && { feedback }),
    ...(options.target && { target: options.target }),
    budget: toBudget(usd),
  };
  const { series, origin } = options;
  const legacy = { ...request, budget: toBudget(runUsd) };
  return [
    {
      configMap: `${workflowName}-${REQUEST_MOUNT}`,
      name: 'request.json',
      text: JSON.stringify({ ...request, series, ...origin }),
      legacyTexts: [
        legacy,
        { ...legacy, series },
        { ...legacy, series, ...origin },
      ].map(each => JSON.stringify(each)),
    },
  ];
}

/** `previous.json`: what approvers sent back, for the next attempt. Empty if no step reads it. */
export function buildPreviousFile(options: {
  workflowName: string;
  mounted: ReadonlySet<string>;
  resolution: Pick<RecordedResolution, 'by' | 'comment' | 'selection'>;
  proposal: Proposal | undefined;
  actionRecords?: readonly ActionRecord[];
  /** The diff that approvers saw at the gate, for `previous.diff`. */
  diff?: Buffer;
  /** At all gates of the attempt. */
  decisions: readonly GateDecision[];
}): RunFile[] {
  const { workflowName, mounted, resolution, proposal, diff } = options;
  if (!mounted.has(PREVIOUS_MOUNT)) return [];
  const { by, comment = '' } = resolution;
  const previous: PreviousFileContent = {
    by,
    comment,
    ...(proposal && { proposal }),
    ...(resolution.selection && { changes: readSelection(resolution) }),
    ...buildActionResultsField(options.actionRecords),
  };
  const comments = options.decisions.flatMap(decision =>
    decision.comment ? { by: decision.by, text: decision.comment } : [],
  );
  const legacyText = JSON.stringify(previous);
  const text =
    comments.length > 1
      ? JSON.stringify({ ...previous, comments })
      : legacyText;
  const configMap = `${workflowName}-${PREVIOUS_MOUNT}`;
  const attachment = diff &&
    diff.length + Buffer.byteLength(text) <= MAX_FILE_BYTES && {
      name: 'previous.diff',
      bytes: diff,
    };
  return [
    {
      configMap,
      name: 'previous.json',
      text,
      legacyTexts: [legacyText],
      ...(attachment && { attachment }),
    },
  ];
}

/** `results.json`: what the steps of earlier attempts reported, newest first. Empty if no step reads it. */
export function buildResultsFile(options: {
  workflowName: string;
  mounted: ReadonlySet<string>;
  earlier: ReadonlyArray<{ attempt: number; reports: readonly StepReport[] }>;
}): RunFile[] {
  const { workflowName, mounted, earlier } = options;
  if (!mounted.has(RESULTS_MOUNT) || earlier.length === 0) return [];
  const byId = new Map<string, ResultsFileContent['done'][number]>();
  // An action that succeeded once stays successful, even if a later rerun failed.
  for (const { attempt, reports } of earlier)
    for (const { id, ok, message } of reports.flatMap(
      report => report.result.done,
    ))
      if (!byId.has(id) || (ok && !byId.get(id)?.ok))
        byId.set(id, {
          id,
          ok,
          ...(message && {
            message: truncate(message, MAX_RESULT_MESSAGE_LENGTH),
          }),
          attempt,
        });
  const done = [...byId.values()].slice(0, MAX_PREVIOUS_RESULTS);
  const fullText = JSON.stringify({ done } satisfies ResultsFileContent);
  const text =
    Buffer.byteLength(fullText) <= MAX_FILE_BYTES
      ? fullText
      : JSON.stringify({ done: done.map(({ message: _, ...entry }) => entry) });
  const configMap = `${workflowName}-${RESULTS_MOUNT}`;
  return [{ configMap, name: 'results.json', text }];
}
