import type { LoggerService } from '@backstage/backend-plugin-api';
import type { GroupMembership } from '../../core/api/permissions/roles/GroupMembership';
import type { Sealer } from '../../core/domain/workload/seals/Sealer';
import type { ExecutionServices } from '../../core/execution/ExecutionServices';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import type { Clock } from '../../core/runtime/Clock';
import type { ArtifactStores } from '../../core/storage/artifacts/ArtifactStores';
import type { History } from '../../core/storage/history/History';
import type { JobStore } from '../../core/storage/JobStore';
import type { NotificationSender } from '../../core/wiring/NotificationSender';
import type { BatchReader } from '../batches';
import type { NotificationStore } from './NotificationStore';

export interface NotifierOptions {
  members: Pick<GroupMembership, 'expandToUsers' | 'loadDisplayNames'>;
  notifications: NotificationSender;
  log: Pick<
    NotificationStore,
    'listForWorkload' | 'has' | 'put' | 'listOpenWorkloads' | 'close' | 'prune'
  >;
  jobs: Pick<JobStore, 'recordRunEnd' | 'subjects'>;
  history: Pick<History, 'get' | 'list' | 'listAttemptBriefs'>;
  sealer: Sealer;
  clock: Clock;
  logger: LoggerService;
  artifactTimeoutMs: number;
  artifactStores: Pick<ArtifactStores, 'forNamespace'>;
  execution: Pick<ExecutionServices, 'requests' | 'actionStore'>;
  batches: BatchReader;
}

/** What the functions that notify about one cluster's workloads share. */
export interface NotifierContext {
  store: ClusterStore;
  options: NotifierOptions;
  /** Called when Backstage has accepted a notification. */
  onSent(): void;
}
