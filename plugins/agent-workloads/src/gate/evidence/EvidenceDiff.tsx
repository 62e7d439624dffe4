import { useContext, useEffect } from 'react';
import {
  type Artifact,
  getArtifactKey,
  getArtifactTitle,
} from '../../files/artifacts';
import { DiffView } from '../../files/diff/DiffView';
import { LineComments } from '../../files/diff/LineCommentContext';
import { VisibleText } from '../../shared/components/VisibleText';
import { Muted } from '../../shared/components/Muted';
import type { BoundEvidence } from './boundEvidence';
import { StoredText } from '../../files/StoredText';
import { useText } from '../../shared/hooks/useText';
import { DownloadButton } from '../../files/DownloadButton';
import { StoredFile } from '../../files/StoredFile';
import { useArtifactText } from '../../files/useStoredFile';
import type { OnDiffState } from './useDiffCheck';

/** A longer script would push the diff out of sight. */
const MAX_OPEN_LENGTH = 1000;
const CODE = {
  display: 'block',
  margin: '4px 0 8px 16px',
  font: '0.8125rem/20px monospace',
  whiteSpace: 'pre-wrap',
  overflowWrap: 'anywhere',
} as const;

/** A diff of the evidence. It is always open, and reports whether it is shown whole. */
export const EvidenceDiff = (props: {
  diff: Artifact;
  bound?: BoundEvidence;
  onState: OnDiffState;
}) => {
  const { bound, onState } = props;
  const t = useText();
  // This is the change that gets approved. An agent could hide code from approvers by making it look like a secret.
  const diff = { ...props.diff, isExact: true };
  const { data, error } = useArtifactText(diff);
  const canComment = useContext(LineComments) !== undefined;
  const origin = bound?.command ?? bound?.prompt;
  const key = getArtifactKey(diff);
  const loaded = data === null ? 'tooLarge' : data && 'shown';
  const isUndecoded = data && 'problem' in data;
  const state = error || diff.problem || isUndecoded ? 'failed' : loaded;
  useEffect(() => onState(key, state), [onState, key, state]);
  return (
    <div>
      {origin && (
        <details open={origin.length < MAX_OPEN_LENGTH}>
          <summary>
            {t(`workload.diff.${bound?.command ? 'command' : 'prompt'}`)}
          </summary>
          <code style={CODE}>
            {origin.split(/\r?\n/).map((line, at) => (
              <div key={at}>
                <VisibleText text={line || ' '} />
              </div>
            ))}
          </code>
        </details>
      )}
      <div style={{ overflowWrap: 'anywhere' }}>
        {getArtifactTitle(diff)} {data && <DownloadButton artifact={diff} />}
        {canComment && <Muted>{t('workload.diff.commentHint')}</Muted>}
      </div>
      {bound && !diff.problem ? (
        <StoredText
          artifact={diff}
          errorTitle={t('workload.artifacts.viewFailed')}
        >
          {text => (
            <DiffView text={text} marked={bound.paths} sha256={bound.sha256} />
          )}
        </StoredText>
      ) : (
        <StoredFile artifact={diff} artifacts={[]} />
      )}
    </div>
  );
};
