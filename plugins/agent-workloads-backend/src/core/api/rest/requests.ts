import type { Request } from 'express';
import type { ListWorkloadsQuery } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { toSeconds } from '../../domain/time';
import type { WorkloadRef } from '../permissions/resource';

/** Names an object of a cluster, e.g. a schedule or a pipeline. */
export function objectRef({ params }: Pick<Request, 'params'>): WorkloadRef {
  const { cluster = '', namespace = '', name = '' } = params;
  return { cluster, namespace, name };
}

/** Names a workload. One of an older time can have the same name, but not the same uid. */
export function workloadRef(
  req: Pick<Request, 'params' | 'query'>,
): WorkloadRef {
  const { uid } = queryOf<Pick<WorkloadRef, 'uid'>>(req);
  return { ...objectRef(req), ...(uid && { uid }) };
}

export function attemptRef(
  req: Pick<Request, 'params' | 'query'>,
): WorkloadRef & { attempt: number } {
  return { ...workloadRef(req), attempt: Number(req.params.attempt) };
}

/** The validation has checked the query against openapi.yaml, converted it to these types, and added the defaults. */
export function queryOf<Query extends object>(req: Pick<Request, 'query'>) {
  const query: object = req.query;
  return query as Query;
}

/** Uses the time format of the API server, so that times compare as text. */
export function listQuery(req: Pick<Request, 'query'>): ListWorkloadsQuery {
  const query = queryOf<ListWorkloadsQuery>(req);
  const timeOf = (text?: string) => text && toSeconds(new Date(text));
  return {
    ...query,
    createdSince: timeOf(query.createdSince),
    createdUntil: timeOf(query.createdUntil),
    finishedSince: timeOf(query.finishedSince),
  };
}
