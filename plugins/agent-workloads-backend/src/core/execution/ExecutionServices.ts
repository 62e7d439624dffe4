import type { WithoutPeople } from '../domain/actions/actionRecords';
import type { RestoreGuard } from '../storage/restore/RestoreGuard';
import type { BackstageActions } from './BackstageActions';
import type { ActionStore } from '../storage/ActionStore';
import type { RequestSource } from '../storage/runFiles/RequestFiles';

/** What the portal holds and does itself at gates, where otherwise steps would. */
export interface ExecutionServices {
  requests: RequestSource;
  work: Pick<ActionStore, keyof ActionStore>;
  registry: Pick<BackstageActions, keyof BackstageActions>;
  restores?: Pick<
    RestoreGuard,
    'check' | 'record' | 'restoredAt' | 'onRestore'
  >;
  /** Says which actions may have started early, if their records are lost. */
  withoutPeople?: WithoutPeople;
}
