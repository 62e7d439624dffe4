import type {
  PolicyInput,
  PolicyReason,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  isRequestId,
  type GateLink,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import DataLoader from 'dataloader';
import type { Knex } from 'knex';
import { MAX_LATER_GATES, OpenedGateReader } from './OpenedGateReader';
import { computeDigest } from '../domain/digest';
import type { IsolatedSteps } from '../domain/pipeline/network/isolation';
import { isUserOrGroup } from '../domain/pipeline/connected/launchers';
import {
  listAskedApprovers,
  type PrivateKind,
} from '../domain/workload/runReaders';
import { toReadersColumn } from '../storage/history/readersColumn';
import { toStorableRow } from '../storage/history/storable';
import type { PipelineKey } from './findPolicy';

/** A resolved gate: what the policies saw, and how it ended. */
export interface GateEvaluation {
  /** Absent in old rows. */
  workloadUid?: string;
  workflowUid: string;
  nodeId: string;
  openedAt: string;
  at: string;
  outcome: 'Approved' | 'Rejected' | 'TimedOut' | 'Bypassed';
  /** True for every bypass. If it overtook a rejection, that is the `outcome`. */
  isBypassed?: boolean;
  /** The outputs that people supplied. `Approved` then only means that the run continued. */
  answers?: Record<string, string>;
  /** The gate's name with the groups around it. */
  title?: string;
  /** Set for a gate of a connected namespace. Its input has the team's unmasked outputs. */
  isConnected?: true;
  /** Who decided. */
  by: string[];
  /** Code of the policy's first reason for its verdict. */
  rule: string;
  /** True if the policy decided without people. */
  byPolicy: boolean;
  /** Digest of the steps that the run executes. */
  pipelineDigest?: string;
  input: PolicyInput;
  /** For checking the approval again once the run is gone. Absent in old rows. */
  isolated?: IsolatedSteps;
  /** The verdict of the platform's policy at that time. */
  platform: PolicyVerdict;
  /** Why manual review was required, whatever the policies decided. Old rows lack this and all following fields. */
  forPeople?: readonly PolicyReason[];
  /** The combined verdicts of all policies. */
  actionVerdicts?: string;
  /** The approvals that counted. */
  approvals?: Array<{ id: string; by: string }>;
  /** Ids of the actions that any approver excluded or edited. */
  objected?: string[];
}

/**
 * Reads the column `record`. That of an open gate has only `input`, `isolated` and `pipelineDigest`. It fills in nothing: a field that an
 * old row lacks is unknown, and a gate's seal covers the digest of `input`.
 */
export function parseGateEvaluation(record: string): GateEvaluation {
  return JSON.parse(record);
}

export function toGateLink({
  input,
  workloadUid,
  nodeId,
  at,
}: GateEvaluation): GateLink {
  const { workload, gate } = input;
  return {
    workload: workload.name,
    uid: workloadUid,
    attempt: gate.attempt,
    nodeId,
    at,
  };
}

/** The facts that decide who may read an ended gate. Those who decided include the approvers of an escalation. */
export function readGateAccess({ input, by }: GateEvaluation): {
  owner?: string;
  requester?: string;
  readers: string[];
  privateKind?: PrivateKind;
} {
  const { workload, requester, gate } = input;
  const deciders = by.filter(isUserOrGroup).map(ref => ref.toLowerCase());
  return {
    owner: workload.owner,
    requester,
    readers: [...listAskedApprovers(gate), ...deciders],
    ...(isRequestId(workload.name) && { privateKind: 'request' }),
  };
}

export interface GateEvaluationRow {
  workflow_uid: string;
  node_id: string;
  cluster_uid: string;
  namespace: string;
  pipeline: string;
  at: string;
  approved_steps: string | null;
  opened_at: string;
  outcome: GateEvaluation['outcome'] | 'Answered';
  by_policy: boolean;
  approvers: string;
  rule: string;
  owner: string | null;
  requester: string | null;
  readers: string | null;
  private_kind: PrivateKind | null;
  record: string;
  traits: string | null;
}

/** A gate without its large record. */
export interface GateOutline extends Pick<
  GateEvaluation,
  'workflowUid' | 'nodeId'
> {
  /** See `listGateTraits`. Empty in old rows. */
  traits: string[];
}

/** The `rule` of a gate without a recorded verdict. It counts as decided, but no policy can be tried on it. */
export const NO_VERDICT_CODE = 'no-verdict';

/** Limits the evaluations per page, so that large proposals do not exhaust memory. */
const PAGE_SIZE = 200;

const PASSING_OUTCOMES: string[] = ['Approved', 'Answered', 'Bypassed'];

export const NEWEST_FIRST = ['at', 'workflow_uid', 'node_id'].map(column => ({
  column,
  order: 'desc',
}));
/** Selects the rows after a cursor, in `NEWEST_FIRST` order. */
export const AFTER_CURSOR_SQL = '(at, workflow_uid, node_id) < (?, ?, ?)';

/**
 * The row of an open gate has only the policy's input. Queries for ended gates take every row of a cluster, also those
 * of the previous release during a rolling update. So these rows use a separate cluster key.
 */
const toOpenGateClusterKey = (clusterUid: string) => `open ${clusterUid}`;

type GateKey = Pick<GateEvaluation, 'workflowUid' | 'nodeId'>;

type GateTry = Pick<
  GateEvaluation,
  'workflowUid' | 'nodeId' | 'openedAt' | 'input' | 'workloadUid'
>;

/** Only connected namespaces allow a retry, and all their gates are manual. */
const mayBeRetried = ({ input }: GateTry): boolean =>
  input.gate.terms.mode === 'Manual';

const toSetAsideKey = ({
  nodeId,
  openedAt,
  input,
  workloadUid,
}: GateTry): string =>
  computeDigest({ nodeId, openedAt, workloadUid, attempt: input.gate.attempt });

/** Stores the policy input of past gates: for policy trials, and to know which steps people approved. */
export class GateEvaluationStore {
  readonly #db: Knex;
  /** Batches concurrent reads, because each row of the inbox compares its gate with up to 40 others. */
  readonly #records = new DataLoader(
    (gates: readonly GateKey[]) => this.#readRecords(gates),
    { cache: false, maxBatchSize: PAGE_SIZE, batchScheduleFn: setImmediate },
  );
  readonly #opened: OpenedGateReader;

  constructor(db: Knex) {
    this.#db = db;
    this.#opened = new OpenedGateReader(db);
  }

  /** Records that a gate of this pipeline is being evaluated. The row is replaced when the gate ends. */
  async recordOpened(
    clusterUid: string,
    { namespace, pipeline }: PipelineKey,
    gate: Pick<
      GateEvaluation,
      | 'workflowUid'
      | 'nodeId'
      | 'openedAt'
      | 'input'
      | 'isolated'
      | 'pipelineDigest'
    >,
    traits?: readonly string[],
  ): Promise<void> {
    if (mayBeRetried(gate)) await this.#setAsideEarlierTry(gate);
    await this.#db('gate_cases')
      .insert({
        workflow_uid: gate.workflowUid,
        node_id: gate.nodeId,
        cluster_uid: toOpenGateClusterKey(clusterUid),
        namespace,
        pipeline,
        at: gate.openedAt,
        opened_at: gate.openedAt,
        outcome: 'Open',
        by_policy: false,
        approvers: '',
        rule: '',
        record: JSON.stringify({
          input: gate.input,
          isolated: gate.isolated,
          pipelineDigest: gate.pipelineDigest,
        }),
        traits: traits?.join(' ') ?? null,
      })
      .onConflict(['workflow_uid', 'node_id'])
      .merge(['record', 'traits'])
      .where('gate_cases.outcome', 'Open');
  }

  /** What the policies saw at a gate, whether it has ended or not. */
  async getRecorded(
    gate: GateKey,
  ): Promise<
    | Pick<
        GateEvaluation,
        'input' | 'isolated' | 'workloadUid' | 'pipelineDigest'
      >
    | undefined
  > {
    return this.#records.load(gate);
  }

  async #readRecords(
    gates: readonly GateKey[],
  ): Promise<Array<GateEvaluation | undefined>> {
    // Without the list of Workflows, SQLite scans the whole table.
    const rows = await this.#db<GateEvaluationRow>('gate_cases')
      .whereIn('workflow_uid', [
        ...new Set(gates.map(each => each.workflowUid)),
      ])
      .whereIn(
        ['workflow_uid', 'node_id'],
        gates.map(({ workflowUid, nodeId }) => [workflowUid, nodeId]),
      )
      .select('workflow_uid', 'node_id', 'record');
    const records = new Map(
      rows.map(row => [
        `${row.workflow_uid} ${row.node_id}`,
        parseGateEvaluation(row.record),
      ]),
    );
    return gates.map(each => records.get(`${each.workflowUid} ${each.nodeId}`));
  }

  /** The latest gates of a pipeline that opened since a time, and that let their runs go on, or are still open. */
  async listOpenedSince(
    clusterUid: string,
    { namespace, pipeline }: PipelineKey,
    {
      since,
      isOpen,
      exceptWorkloadUid,
    }: { since: string; isOpen: boolean; exceptWorkloadUid?: string },
  ): Promise<{ gates: GateOutline[]; isCut: boolean }> {
    const rows = await this.#opened.read(
      {
        clusterKey: isOpen ? toOpenGateClusterKey(clusterUid) : clusterUid,
        namespace,
        pipeline,
        outcomes: isOpen ? ['Open'] : PASSING_OUTCOMES,
        // No column has the workload. A mention of it only selects the records to read, because values are in there too.
        mention: exceptWorkloadUid,
      },
      since,
    );
    const others = rows
      .slice(0, MAX_LATER_GATES)
      .filter(
        ({ record }) =>
          !record ||
          parseGateEvaluation(record).workloadUid !== exceptWorkloadUid,
      );
    return {
      gates: others.map(row => ({
        workflowUid: row.workflow_uid,
        nodeId: row.node_id,
        traits: row.traits ? row.traits.split(' ') : [],
      })),
      isCut: rows.length > MAX_LATER_GATES,
    };
  }

  /** True if the end of this gate is recorded, and not only that of its try before an `argo retry`. */
  async hasEnded(gate: WorkloadGate): Promise<boolean> {
    const row = await this.#db<GateEvaluationRow>('gate_cases')
      .where({
        workflow_uid: gate.workflowUid,
        node_id: gate.nodeId,
        opened_at: gate.openedAt,
      })
      .whereNot('outcome', 'Open')
      .first('node_id');
    return row !== undefined;
  }

  /** Idempotent, also if a replica that has lost its Lease calls it after the run was retried. */
  async add(
    clusterUid: string,
    key: PipelineKey,
    evaluation: GateEvaluation,
    traits?: readonly string[],
  ): Promise<void> {
    const found = mayBeRetried(evaluation)
      ? await this.#setAsideEarlierTry(evaluation)
      : undefined;
    if (found?.isSetAside) return;
    const upsert = this.#db<GateEvaluationRow>('gate_cases')
      .insert(toRow(clusterUid, key, evaluation, traits))
      .onConflict(['workflow_uid', 'node_id'])
      .merge();
    if (found) upsert.where('gate_cases.record', found.record ?? '');
    const written = await upsert.returning('node_id');
    // Another replica has written the row since it was read.
    if (written.length === 0)
      await this.add(clusterUid, key, evaluation, traits);
  }

  /**
   * Adds a decision whose policy input is lost. Idempotent. Like an earlier try, it doesn't get the gate's key, so that no
   * release checks an approval against its incomplete input.
   */
  async addRebuilt(
    clusterUid: string,
    key: PipelineKey,
    evaluation: GateEvaluation,
    traits?: readonly string[],
  ): Promise<void> {
    await this.#db<GateEvaluationRow>('gate_cases')
      .insert({
        ...toRow(clusterUid, key, evaluation, traits),
        node_id: toSetAsideKey(evaluation),
      })
      .onConflict(['workflow_uid', 'node_id'])
      .ignore();
  }

  /**
   * After `argo retry`, a gate has the same key again. The earlier decision stays, under a key of its own. Returns the
   * record that had the gate's key, and whether a later try has already set this one aside.
   */
  async #setAsideEarlierTry(
    gate: GateTry,
  ): Promise<{ record?: string; isSetAside?: boolean }> {
    const { workflowUid, nodeId, openedAt, input, workloadUid } = gate;
    const selectRows = () =>
      this.#db<GateEvaluationRow>('gate_cases').where({
        workflow_uid: workflowUid,
      });
    const rows = await selectRows()
      .whereIn('node_id', [nodeId, toSetAsideKey(gate)])
      .select('node_id', 'outcome', 'record');
    if (rows.some(row => row.node_id !== nodeId)) return { isSetAside: true };
    const [row] = rows;
    if (!row || String(row.outcome) === 'Open') return { record: row?.record };
    const { record } = row;
    const earlier = parseGateEvaluation(record);
    const isSameTry =
      earlier.openedAt === openedAt &&
      earlier.workloadUid === (workloadUid ?? earlier.workloadUid) &&
      earlier.input.gate.attempt === input.gate.attempt;
    const setAside = { node_id: toSetAsideKey(earlier) };
    if (!isSameTry)
      await selectRows()
        .where({ node_id: nodeId, record })
        .whereNotExists(selectRows().where(setAside))
        .update(setAside);
    return { record };
  }

  /** Undefined until the gate has ended. */
  async get(
    clusterUid: string,
    { namespace, pipeline }: PipelineKey,
    gate: GateKey,
  ): Promise<GateEvaluation | undefined> {
    const row = await this.#withVerdict()
      .where({ workflow_uid: gate.workflowUid, node_id: gate.nodeId })
      .where({ cluster_uid: clusterUid, namespace, pipeline })
      .first('record');
    return row && parseGateEvaluation(row.record);
  }

  /** Records that an approval was given on the gate's page in the UI. */
  async markApprovedInUi({
    id,
    at,
  }: {
    id: string;
    at: string;
  }): Promise<void> {
    await this.#db('page_approvals')
      .insert({ decision_id: id, at })
      .onConflict('decision_id')
      .ignore();
  }

  /** The ids of those approvals that people gave on the page of their gate. */
  async listUiApprovalIds(ids: string[]): Promise<Set<string>> {
    return new Set(
      await this.#db('page_approvals')
        .whereIn('decision_id', ids)
        .pluck('decision_id'),
    );
  }

  /** True if people have approved a run of the pipeline with the same steps. */
  async hasApproved(
    clusterUid: string,
    { namespace, pipeline }: PipelineKey,
    pipelineDigest: string,
  ): Promise<boolean> {
    const approved = await this.#db<GateEvaluationRow>('gate_cases')
      .where({ cluster_uid: clusterUid, namespace, pipeline })
      .where('approved_steps', pipelineDigest)
      .first('node_id');
    return approved !== undefined;
  }

  /** Makes `hasApproved` false until people approve another run. */
  async forgetApprovedSteps(
    clusterUid: string,
    { namespace, pipeline }: PipelineKey,
  ): Promise<void> {
    await this.#db<GateEvaluationRow>('gate_cases')
      .where({ cluster_uid: clusterUid, namespace, pipeline })
      .whereNotNull('approved_steps')
      .update('approved_steps', null);
  }

  /** When the last gate of each pipeline opened. Leaves out pipelines without gates. */
  async getLastOpenedTimes(
    clusterUid: string,
    namespace: string,
    pipelines: readonly string[],
  ): Promise<Map<string, string>> {
    const rows: Array<{ pipeline: string; last: string }> =
      await this.#db<GateEvaluationRow>('gate_cases')
        .whereIn('cluster_uid', [clusterUid, toOpenGateClusterKey(clusterUid)])
        .where({ namespace })
        .whereIn('pipeline', [...pipelines])
        .groupBy('pipeline')
        .select('pipeline')
        .max({ last: 'opened_at' });
    return new Map(rows.map(({ pipeline, last }) => [pipeline, last]));
  }

  /** The newest evaluations of a pipeline, page by page. */
  async *listRecent(
    clusterUid: string,
    { namespace, pipeline }: PipelineKey,
    limit: number,
  ): AsyncGenerator<GateEvaluation[]> {
    let last: GateEvaluationRow | undefined;
    for (let remaining = limit; remaining > 0; remaining -= PAGE_SIZE) {
      const page = this.#withVerdict()
        .where({ cluster_uid: clusterUid, namespace, pipeline })
        .orderBy(NEWEST_FIRST)
        .limit(Math.min(remaining, PAGE_SIZE));
      if (last)
        page.whereRaw(AFTER_CURSOR_SQL, [
          last.at,
          last.workflow_uid,
          last.node_id,
        ]);
      const rows: GateEvaluationRow[] = await page;
      // A later pipeline can have the same name, and its draft policies can print their input.
      const evaluations = rows
        .map(({ record }) => parseGateEvaluation(record))
        .filter(({ isConnected }) => !isConnected);
      if (evaluations.length > 0) yield evaluations;
      if (rows.length < PAGE_SIZE) return;
      last = rows.at(-1);
    }
  }

  async prune(before: Date): Promise<void> {
    for (const table of ['gate_cases', 'page_approvals'])
      await this.#db(table).where('at', '<', before.toISOString()).delete();
  }

  #withVerdict(): Knex.QueryBuilder<GateEvaluationRow> {
    return this.#db<GateEvaluationRow>('gate_cases').whereNot(
      'rule',
      NO_VERDICT_CODE,
    );
  }
}

