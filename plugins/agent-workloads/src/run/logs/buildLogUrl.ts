import {
  LOG_URL_PLACEHOLDERS,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** Argo's times have whole seconds, and a collector may stamp a line later. */
const MARGIN_MS = 60_000;
/** The reader may keep the page open before they follow the link. */
const RUNNING_MS = 3_600_000;

/** One container of a step's try. */
export interface LoggedContainer {
  workflow?: string;
  pod?: string;
  container: string;
  startedAt?: string;
  finishedAt?: string;
}

/** A container's log in the company's log system. Undefined if the connection has none, or the step has had no pod. */
export function buildLogUrl(
  run: Pick<WorkloadDetail, 'cluster' | 'namespace' | 'connection'>,
  { workflow, pod, container, startedAt, finishedAt }: LoggedContainer,
  nowMs: number,
): string | undefined {
  const { cluster, namespace, connection: { logUrl = '' } = {} } = run;
  const startMs = Date.parse(startedAt ?? '') - MARGIN_MS;
  if (!/^https?:\/\//i.test(logUrl) || !workflow || !pod || !startMs)
    return undefined;
  const endMs = Date.parse(finishedAt ?? '') + MARGIN_MS || nowMs + RUNNING_MS;
  const values: Record<(typeof LOG_URL_PLACEHOLDERS)[number], string> = {
    cluster,
    namespace,
    workflow,
    pod,
    container,
    start: new Date(startMs).toISOString(),
    end: new Date(endMs).toISOString(),
    startMs: String(startMs),
    endMs: String(endMs),
  };
  return LOG_URL_PLACEHOLDERS.reduce(
    (url, name) =>
      url.replaceAll(`{${name}}`, encodeURIComponent(values[name])),
    logUrl,
  );
}
