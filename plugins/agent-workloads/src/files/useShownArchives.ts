import { useCallback, useEffect, useState } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import { agentWorkloadsApiRef } from '../api';
import { asError } from '../shared/format/errors';
import { type Artifact, getArtifactKey } from './artifacts';

/**
 * Adds the files of archives that the list has skipped: on request, and for the archive that contains the viewed file,
 * so that a link to that file works.
 */
export function useShownArchives(
  listed: readonly Artifact[],
  viewedKey: string | undefined,
): { items: Artifact[]; showFiles(archive: Artifact): void } {
  const api = useApi(agentWorkloadsApiRef);
  const [shown, setShown] = useState<Record<string, Artifact[]>>({});
  const showFiles = useCallback(
    (archive: Artifact) => {
      const { workload, attempt, nodeId, artifact } = archive;
      const show = (files: Artifact[]) =>
        setShown(before => ({ ...before, [getKey(archive)]: files }));
      // Removes the button while the files load.
      show([{ ...archive, contents: 'listed', note: undefined }]);
      api.listArtifacts(workload, attempt, { nodeId, artifact }).then(
        files => show(files.map(file => ({ ...file, workload, attempt }))),
        cause => show([{ ...archive, note: asError(cause).message }]),
      );
    },
    [api],
  );
  const isSkipped = ({ contents }: Artifact) => contents === 'skipped';
  const linked = listed.find(
    file =>
      isSkipped(file) &&
      !shown[getKey(file)] &&
      viewedKey?.startsWith(getArtifactKey(file)),
  );
  useEffect(() => {
    if (linked) showFiles(linked);
  }, [linked, showFiles]);
  return {
    items: listed.flatMap(
      file => (isSkipped(file) && shown[getKey(file)]) || file,
    ),
    showFiles,
  };
}

/** The page stays mounted when the user selects another attempt. */
function getKey(archive: Artifact): string {
  return `${archive.attempt}/${getArtifactKey(archive)}`;
}
