import type {
  AgentWorkloadsApi,
  ArtifactQuery,
  ArtifactRef,
  ArtifactView,
  WorkloadRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/**
 * An artifact with its workload and attempt, so that it can be passed to the
 * API as an `ArtifactRef`.
 */
export type Artifact = ArtifactView &
  Pick<ArtifactRef, 'workload' | 'attempt'> & {
    /** True to show its text without masking secrets. */
    isExact?: boolean;
  };

/** The stored files of an attempt. */
export async function listArtifacts(
  api: Pick<AgentWorkloadsApi, 'listArtifacts'>,
  { cluster, namespace, name, uid }: WorkloadRef,
  attempt: number,
  options: ArtifactQuery & { signal: AbortSignal },
): Promise<Artifact[]> {
  const workload = { cluster, namespace, name, uid };
  const files = await api.listArtifacts(workload, attempt, options);
  return files.map(file => ({ ...file, workload, attempt }));
}

/** Identifies a file within an attempt, e.g. in a URL. */
export function getArtifactKey(
  artifact: Pick<ArtifactView, 'nodeId' | 'artifact' | 'file'>,
): string {
  return [artifact.nodeId, artifact.artifact, artifact.file ?? ''].join('/');
}

/** An artifact's display name. */
export function getArtifactTitle(artifact: Artifact): string {
  return artifact.title ?? getArtifactPath(artifact);
}

/** What a list calls a file: its path in a directory or an archive, the name of an archive, or else the artifact's name. */
export function getArtifactPath(stored: Artifact): string {
  const { file, contents, fileName, artifact } = stored;
  return file ?? (contents && fileName) ?? artifact;
}

/** A short name for small places: without the host, which many artifacts share. */
export function getArtifactCaption(artifact: Artifact): string {
  return getArtifactTitle(artifact).replace(
    /(^|, )https?:\/\/[^/ ]+(?=\/[^,])/g,
    '$1',
  );
}

/** Appends the step name to duplicate titles. */
export function disambiguateTitles(files: readonly Artifact[]): Artifact[] {
  const counts = new Map<string, number>();
  for (const title of files.map(getArtifactTitle))
    counts.set(title, (counts.get(title) ?? 0) + 1);
  return files.map(file => {
    const title = getArtifactTitle(file);
    const isUnique = counts.get(title) === 1;
    return isUnique ? file : { ...file, title: `${title} (${file.step})` };
  });
}

/** The last part of a file's path. */
export function getFileName(artifact: Artifact): string {
  const path = getArtifactPath(artifact);
  return path.slice(path.lastIndexOf('/') + 1);
}

/** More titles make a caption unreadable. */
const MAX_TITLES = 3;

/**
 * Lists the images. Identical ones, such as screenshots of the same error page,
 * are merged and their titles joined.
 */
export function listImages(artifacts: readonly Artifact[]): Artifact[] {
  const images = new Map<string, { first: Artifact; titles: Set<string> }>();
  for (const file of artifacts.filter(({ view }) => view === 'image')) {
    const key = (!file.problem && file.sha256) || getArtifactKey(file);
    const image = images.get(key) ?? { first: file, titles: new Set() };
    image.titles.add(getArtifactTitle(file));
    images.set(key, image);
  }
  return disambiguateTitles(
    [...images.values()].map(({ first, titles }) => {
      const more =
        titles.size > MAX_TITLES ? [`+${titles.size - MAX_TITLES}`] : [];
      const title = [...[...titles].slice(0, MAX_TITLES), ...more].join(', ');
      return titles.size > 1 ? { ...first, title } : first;
    }),
  );
}

/** Files that the gate page shows in its other sections. */
const SHOWN_ELSEWHERE = ['proposal', 'result'];

/**
 * Splits the non-image artifacts into evidence files of any type, and other
 * JSON or Markdown documents.
 */
export function groupDocuments(artifacts: readonly Artifact[]): {
  evidence: Artifact[];
  others: Artifact[];
} {
  const texts = disambiguateTitles(
    artifacts.filter(
      ({ artifact, view }) =>
        view !== 'image' && !SHOWN_ELSEWHERE.includes(artifact),
    ),
  );
  return {
    evidence: texts.filter(({ artifact }) => artifact === 'evidence'),
    others: texts.filter(
      ({ artifact, view }) =>
        artifact !== 'evidence' && (view === 'json' || view === 'markdown'),
    ),
  };
}

/** The backend doesn't tell the type of a file that it refuses to read. */
export function isDiff({ view, problem, file = '' }: Artifact): boolean {
  return problem ? /\.(diff|patch)$/i.test(file) : view === 'diff';
}

/** Whether the gate's page has files or screenshots to show as evidence. */
export function hasEvidence(artifacts: readonly Artifact[]): boolean {
  const { evidence, others } = groupDocuments(artifacts);
  return evidence.length + others.length + listImages(artifacts).length > 0;
}

/** Browsers need several times the memory of an image to show it, and some stop at 24 MiB. */
const MAX_IMAGE_BYTES = 16 * 1024 * 1024;

/** Whether an image is too large for a page. */
export function isTooLarge({ bytes = 0 }: Artifact): boolean {
  return bytes > MAX_IMAGE_BYTES;
}

/** The report of a run: the artifact `report`, or else `report.md`, or else the last Markdown file. */
export function findReport(
  artifacts: readonly Artifact[],
): Artifact | undefined {
  const texts = artifacts.filter(artifact => artifact.view === 'markdown');
  return (
    texts.find(artifact => artifact.artifact === 'report') ??
    texts.find(artifact => getFileName(artifact) === 'report.md') ??
    // A packed directory, such as a checkout, has Markdown files that say nothing about the run.
    texts
      .filter(({ packedIn, file }) => !packedIn || !file?.includes('/'))
      .pop()
  );
}

/** False for other sites, pages of the portal, and parts of the report. */
export function isRelative(link: string): boolean {
  return !/^([a-z][a-z0-9+.-]*:|[/#])/i.test(link);
}

/**
 * The stored file that a relative link in a report means: the one beside the report, or else the only one in its step, or
 * else the only one of the run. Undefined for other links.
 */
export function resolveArtifact(
  link: string,
  artifacts: readonly Artifact[],
  report: Artifact,
): Artifact | undefined {
  if (!isRelative(link)) return undefined;
  const path = safeDecodeUri(link.replace(/[?#].*$/s, ''))
    .split('/')
    .filter(part => part !== '' && part !== '.' && part !== '..');
  const folder = getPathSegments(report).slice(0, -1).join('/');
  const scopes = [
    (each: Artifact) =>
      each.nodeId === report.nodeId &&
      getPathSegments(each).join('/') === [folder, ...path].join('/'),
    (each: Artifact) => each.nodeId === report.nodeId,
    () => true,
  ];
  for (const isNear of scopes) {
    const near = artifacts.filter(isNear);
    const candidates = [
      near.filter(each => endsWith(getPathSegments(each), path)),
      near.filter(each => getFileName(each) === path[path.length - 1]),
    ].find(({ length }) => length > 0);
    // Showing the wrong image would be worse than showing none.
    if (candidates) return candidates.length === 1 ? candidates[0] : undefined;
  }
  return undefined;
}

function getPathSegments(artifact: Artifact): string[] {
  const { step, artifact: name, file } = artifact;
  return [step, name, ...(file ? file.split('/') : [])];
}

function endsWith(path: string[], end: string[]): boolean {
  const tail = path.slice(-end.length);
  return (
    end.length > 0 &&
    tail.length === end.length &&
    tail.every((part, i) => part === end[i])
  );
}

/** Decodes a URI component, or returns it unchanged if it is malformed. */
export function safeDecodeUri(link: string): string {
  try {
    return decodeURIComponent(link);
  } catch {
    return link;
  }
}
