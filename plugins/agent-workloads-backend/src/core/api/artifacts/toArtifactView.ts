import { posix } from 'node:path';
import type { ArtifactView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { hasArchiveExtension } from '../../domain/run/RunArtifact';
import { getServeOptions } from './contentTypes';
import type { BrowsableFile } from './listBrowsableFiles';
import { isArchive } from './readArchive';

export function toArtifactView(stored: BrowsableFile): ArtifactView {
  const { nodeId, step, artifact, file, bytes, sha256, title, problem } =
    stored;
  const { contentType, view } = getServeOptions(stored.contentType);
  return {
    nodeId,
    step,
    artifact,
    ...(file === undefined
      ? { fileName: posix.basename(stored.key) }
      : { file }),
    contentType,
    view,
    bytes,
    ...(sha256 && { sha256 }),
    ...(title && { title }),
    ...(problem && { problem, view: 'download' }),
    ...(isArchive(stored) && {
      fileName: getArchiveName(stored),
      view: 'download',
      contents: 'skipped',
    }),
  };
}

/** Argo also packs an artifact whose template chooses a key such as `report.csv`. */
export function getArchiveName({ key }: BrowsableFile): string {
  const name = posix.basename(key);
  return hasArchiveExtension(name) ? name : `${name}.tgz`;
}
