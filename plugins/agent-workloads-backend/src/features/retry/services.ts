import type { GateServices } from '../../core/api/gates/services';
import type { LogServices } from '../logs';
import type { CoreServices } from '../../core/wiring/createCoreServices';

export type RetryServices = GateServices &
  LogServices &
  Pick<CoreServices, 'findLabeledUsers' | 'lookUpCreator' | 'sealer'>;
