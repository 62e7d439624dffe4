export { seeSchedule } from './SeenSchedule';
