import type {
  Approval,
  EmergencyStop,
  GateView,
  PortalResult,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Policy } from './policies';

/** What an outsider can see: changes in the cluster, calls to the scaffolder, and the backend's answers. */
export type Happening =
  | { kind: 'launched' | 'finished' | 'bypassed' | 'removed'; run: string }
  | { kind: 'retried'; run: string }
  // A team's Workflow gets its workload, or `shutdown: Terminate` and nothing else.
  | { kind: 'recorded' | 'terminated'; run: string }
  // The backend creates or resets a team's Workflow. `marks` are what sets it apart from one that Argo writes.
  | { kind: 'repaired'; run: string; marks: string[] }
  // `argo resume` at a step that is no gate.
  | { kind: 'unpaused'; run: string }
  | { kind: 'retrying' | 'retryAccepted' | 'runningAgain'; run: string }
  | { kind: 'retryRefused'; run: string; error: string }
  | { kind: 'stepStarted'; run: string; step: string; hasOldPod?: boolean }
  | { kind: 'podDeleted'; run: string; step: string }
  | { kind: 'notified'; title: string; scope?: string; recipients: string[] }
  | { kind: 'written'; run: string; paths: string[]; gatePhase?: string }
  | { kind: 'started'; run: string; attempt: number }
  | { kind: 'runStopped' | 'continuing' | 'revoking' | 'revoked'; run: string }
  | { kind: 'savingPolicy' | 'policySaved'; policy: Policy }
  | ({ kind: 'gateRead' } & GateReading)
  | { kind: 'resumed'; run: string; gate: string }
  | ({ kind: 'voted' | 'voteAccepted' | 'voteRefused' } & Vote)
  | { kind: 'executed'; run: string; action: string; amount?: number }
  | {
      kind: 'launchAccepted' | 'launchRefused';
      run: string;
      id?: string;
      error?: string;
    }
  | { kind: 'answered' | 'webhook'; run: string; approval: Approval }
  | { kind: 'stopAnswered'; stop: EmergencyStop }
  | { kind: 'stopped' | 'released' }
  | { kind: 'restored'; isEmpty: boolean; backupTime: number }
  | { kind: 'changing' | 'changed'; effects: readonly Effect[] }
  | { kind: 'interrupted'; victim: string };

/** The step that runs at the end of each attempt of a job, unless that is terminated. */
export const EXIT_HANDLER = 'exit-handler';

/** What an administrator's change does to the story's pipeline. */
export type Effect =
  | 'endsRuns'
  | 'deletesWorkloads'
  // Finished workloads leave the cluster, in every namespace.
  | 'cleansUp'
  // Earlier approvals at a waiting gate stop counting.
  | 'asksAgain'
  // No approval that a stop has held becomes usable again.
  | 'keepsHeld'
  // The same, but only for auto-approvals.
  | 'asksPeople';

export interface Vote {
  run: string;
  gate: string;
  by: string;
  decision: string;
  /** Default: 1. */
  attempt?: number;
  /** Tells the votes of one person apart. */
  comment?: string;
  excluded?: readonly string[];
  /** The new amount of each edited action. */
  edited?: Record<string, number>;
}

/** What the API says about a waiting gate, right before somebody decides there. In a job without gates, it is what the retry's dialog says. */
export interface GateReading {
  run: string;
  attempt: number;
  /** Who of Ada and Rita may not decide. */
  barred: string[];
  requiredApprovals: number;
  /** Without those that only wait, because they have changed nothing yet. */
  newerRuns: string[];
  isIncomplete: boolean;
  /** It is incomplete because the archive may have lost runs. */
  lacksHistory: boolean;
}

export type Event = Happening & {
  /** Milliseconds since the story began. */
  time: number;
  /** How many events there were when the call that caused this one was sent. From then on, nobody could hold it back. */
  sentAt: number;
  /** The replica that made that call. */
  replica?: string;
};

/** What the API says about a run after the story. */
export interface Ending {
  run: string;
  /** The workload's phase, or `Stopped`. */
  state: string;
  standing?: string;
  message?: string;
  /** Only the archive has it. */
  isDeleted: boolean;
  votes: Vote[];
  gates: Array<Pick<GateView, 'attempt' | 'state' | 'outcome'>>;
  /** Its outcomes under Decided. Only read in a story with a retry. */
  decided?: string[];
  /** One for each gate that shows the action. */
  results: Array<{ action: string; state: PortalResult['state'] }>;
  /** Set if the run is a request. */
  approval?: Approval;
}
