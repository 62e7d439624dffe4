import { toKubeTimestamp } from '../time';
import type { ArgoWorkflowSpec, Workflow } from './types';

/** The spec that Argo runs. If the Workflow refers to a template, Argo stores the merge of both. */
export function getEffectiveSpec({
  spec,
  status,
}: Pick<Workflow, 'spec' | 'status'>): ArgoWorkflowSpec {
  return status?.storedWorkflowTemplateSpec ?? spec;
}

export function getRunDeadline(workflow: Workflow): string | undefined {
  return addSeconds(
    workflow.status?.startedAt,
    workflow.spec.activeDeadlineSeconds ??
      getEffectiveSpec(workflow).activeDeadlineSeconds,
  );
}

/** Undefined if a value is missing, or if Kubernetes couldn't store the result. */
export function addSeconds(
  start: string | null | undefined,
  seconds: number | undefined,
): string | undefined {
  const end = new Date(Date.parse(start ?? '') + (seconds ?? NaN) * 1000);
  return end.getUTCFullYear() < 9999 ? toKubeTimestamp(end) : undefined;
}
