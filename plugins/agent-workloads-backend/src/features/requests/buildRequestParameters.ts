import {
  REQUEST_PARAMETERS,
  type ApprovalRequest,
  type Proposal,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { InputError } from '@backstage/errors';
import { listUserParameters } from '../../core/domain/pipeline/preflightParameters';
import type { WorkflowTemplate } from '../../core/domain/run/argo';

/** A parameter of a workload has at most this many characters, and a pipeline with a step that asks has this many. */
const PART_LENGTH = 768;
const MAX_PARTS = 12;
const APPLY_PIPELINE_HINT =
  'Apply examples/approvals/pipeline.yaml in its namespace';

/** The parameters of the workload that asks. A pipeline with a step that asks gets the whole request in parts. */
export function buildRequestParameters(
  pipeline: WorkflowTemplate,
  {
    request: { origin, files },
    proposal,
    digest,
  }: { request: ApprovalRequest; proposal: Proposal; digest: string },
): Record<string, string> {
  const open = listUserParameters(pipeline);
  const { name } = pipeline.metadata;
  if (open.includes(REQUEST_PARAMETERS.digest))
    return {
      [REQUEST_PARAMETERS.digest]: digest,
      ...(origin?.task && { [REQUEST_PARAMETERS.task]: origin.task }),
    };
  if (!open.includes('request_01'))
    throw new InputError(
      `The pipeline ${name} takes no requests. ${APPLY_PIPELINE_HINT}`,
    );
  if (files?.length)
    throw new InputError(
      `The pipeline ${name} takes no files. ${APPLY_PIPELINE_HINT}`,
    );
  // Whole characters, because half of one is no valid text.
  const letters = [...JSON.stringify({ ...origin, proposal })];
  const count = Math.ceil(letters.length / PART_LENGTH);
  if (count > MAX_PARTS)
    throw new InputError(
      `The request has ${
        letters.length
      } characters of JSON, and the pipeline ${name} takes ${
        MAX_PARTS * PART_LENGTH
      }. ${APPLY_PIPELINE_HINT}`,
    );
  return Object.fromEntries(
    Array.from({ length: count }, (_, at) => [
      `request_${String(at + 1).padStart(2, '0')}`,
      letters.slice(at * PART_LENGTH, (at + 1) * PART_LENGTH).join(''),
    ]),
  );
}
