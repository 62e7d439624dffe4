import { API_VERSION } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ApiServerFetch, Schema } from '../ApiServerFetch';
import { CRD_SCHEMAS } from './schemas.generated';

const LIMITS = ['maxLength', 'maxItems', 'maxProperties', 'maximum'] as const;

/** A kind or field of this version that the cluster would drop, or of which it would refuse some values. */
export interface SchemaGap {
  path: string;
  isMissing: boolean;
}

/** Rejects if the cluster doesn't tell its schemas. */
export async function listSchemaGaps(
  apiFetch: ApiServerFetch,
): Promise<SchemaGap[]> {
  const path = `/openapi/v3/apis/${API_VERSION}`;
  const { status, body } = await apiFetch('GET', path);
  const served = Object.values(body?.components?.schemas ?? {});
  const gaps: SchemaGap[] = [];
  for (const [kind, needed] of Object.entries(CRD_SCHEMAS)) {
    const schema = served.find(each =>
      each['x-kubernetes-group-version-kind']?.some(of => of.kind === kind),
    );
    // An API server that has just started serves a kind before its schema.
    if (!schema && !(await isKindMissing(apiFetch, kind)))
      throw new Error(`${path} has no schema of ${kind} (status ${status})`);
    gaps.push(...compareSchemas(needed, schema, kind));
  }
  return gaps;
}

async function isKindMissing(
  apiFetch: ApiServerFetch,
  kind: string,
): Promise<boolean> {
  const { status, body } = await apiFetch('GET', `/apis/${API_VERSION}`);
  return (
    status === 404 ||
    body?.resources?.every(each => each.kind !== kind) === true
  );
}

/** The paths at which `served` accepts less than `needed`. A newer CRD only accepts more. */
function compareSchemas(
  needed: Schema | undefined,
  served: Schema | undefined,
  path: string,
): SchemaGap[] {
  if (!needed) return [];
  if (!served || acceptsFewerValues(needed, served))
    return [{ path, isMissing: !served }];
  return [
    ...Object.entries(needed.properties ?? {}).flatMap(([key, field]) =>
      compareSchemas(field, served.properties?.[key], `${path}.${key}`),
    ),
    ...(['items', 'additionalProperties'] as const).flatMap(key =>
      compareSchemas(needed[key], served[key], path),
    ),
  ];
}

function acceptsFewerValues(needed: Schema, served: Schema): boolean {
  return (
    LIMITS.some(key => (served[key] ?? Infinity) < (needed[key] ?? 0)) ||
    (needed.enum ?? []).some(value => served.enum?.includes(value) === false)
  );
}
