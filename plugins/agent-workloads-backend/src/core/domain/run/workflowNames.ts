import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** Argo's limit, because it puts the name in a label. */
export const MAX_WORKFLOW_NAME_LENGTH = 63;
const UID_LENGTH = 8;

/** The names between which the controller chooses for an attempt's Workflow. Both end with the attempt's number. */
export interface WorkflowNames {
  /** The only one in an environment, whose storage keys have the UID, and in releases up to 0.8.0. */
  plain: string;
  /** Has the start of the workload's UID: five characters, even with the longest name. */
  unique: string;
}

export function getWorkflowNames(
  { metadata: { name, uid } }: { metadata: Pick<ObjectMeta, 'name' | 'uid'> },
  attempt: number,
): WorkflowNames {
  const end = `-${attempt}`;
  const start = `${name}-${uid.slice(0, UID_LENGTH)}`;
  return {
    plain: name + end,
    unique: start.slice(0, MAX_WORKFLOW_NAME_LENGTH - end.length) + end,
  };
}

/** An attempt that a Workflow's name may stand for. */
export interface NamedAttempt {
  name: string;
  /** Empty for a plain name. */
  uidPrefix: string;
  attempt: number;
}

/** The reverse of `getWorkflowNames`. A workload's own name can end like a UID, so there can be two answers. */
export function parseWorkflowName(workflowName: string): NamedAttempt[] {
  const [, start, number] = /^(.+)-([1-9]\d{0,5})$/.exec(workflowName) ?? [];
  if (!start) return [];
  const attempt = Number(number);
  const [, name, uidPrefix] = /^(.+)-([0-9a-f]{5,8})$/.exec(start) ?? [];
  return [
    { name: start, uidPrefix: '', attempt },
    ...(name && uidPrefix ? [{ name, uidPrefix, attempt }] : []),
  ];
}
