import type { LoggerService } from '@backstage/backend-plugin-api';
import type { Clock } from '../../core/runtime/Clock';
import type { TermsSettings } from '../../core/domain/gate/terms';
import type { Sealer } from '../../core/domain/seals/Sealer';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import type { ApproverValidator } from '../../core/api/workloads/ApproverValidator';
import type { TargetResolver } from '../../core/reconciler/resolveTarget';
import type { StopSource } from '../../core/reconciler/StopSource';

/** Dependencies of the schedules of one cluster. */
export interface ScheduleDependencies {
  store: ClusterStore;
  sealer: Sealer;
  settings: TermsSettings;
  approverValidator: Pick<ApproverValidator, 'check'>;
  targets?: TargetResolver;
  stops?: StopSource;
  clock: Clock;
  logger: LoggerService;
}
