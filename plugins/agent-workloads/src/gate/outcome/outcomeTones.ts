import type { Tone } from '../../shared/theme/tone';
import type { Outcome } from './results';

export const OUTCOME_TONES: Record<Outcome['state'], Tone> = {
  done: 'ok',
  recorded: 'skipped',
  leftOut: 'skipped',
  repeated: 'rejected',
  failed: 'failed',
  notReported: 'idle',
  notApproved: 'rejected',
  perhapsDone: 'failed',
  waiting: 'waiting',
  awaitsGates: 'waiting',
  running: 'running',
  queued: 'idle',
  handedOver: 'idle',
  notDone: 'skipped',
};
