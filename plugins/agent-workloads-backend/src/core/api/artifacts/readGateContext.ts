import {
  isSecretValue,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  listGateProposals,
  listUnreadArtifacts,
  listUpstreamArtifacts,
} from '../../domain/gate/evidence';
import { formatNodeTitle } from '../../domain/argo/nodes/formatNodeTitle';
import { maskLoopItems } from '../../domain/run/masking/loopItems';
import type { RunArtifact } from '../../domain/run/RunArtifact';
import { walkUpstream } from '../../domain/argo/nodes/upstreamNodes';
import { getErrorMessage } from '../../domain/text';
import {
  MAX_GATE_ARTIFACTS,
  sortNearestFirst,
} from '../../storage/runFiles/listNearestFiles';
import { getAttemptMask } from '../read/getAttemptMask';
import { maskSuspend, type TextMask } from '../masking/maskValues';
import type { AttemptSnapshot } from '../read/AttemptReader';
import { describeUnreadArtifact } from './describeUnreadArtifact';
import { previewArtifacts } from './previewArtifacts';
import { getRunFiles, type ReadContext } from './readArtifacts';
import {
  MAX_GATE_STEPS,
  showGateValues,
  showPassedGateInputs,
  type GateContext,
} from './showGateValues';
import type { ArtifactServices } from './services';

const TIMEOUT_MS = 15_000;
const NOT_COVERED =
  "The gate opened before an upgrade of Backstage, so an approval doesn't cover this file. Download it to read it.";

class EvidenceChangedError extends Error {}

/** What a gate asks about, for a caller who may read artifacts. Undefined if it has a proposal. */
export async function readGateContext(
  context: ReadContext<ArtifactServices>,
  attempt: AttemptSnapshot,
  gate: WorkloadGate,
  { skipFiles }: { skipFiles?: boolean } = {},
): Promise<GateContext | undefined> {
  const { nodeId } = gate;
  const { run } = getRunFiles(context, attempt);
  if (gate.proposalDigest || listGateProposals(run, nodeId).length > 0)
    return undefined;
  const mask = await getAttemptMask(context, attempt);
  const views = new Map(run.graph.map(view => [view.id, view]));
  const getTitle = (id: string) => {
    const { name = '', displayName } = views.get(id) ?? {};
    return (
      formatNodeTitle(attempt.view.workflowName ?? '', name) ?? displayName
    );
  };
  const hasLog = (id: string) =>
    views.get(id)?.type === 'Pod' && views.get(id)?.startedAt !== undefined;
  const suspend = views.get(nodeId)?.suspend;
  const next =
    suspend?.next &&
    attempt.previewNextSteps?.({
      nodeId,
      next: suspend.next,
      mayShow: (name, value) =>
        !isSecretValue(name, value) && mask(value, name) === value,
    });
  const { locks = [], artifactGC } =
    (gate.state === 'Waiting' && attempt.describeWait?.(nodeId)) || {};
  const passedInputs = showPassedGateInputs(attempt, nodeId, mask);
  const values = {
    ...showGateValues(attempt, nodeId, mask),
    ...(passedInputs.length > 0 && { groups: passedInputs }),
    ...(locks.length > 0 && { locks: locks.map(lock => mask(lock)) }),
    ...(artifactGC && { artifactGC }),
    suspend:
      suspend && maskSuspend({ ...suspend, ...(next && { next }) }, mask),
  };
  if (skipFiles) return { ...values, files: [], previousSteps: [] };
  const readable = sortNearestFirst(
    listUpstreamArtifacts(run, nodeId),
    run,
    nodeId,
  );
  const unread = sortNearestFirst(
    run.trace ? listUnreadArtifacts(run.trace, nodeId) : [],
    run,
    nodeId,
  );
  const read = await readFiles(context, attempt, {
    gate,
    artifacts: readable.slice(0, MAX_GATE_ARTIFACTS),
    mask,
  });
  const named = unread
    .slice(0, MAX_GATE_ARTIFACTS)
    .map(artifact => describeUnreadArtifact(artifact, attempt.files?.argoUrl))
    .map(file => ({ ...file, problem: mask(file.problem) }));
  const problems = [
    read.problem,
    values.problem,
    Math.max(readable.length, unread.length) > MAX_GATE_ARTIFACTS &&
      `Only the nearest of ${readable.length + unread.length} files are shown.`,
  ];
  return {
    ...values,
    files: sortNearestFirst([...read.files, ...named], run, nodeId).map(
      file => ({
        ...file,
        step: maskLoopItems(getTitle(file.nodeId) ?? file.step, mask),
      }),
    ),
    previousSteps: [...walkUpstream(run.nodes, [nodeId], hasLog)]
      .filter(hasLog)
      .slice(0, MAX_GATE_STEPS)
      .map(id => ({
        nodeId: id,
        step: maskLoopItems(getTitle(id) ?? id, mask),
      })),
    problem: problems.filter(Boolean).join(' ') || undefined,
  };
}

/** Shows only the content that the gate's digest covers. */
async function readFiles(
  context: ReadContext<ArtifactServices>,
  attempt: AttemptSnapshot,
  {
    gate,
    artifacts,
    mask,
  }: { gate: WorkloadGate; artifacts: RunArtifact[]; mask: TextMask },
): Promise<Pick<GateContext, 'files' | 'problem'>> {
  const { artifactCache } = context;
  const files = getRunFiles(context, attempt, artifactCache);
  const nameAll = (problem: string, named = artifacts) =>
    named.map(({ nodeId, step, artifact }) => ({
      nodeId,
      step,
      artifact,
      problem,
    }));
  const verify = async () => {
    const { verified } = await files.readVerifiedEvidence(gate);
    if (!verified) throw new EvidenceChangedError();
    return verified;
  };
  try {
    const { files: listed, evidence } = await verify();
    if (
      !files.store ||
      files.run.bucket === undefined ||
      artifacts.length === 0
    )
      return {
        files: nameAll('No S3 bucket is configured for this namespace.'),
      };
    const keys = new Set(evidence.artifacts.map(({ key }) => key));
    const covered = artifacts.filter(({ key }) => keys.has(key));
    const others = artifacts.filter(({ key }) => !keys.has(key));
    const preview = async () => {
      const shown = await previewArtifacts(covered, {
        files,
        listed,
        mask,
        prefix: attempt.files?.prefix ?? '',
        signal: AbortSignal.timeout(TIMEOUT_MS),
      });
      // A file may have been replaced between the listing and the read.
      await verify();
      return [...shown, ...nameAll(NOT_COVERED, others)];
    };
    return {
      files: await artifactCache.get(
        `gate ${gate.evidenceDigest}`,
        { isEnded: false },
        preview,
      ),
    };
  } catch (error) {
    if (error instanceof EvidenceChangedError)
      return {
        files: nameAll(
          "It isn't shown, because it may have been changed or deleted.",
        ),
        problem:
          gate.state === 'Waiting' && files.run.kind.asksAgain
            ? 'Values or files have changed, so nobody can approve until the gate asks again. That can take a few minutes.'
            : 'Values or files were changed or deleted after the gate opened, so this may differ from what the gate opened with.',
      };
    // The page offers Approve there as soon as it has a context.
    if (gate.state === 'Waiting' && files.run.kind.usesConnection) throw error;
    return {
      files: nameAll("It can't be read right now."),
      problem: `The files can't be read: ${mask(getErrorMessage(error))}.`,
    };
  }
}
