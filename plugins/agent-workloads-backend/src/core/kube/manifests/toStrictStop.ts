import { isRecord } from '../../domain/isRecord';
import type { KubeRequest } from '../KubeHttp';
import type { SchemaGap } from './listSchemaGaps';

/** The controller derives every other field of a status again, once the CRD is current. */
const SEALED_FIELDS = ['gates', 'runRequests', 'stopRequest'];

/**
 * The write of a stop under an outdated CRD. It leaves out the derived fields that the CRD lacks, which would keep the
 * run from ending. For any other field, it asks the API server to refuse the write rather than drop it.
 */
export function toStrictStop(
  request: KubeRequest,
  gaps: readonly SchemaGap[],
): KubeRequest {
  const { body, query } = request;
  const strict = { ...request, query: { ...query, fieldValidation: 'Strict' } };
  if (!isRecord(body) || !isRecord(body.status)) return strict;
  const isKept = (field: string) =>
    SEALED_FIELDS.includes(field) ||
    !gaps.some(
      gap => gap.isMissing && gap.path === `${body.kind}.status.${field}`,
    );
  const fields = Object.entries(body.status).filter(([field]) => isKept(field));
  return { ...strict, body: { ...body, status: Object.fromEntries(fields) } };
}
