import type {
  AgentWorkloadsApi,
  ArtifactRef,
  ArtifactView,
  WorkloadRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** A stored file, and where it is. So it is also the ref with which the API reads it. */
export type Artifact = ArtifactView & Pick<ArtifactRef, 'workload' | 'attempt'>;

/** The stored files of an attempt. */
export async function listArtifacts(
  api: Pick<AgentWorkloadsApi, 'listArtifacts'>,
  { cluster, namespace, name, uid }: WorkloadRef,
  attempt: number,
  options: { signal: AbortSignal },
): Promise<Artifact[]> {
  const workload = { cluster, namespace, name, uid };
  const files = await api.listArtifacts(workload, attempt, options);
  return files.map(file => ({ ...file, workload, attempt }));
}

/** Identifies a file within an attempt, e.g. in a URL. */
export function artifactKey(
  artifact: Pick<ArtifactView, 'nodeId' | 'artifact' | 'file'>,
): string {
  return [artifact.nodeId, artifact.artifact, artifact.file ?? ''].join('/');
}

/** Name of an artifact for people. */
export function artifactTitle(artifact: Artifact): string {
  return artifact.title ?? artifact.file ?? artifact.artifact;
}

/** A short name for small places: without the host, which many artifacts share. */
export function artifactCaption(artifact: Artifact): string {
  return artifactTitle(artifact).replace(
    /(^|, )https?:\/\/[^/ ]+(?=\/[^,])/g,
    '$1',
  );
}

/** The files, with the names of their steps in titles that several of them have. */
export function withClearTitles(files: readonly Artifact[]): Artifact[] {
  const counts = new Map<string, number>();
  for (const title of files.map(artifactTitle))
    counts.set(title, (counts.get(title) ?? 0) + 1);
  return files.map(file => {
    const title = artifactTitle(file);
    const isClear = counts.get(title) === 1;
    return isClear ? file : { ...file, title: `${title} (${file.step})` };
  });
}

/** File name for downloads. */
export function fileName(artifact: Artifact): string {
  const path = artifact.file ?? artifact.artifact;
  return path.slice(path.lastIndexOf('/') + 1);
}

/** More titles make a caption unreadable. */
const MAX_TITLES = 3;

/** The pictures. Those with the same digest appear once, with the titles of all: different pages can show the same error. */
export function imagesOf(artifacts: readonly Artifact[]): Artifact[] {
  const pictures = new Map<string, { first: Artifact; titles: Set<string> }>();
  for (const file of artifacts.filter(({ view }) => view === 'image')) {
    const key = (!file.problem && file.sha256) || artifactKey(file);
    const picture = pictures.get(key) ?? { first: file, titles: new Set() };
    picture.titles.add(artifactTitle(file));
    pictures.set(key, picture);
  }
  return withClearTitles(
    [...pictures.values()].map(({ first, titles }) => {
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
 * The files that agents write for approvers, also those that only other programs can show, and other artifacts to read:
 * facts, lists and reports.
 */
export function textsOf(artifacts: readonly Artifact[]): {
  evidence: Artifact[];
  others: Artifact[];
} {
  const texts = withClearTitles(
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
  const { evidence, others } = textsOf(artifacts);
  return evidence.length + others.length + imagesOf(artifacts).length > 0;
}

/** Browsers need several times the memory of an image to show it, and some stop at 24 MiB. */
const MAX_PICTURE_BYTES = 16 * 1024 * 1024;

/** Whether an image is too large for a page. */
export function isTooLarge({ bytes = 0 }: Artifact): boolean {
  return bytes > MAX_PICTURE_BYTES;
}

/** The report of a run: the artifact `report`, or else `report.md`, or else the last Markdown file. */
export function reportOf(artifacts: readonly Artifact[]): Artifact | undefined {
  const texts = artifacts.filter(artifact => artifact.view === 'markdown');
  return (
    texts.find(artifact => artifact.artifact === 'report') ??
    texts.find(artifact => fileName(artifact) === 'report.md') ??
    texts[texts.length - 1]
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
  const path = decoded(link.replace(/[?#].*$/s, ''))
    .split('/')
    .filter(part => part !== '' && part !== '.' && part !== '..');
  const folder = pathOf(report).slice(0, -1).join('/');
  const scopes = [
    (each: Artifact) =>
      each.nodeId === report.nodeId &&
      pathOf(each).join('/') === [folder, ...path].join('/'),
    (each: Artifact) => each.nodeId === report.nodeId,
    () => true,
  ];
  for (const isNear of scopes) {
    const near = artifacts.filter(isNear);
    const candidates = [
      near.filter(each => endsWith(pathOf(each), path)),
      near.filter(each => fileName(each) === path[path.length - 1]),
    ].find(({ length }) => length > 0);
    // A picture of something else would mislead more than none.
    if (candidates) return candidates.length === 1 ? candidates[0] : undefined;
  }
  return undefined;
}

function pathOf(artifact: Artifact): string[] {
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

/** The text of a part of a URL. */
export function decoded(link: string): string {
  try {
    return decodeURIComponent(link);
  } catch {
    return link;
  }
}
