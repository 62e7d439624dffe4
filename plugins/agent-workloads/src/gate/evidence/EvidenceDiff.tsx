import { useEffect } from 'react';
import {
  type Artifact,
  artifactKey,
  artifactTitle,
} from '../../files/artifacts';
import { DiffView } from '../../files/diff/DiffView';
import type { MarkedPaths } from '../../files/diff/findFlags';
import { StoredText } from '../../files/StoredText';
import { useText } from '../../shared/hooks/useText';
import { DownloadButton } from '../../files/DownloadButton';
import { StoredFile } from '../../files/StoredFile';
import { useArtifactText } from '../../files/useStoredFile';
import type { OnDiffState } from './useDiffCheck';

/** A diff of the evidence. It is always open, and reports whether it is shown whole. */
export const EvidenceDiff = (props: {
  diff: Artifact;
  marked?: MarkedPaths;
  onState: OnDiffState;
}) => {
  const { diff, marked, onState } = props;
  const t = useText();
  const { data, error } = useArtifactText(diff);
  const key = artifactKey(diff);
  const loaded = data === null ? 'tooLarge' : data && 'shown';
  const state = error || diff.problem ? 'failed' : loaded;
  useEffect(() => onState(key, state), [onState, key, state]);
  return (
    <div>
      <div style={{ overflowWrap: 'anywhere' }}>
        {artifactTitle(diff)} {data && <DownloadButton artifact={diff} />}
      </div>
      {marked && !diff.problem ? (
        <StoredText artifact={diff} failed={t('workload.artifacts.viewFailed')}>
          {text => <DiffView text={text} marked={marked} />}
        </StoredText>
      ) : (
        <StoredFile artifact={diff} artifacts={[]} />
      )}
    </div>
  );
};
