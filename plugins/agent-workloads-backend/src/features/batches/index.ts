export { BatchReader, type TargetStatus } from './BatchReader';
export { type BatchRecord, BatchStore } from './BatchStore';
export { isUnfinished, type TargetState } from './getRunState';
export { readVisibleBatch } from './access';
