import type { ArgoParameter, ArgoTemplate } from '../../argo/types';
import type { Connection } from './Connection';
import { matchesPattern } from '../../matchesPattern';

interface SuspendStep {
  /** The WorkflowTemplate or ClusterWorkflowTemplate that the run refers to. */
  pipeline: string | undefined;
  /** The name of the step or task. */
  step: string;
  template: Pick<ArgoTemplate, 'name' | 'suspend' | 'outputs'>;
}

/** True if a suspend step of a connected namespace waits for people, and not for time or a machine. */
export function isGateStep(
  { excludedSteps, timedGates, readOnly }: Connection,
  { pipeline, step, template }: SuspendStep,
): boolean {
  // `wait-*` names steps, and not every step of the template wait-for-db.
  const matches = (entry: string) =>
    [step, template.name].some(name =>
      entry.includes('/') && pipeline
        ? matchesPattern(entry, `${pipeline}/${name}`)
        : matchesPattern(entry, name ?? ''),
    );
  if (readOnly || excludedSteps.some(matches)) return false;
  return (
    !template.suspend?.duration ||
    listSuppliedOutputs(template).length > 0 ||
    timedGates.some(matches)
  );
}

/** The outputs that whoever resumes the step must set. */
export function listSuppliedOutputs({
  outputs,
}: Pick<ArgoTemplate, 'outputs'>): ArgoParameter[] {
  return (outputs?.parameters ?? []).filter(
    ({ valueFrom }) => valueFrom?.supplied,
  );
}
