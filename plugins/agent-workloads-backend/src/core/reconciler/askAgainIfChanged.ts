import { computeDigest } from '../domain/digest';
import {
  computeEvidenceDigest,
  listUpstreamArtifacts,
  type Evidence,
} from '../domain/gate/evidence';
import {
  findRejection,
  type ResolvingGate,
  type WaitingGate,
} from '../domain/gate/gateStates';
import {
  computeGateTerms,
  computeConfigDigest,
} from '../domain/workload/gates/gateTerms';
import { listTermChanges } from '../domain/gate/listTermChanges';
import { reviseGate } from '../domain/workload/gates/reviseGate';
import type { Run } from '../domain/run/Run';
import {
  MAX_GATE_ARTIFACTS,
  sortNearestFirst,
} from '../storage/runFiles/listNearestFiles';
import type { RunContext } from './runContext';

const DIGEST_LENGTH = 8;

interface ShownArtifact {
  name: string;
  digest: string;
}

/** Revises a gate of a connected namespace whose evidence or terms are no longer today's. */
export function askAgainIfChanged(
  { observed, run }: RunContext,
  seen: WaitingGate | ResolvingGate,
): WaitingGate | ResolvingGate {
  const { kind, connection, specChanged } = observed;
  const { record, node } = seen;
  const isRejected =
    seen.state === 'resolving'
      ? seen.resolution.state !== 'Approved'
      : findRejection(seen);
  if (!kind.asksAgain || !connection || specChanged) return seen;

  const changed = seen.check?.kind === 'changed' && seen.check.current;
  const check = changed ? { ...changed, kind: 'same' as const } : seen.check;
  // A rejection stands, so a change is no obstacle to report.
  if (isRejected) return { ...seen, check };
  const shown =
    check?.kind === 'same' ? listShownArtifacts(run, check.evidence) : [];
  const artifactDigests = shown.map(({ digest }) => digest).join('');
  const gate = {
    ...seen,
    check,
    record: {
      ...record,
      ...(artifactDigests && { artifactDigests }),
      configDigest: computeConfigDigest(connection),
    },
  };
  const terms = computeGateTerms(observed, node, record);
  const changes = [
    ...(changed ? [describeFileChange(shown, record.artifactDigests)] : []),
    ...listTermChanges(record.terms, terms),
  ];
  if (changes.length === 0) return gate;
  const evidenceDigest = changed
    ? computeEvidenceDigest(changed.evidence)
    : record.evidenceDigest;
  return reviseGate(observed, gate, { terms, evidenceDigest }, changes);
}

function listShownArtifacts(
  run: Run,
  { nodeId, artifacts }: Evidence,
): ShownArtifact[] {
  return sortNearestFirst(listUpstreamArtifacts(run, nodeId), run, nodeId)
    .slice(0, MAX_GATE_ARTIFACTS)
    .flatMap(({ key, step, artifact }) => {
      const content = artifacts.filter(other => other.key === key);
      if (content.length === 0) return [];
      return {
        // Everybody who can read the workload sees this, so it has no loop item and no path.
        name: `${artifact} of the step ${step.replace(/\(.*/s, '')}`,
        digest: computeDigest(content).slice(-DIGEST_LENGTH),
      };
    });
}

function describeFileChange(
  shown: readonly ShownArtifact[],
  before: string | undefined,
): string {
  const changed = shown.filter(
    ({ digest }) => before !== undefined && !before.includes(digest),
  );
  const names = [...new Set(changed.map(({ name }) => name))].join(', ');
  if (!names) return 'The files or values that the gate shows changed.';
  return changed.length === 1
    ? `The file ${names} changed.`
    : `${changed.length} files changed: ${names}.`;
}
