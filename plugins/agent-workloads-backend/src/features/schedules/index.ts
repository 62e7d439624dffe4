export { findScheduleGaps, readSchedule } from './queries';
export { hasFailedToLaunch, readScheduleTiming } from './scheduleProblems';
export {
  getScheduledTemplateName,
  summarizeWorkloadTemplate,
  toLiveSchedule,
  type LiveSchedule,
} from './LiveSchedule';
export { findParameterProblem } from './describeBrokenSchedules';
export { listScheduleDifferences } from './listScheduleDifferences';
export { resolveScheduledSpec } from './resolveScheduledSpec';
export { planSchedule } from './planSchedule';
