import type { LoggerService } from '@backstage/backend-plugin-api';
import type { NotificationService } from '@backstage/plugin-notifications-node';
import type {
  ArtifactStores,
  Clock,
  ClusterStore,
  ExecutionServices,
  GroupMembership,
  History,
  Sealer,
} from '../../core';
import type { BatchReader } from '../batches';
import type { NotificationStore } from './NotificationStore';
import { type RunSeriesStore } from './RunSeriesStore';

export interface NotifierOptions {
  members: Pick<GroupMembership, 'expandToUsers' | 'loadDisplayNames'>;
  notifications: NotificationService;
  log: Pick<
    NotificationStore,
    'listForWorkload' | 'has' | 'put' | 'listOpenWorkloads' | 'close' | 'prune'
  >;
  series: Pick<
    RunSeriesStore,
    'put' | 'listChanged' | 'markNotified' | 'prune'
  >;
  history: Pick<History, 'get' | 'list' | 'listAttempts'>;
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
  /** Called when an owner may have to hear of a series. */
  onSeriesChange(): void;
}