function toRow(
  clusterUid: string,
  { namespace, pipeline }: PipelineKey,
  evaluation: GateEvaluation,
  traits: readonly string[] | undefined,
): GateEvaluationRow {
  const decision = evaluation.answers ? 'Answered' : evaluation.outcome;
  const outcome = evaluation.isBypassed ? 'Bypassed' : decision;
  const { owner, requester, readers, privateKind } = readGateAccess(evaluation);
  return toStorableRow({
    workflow_uid: evaluation.workflowUid,
    node_id: evaluation.nodeId,
    cluster_uid: clusterUid,
    namespace,
    pipeline,
    at: evaluation.at,
    approved_steps:
      outcome === 'Approved' && !evaluation.byPolicy
        ? (evaluation.pipelineDigest ?? null)
        : null,
    opened_at: evaluation.openedAt,
    outcome,
    by_policy: evaluation.byPolicy,
    approvers: (evaluation.input.gate.terms.approvers ?? []).join(', '),
    rule: evaluation.rule,
    owner: owner?.toLowerCase() ?? null,
    requester: requester?.toLowerCase() ?? null,
    readers: toReadersColumn(readers),
    private_kind: privateKind ?? null,
    record: JSON.stringify(evaluation),
    traits: traits?.join(' ') ?? null,
  });
}
