import {
  MAX_PREVIOUS_DIFF_BYTES,
  type NodeView,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ArtifactStore } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  MAX_PROPOSAL_BYTES,
  parseProposal,
  type Proposal,
  type ProposalReading,
} from '../../domain/contract/proposal';
import { listProposalProblems } from '../../domain/contract/listProposalProblems';
import { joinProblems, truncate } from '../../domain/text';
import {
  parseResult,
  RESULT_ARTIFACT,
  type StepReport,
} from '../../domain/contract/result';
import { computeDigest } from '../../domain/digest';
import { buildDossier, type Dossier } from '../../domain/gate/dossier';
import {
  buildEvidence,
  computeEvidenceDigest,
  listGateProposals,
  listUpstreamArtifacts,
  type Evidence,
  type StoredFile,
} from '../../domain/gate/evidence';
import {
  applyDigestVersion,
  DIGEST_VERSION,
  type DigestVersion,
  listDigestVersions,
} from '../../domain/run/digestVersions';
import type { EvidenceSource } from '../../domain/run/EvidenceSource';
import { EVIDENCE_ARTIFACT } from '../../domain/contract/runFiles';
import { mergeSharedActionRecords } from '../../domain/gate/sharedActions';
import {
  applyActionDescriptors,
  hasBackendActions,
} from '../../domain/actions/actionDescriptors';
import {
  toStepReports,
  type GateActions,
  type WithoutPeople,
  type ActionRecord,
} from '../../domain/actions/actionRecords';
import type { RequestContent } from '../../domain/contract/requestContent';
import type { RequestKey } from '../../domain/run/requestKey';
import {
  findLostActions,
  buildPlaceholderDescriptors,
  mergeLostActions,
} from '../../domain/gate/restore/lostActions';
import { REQUEST_BUCKET, RequestFiles } from './RequestFiles';
import { mapLimited } from './mapLimited';
import { readBytes, readFile, type FileReadFailure } from './readFile';
import { readOtherGates } from './readOtherGates';
import { readStepFiles } from './readStepFiles';
import type { ActionStore } from '../ActionStore';
import type { RequestStore } from '../RequestStore';
import { hasRole } from '../../domain/run/RunArtifact';
import { listNearestFiles } from './listNearestFiles';

/** Nobody could review more files than this at a gate. */
const MAX_FILES_BEFORE_GATE = 5000;
/** A run has at most 8 gates. More steps have nothing to report. */
const MAX_REPORTS = 16;
const READ_CONCURRENCY = 8;
const UNPACK_HINT = 'Add "archive: { none: {} }" to the output artifact';
const END_OF_TIME = '9999-12-31T00:00:00Z';

/** The metadata of a run's files, from the live Workflow or from the archive. */
export interface StoredRun extends EvidenceSource {
  graph: readonly NodeView[];
  /** Undefined if neither an environment nor a connection names one. */
  bucket: string | undefined;
  /** Set if the backend stores the files, rather than S3. */
  request?: RequestKey;
}

interface RunFilesOptions {
  signal: AbortSignal;
  timeoutMs: number;
  execution: {
    requests: Pick<RequestStore, 'getContent'>;
    actionStore: Pick<ActionStore, 'listByRun'>;
    withoutPeople?: WithoutPeople;
  };
  /** Returns a cached read of the same file if the UI requests it again. */
  readCached?<T>(key: string, read: () => Promise<T>): Promise<T>;
}

/**
 * The only reader of the files that a run's steps stored for the backend. Three artifact names have a meaning:
 * `proposal`, `evidence` and `result`. Each method rejects if S3 is unavailable, because an outage must not look like a
 * missing file.
 */
export class RunFiles {
  /** S3, or `RequestFiles` for the files of a request. */
  readonly store: ArtifactStore | undefined;
  readonly run: StoredRun;
  readonly #options: RunFilesOptions;

