import type { RequestTable } from '../requests/RequestTable';
import type { BackstageActions } from './BackstageActions';
import type { WorkTable } from './WorkTable';

/** What the portal holds and does itself at gates, where otherwise steps would. */
export interface Portal {
  requests: Pick<RequestTable, keyof RequestTable>;
  work: Pick<WorkTable, keyof WorkTable>;
  registry: Pick<BackstageActions, keyof BackstageActions>;
}
