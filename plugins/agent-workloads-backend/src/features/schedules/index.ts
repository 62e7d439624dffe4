export { toLiveSchedule } from './LiveSchedule';
