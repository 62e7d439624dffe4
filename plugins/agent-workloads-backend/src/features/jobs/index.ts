export { listRecordedTimes } from './jobTimes';
