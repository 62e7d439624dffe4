import type {
  PipelineParameter,
  PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { toPipelineKey } from '../shared/hooks/useLinks';
import type { CopiedRun } from './copyDefaults';

export function isPipelineOf(run: CopiedRun, pipeline: PipelineView): boolean {
  return toPipelineKey({ ...run, ...run.pipeline }) === toPipelineKey(pipeline);
}

/** The fields of the form that didn't get the copied job's value. */
export function listOmittedParameters(
  run: CopiedRun,
  pipeline: PipelineView,
): PipelineParameter[] {
  const omitted = isPipelineOf(run, pipeline) ? run.copy?.omitted : undefined;
  return pipeline.parameters.filter(({ name }) =>
    omitted?.some(each => each.name === name),
  );
}

/** Makes those fields required. Otherwise a copy of a run for staging could start with the default, production. */
export function withoutOmittedDefaults(
  run: CopiedRun,
  pipeline: PipelineView,
): PipelineView {
  const omitted = listOmittedParameters(run, pipeline);
  return {
    ...pipeline,
    parameters: pipeline.parameters.map(each =>
      omitted.includes(each)
        ? { ...each, default: undefined, required: true }
        : each,
    ),
  };
}
