import type { WithoutPeople } from '../domain/portalActions/work';
import type { RestoreGuard } from '../storage/restore/RestoreGuard';
import type { BackstageActions } from './BackstageActions';
import type { WorkTable } from '../storage/WorkTable';
import type { RequestSource } from '../storage/runFiles/RequestFiles';

/** What the portal holds and does itself at gates, where otherwise steps would. */
export interface Portal {
  requests: RequestSource;
  work: Pick<WorkTable, keyof WorkTable>;
  registry: Pick<BackstageActions, keyof BackstageActions>;
  restores?: Pick<
    RestoreGuard,
    'check' | 'record' | 'restoredAt' | 'onRestore'
  >;
  /** Says which actions may have started early, if their records are lost. */
  withoutPeople?: WithoutPeople;
}
