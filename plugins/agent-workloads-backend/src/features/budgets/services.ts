import type { RequestServices } from '../requests';
import type { CoreServices } from '../../core/wiring/createCoreServices';

export type BudgetServices = RequestServices &
  Pick<CoreServices, 'db' | 'notifications' | 'usageStore'>;
