import type { ApprovalFloor } from '../pipeline/floor';
import type { WithoutPeople } from '../actions/actionRecords';

/** The part of app-config that the domain needs. */
export interface DomainSettings {
  /** Name of the Backstage instance that reconciles. Every Workflow has it as a label. */
  instance: string;
  /** `app.baseUrl`, without a slash at the end. */
  portalUrl?: string;
  /** If unset, the action runner runs nothing with the backend's service credentials. */
  withoutPeople?: WithoutPeople;
  /** The least strict terms that a workload can have. */
  approvalFloor: ApprovalFloor;
  /** Approvers if neither the workload nor a floor names any. */
  defaultApprovers: string[];
  /** What happens to a workload without a known requester. */
  unknownRequester: 'allow' | 'twoApprovers' | 'refuse';
  /** How long a gate waits if neither the launch nor the pipeline names a time. */
  gateSeconds?: number;
  /** Longest time, in seconds, that a run may wait at its gates. */
  longestHoldSeconds: number;
  /** Overrides the template's ttlStrategy. */
  ttlSecondsAfterCompletion?: number;
  /** IANA time zone of `now` in the policy's input. */
  timeZone: string;
}
