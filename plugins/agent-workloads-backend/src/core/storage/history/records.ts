import type {
  AgentWorkloadSpec,
  AgentWorkloadStatus,
  NodeView,
  Standing,
  WorkloadPage,
  WorkloadState,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { RunArtifact } from '../../domain/run/RunArtifact';
import type { Phase } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { RunOutputs } from '../../domain/run/readRunOutputs';
import type { Submission } from '../../domain/run/readSubmission';
import type { RunParameter } from '../../domain/run/runParameters';
import type { RunTrace } from '../../domain/run/runTrace';
import type { Pauses } from '../../domain/run/suspend/trackPauses';
import type { Lineage } from '../../domain/workload/lineage';
import type { Search } from '../../domain/workload/parseSearch';
import { type Trigger } from '../../domain/run/triggerLabels';

export interface AttemptKey {
  clusterUid: string;
  workloadUid: string;
  attempt: number;
}

/** One attempt of a workload. It stays readable after the workload and its Workflow are deleted. */
export interface AttemptRecord extends AttemptKey {
  /** The cluster's name in the config when the row was written. */
  cluster: string;
  namespace: string;
  name: string;
  owner?: string;
  /** Undefined if unknown. */
  requester?: string;
  /** Who chose what the attempt runs, and so can't approve it either. Absent if there are none, and in old rows. */
  authors?: string[];
  /** Who may read the run besides the approvers in `status`: the service that requested it, and those asked in other attempts. */
  readers?: string[];
  /** What the attempt inherited from earlier ones. Absent for the first, and in old rows. */
  lineage?: Lineage;
  /** Ref of the catalog entity that the attempt worked on. */
  target?: string;
  /** The target's repository, as it was sealed at the start. Absent in old rows. */
  repository?: string;
  /** The Workflow's label `backstage.io/kubernetes-id`. Absent in old rows. */
  kubernetesId?: string;
  /** The Workflow's title in Argo, which can have values. Absent in old rows. */
  searchTitle?: string;
  /** ID of the batch that launched the workload. */
  batch?: string;
  /** Name of the schedule that launched it. Absent in old rows. */
  schedule?: string;
  /** Set if somebody ran that schedule now. Absent in old rows. */
  isRunNow?: true;
  /** The time that the run is for, in UTC. Absent unless a CronWorkflow or schedule started it, and in old rows. */
  scheduledTime?: string;
  /** Of its CronWorkflow or schedule. Absent if unknown. */
  timeZone?: string;
  pipeline: {
    name: string;
    kind: 'WorkflowTemplate' | 'ClusterWorkflowTemplate';
  };
  phase: Phase;
  /** True if the run has ended, with or without success. */
  ended: boolean;
  /** `creationTimestamp` of the workload. */
  createdAt: string;
  startedAt?: string;
  finishedAt?: string;
  jobId: string;
  /** First part of the artifacts' keys. */
  prefix: string;
  /** Undefined if no environment named one. */
  bucket?: string;
  workflow?: { name: string; uid: string };
  spec: AgentWorkloadSpec;
  /** Snapshot with the gates and their decisions. */
  status: AgentWorkloadStatus;
  nodes: NodeView[];
  /** The IDs of the steps whose failure ended the run. */
  endedBy?: string[];
  /** The environment knows their bucket. */
  artifacts: RunArtifact[];
  /** Absent in old rows. */
  trace?: RunTrace;
  pauses?: Pauses;
  /** The values that the attempt started with, including defaults. Absent in old rows. */
  parameters?: RunParameter[];
  /** Absent if there are none, and in old rows. */
  outputs?: RunOutputs;
  /** The templates that a connected run's steps have called with `templateRef`. Absent if there are none, and in old rows. */
  calledTemplates?: string[];
  /** What started an outside run. */
  trigger?: Trigger;
  /** The user who submitted an outside run, according to Argo's labels. */
  submitter?: string;
  /** What an outside run adds to its template. Absent in old rows. */
  submission?: Submission;
  /** Set for an outside run that only `showAllRuns` recorded. Insights leaves it out, and it is pruned early. */
  isGateless?: true;
  /** Set if the database had lost the attempt's end, and this was read from the cluster afterwards. Others can write there, so it proves nothing. */
  isRebuilt?: true;
  /** Set if it was rebuilt without its Workflow. The steps, files and values are then missing or outdated. */
  hasLostDetails?: true;
  /** The nodes that a retry runs again, which replaces their files. The first ones have the masked end of their log. */
  replacedSteps?: Record<string, { log?: string }>;
}

/** The values that an attempt started with. An old record has them only if it reached a gate, and long ones are cut. */
export function getArchivedParameters(
  record: Pick<AttemptRecord, 'parameters'> & {
    trace?: Pick<RunTrace, 'parameters'>;
  },
): RunParameter[] | undefined {
  return record.parameters ?? record.trace?.parameters?.items;
}

/**
 * A workload property by which a {@link HistoryFilter} can filter the runs in the plugin's database, such as
 * `namespace`, `owner` or `state`.
 * @public
 */
export type HistoryColumn =
  | 'cluster'
  | 'namespace'
  | 'name'
  | 'owner'
  | 'requester'
  | 'target'
  | 'pipeline'
  | 'state'
  /** The state that the UI shows. */
  | 'shown';

/**
 * A filter on the workloads in the plugin's database, such as
 * `{ column: 'owner', values: ['group:default/payments'] }`. Permission conditions are converted to it. Owner and
 * requester refs must be in lowercase.
 * @public
 */
export type HistoryFilter =
  | { column: HistoryColumn; values: readonly string[] }
  /** Text in the name or the objective. Ignores case. */
  | { text: string }
  /** Runs of the schedule with this name. */
  | { schedule: string }
  /** Times in the API server's format. */
  | { createdSince: string }
  | { createdUntil: string }
  /** Like `createdSince`, for when a team's namespace or pipeline was created. It also applies to daily sums and pull requests. */
  | { ownedSince: string }
  /** By when the latest attempt began. */
  | { beganSince: string }
  | { beganUntil: string }
  | { finishedSince: string }
  /** Runs whose gates have asked one of these users or groups, or that a `service:SUBJECT` among them requested. */
  | { readers: readonly string[] }
  /** Runs of an environment, or approval requests. Runs of a connected namespace are neither. */
  | { privateKind: 'environment' | 'request' }
  | { allOf: readonly HistoryFilter[] }
  | { anyOf: readonly HistoryFilter[] }
  | { not: HistoryFilter };

/** Columns that lists can be sorted by. */
export const SORT_COLUMNS = [
  'created',
  'began',
  'name',
  'owner',
  'pipeline',
  'state',
  'deadline',
] as const;
export type SortColumn = (typeof SORT_COLUMNS)[number];

/** A dash in front reverses the order. */
export type HistorySort = SortColumn | `-${SortColumn}`;

export interface HistorySearch extends Search {
  /** The runs whose parameters and title in Argo may be searched. */
  withValues: HistoryFilter;
}

export interface HistoryQuery {
  filter?: HistoryFilter;
  /** This and the next three aren't columns of `filter`, because permission rules must not depend on a label. */
  kubernetesId?: string;
  cronWorkflow?: string;
  /** The requester or the submitter, in lowercase. */
  startedBy?: string;
  /** Whether only `showAllRuns` recorded the run. */
  isGateless?: boolean;
  search?: HistorySearch;
  sort?: HistorySort;
  /** Cursor from the previous page. An invalid one causes an InputError. */
  cursor?: string;
  limit: number;
  /** Returns only one workload of each batch. */
  groupBatches?: boolean;
  /** Stops counting at this number. It doesn't limit paging. */
  maxTotal?: number;
}

/** The cluster, namespace, owner and pipeline of archived runs. */
export interface ArchivedRunScope {
  cluster: string;
  namespace: string;
  owner?: string;
  pipeline: string;
}

export interface HistoryPage {
  /** The newest attempt of each workload. */
  items: AttemptRecord[];
  nextCursor?: string;
  /** Number of matches on all pages. */
  total: number;
  /** Set if there are more than `maxTotal`. */
  totalCapped?: true;
  batches?: WorkloadPage['batches'];
}

/** How a run ended, without its large record. */
export interface RunResult {
  cluster: string;
  namespace: string;
  pipeline: string;
  name: string;
  uid: string;
  state: WorkloadState;
  standing?: Standing;
  target?: string;
  /** Only if the query names one. */
  cronWorkflow?: string;
  createdAt: string;
  beganAt: string;
}