  constructor(
    store: ArtifactStore | undefined,
    run: StoredRun,
    options: RunFilesOptions,
  ) {
    const { request } = run;
    this.store = request
      ? new RequestFiles(request, options.execution.requests)
      : store;
    this.run = request ? { ...run, bucket: REQUEST_BUCKET } : run;
    this.#options = options;
  }

  /**
   * Reads the agent's proposal for a gate, or why it is unreadable. Undefined if no step before the gate has a
   * proposal. The evidence digest covers the problem's text, so rewording it makes stored gates look changed.
   */
  async readProposal(nodeId: string): Promise<ProposalReading | undefined> {
    const [first, second] = listGateProposals(this.run, nodeId);
    if (!first) return undefined;
    if (second)
      return { problem: describeTwoProposals(first.step, second.step) };
    const unusable = (problem: string, remedy: string): ProposalReading => ({
      problem: `The portal can't use the file proposal.json of the step ${first.step}: ${problem}. ${remedy}, and repeat the run`,
    });
    const fixStepHint = 'Correct the program of the step';
    const text = await this.#read(first.key);
    if (text === undefined)
      return unusable(
        'the portal has no object store for this environment',
        "Ask an administrator to add it to the portal's config",
      );
    if (typeof text !== 'string')
      return 'packed' in text
        ? unusable('it is packed', UNPACK_HINT)
        : unusable(describeReadFailure(text), fixStepHint);
    const reading = parseProposal(text);
    return 'problem' in reading
      ? unusable(reading.problem, fixStepHint)
      : reading;
  }

  /** Tells the author all that is wrong with a proposal. Undefined if it is valid, or if there is no file to judge. */
  async explainInvalidProposal(nodeId: string): Promise<string | undefined> {
    const [first, second] = listGateProposals(this.run, nodeId);
    if (!first) return undefined;
    if (second) return describeTwoProposals(first.step, second.step);
    const file = (await this.#read(first.key)) ?? { missing: true };
    const explain = (problems: string[], remedy = 'Fix the step') =>
      problems.length > 0
        ? `In proposal.json of the step ${truncate(
            first.step,
            100,
          )}: ${joinProblems(problems)}. ${remedy}, and repeat the run`
        : undefined;
    if (typeof file === 'string') return explain(listProposalProblems(file));
    if ('missing' in file) return undefined;
    return explain(
      [describeReadFailure(file)],
      'packed' in file ? UNPACK_HINT : undefined,
    );
  }

  /** Loads a gate together with its proposal. */
  async loadDossier(gate: WorkloadGate): Promise<Dossier> {
    const proposal = await this.readVerifiedProposal(gate);
    if (!proposal || !hasBackendActions(proposal))
      return buildDossier(gate, proposal);
    const { execution } = this.#options;
    const checkRestore = gate.resolution !== undefined;
    const stored = (
      await execution.actionStore.listByRun(this.run.uid, { checkRestore })
    ).find(({ nodeId }) => nodeId === gate.nodeId);
    const dossier = await this.#buildDossierWithActions(gate, proposal, stored);
    // Every such gate gets a row when it opens. So without one, the database has lost it.
    const restoredAt = stored ? stored.restoredAt : END_OF_TIME;
    if (!restoredAt) return dossier;
    const { withoutPeople } = execution;
    const lostRecords = findLostActions(dossier, { restoredAt, withoutPeople });
    const actionRecords = mergeLostActions(dossier.actionRecords, lostRecords);
    const { actions } = buildDossier(gate, dossier.proposal, actionRecords);
    // A waiting gate reloads its action descriptors, because approvers need the real ones.
    const isEndedWithoutRow = !stored && gate.state !== 'Waiting';
    const descriptors = isEndedWithoutRow
      ? buildPlaceholderDescriptors(proposal)
      : dossier.descriptors;
    return { ...dossier, actions, descriptors, actionRecords, lostRecords };
  }

  async #buildDossierWithActions(
    gate: WorkloadGate,
    proposal: Proposal,
    stored: GateActions | undefined,
  ): Promise<Dossier> {
    if (!stored || 'problem' in stored.descriptorResult)
      return buildDossier(gate, proposal);
    const { items: actionRecords } = stored;
    const { uses: descriptors, warnings } = stored.descriptorResult;
    const described = applyActionDescriptors(proposal, descriptors);
    const otherGates = await readOtherGates(this, {
      ...gate,
      proposal,
      descriptors,
    });
    const items = mergeSharedActionRecords(actionRecords, otherGates);
    return {
      ...buildDossier(gate, described, items),
      descriptors,
      otherGates,
      warnings,
    };
  }

