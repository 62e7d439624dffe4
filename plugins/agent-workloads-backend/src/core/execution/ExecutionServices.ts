import type { WithoutPeople } from '../domain/actions/actionRecords';
import type { RestoreGuard } from '../storage/restore/RestoreGuard';
import type { BackstageActions } from './BackstageActions';
import type { ActionStore } from '../storage/ActionStore';
import type { RequestSource } from '../storage/runFiles/RequestFiles';

/** Services for gates at which the backend, rather than workflow steps, stores the request and runs the actions. */
export interface ExecutionServices {
  requests: RequestSource;
  actionStore: Pick<ActionStore, keyof ActionStore>;
  registry: Pick<BackstageActions, keyof BackstageActions>;
  restores?: Pick<
    RestoreGuard,
    'detectRestore' | 'record' | 'restoredAt' | 'onRestore'
  >;
  /** Determines which actions may have started early if their records are lost. */
  withoutPeople?: WithoutPeople;
}
