import type { Request } from 'express';
import type { ListWorkloadsQuery } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { toKubeTimestamp } from '../../domain/time';
import type { WorkloadRef } from '../permissions/resource';

/** Names an object of a cluster, e.g. a schedule or a pipeline. */
export function parseObjectRefParams({
  params,
}: Pick<Request, 'params'>): WorkloadRef {
  const { cluster = '', namespace = '', name = '' } = params;
  return { cluster, namespace, name };
}

/** Identifies a workload. An earlier workload can have the same name, but not the same uid. */
export function parseWorkloadParams(
  req: Pick<Request, 'params' | 'query'>,
): WorkloadRef {
  const { uid } = getValidatedQuery<Pick<WorkloadRef, 'uid'>>(req);
  return { ...parseObjectRefParams(req), ...(uid && { uid }) };
}

export function parseAttemptParams(
  req: Pick<Request, 'params' | 'query'>,
): WorkloadRef & { attempt: number } {
  return { ...parseWorkloadParams(req), attempt: Number(req.params.attempt) };
}

/** The validation has checked the query against openapi.yaml, converted it to these types, and added the defaults. */
export function getValidatedQuery<Query extends object>(
  req: Pick<Request, 'query'>,
) {
  const query: object = req.query;
  return query as Query;
}

/** Uses the time format of the API server, so that times compare as text. */
export function parseListQuery(
  req: Pick<Request, 'query'>,
): ListWorkloadsQuery {
  const query = getValidatedQuery<ListWorkloadsQuery>(req);
  const toTimestamp = (text?: string) =>
    text && toKubeTimestamp(new Date(text));
  return {
    ...query,
    createdSince: toTimestamp(query.createdSince),
    createdUntil: toTimestamp(query.createdUntil),
    beganSince: toTimestamp(query.beganSince),
    beganUntil: toTimestamp(query.beganUntil),
    finishedSince: toTimestamp(query.finishedSince),
  };
}