  /** Lists the actions that the backend runs at the gates of this run. */
  async listGateActions(): Promise<GateActions[]> {
    return await this.#options.execution.actionStore.listByRun(this.run.uid);
  }

  /** Like `listGateActions`, for one gate whose proposal has actions with `use`. */
  async getGateActions(nodeId: string): Promise<GateActions> {
    const problem =
      'The database of the portal has lost what it knew about these actions. Repeat the run';
    const found = (await this.listGateActions()).find(
      gateActions => gateActions.nodeId === nodeId,
    );
    return found ?? { nodeId, descriptorResult: { problem }, items: [] };
  }

  /** True for a request whose content the database does not have. */
  async isRequestLost(): Promise<boolean> {
    return this.store instanceof RequestFiles && !(await this.store.content());
  }

  /** The request's outputs, which describe the template that made it. Undefined for other runs. */
  async getRequestOutputs(): Promise<RequestContent['outputs'] | undefined> {
    return (await this.getRequestContent())?.outputs;
  }

  /** Undefined unless the run is a request. */
  async getRequestContent(): Promise<RequestContent | undefined> {
    return this.store instanceof RequestFiles
      ? this.store.content()
      : undefined;
  }

  /** The proposal that people and the policy evaluated at a gate. Undefined if it is unreadable or has changed. */
  async readVerifiedProposal({
    nodeId,
    proposalDigest,
  }: {
    nodeId: string;
    proposalDigest?: string;
  }): Promise<Proposal | undefined> {
    if (proposalDigest === undefined) return undefined;
    const reading = await this.readProposal(nodeId);
    return reading &&
      'proposal' in reading &&
      computeDigest(reading.proposal) === proposalDigest
      ? reading.proposal
      : undefined;
  }

  /**
   * Reads the results that the action runner and the steps reported. For `gates`, includes the actions whose records
   * were lost.
   */
  async readResults(
    gates: readonly WorkloadGate[] = [],
  ): Promise<StepReport[]> {
    const files = this.run.artifacts.filter(artifact =>
      hasRole(artifact, RESULT_ARTIFACT),
    );
    const stepReports = await mapLimited(
      files.slice(0, MAX_REPORTS),
      READ_CONCURRENCY,
      async ({ nodeId, step, key }) => {
        const text = (await this.#read(key)) ?? {
          problem: 'Backstage has no S3 bucket for this run now',
        };
        const result =
          typeof text === 'string'
            ? parseResult(text)
            : { done: [], problem: describeReadFailure(text) };
        return { nodeId, step, result };
      },
    );
    const lost = new Map<string, readonly ActionRecord[]>();
    for (const gate of gates)
      lost.set(gate.nodeId, (await this.loadDossier(gate)).lostRecords ?? []);
    const stored = new Map(
      (await this.listGateActions()).map(({ nodeId, items }) => [
        nodeId,
        items,
      ]),
    );
    const backendReports = [
      ...new Set([...stored.keys(), ...lost.keys()]),
    ].flatMap(nodeId =>
      toStepReports({
        nodeId,
        items: mergeLostActions(stored.get(nodeId), lost.get(nodeId) ?? []),
      }),
    );
    return [...backendReports, ...stepReports];
  }

