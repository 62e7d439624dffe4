import type {
  LaunchPreview,
  LaunchRequest,
  ScheduleView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listHiddenNames, MASK } from '../form/secretValues';
import { scheduleToForm } from './initialForm';

/** A dry run doesn't know the values that a schedule keeps, so it goes without them. Saving the schedule checks them. */
export async function previewWithHiddenValues(
  request: LaunchRequest,
  schedule: ScheduleView | undefined,
  preview: (request: LaunchRequest) => Promise<LaunchPreview>,
): Promise<LaunchPreview> {
  const { parameters = {} } = request;
  const stored =
    schedule?.pipeline.name === request.pipeline.name
      ? scheduleToForm(schedule).parameters
      : {};
  const kept = listHiddenNames(stored).filter(
    name => parameters[name] === MASK,
  );
  if (kept.length === 0) return preview(request);
  const result = await preview({
    ...request,
    parameters: Object.fromEntries(
      Object.entries(parameters).filter(([name]) => !kept.includes(name)),
    ),
  });
  const fields = kept.map(name => `spec.orchestration.parameters.${name}`);
  return {
    ...result,
    manifest: '',
    problems: result.problems.filter(
      ({ field = '' }) => !fields.includes(field),
    ),
  };
}
