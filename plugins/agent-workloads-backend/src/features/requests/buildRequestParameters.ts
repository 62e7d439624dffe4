import {
  REQUEST_PARAMETERS,
  type ApprovalRequest,
  type Proposal,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { InputError } from '@backstage/errors';
import type { WorkflowTemplate } from '../../core/domain/argo/types';
import { listUserParameters } from '../../core/domain/pipeline/preflightParameters';

/** The maximum length of a workload parameter. A pipeline with a request step has `MAX_PARTS` such parameters. */
const PART_LENGTH = 768;
const MAX_PARTS = 12;
const APPLY_PIPELINE_HINT =
  'Apply examples/approvals/pipeline.yaml in its namespace';

/** The parameters of a request's workload. A pipeline with a request step gets the whole request, split into parts. */
export function buildRequestParameters(
  pipeline: WorkflowTemplate,
  {
    request,
    proposal,
    digest,
  }: { request: ApprovalRequest; proposal: Proposal; digest: string },
): Record<string, string> {
  const { origin, files } = request;
  const userParameters = listUserParameters(pipeline);
  const { name } = pipeline.metadata;
  if (userParameters.includes(REQUEST_PARAMETERS.digest))
    return {
      [REQUEST_PARAMETERS.digest]: digest,
      ...(origin?.task && { [REQUEST_PARAMETERS.task]: origin.task }),
    };
  if (!userParameters.includes('request_01'))
    throw new InputError(
      `The pipeline ${name} takes no requests. ${APPLY_PIPELINE_HINT}`,
    );
  if (files?.length)
    throw new InputError(
      `The pipeline ${name} takes no files. ${APPLY_PIPELINE_HINT}`,
    );
  // Splits by code point, because half a surrogate pair is not valid text.
  const characters = [...JSON.stringify({ ...origin, proposal })];
  const count = Math.ceil(characters.length / PART_LENGTH);
  if (count > MAX_PARTS && origin?.stepWarnings) {
    // Warnings are no reason to refuse a request. The task's log has them too, and the gate shows a general one.
    const shorter = {
      ...origin,
      stepWarnings: undefined,
      readsWholeOutput: true,
    };
    return buildRequestParameters(pipeline, {
      request: { ...request, origin: shorter },
      proposal,
      digest,
    });
  }
  if (count > MAX_PARTS)
    throw new InputError(
      `The request has ${
        characters.length
      } characters of JSON, and the pipeline ${name} takes ${
        MAX_PARTS * PART_LENGTH
      }. ${APPLY_PIPELINE_HINT}`,
    );
  return Object.fromEntries(
    Array.from({ length: count }, (_, index) => [
      `request_${String(index + 1).padStart(2, '0')}`,
      characters.slice(index * PART_LENGTH, (index + 1) * PART_LENGTH).join(''),
    ]),
  );
}