  /** What people and the policy see at a gate. A gate of an older version has its own rules. */
  async readEvidence(
    { nodeId, pipelineDigest }: { nodeId: string; pipelineDigest?: string },
    version: DigestVersion = DIGEST_VERSION,
  ): Promise<{ evidence: Evidence; files: StoredFile[] }> {
    const { bucket } = this.run;
    const run = applyDigestVersion(
      { ...this.run, ...(pipelineDigest && { pipelineDigest }) },
      version,
    );
    if (
      run.trace &&
      run.kind.usesConnection &&
      this.store &&
      bucket !== undefined
    ) {
      const files = await listNearestFiles(this.store, {
        ...this.#options,
        bucket,
        run,
        nodeId,
      });
      return { evidence: buildEvidence(run, nodeId, files), files };
    }
    const files =
      this.store && bucket !== undefined
        ? await readStepFiles(this.store, {
            ...this.#options,
            bucket,
            artifacts: listUpstreamArtifacts(run, nodeId),
            limit: MAX_FILES_BEFORE_GATE,
            version,
          })
        : [];
    if (files.length > MAX_FILES_BEFORE_GATE)
      throw new Error(
        `its steps stored more than ${MAX_FILES_BEFORE_GATE} files. Pack those that nobody reads at the gate`,
      );
    const proposal = await this.readProposal(nodeId);
    return { evidence: buildEvidence(run, nodeId, files, proposal), files };
  }

  /** What people saw at a gate. `verified` is missing if somebody changed it since. */
  async readVerifiedEvidence(gate: WorkloadGate): Promise<{
    verified?: Awaited<ReturnType<RunFiles['readEvidence']>>;
    /** True if there is a proposal, even an unreadable one. */
    hasProposal: boolean;
  }> {
    let hasProposal = false;
    for (const version of listDigestVersions(this.run.kind)) {
      const verified = await this.readEvidence(gate, version);
      hasProposal ||= verified.evidence.proposal !== undefined;
      if (computeEvidenceDigest(verified.evidence) === gate.evidenceDigest)
        return { verified, hasProposal };
    }
    return { hasProposal };
  }

  /** The only `.diff` file among a gate's evidence. Undefined if there is none, more than one, or it is too large. */
  async readDiff(files: readonly StoredFile[]): Promise<Buffer | undefined> {
    const { bucket } = this.run;
    const [diff, second] = files.filter(
      file => hasRole(file, EVIDENCE_ARTIFACT) && file.key.endsWith('.diff'),
    );
    if (!diff || second || !this.store || bucket === undefined)
      return undefined;
    const options = { ...this.#options, maxBytes: MAX_PREVIOUS_DIFF_BYTES };
    const bytes = await readBytes(
      this.store,
      { bucket, key: diff.key },
      options,
    );
    return Buffer.isBuffer(bytes) ? bytes : undefined;
  }

  /** Undefined without an object store. */
  async #read(key: string): Promise<string | FileReadFailure | undefined> {
    const store = this.store;
    const { bucket, uid } = this.run;
    if (!store || bucket === undefined) return undefined;
    const { readCached = (_key, read) => read(), ...options } = this.#options;
    return readCached(`${uid} ${key}`, () =>
      readFile(
        store,
        { bucket, key },
        { ...options, maxBytes: MAX_PROPOSAL_BYTES },
      ),
    );
  }
}

function describeTwoProposals(step: string, otherStep: string): string {
  return `The steps ${step} and ${otherStep} both have a proposal, but only one step before a gate can have one. Remove the output artifact "proposal" from the other step, and repeat the run`;
}

function describeReadFailure(file: FileReadFailure): string {
  if ('problem' in file) return file.problem;
  if ('tooLarge' in file)
    return `it has more than ${MAX_PROPOSAL_BYTES / 1024} KiB`;
  return 'missing' in file ? 'its file is gone' : 'it is packed with gzip';
}
