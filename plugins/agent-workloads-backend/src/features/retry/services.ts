import type { GateServices } from '../../core/api/gates/services';
import type { LogServices } from '../logs';
import type { CoreServices } from '../../core/wiring/createCoreServices';

export type RetryServices = GateServices &
  LogServices &
  Pick<CoreServices, 'findLabeledUsers' | 'lookUpCreator' | 'sealer'>;

/** What the write of a repair needs. It has no caller, so a backfill can make it later. */
export type RepairServices = Pick<
  CoreServices,
  | 'admit'
  | 'auth'
  | 'catalog'
  | 'clock'
  | 'findLabeledUsers'
  | 'logger'
  | 'lookUpCreator'
  | 'repairs'
>;
