export { findScheduleGaps, readSchedule } from './queries';
export { findScheduleRunRefusal } from './access';
export { checkRequester } from './checkRequester';
export {
  hasFailedToLaunch,
  needsTakeover,
  readScheduleTiming,
} from './scheduleProblems';
export {
  getLaunchScope,
  getScheduledTemplateName,
  summarizeWorkloadTemplate,
  toLiveSchedule,
  type LiveSchedule,
} from './LiveSchedule';
export { findParameterProblem } from './describeBrokenSchedules';
export { listScheduleDifferences } from './listScheduleDifferences';
export { resolveScheduledSpec } from './resolveScheduledSpec';
export { planSchedule } from './planSchedule';
