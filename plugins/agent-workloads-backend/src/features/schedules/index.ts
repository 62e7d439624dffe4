export { summarizeWorkloadTemplate, toLiveSchedule } from './LiveSchedule';
