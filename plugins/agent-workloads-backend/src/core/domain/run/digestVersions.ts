import type { ManifestEntry } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { walkUpstream } from '../argo/nodes/upstreamNodes';
import { isRecord } from '../isRecord';
import { parseJson } from '../parseJson';
import { toDictionary } from '../toDictionary';
import type { EvidenceSource } from './EvidenceSource';
import type { Run } from './Run';
import type { RunKind } from './runKind';
import type { RunTrace } from './runTrace';

/**
 * Version of the rules for what a gate's digests cover. A gate keeps the rules with which it opened, because different
 * rules would look like changed evidence. Signed records recompute the digests from the archive, so the old rules in
 * this file must never change. Each version also has the gaps of the later ones:
 *
 * - 4 left out the inputs of the groups around a gate, and the steps before an exit handler.
 * - 3 mixed up the outputs of steps with the same name, and left out parameters, inputs and results.
 * - 2 treated every `…-logs` artifact as a log, and every `manifest` artifact as a complete file list.
 * - 1 left out artifacts whose keys have spaces or letters beyond ASCII.
 *
 * One more old rule depends on the run and not on its gate, and is in `correctRetryNodes`.
 */
export type DigestVersion = 1 | 2 | 3 | 4 | 5;
export const DIGEST_VERSION = 5;
/** A gate doesn't store its version, so a reader tries them in this order. */
export const DIGEST_VERSIONS: readonly DigestVersion[] = [
  DIGEST_VERSION,
  4,
  3,
  2,
  1,
];

/** The versions that a gate of such a run can have. Connected namespaces came with version 4. */
export function listDigestVersions(kind: RunKind): DigestVersion[] {
  return DIGEST_VERSIONS.filter(
    version => version >= 4 || !kind.usesConnection,
  );
}

/** The run as gates with this version of the rules see it. */
export function applyDigestVersion(
  run: EvidenceSource,
  version: DigestVersion,
): EvidenceSource {
  if (version === 5) return run;
  if (version === 4)
    return { ...run, trace: run.trace && omitSurroundings(run.trace) };
  const older = {
    ...run,
    graph: run.trace?.steps ?? run.graph,
    trace: undefined,
  };
  if (version === 3) return older;
  const artifacts = run.artifacts.filter(
    ({ artifact, key }) =>
      !artifact.endsWith('-logs') && (version === 2 || /^[!-~]*$/.test(key)),
  );
  return { ...older, artifacts };
}

/** The trace without the inputs of groups, and with only Argo's own edges. */
export function omitSurroundings({
  groups: _groups,
  exitEdges = {},
  ...trace
}: RunTrace): RunTrace {
  const nodes = toDictionary(Object.entries(trace.nodes));
  for (const [id, handlers] of Object.entries(exitEdges))
    nodes[id] = {
      id,
      children: nodes[id]?.children?.filter(child => !handlers.includes(child)),
    };
  return { ...trace, nodes };
}

/** The outputs before a gate up to version 3, and in a record without a trace. */
export function getLegacyOutputs(
  run: EvidenceSource,
  nodeId: string,
): Run['outputs'] {
  const before = walkUpstream(run.nodes, [nodeId]);
  const steps = new Set(
    run.graph.filter(view => before.has(view.id)).map(view => view.displayName),
  );
  return toDictionary(
    Object.entries(run.outputs).filter(([step]) => steps.has(step)),
  );
}

/** True if `parseLegacyFileList` reads a step's file list, and the step has no files but those in it. */
export function hasLegacyFileLists(version: DigestVersion): boolean {
  return version <= 2;
}

/** Anything that looks like an entry counts, and any other text is an empty list. */
export function parseLegacyFileList(text: string): ManifestEntry[] {
  const entries: unknown = Object(parseJson(text)).artifacts;
  return Array.isArray(entries) ? entries.filter(isEntry) : [];
}

function isEntry(value: unknown): value is ManifestEntry {
  const entry: Record<string, unknown> = Object(value);
  return (
    typeof entry.artifact === 'string' &&
    typeof entry.bytes === 'number' &&
    typeof entry.sha256 === 'string' &&
    (entry.file === undefined || typeof entry.file === 'string')
  );
}

/** Adds `creationTimestamp: null` to each claim, as Argo 4.0 did and 4.1 does not. Older digests of the steps counted it. */
export function addLegacyClaimTimestamps(object: unknown): unknown {
  if (Array.isArray(object)) return object.map(addLegacyClaimTimestamps);
  if (!isRecord(object)) return object;
  return Object.fromEntries(
    Object.entries(object).map(([name, field]) => {
      const claims = addLegacyClaimTimestamps(field);
      if (name === 'volumeClaimTemplates' && Array.isArray(claims))
        return [name, claims.map(addNullCreationTimestamp)];
      return [
        name,
        name === 'volumeClaimTemplate'
          ? addNullCreationTimestamp(claims)
          : claims,
      ];
    }),
  );
}

function addNullCreationTimestamp(claim: unknown): unknown {
  if (!isRecord(claim)) return claim;
  const metadata = { ...Object(claim.metadata), creationTimestamp: null };
  return { ...claim, metadata };
}
