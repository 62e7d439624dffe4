import type { LoggerService } from '@backstage/backend-plugin-api';
import type {
  Admit,
  ApproverValidator,
  Clock,
  ClusterStore,
  Sealer,
  StopRegistry,
  TargetResolver,
  TermsSettings,
} from '../../core';

/** Dependencies of the schedules of one cluster. */
export interface ScheduleDependencies {
  store: ClusterStore;
  sealer: Sealer;
  settings: TermsSettings;
  approverValidator: Pick<ApproverValidator, 'check'>;
  targets: TargetResolver;
  admit: Admit;
  stops: StopRegistry;
  clock: Clock;
  logger: LoggerService;
}
